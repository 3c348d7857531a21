package io.otedama.stratum.upstream;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Target;
import io.otedama.spi.UpstreamVerdict;
import io.otedama.stratum.client.ClientListener;
import io.otedama.stratum.client.ClientTimeouts;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumClientBuilder;
import io.otedama.stratum.client.StratumJob;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Duration;
import javax.net.ssl.SSLContext;

/** A Stratum V1 connection to an upstream pool, plain or over TLS. Thread-safe. */
final class V1Upstream extends ClientUpstream<StratumClient> {

    private static final Duration MAX_RESPONSE_TIME = Duration.ofSeconds(10);
    private static final BigInteger SECONDS_PER_SHARE = BigInteger.valueOf(5);

    private volatile long shareMultiplier = 1;

    V1Upstream(StratumUpstream settings) {
        super(settings);
    }

    @Override
    StratumClient newClient(Request request, Listener listener) {
        shareMultiplier = request.shareMultiplier();
        StratumClientBuilder builder = StratumClient.builder()
                .server(settings.server())
                .user(settings.user())
                .password(settings.password())
                .userAgent(StratumUpstream.USER_AGENT + '/' + settings.coinbaseBytes())
                .versionRolling(request.versionMask())
                .extranonceSubscription(true)
                .shareMultiplier(request.shareMultiplier())
                .maxOutstanding(MAX_OUTSTANDING)
                .reconnect(RECONNECT)
                .timeouts(ClientTimeouts.DEFAULT.withReply(MAX_RESPONSE_TIME).withIdle(MAX_SILENCE));
        SSLContext trust = settings.tls();
        if (settings.usesTls()) {
            builder = trust == null ? builder.tls() : builder.tls(trust);
        }
        StratumClient client = builder.build();
        client.addListener(new ClientListener() {
            @Override
            public void onJob(StratumJob job) {
                listener.onTarget(job.target());
                listener.onJob(translate(client, job, job.clean()));
            }

            @Override
            public void onVersionMask(int mask) {
                StratumJob job = client.currentJob();
                if (job != null) {
                    listener.onJob(translate(client, job, false));
                }
            }

            @Override
            public void onDifficulty(Difficulty difficulty) {
                listener.onTarget(difficulty.toTarget(request.shareMultiplier()));
            }

            @Override
            public void onDisconnected(DisconnectReason reason, String detail) {
                listener.onDisconnected(printable(detail));
            }
        });
        return client;
    }

    @Override
    void announce(StratumClient started, BigInteger hashesPerSecond) {
        Target target = Target.ofExpectedHashes(hashesPerSecond.multiply(SECONDS_PER_SHARE));
        Difficulty difficulty = Difficulty.ofTarget(target, shareMultiplier);
        // Many pools read the suggestion as an integer.
        started.suggestDifficulty(
                difficulty.compareTo(Difficulty.ONE) < 0
                        ? difficulty
                        : Difficulty.of(difficulty.toBigDecimal().setScale(0, RoundingMode.DOWN)));
    }

    @Override
    UpstreamVerdict timeout() {
        return UpstreamVerdict.TIMED_OUT;
    }
}

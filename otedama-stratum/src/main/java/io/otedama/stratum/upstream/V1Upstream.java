package io.otedama.stratum.upstream;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Target;
import io.otedama.internal.Timeouts;
import io.otedama.spi.UpstreamVerdict;
import io.otedama.stratum.client.ClientListener;
import io.otedama.stratum.client.ClientSession;
import io.otedama.stratum.client.ClientTimeouts;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumClientBuilder;
import io.otedama.stratum.client.StratumJob;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A Stratum V1 connection to an upstream pool, plain or over TLS. Thread-safe. */
final class V1Upstream extends ClientUpstream<StratumClient> {

    private static final Duration MAX_RESPONSE_TIME = Duration.ofSeconds(10);
    private static final Duration FIRST_JOB_GRACE = Duration.ofSeconds(5);

    private volatile long shareMultiplier = 1;

    /** The last target that the upstream set on this connection. */
    private volatile @Nullable Target upstreamTarget;

    /** The minimum difficulty that was sent on this connection. Guarded by this object's lock. */
    private @Nullable Difficulty sentMinimum;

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
                .timeouts(ClientTimeouts.DEFAULT.withReply(MAX_RESPONSE_TIME).withIdle(IDLE_TIMEOUT));
        SSLContext sslContext = settings.tls();
        if (settings.usesTls()) {
            builder = sslContext == null ? builder.tls() : builder.tls(sslContext);
        }
        StratumClient client = builder.build();
        FirstJobGate gate = new FirstJobGate(request, listener, Timeouts.after(FIRST_JOB_GRACE.toMillis()));
        client.addListener(new ClientListener() {
            private boolean loggedIn;

            @Override
            public void onConnected(ClientSession session) {
                loggedIn = true;
                announceAgain(); // ckpool ignores a difficulty suggestion that precedes the login.
            }

            @Override
            public void onJob(StratumJob job) {
                gate.onJob(translate(client, job, job.clean(), listener));
            }

            @Override
            public void onVersionMask(int mask) {
                StratumJob job = client.currentJob();
                if (job != null) {
                    gate.onVersionMask(translate(client, job, false, listener));
                }
            }

            @Override
            public void onDifficulty(Difficulty difficulty) {
                Target target = difficulty.toTarget(request.shareMultiplier());
                upstreamTarget = target;
                gate.onTarget(target);
            }

            @Override
            public void onMessage(String text) {
                gate.onMessage(sanitize(text));
            }

            @Override
            public void onDisconnected(DisconnectReason reason, String detail) {
                resetConnectionState();
                gate.onDisconnected(failureOf(reason, loggedIn, Failure.CERTIFICATE), sanitize(detail));
                loggedIn = false;
            }
        });
        return client;
    }

    private synchronized void resetConnectionState() {
        upstreamTarget = null;
        sentMinimum = null;
    }

    @Override
    void announce(StratumClient activeClient, BigInteger hashesPerSecond, Target maxTarget) {
        Target idealTarget = Target.ofExpectedHashes(hashesPerSecond.multiply(BigInteger.valueOf(SECONDS_PER_SHARE)));
        Difficulty rounded = Difficulty.ofTarget(idealTarget, shareMultiplier)
                .max(Difficulty.powerOfTwoFor(idealTarget, shareMultiplier));
        Difficulty minimum = roundToInteger(Difficulty.notEasierThan(maxTarget, shareMultiplier), RoundingMode.UP);
        activeClient.suggestDifficulty(
                roundToInteger(rounded, RoundingMode.DOWN).max(minimum));
        // A suggestion only sets the starting point of vardiff. A minimum is binding, but some pools then disable
        // vardiff, so it is sent only to an upstream that has gone below it.
        Target current = upstreamTarget;
        boolean tooEasy = current != null && current.compareTo(maxTarget) > 0;
        if (sentMinimum == null ? tooEasy : !sentMinimum.equals(minimum)) {
            sentMinimum = minimum;
            activeClient.requestMinimumDifficulty(minimum);
        }
    }

    /** Rounds a difficulty of 1 or more to an integer, because many pools parse it as one. */
    private static Difficulty roundToInteger(Difficulty difficulty, RoundingMode rounding) {
        return difficulty.compareTo(Difficulty.ONE) < 0
                ? difficulty
                : Difficulty.of(difficulty.toBigDecimal().setScale(0, rounding));
    }

    @Override
    UpstreamVerdict timeoutVerdict() {
        return UpstreamVerdict.TIMED_OUT;
    }
}

package io.otedama.stratum.upstream;

import io.otedama.chain.Target;
import io.otedama.spi.UpstreamJob;
import io.otedama.spi.UpstreamVerdict;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.sv2.Device;
import io.otedama.stratum.client.sv2.Sv2Channel;
import io.otedama.stratum.client.sv2.Sv2Client;
import io.otedama.stratum.client.sv2.Sv2ClientBuilder;
import io.otedama.stratum.client.sv2.Sv2Job;
import io.otedama.stratum.client.sv2.Sv2Listener;
import io.otedama.stratum.proxy.UpstreamAddress;
import java.math.BigInteger;

/** A Stratum V2 connection to an upstream pool: encrypted, authenticated, with one extended channel. Thread-safe. */
final class V2Upstream extends ClientUpstream<Sv2Client> {

    private static final String MAX_TARGET_ERROR = "max-target-out-of-range";

    /** Guarded by this object's lock. */
    private boolean acceptsMaxTarget = true;

    V2Upstream(StratumUpstream settings) {
        super(settings);
    }

    @Override
    Sv2Client newClient(Request request, Listener listener) {
        Sv2Client client = Sv2Client.builder()
                .server(settings.server())
                .authority(UpstreamAddress.parse(settings.url()).authority())
                .user(settings.user())
                .device(new Device(StratumUpstream.USER_AGENT, String.valueOf(settings.coinbaseBytes()), "", ""))
                .extended(request.extranonceBytes())
                .versionMask(request.versionMask())
                .maxOutstanding(MAX_OUTSTANDING)
                .reconnect(RECONNECT)
                .timeouts(Sv2ClientBuilder.TIMEOUTS.withIdle(IDLE_TIMEOUT))
                .build();
        client.addListener(new Sv2Listener() {
            private boolean clean;
            private boolean opened;

            @Override
            public void onOpened(Sv2Channel channel) {
                opened = true;
            }

            @Override
            public void onUpdateRefused(String errorCode) {
                listener.onMessage(sanitize("it rejects the requested hashrate or difficulty: " + errorCode));
                withdrawMaxTargetIfRejected(errorCode);
            }

            @Override
            public void onJobsInvalidated() {
                clean = true;
            }

            @Override
            public void onJob(Sv2Job job) {
                UpstreamJob translated = translate(client, job, clean, listener);
                clean = false;
                listener.onJob(translated);
            }

            @Override
            public void onChannel(Sv2Channel channel) {
                listener.onTarget(channel.target());
            }

            @Override
            public void onDisconnected(DisconnectReason reason, String detail) {
                withdrawMaxTargetIfRejected(detail);
                // The protocol leaves error codes to each pool, but those for this case all name the extranonce.
                Failure failure = !opened && detail.contains("extranonce")
                        ? Failure.EXTRANONCE
                        : failureOf(reason, opened, Failure.AUTHORITY_KEY);
                opened = false;
                listener.onDisconnected(failure, sanitize(detail));
            }
        });
        return client;
    }

    /**
     * Stops sending a maximum target if the upstream rejected it, which it may do for one that it would not choose
     * itself. Only the hashrate is announced from then on.
     */
    private synchronized void withdrawMaxTargetIfRejected(String error) {
        if (acceptsMaxTarget && error.contains(MAX_TARGET_ERROR)) {
            acceptsMaxTarget = false;
            announceAgain();
        }
    }

    @Override
    void announce(Sv2Client activeClient, BigInteger hashesPerSecond, Target maxTarget) {
        activeClient.updateChannel(
                Math.min(Float.MAX_VALUE, hashesPerSecond.floatValue()), acceptsMaxTarget ? maxTarget : Target.MAX);
    }

    /**
     * Returns {@code UNCONFIRMED}: Stratum V2 acknowledges in batches, so the last shares before switching away may
     * never be acknowledged.
     */
    @Override
    UpstreamVerdict timeoutVerdict() {
        return UpstreamVerdict.UNCONFIRMED;
    }
}

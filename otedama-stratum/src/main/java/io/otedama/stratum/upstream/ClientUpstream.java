package io.otedama.stratum.upstream;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.internal.HostPorts;
import io.otedama.spi.UpstreamJob;
import io.otedama.spi.UpstreamPool;
import io.otedama.spi.UpstreamVerdict;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.ExtranonceSpace;
import io.otedama.stratum.client.ReceivedJob;
import io.otedama.stratum.client.ReconnectPolicy;
import io.otedama.stratum.client.ReconnectingClient;
import io.otedama.stratum.client.SubmitOutcome;
import io.otedama.stratum.client.SubmitReply;
import io.otedama.stratum.v1.ErrorResponse;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What the upstream connections of both protocols share: the client's lifecycle, and the translation of its jobs and
 * verdicts. Thread-safe.
 */
abstract class ClientUpstream<C extends ReconnectingClient<?, ?>> implements UpstreamPool {

    /**
     * The maximum number of shares that await a response. Further ones are dropped, which bounds memory use during a
     * flood.
     */
    static final int MAX_OUTSTANDING = 4_096;

    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);
    static final ReconnectPolicy RECONNECT =
            ReconnectPolicy.exponential(Duration.ofMillis(500), Duration.ofSeconds(15));

    private static final int MAX_REASON_CHARS = 200;

    /** A shorter password, such as {@code x}, is a placeholder, and masking it would garble every message. */
    private static final int MIN_SECRET_CHARS = 3;

    private static final int SECRET_FRAGMENT_CHARS = 6;

    final StratumUpstream settings;
    private @Nullable C client;
    private @Nullable BigInteger hashrate;
    private Target maxTarget = Target.MAX;
    private boolean closed;

    /** Event loop only. */
    private @Nullable ExtranonceSpace lastExtranonce;

    ClientUpstream(StratumUpstream settings) {
        this.settings = settings;
    }

    /** Builds the client, without starting it. */
    abstract C newClient(Request request, Listener listener);

    /** Reports the hashrate and the maximum target to the upstream. Called under this object's lock. */
    abstract void announce(C activeClient, BigInteger hashesPerSecond, Target maxTarget);

    /** Returns the verdict for a share whose response timed out. */
    abstract UpstreamVerdict timeoutVerdict();

    @Override
    public final String address() {
        InetSocketAddress server = settings.server();
        return HostPorts.text(server.getHostString(), server.getPort());
    }

    @Override
    public final synchronized void start(Request request, Listener listener) {
        if (client != null) {
            throw new IllegalStateException("an upstream connection can be started only once");
        }
        if (!closed) {
            C created = newClient(request, listener);
            created.ignoreRedirectsToOtherHosts();
            client = created;
            announceAgain();
            var unused = created.start();
        }
    }

    @Override
    public final void announceHashrate(BigInteger hashesPerSecond) {
        announceHashrate(hashesPerSecond, Target.MAX);
    }

    @Override
    public final synchronized void announceHashrate(BigInteger hashesPerSecond, Target maxTarget) {
        hashrate = hashesPerSecond;
        this.maxTarget = maxTarget;
        announceAgain();
    }

    /** Repeats the last announcement, if there was one. */
    final synchronized void announceAgain() {
        if (client != null && hashrate != null) {
            announce(client, hashrate, maxTarget);
        }
    }

    @Override
    public final synchronized void reconnect() {
        if (client != null) {
            client.disconnect();
        }
    }

    @Override
    public final void close() {
        C activeClient;
        synchronized (this) {
            closed = true;
            activeClient = client;
        }
        if (activeClient != null) {
            activeClient.close();
        }
    }

    /** Translates a job. A new extranonce invalidates the earlier jobs, as a clean job does. Event loop only. */
    final UpstreamJob translate(C source, ReceivedJob job, boolean clean, Listener listener) {
        byte[] frame = job.coinbaseFrame();
        int offset = job.extranonceOffset();
        boolean newExtranonce = !job.extranonce().equals(lastExtranonce);
        lastExtranonce = job.extranonce();
        return new UpstreamJob(
                new BlockHeader(job.version(), job.previousBlock(), Hash256.ZERO, job.time(), job.bits(), 0),
                Arrays.copyOf(frame, offset),
                job.extranonceSize(),
                Arrays.copyOfRange(frame, offset + job.extranonceSize(), frame.length),
                job.merkleBranch(),
                job.versionMask(),
                job.target(),
                clean || newExtranonce,
                (extranonce2, version, time, nonce, verdict) -> source.submit(
                        0,
                        job,
                        extranonce2,
                        time,
                        nonce,
                        version & job.versionMask(),
                        (token, outcome, code, message) -> {
                            if (outcome == SubmitOutcome.REJECTED) {
                                listener.onRejection(sanitize((code + " " + message).strip()));
                            }
                            verdict.accept(verdictOf(outcome, code, message));
                        }));
    }

    /**
     * Classifies a disconnect.
     *
     * @param loggedIn whether the connection had completed its handshake
     * @param untrusted this protocol's failure for an upstream that could not be authenticated
     */
    static Failure failureOf(DisconnectReason reason, boolean loggedIn, Failure untrusted) {
        return switch (reason) {
            case CLOSED_BY_CALLER, CONNECT_FAILED, IDLE_TIMEOUT -> Failure.CONNECTION;
            case CLOSED_BY_SERVER, PROTOCOL_ERROR, HANDSHAKE_TIMEOUT ->
                loggedIn ? Failure.CONNECTION : Failure.HANDSHAKE;
            case REFUSED -> Failure.LOGIN;
            case UNTRUSTED -> untrusted;
            case TLS_FAILED -> Failure.TLS;
            case RECONNECT_REQUESTED -> Failure.REDIRECT;
        };
    }

    private UpstreamVerdict verdictOf(SubmitOutcome outcome, int code, String message) {
        return switch (outcome) {
            case ACCEPTED -> UpstreamVerdict.ACCEPTED;
            case REJECTED -> {
                // Fall back to the message, because some pools number their errors differently.
                UpstreamVerdict byCode = rejection(code);
                yield byCode == UpstreamVerdict.REJECTED ? rejection(ErrorResponse.codeOf(message)) : byCode;
            }
            case TIMED_OUT -> timeoutVerdict();
            case CONNECTION_LOST -> UpstreamVerdict.UNCONFIRMED;
            case NOT_SENT -> UpstreamVerdict.DROPPED;
        };
    }

    private static UpstreamVerdict rejection(int code) {
        return switch (code) {
            case SubmitReply.JOB_NOT_FOUND -> UpstreamVerdict.STALE;
            case SubmitReply.DUPLICATE_SHARE -> UpstreamVerdict.DUPLICATE;
            case SubmitReply.LOW_DIFFICULTY -> UpstreamVerdict.LOW_DIFFICULTY;
            default -> UpstreamVerdict.REJECTED;
        };
    }

    /** Makes a reason safe for a log. It may quote the upstream, which may in turn quote the password. */
    final String sanitize(String reason) {
        String masked = maskPassword(reason, settings.password());
        return masked.substring(0, Math.min(masked.length(), MAX_REASON_CHARS)).replaceAll("[^ -~]", "?");
    }

    /** Masks every long fragment of the password, because a quotation of it may have been cut off or escaped. */
    private static String maskPassword(String text, String password) {
        if (password.length() < MIN_SECRET_CHARS) {
            return text;
        }
        int fragment = Math.min(password.length(), SECRET_FRAGMENT_CHARS);
        StringBuilder masked = new StringBuilder();
        int maskedUpTo = 0;
        for (int i = 0; i < text.length(); i++) {
            if (i + fragment <= text.length() && password.contains(text.substring(i, i + fragment))) {
                masked.append(i < maskedUpTo ? "" : "***");
                maskedUpTo = i + fragment;
            } else if (i >= maskedUpTo) {
                masked.append(text.charAt(i));
            }
        }
        return masked.toString();
    }
}

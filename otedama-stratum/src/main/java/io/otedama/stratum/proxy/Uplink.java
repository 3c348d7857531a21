package io.otedama.stratum.proxy;

import io.otedama.chain.Target;
import io.otedama.internal.Backoff;
import io.otedama.security.MinerPassword;
import io.otedama.security.RepeatLog;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.ReconnectPolicy;
import io.otedama.stratum.client.Redirect;
import io.otedama.stratum.client.SubmitListener;
import io.otedama.stratum.client.SubmitOutcome;
import io.otedama.stratum.client.sv2.Sv2Channel;
import io.otedama.stratum.client.sv2.Sv2Client;
import io.otedama.stratum.client.sv2.Sv2ClientBuilder;
import io.otedama.stratum.client.sv2.Sv2Job;
import io.otedama.stratum.client.sv2.Sv2Listener;
import java.math.BigInteger;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The upstream channel of one miner, with failover. It uses the first pool in the list that accepts the miner, starts
 * from the top when the connection ends, and backs off exponentially if all fail. While on a backup, it retries
 * earlier pools periodically and fails back. A redirect to another address of the same authority is tried once.
 * Thread-safe.
 */
final class Uplink {
    /** The extranonce size that the pool must grant: four zero bytes followed by the miner's four. */
    static final int EXTRANONCE_BYTES = 8;

    /**
     * How often to check for outstanding responses before closing. The total wait is longer than pools delay the
     * acknowledgement of accepted shares.
     */
    private static final int LINGER_CHECKS = 100;

    private static final long LINGER_CHECK_MS = 100;

    /**
     * A channel that the pool closes sooner than this counts as a failed attempt: the next pool is tried, and the
     * backoff grows.
     */
    private static final long STABLE_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long INITIAL_BACKOFF_MS = 250;
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);
    private static final int JITTER_PERCENT = 50;

    private final ProxyContext context;
    private final ProxyConfig config;
    private final String user;
    private final Downstream downstream;

    private final Backoff backoff =
            new Backoff(Duration.ofMillis(INITIAL_BACKOFF_MS), MAX_BACKOFF, JITTER_PERCENT, new SplittableRandom());

    /** The list index of the pool that is in use or will be tried next. */
    private int poolIndex;

    private MinerProfile profile = MinerProfile.UNKNOWN;
    // The last job's network target; the hardest possible target before the first job.
    private Target networkTarget = Target.of(BigInteger.ONE);
    private @Nullable Attempt current;
    private @Nullable UpstreamAddress redirectTarget;
    private boolean closed;
    private volatile long openConnectionId;
    private long connectionCounter;

    Uplink(ProxyContext context, String user, Downstream downstream) {
        this.context = context;
        this.config = context.config();
        this.user = user;
        this.downstream = downstream;
    }

    synchronized void start(MinerProfile newProfile) {
        profile = newProfile;
        connect();
    }

    /** Updates the miner's profile and immediately reports the new hashrate to the current pool. */
    synchronized void update(MinerProfile newProfile) {
        profile = newProfile;
        if (current != null) {
            current.client.updateChannel(hashrate(), maxTarget());
        }
    }

    private float hashrate() {
        Float reported = profile.hashrate(config.algorithm().shareMultiplier());
        return reported == null ? config.nominalHashrate() : reported;
    }

    private Target maxTarget() {
        return profile.maxTarget(config.algorithm().shareMultiplier(), networkTarget);
    }

    /** Returns whether the name belongs to this channel's account. A channel credits only one account. */
    boolean minesFor(String name) {
        return account().equals(accountOf(name));
    }

    /** Returns the account part of the user name. */
    String account() {
        return accountOf(user);
    }

    /**
     * Extracts the account from a user name. Pools treat ADDRESS_WORKER like ADDRESS.WORKER; in a name too short to be
     * an address, an underscore is an ordinary character.
     */
    private static String accountOf(String name) {
        String account = MinerAuthenticator.accountOf(name);
        int underscore = account.indexOf('_');
        return underscore < MinerProfile.MIN_ADDRESS_CHARS ? account : account.substring(0, underscore);
    }

    void logInfo(String kind, String message) {
        context.log().info(user + kind, RepeatLog.clean(MinerPassword.hideIn(user)) + " " + message);
    }

    // ---- pool selection

    private synchronized void connect() {
        if (closed || current != null) {
            return;
        }
        current = redirectTarget == null ? startAttempt(poolIndex) : startAttempt(redirectTarget, poolIndex, false);
        redirectTarget = null;
    }

    private Attempt startAttempt(int poolIndex) {
        return startAttempt(config.upstreams().get(poolIndex), poolIndex, true);
    }

    private Attempt startAttempt(UpstreamAddress pool, int poolIndex, boolean followsRedirects) {
        Sv2Client client = Sv2Client.builder()
                .server(pool.host(), pool.port())
                .authority(pool.authority())
                .group(context.loops())
                .user(user)
                .extended(EXTRANONCE_BYTES)
                .versionMask(Sv2ClientBuilder.BIP323_MASK)
                .device(profile.device())
                .nominalHashRate(hashrate())
                .maxTarget(maxTarget())
                .reconnect(ReconnectPolicy.OFF)
                .build();
        Attempt attempt = new Attempt(client, pool, poolIndex, followsRedirects);
        client.addListener(attempt);
        client.start().exceptionally(problem -> null); // The listener is also notified of the failure.
        return attempt;
    }

    /**
     * Handles an opened channel, either from the current attempt or from a pool with higher priority, to which the
     * miner then fails back.
     *
     * @return false if the channel is no longer needed
     */
    private synchronized boolean onAttemptOpened(Attempt attempt) {
        if (attempt != current) {
            if (closed || attempt.poolIndex >= poolIndex) {
                attempt.client.disconnect();
                return false;
            }
            if (current != null) {
                current.client.disconnect();
            }
            current = attempt;
            poolIndex = attempt.poolIndex;
        }
        openConnectionId = attempt.connectionId;
        downstream.onOpened();
        scheduleFailback(attempt.connectionId);
        return true;
    }

    private void scheduleFailback(long connectionId) {
        if (poolIndex > 0) {
            long half = context.failbackInterval().toMillis() / 2;
            schedule(
                    () -> tryFailback(connectionId),
                    half + ThreadLocalRandom.current().nextLong(2 * half));
        }
    }

    /** Tries a pool with higher priority while the miner keeps mining. */
    private synchronized void tryFailback(long connectionId) {
        if (!closed && isOpen(connectionId)) {
            startAttempt(ThreadLocalRandom.current().nextInt(poolIndex));
            scheduleFailback(connectionId);
        }
    }

    /**
     * Forwards a job unless its connection has been replaced, so that a late job never follows one from the new
     * connection.
     */
    private synchronized void forwardJob(Sv2Job job, long connectionId) {
        if (isOpen(connectionId)) {
            downstream.onJob(job, connectionId);
            Target previousMaxTarget = maxTarget();
            networkTarget = job.networkTarget();
            if (!maxTarget().equals(previousMaxTarget)) {
                update(profile);
            }
        }
    }

    /** Handles a closed or failed connection. Returns true if it was the miner's current one. */
    private synchronized boolean onAttemptDisconnected(Attempt attempt) {
        if (isOpen(attempt.connectionId)) {
            openConnectionId = 0;
        }
        return attempt == current;
    }

    /**
     * Schedules the next attempt after one has finished. After a stable connection, or when every pool has been tried,
     * it starts again at the first pool after a delay.
     */
    private synchronized void onAttemptFinished(
            Attempt attempt, boolean wasStable, boolean rejected, String failureDetail) {
        if (attempt != current) {
            return;
        }
        current = null;
        poolIndex = wasStable ? 0 : (poolIndex + 1) % config.upstreams().size();
        long delayMillis = 0;
        if (wasStable) {
            backoff.succeeded();
            delayMillis = ThreadLocalRandom.current().nextLong(INITIAL_BACKOFF_MS / 2, INITIAL_BACKOFF_MS);
        } else if (poolIndex == 0) {
            delayMillis = TimeUnit.NANOSECONDS.toMillis(backoff.failed());
        }
        if (rejected && !wasStable && poolIndex == 0) {
            downstream.onRejected(failureDetail);
        }
        schedule(this::connect, delayMillis);
    }

    /** Schedules a connection to the address to which the pool has redirected the miner. */
    private synchronized void followRedirect(Attempt attempt, UpstreamAddress redirectAddress) {
        if (attempt == current) {
            current = null;
            redirectTarget = redirectAddress;
            // Random delay, because the pool redirects all miners at once.
            schedule(this::connect, ThreadLocalRandom.current().nextLong(INITIAL_BACKOFF_MS));
        }
    }

    // ---- shares

    /** Returns whether the given connection is open, so that shares for its jobs can be sent. */
    boolean isOpen(long connectionId) {
        return openConnectionId == connectionId;
    }

    /**
     * Sends a share. The listener always receives the outcome, even if the share cannot be sent.
     *
     * @param connectionId the ID of the connection that delivered the job; another connection does not know the job, although
     *     it may use the same job IDs
     */
    void submit(
            Sv2Job job,
            long connectionId,
            byte[] extranonce,
            int time,
            int nonce,
            int versionBits,
            SubmitListener listener) {
        Sv2Client client = clientOf(connectionId);
        if (client == null) {
            listener.onReply(0, SubmitOutcome.NOT_SENT, 0, "the connection that delivered this job is closed");
        } else {
            client.submit(0, job, extranonce, time, nonce, versionBits, listener);
        }
    }

    /**
     * Returns the client of the given connection, or null if it is not open. Each connection ID has exactly one client.
     */
    private synchronized @Nullable Sv2Client clientOf(long connectionId) {
        return current != null && isOpen(connectionId) ? current.client : null;
    }

    /**
     * Closes the channel once the pool has responded to all outstanding shares, or after a timeout. Called when the
     * miner has disconnected.
     */
    void closeWhenDrained() {
        closeWhenDrained(LINGER_CHECKS);
    }

    private synchronized void closeWhenDrained(int remainingChecks) {
        boolean hasOutstanding = remainingChecks > 0 && current != null && current.client.outstanding() > 0;
        if (hasOutstanding && schedule(() -> closeWhenDrained(remainingChecks - 1), LINGER_CHECK_MS)) {
            return;
        }
        closed = true;
        if (current != null) {
            current.client.disconnect(); // close() would block a shared event loop, and this client never reconnects.
            current = null;
        }
    }

    /** Schedules a task, which must check whether it is still needed. Returns false if the proxy is shutting down. */
    private boolean schedule(Runnable task, long millis) {
        try {
            var unused = context.loops().next().schedule(task, millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /**
     * One upstream connection of the miner, from the connection attempt until it closes. Confined to its client's event
     * loop.
     */
    private final class Attempt implements Sv2Listener {
        private final Sv2Client client;
        private final long connectionId = ++connectionCounter; // Never reused.
        private final int poolIndex;
        private final UpstreamAddress pool;
        private final boolean followsRedirects;
        private @Nullable UpstreamAddress redirectAddress;
        private boolean open;
        private long openedNs;
        private boolean rejected;
        private String failureDetail = "";

        /**
         * @param client a client that has not been started
         * @param poolIndex the pool's index in the list
         * @param followsRedirects false if this attempt already follows a redirect, which prevents redirect chains
         */
        Attempt(Sv2Client client, UpstreamAddress pool, int poolIndex, boolean followsRedirects) {
            this.client = client;
            this.pool = pool;
            this.poolIndex = poolIndex;
            this.followsRedirects = followsRedirects;
        }

        @Override
        public void onOpened(Sv2Channel channel) {
            open = onAttemptOpened(this);
            openedNs = System.nanoTime();
            if (open) {
                logInfo(pool + "opened", "is mining at " + pool);
            }
        }

        @Override
        public void onJob(Sv2Job job) {
            forwardJob(job, connectionId);
        }

        @Override
        public void onDisconnected(DisconnectReason reason, String detail, @Nullable Redirect redirect) {
            redirectAddress = followsRedirects && redirect != null ? pool.withAddress(redirect.address()) : null;
            rejected = reason == DisconnectReason.REFUSED;
            failureDetail = detail;
            boolean shouldLog = onAttemptDisconnected(this) || open; // A failed failback attempt is not worth logging.
            if (shouldLog && reason == DisconnectReason.CLOSED_BY_CALLER) {
                logInfo(pool + "left", "has disconnected from " + pool);
            } else if (shouldLog) {
                logInfo(
                        pool + reason.name(),
                        (open ? "has lost " : "cannot mine at ") + pool + ": " + reason + " (" + detail + ")");
            }
        }

        @Override
        public void onStopped() {
            if (redirectAddress == null || redirectAddress.equals(pool)) {
                onAttemptFinished(this, open && System.nanoTime() - openedNs >= STABLE_NS, rejected, failureDetail);
            } else {
                followRedirect(this, redirectAddress);
            }
        }
    }
}

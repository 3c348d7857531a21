package io.otedama.watch;

import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.job.JobTable;
import io.otedama.spi.CoinNode;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Waits during startup for the node to report its network and supply the first template. Each wait has its own timeout,
 * so a long journal replay in between does not count. Closing the pool aborts it. The timeout is suspended while the
 * node reports that it is starting up, which can take minutes after a power failure, and while it reports that it is
 * syncing, which takes days.
 */
public final class NodeWait {
    private static final Log LOG = Log.of(NodeWait.class);
    private static final long NETWORK_RETRY_MS = 300;
    private static final long JOB_POLL_MS = 10;

    /** A daemon on a slow disk does not respond for minutes while it writes its cache. */
    private static final Duration SYNC_SILENCE_TIME = Duration.ofMinutes(15);

    /** The node of a new private chain claims to be downloading, but serves a template at once. */
    private static final Duration FIRST_SYNC_LOG_DELAY = Duration.ofSeconds(2);

    private static final Duration SYNC_LOG_INTERVAL = Duration.ofMinutes(1);

    private final CoinNode node;
    private final Duration timeout;
    private final LongSupplier nanoTime;
    private long deadlineNs; // accessed only by the thread that starts the pool
    private boolean waitLogged; // accessed only by the thread that starts the pool
    private boolean syncSeen; // accessed only by the thread that starts the pool
    private long lastSyncNs; // accessed only by the thread that starts the pool
    private long nextSyncLogNs; // accessed only by the thread that starts the pool
    private volatile boolean abandoned;

    public NodeWait(CoinNode node, Duration timeout) {
        this(node, timeout, System::nanoTime);
    }

    public NodeWait(CoinNode node, Duration timeout, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.node = node;
        this.timeout = timeout;
    }

    private long deadline() {
        return nanoTime.getAsLong() + TimeUnit.NANOSECONDS.convert(timeout);
    }

    /** Makes a wait in progress fail shortly. Thread-safe. */
    public void abandon() {
        abandoned = true;
    }

    /**
     * Waits until the node reports its network.
     *
     * @throws NodeException if no node responds in time
     */
    public Network awaitNetwork() {
        deadlineNs = deadline();
        while (true) {
            try {
                return node.network();
            } catch (NodeException e) {
                if (!isStarting(e) && isPastDeadline()) {
                    throw e;
                }
                pause(NETWORK_RETRY_MS);
            }
        }
    }

    /**
     * Waits for the first job.
     *
     * @throws NodeException if the node supplies no template in time; the message includes the node's health detail
     */
    public void awaitFirstJob(JobTable jobs, SyncWait sync) {
        if (!hasJobInTime(jobs, sync)) {
            throw new NodeException("no block template within " + timeout.toSeconds() + " s: "
                    + node.health().detail());
        }
    }

    /**
     * Waits for the first job of a pool with upstreams.
     *
     * @param sourceStates describes the state of every source
     * @throws PoolException if no source supplies a job in time
     */
    public void awaitFirstJob(JobTable jobs, SyncWait sync, Supplier<String> sourceStates) {
        if (!hasJobInTime(jobs, sync)) {
            throw new PoolException("the pool could not start mining: no job within " + timeout.toSeconds() + " s: "
                    + sourceStates.get());
        }
    }

    private boolean hasJobInTime(JobTable jobs, SyncWait sync) {
        deadlineNs = deadline();
        while (jobs.newest() == null) {
            if (node.syncProgress() > 0) {
                onSyncing(sync);
            }
            if (isPastDeadline() && !(hasSyncedRecently() && sync.suspendsTimeout()) && !isStarting()) {
                return false;
            }
            pause(JOB_POLL_MS);
        }
        return true;
    }

    private boolean hasSyncedRecently() {
        return syncSeen && nanoTime.getAsLong() - lastSyncNs <= SYNC_SILENCE_TIME.toNanos();
    }

    private void onSyncing(SyncWait sync) {
        long now = nanoTime.getAsLong();
        lastSyncNs = now;
        if (sync.suspendsTimeout()) {
            deadlineNs = deadline();
        }
        if (!syncSeen) {
            syncSeen = true;
            nextSyncLogNs = now + FIRST_SYNC_LOG_DELAY.toNanos();
        } else if (now - nextSyncLogNs >= 0) {
            nextSyncLogNs = now + SYNC_LOG_INTERVAL.toNanos();
            sync.onWaiting();
            LOG.info("Waiting for the node to synchronise: {}", node.health().detail());
        }
    }

    private boolean isStarting() {
        try {
            var unused = node.network();
            return false;
        } catch (NodeException e) {
            return isStarting(e);
        }
    }

    /** Returns whether the error means that the node is still starting, and if so restarts the timeout. */
    private boolean isStarting(NodeException e) {
        if (e.isTransient()) {
            deadlineNs = deadline();
            if (!waitLogged) {
                LOG.info("Waiting for the node to start: {}", e.getMessage());
                waitLogged = true;
            }
        }
        return e.isTransient();
    }

    private boolean isPastDeadline() {
        return nanoTime.getAsLong() - deadlineNs > 0;
    }

    private void pause(long millis) {
        if (abandoned) {
            throw new PoolException("the pool was closed while it was starting");
        }
        if (!Threads.sleep(millis)) {
            throw new PoolException("the pool was interrupted while starting");
        }
    }
}

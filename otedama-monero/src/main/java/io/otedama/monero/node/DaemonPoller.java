package io.otedama.monero.node;

import io.otedama.error.NodeException;
import io.otedama.internal.Log;
import io.otedama.monero.rpc.SyncState;
import io.otedama.spi.ComponentHealth;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Polls one daemon for its chain tip and fetches its templates, because {@code monerod} has no long poll. Each daemon
 * has its own thread, so one that hangs delays no other. {@link #poll} is called by that thread; the rest is
 * thread-safe.
 */
final class DaemonPoller {
    private static final Log LOG = Log.of(DaemonPoller.class);

    /** The template refresh interval, which determines how soon new transactions and their fees reach the miners. */
    private static final long TEMPLATE_REFRESH_NS = TimeUnit.SECONDS.toNanos(10);

    /** A daemon whose poll has been outstanding for this long is not used. */
    private static final long HUNG_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);

    /**
     * Fifteen block intervals, which chance exceeds once in three million blocks. It is the only sign of a stall, because
     * {@code monerod} reports no target height once it has synchronized.
     */
    private static final long OLD_TIP_NS = TimeUnit.MINUTES.toNanos(30);

    private final MoneroDaemon daemon;
    private final String networkType;
    private final String poolAddress;

    private volatile @Nullable Work work;
    private volatile @Nullable NodeException problem;
    private volatile @Nullable UnsupportedForkException fork;
    private volatile @Nullable SyncState download;
    private volatile long polledNs = System.nanoTime();
    private volatile long tipSinceNs = polledNs;
    private long fetchedNs;

    /** A template, with the status of the daemon just before it was fetched. */
    record Work(DaemonStatus status, DaemonTemplate template) {}

    DaemonPoller(MoneroDaemon daemon, String networkType, String poolAddress) {
        this.daemon = daemon;
        this.networkType = networkType;
        this.poolAddress = poolAddress;
    }

    MoneroDaemon daemon() {
        return daemon;
    }

    void poll() {
        SyncState sync = null;
        try {
            DaemonStatus status = requirePoolNetwork(daemon.status());
            sync = status.sync();
            requireUsable(sync);
            Work cached = work;
            if (cached == null || !cached.status().tip().equals(status.tip())) {
                tipSinceNs = System.nanoTime();
            }
            if (cached == null
                    || !cached.template().parent().equals(status.tip())
                    || System.nanoTime() - fetchedNs >= TEMPLATE_REFRESH_NS) {
                work = new Work(status, daemon.template(poolAddress, DaemonTemplate::of));
                fetchedNs = System.nanoTime();
            }
            report(null);
        } catch (NodeException e) {
            work = null;
            report(e);
        } catch (RuntimeException | OutOfMemoryError e) {
            // This affects only this daemon, and the next poll may succeed.
            work = null;
            report(new NodeException(daemon.name() + " could not be polled: " + e, e));
        }
        download = sync == null || sync.synced() ? null : sync;
        polledNs = System.nanoTime();
    }

    private DaemonStatus requirePoolNetwork(DaemonStatus status) {
        if (!status.networkType().equals(networkType)) {
            throw new NodeException(
                    daemon.name() + " is on " + status.networkType() + ", but the pool mines " + networkType,
                    "Remove it from nodes",
                    null);
        }
        return status;
    }

    private void requireUsable(SyncState sync) {
        if (!sync.synced()) {
            throw new NodeException(daemon.name() + " " + sync.problem(), sync.remedy(), null);
        }
        if (!sync.connected() && !networkType.equals(DaemonStatus.REGTEST)) {
            throw new NodeException(
                    daemon.name() + " has no peers, so it cannot relay blocks", "Check its network connection", null);
        }
    }

    private void report(@Nullable NodeException newProblem) {
        NodeException previousProblem = problem;
        if (newProblem == null || newProblem instanceof UnsupportedForkException) {
            fork = (UnsupportedForkException) newProblem;
        }
        problem = newProblem;
        if (newProblem == null && previousProblem != null) {
            LOG.info("Monero daemon {} is usable again", daemon.name());
        } else if (newProblem != null
                && (previousProblem == null
                        || !Objects.equals(previousProblem.getMessage(), newProblem.getMessage()))) {
            LOG.warn("Monero daemon is not usable: {}", newProblem.getMessage());
        }
    }

    /** Returns the daemon's newest template, or null if the daemon is not usable. */
    @Nullable
    Work work() {
        return isHung() ? null : work;
    }

    private boolean isHung() {
        return System.nanoTime() - polledNs > HUNG_TIMEOUT_NS;
    }

    /** Returns the problem if the daemon's last template was of an unsupported hard fork, even if it is down now. */
    @Nullable
    NodeException unsupportedFork() {
        return fork;
    }

    /** Returns whether a usable daemon has had no block for too long. A test chain can stall for days. */
    boolean hasOldTip(long nowNs) {
        return networkType.equals(DaemonStatus.MAINNET) && work() != null && nowNs - tipSinceNs > OLD_TIP_NS;
    }

    /** See {@link io.otedama.spi.CoinNode#syncProgress}. */
    long syncProgress() {
        SyncState sync = download;
        return sync == null ? 0 : 1 + sync.height();
    }

    ComponentHealth health() {
        NodeException lastProblem = problem;
        Work newest = work();
        if (newest != null) {
            return ComponentHealth.up(
                    daemon.name(), "template for height " + newest.template().height());
        }
        SyncState sync = download;
        if (sync != null) {
            String target = sync.blocksAhead() == 0 ? "" : " of " + (sync.height() + sync.blocksAhead());
            return ComponentHealth.down(
                            daemon.name(), daemon.name() + " " + sync.problem() + ", height " + sync.height() + target)
                    .withRemedy(sync.remedy())
                    .with("height", sync.height())
                    .with("headersAhead", sync.blocksAhead())
                    .with("initialBlockDownload", true);
        }
        if (lastProblem != null) {
            return ComponentHealth.down(daemon.name(), lastProblem.problem()).withRemedy(lastProblem.remedy());
        }
        return ComponentHealth.down(daemon.name(), isHung() ? "not responding" : "no template yet");
    }
}

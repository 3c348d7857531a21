package io.otedama.monero.node;

import io.otedama.error.NodeException;
import io.otedama.spi.ComponentHealth;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls one daemon for its chain tip and fetches its templates, because {@code monerod} has no long poll. Each daemon
 * has its own thread, so one that hangs delays no other. {@link #poll} is called by that thread; the rest is
 * thread-safe.
 */
final class DaemonPoller {
    private static final Logger LOG = LoggerFactory.getLogger(DaemonPoller.class);

    /** The template refresh interval, which determines how soon new transactions and their fees reach the miners. */
    private static final long TEMPLATE_AGE_NS = TimeUnit.SECONDS.toNanos(10);

    /** A daemon whose poll has been outstanding for this long is not used. */
    private static final long HUNG_NS = TimeUnit.SECONDS.toNanos(15);

    private final MoneroDaemon daemon;
    private final String networkType;
    private final String poolAddress;

    private volatile @Nullable Work work;
    private volatile @Nullable NodeException problem;
    private volatile @Nullable UnsupportedForkException fork;
    private volatile long polledNs = System.nanoTime();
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
        try {
            DaemonStatus status = usable(daemon.status());
            Work known = work;
            if (known == null
                    || !known.template().parent().equals(status.tip())
                    || System.nanoTime() - fetchedNs >= TEMPLATE_AGE_NS) {
                work = new Work(status, daemon.template(poolAddress, DaemonTemplate::of));
                fetchedNs = System.nanoTime();
            }
            report(null);
        } catch (NodeException e) {
            work = null;
            report(e);
        } catch (RuntimeException
                | OutOfMemoryError e) { // This affects only this daemon, and the next poll may succeed.
            work = null;
            report(new NodeException(daemon.name() + " could not be polled: " + e, e));
        }
        polledNs = System.nanoTime();
    }

    private DaemonStatus usable(DaemonStatus status) {
        if (!status.networkType().equals(networkType)) {
            throw new NodeException(
                    daemon.name() + " is on " + status.networkType() + ", but the pool mines " + networkType,
                    "Remove it from nodes",
                    null);
        }
        if (!status.synced()) {
            throw new NodeException(daemon.name() + " is still synchronizing", "Wait until it has caught up", null);
        }
        if (!status.connected() && !networkType.equals(DaemonStatus.REGTEST)) {
            throw new NodeException(
                    daemon.name() + " has no peers, so it cannot relay blocks", "Check its network connection", null);
        }
        return status;
    }

    private void report(@Nullable NodeException now) {
        NodeException before = problem;
        if (now == null || now instanceof UnsupportedForkException) {
            fork = (UnsupportedForkException) now;
        }
        problem = now;
        if (now == null && before != null) {
            LOG.info("Monero daemon {} is usable again", daemon.name());
        } else if (now != null && (before == null || !Objects.equals(before.getMessage(), now.getMessage()))) {
            LOG.warn("Monero daemon is not usable: {}", now.getMessage());
        }
    }

    /** Returns the daemon's newest template, or null if the daemon is not usable. */
    @Nullable
    Work work() {
        return isHung() ? null : work;
    }

    private boolean isHung() {
        return System.nanoTime() - polledNs > HUNG_NS;
    }

    /** Returns the problem if the daemon's last template was of an unsupported hard fork, even if it is down now. */
    @Nullable
    NodeException unsupportedFork() {
        return fork;
    }

    ComponentHealth health() {
        NodeException known = problem;
        Work newest = work();
        if (newest != null) {
            return ComponentHealth.up(
                    daemon.name(), "template for height " + newest.template().height());
        }
        if (known != null) {
            return ComponentHealth.down(daemon.name(), known.problem()).withRemedy(known.remedy());
        }
        return ComponentHealth.down(daemon.name(), isHung() ? "not responding" : "no template yet");
    }
}

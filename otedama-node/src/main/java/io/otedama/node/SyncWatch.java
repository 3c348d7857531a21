package io.otedama.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.node.rpc.ChainState;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.SyncStatus;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Follows one daemon's {@link SyncStatus}, and detects a stall: the daemon has been behind its own headers for longer than a
 * block takes to arrive. One thread at a time updates it; any may read the stall.
 */
final class SyncWatch {
    private static final Log LOG = Log.of(SyncWatch.class);

    /** How long the chain tips are reused, because listing them keeps a daemon from connecting blocks. */
    private static final Duration TIPS_LIFETIME = Duration.ofSeconds(15);

    private final CoinDaemon daemon;
    private final PoolClock clock;
    private final long stallAfterNs;
    private @Nullable JsonNode tips;
    private long tipsAtNs;
    private @Nullable Long behindSinceNs;
    private volatile String stall = "";

    SyncWatch(CoinDaemon daemon, Duration stallAfter, PoolClock clock) {
        this.daemon = daemon;
        this.clock = clock;
        this.stallAfterNs = stallAfter.toNanos();
    }

    /**
     * Judges the daemon's latest state.
     *
     * @throws io.otedama.error.NodeException if the daemon must be queried and does not respond
     */
    SyncStatus update(ChainState state) {
        SyncStatus status = state.sync(daemon.isRegtest(), this::recentTips);
        long nowNs = clock.nanoTime();
        if (status != SyncStatus.BEHIND) {
            reset();
        } else if (behindSinceNs == null) {
            behindSinceNs = nowNs;
        } else if (nowNs - behindSinceNs > stallAfterNs) {
            String problem = "is behind its own headers: it has " + state.height() + " of " + state.headers()
                    + " blocks, so work from it is probably stale";
            if (stall.isEmpty()) {
                LOG.warn("{} {}", daemon, problem);
            }
            stall = problem;
        }
        return status;
    }

    private JsonNode recentTips() {
        if (tips == null || clock.nanoTime() - tipsAtNs >= TIPS_LIFETIME.toNanos()) {
            tips = daemon.call(CoinRpc::tipsIfPermitted);
            tipsAtNs = clock.nanoTime();
        }
        return tips;
    }

    /** Ends a stall, as when the daemon stops responding. */
    void reset() {
        behindSinceNs = null;
        stall = "";
    }

    boolean isStalled() {
        return !stall.isEmpty();
    }

    /** Describes the stall, worded to follow the daemon's name; empty if there is none. */
    String stall() {
        return stall;
    }

    /** Adds the cause and remedy of a stall. */
    static ComponentHealth explain(ComponentHealth health) {
        return health.dueTo(
                HealthCode.NODE_BEHIND,
                "If its height does not rise, look in its log for disk or network errors, and restart it. If a block"
                        + " explorer shows the same height, a miner is withholding blocks, and this ends when the chain"
                        + " overtakes them.");
    }
}

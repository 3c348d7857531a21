package io.otedama.node;

import io.otedama.spi.PoolClock;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which node gives the work. The order of the configuration is the order of preference:
 *
 * <pre>
 *   keep the present one while it is usable and not stuck, and does not offer old work where another has newer,
 *     unless one that is preferred to it has been good for returnAfter and is not behind;
 *   otherwise the first usable that is not behind, else not stuck, else any usable; else nobody
 * </pre>
 *
 * <p>Feed thread.
 */
final class DaemonSelector {
    private final List<CoinDaemon> daemons;
    private final PoolClock clock;
    private final long stuckAfterNs;
    private final long returnAfterNs;

    DaemonSelector(List<CoinDaemon> daemons, NodeTiming timing, PoolClock clock) {
        this.daemons = daemons;
        this.clock = clock;
        this.stuckAfterNs = timing.stuckAfter().toNanos();
        this.returnAfterNs = timing.returnAfter().toNanos();
    }

    /**
     * @param offersOldWork the last template of the present one was older than the work we have
     */
    @Nullable
    CoinDaemon choose(@Nullable CoinDaemon active, boolean offersOldWork) {
        long now = clock.nanoTime();
        boolean leave = offersOldWork && active != null && active.probe().behind();
        if (active != null && isUsable(active, now) && !isStuck(active, now) && !leave) {
            return daemons.stream()
                    .takeWhile(d -> d != active)
                    .filter(d -> isUsable(d, now) && !d.probe().behind() && d.isGoodFor(returnAfterNs, now))
                    .findFirst()
                    .orElse(active);
        }
        CoinDaemon chosen = first(d -> isUsable(d, now) && !d.probe().behind());
        chosen = chosen != null ? chosen : first(d -> isUsable(d, now) && !isStuck(d, now));
        return chosen != null ? chosen : first(d -> isUsable(d, now));
    }

    private @Nullable CoinDaemon first(Predicate<CoinDaemon> condition) {
        return daemons.stream().filter(condition).findFirst().orElse(null);
    }

    private static boolean isUsable(CoinDaemon daemon, long now) {
        return daemon.probe().isUsable() && daemon.mayBeAsked(now);
    }

    private boolean isStuck(CoinDaemon daemon, long now) {
        return daemon.probe().isStuck(now, stuckAfterNs);
    }
}

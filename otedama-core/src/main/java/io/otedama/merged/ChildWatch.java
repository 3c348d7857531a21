package io.otedama.merged;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.health.HealthCode;
import io.otedama.internal.ChainIds;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.MergedWork;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Polls one merge-mined chain's daemon for the current block on a dedicated thread, so that nothing else waits for it.
 * While the daemon is unreachable there is no work, because it may lose the blocks it handed out.
 */
final class ChildWatch implements AutoCloseable {
    /** How often a newer template for the same tip is fetched, to collect more fees. */
    private static final Duration MAX_POLL_WAIT = Duration.ofSeconds(30);

    /**
     * The number of block intervals without a new tip that indicates a problem. By chance alone it happens once in
     * three million blocks.
     */
    private static final int STALE_TIP_INTERVALS = 15;

    private static final long RETRY_MS = 1_000;

    /** A daemon whose work stays behind its tip reports a change at once, every time. This many are followed without a pause. */
    private static final int MAX_FALSE_ALARMS = 3;

    private static final long CLOSE_WAIT_MS = 1_000;
    private static final Log LOG = Log.of(ChildWatch.class);

    private final MergedChain chain;
    private final Consumer<MergedWork> onWorkChanged;
    private final Consumer<String> onWorkLost;
    private final PoolClock clock;
    private final long staleTipMs;
    private final Thread thread;
    private Hash256 tip = Hash256.ZERO; // Accessed only by the polling thread.
    private volatile @Nullable MergedWork work;
    private volatile long tipChangedNs;
    private volatile long lastResponseNs;
    private volatile String problem = "the daemon has not responded yet";
    private volatile boolean closed;

    /**
     * @param onWorkChanged called when there is a new block to solve, except for a newer template on the same tip
     * @param onWorkLost called with the reason why there is no work, repeatedly until {@code onWorkChanged} is called again
     */
    ChildWatch(MergedChain chain, Consumer<MergedWork> onWorkChanged, Consumer<String> onWorkLost, PoolClock clock) {
        this.chain = chain;
        this.onWorkChanged = onWorkChanged;
        this.onWorkLost = onWorkLost;
        this.clock = clock;
        this.staleTipMs = Network.named(chain.name())
                .filter(network -> !network.test()) // Test networks can go days without a block.
                .map(network -> TimeUnit.SECONDS.toMillis(
                        (long) STALE_TIP_INTERVALS * network.rules().blockSeconds()))
                .orElse(Long.MAX_VALUE);
        this.thread = Threads.of("otedama-merged-" + chain.name(), this::run);
    }

    void start() {
        thread.start();
    }

    /** Returns the block that a job created now can solve, or null if there is none. */
    @Nullable
    MergedWork work() {
        return work;
    }

    private void run() {
        int falseAlarms = 0;
        boolean wasWaitShort = false;
        while (!closed) {
            try {
                MergedWork next = chain.node().work(chain.address());
                falseAlarms = wasWaitShort && next.previousBlock().equals(tip) ? falseAlarms + 1 : 0;
                updateWork(next);
                if (falseAlarms > MAX_FALSE_ALARMS && !Threads.sleep(RETRY_MS)) {
                    return;
                }
                long startNs = System.nanoTime();
                chain.node().awaitChange(next.previousBlock(), MAX_POLL_WAIT);
                wasWaitShort = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) < RETRY_MS;
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException | Error e) {
                suspend(e);
                if (!Threads.sleep(RETRY_MS)) {
                    return;
                }
            }
        }
    }

    private void updateWork(MergedWork next) {
        ChainIds.require(chain.node().name(), next.chainId(), chain.name(), chain.chainId());
        Target.ofCompact(next.bits()); // Throws here on invalid bits, so that job creation never does.
        MergedWork previous = work;
        lastResponseNs = clock.nanoTime();
        if (!next.previousBlock().equals(tip)) {
            tip = next.previousBlock();
            tipChangedNs = lastResponseNs;
        }
        work = next;
        if (!problem.isEmpty()) {
            problem = "";
            LOG.info("Merged mining of {} is active from height {}", chain.name(), next.height());
        }
        if (previous == null || !previous.previousBlock().equals(next.previousBlock())) {
            onWorkChanged.accept(next);
        }
    }

    private void suspend(Throwable e) {
        String reason = String.valueOf(e.getMessage());
        work = null;
        if (!closed && !reason.equals(problem)) {
            LOG.warn("Merged mining of {} is suspended: {}", chain.name(), reason);
        }
        problem = reason;
        onWorkLost.accept(reason);
    }

    ComponentHealth health() {
        MergedWork current = work;
        if (current == null) {
            return ComponentHealth.down(chain.name(), "merged mining is suspended: " + problem)
                    .dueTo(
                            HealthCode.MERGED_NO_WORK,
                            "Start its daemon, and check that the pool can reach it and that it has peers and is "
                                    + "fully synced.");
        }
        long tipAgeMs = TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - tipChangedNs);
        String warning = tipAgeMs < staleTipMs
                ? chain.node().concern()
                : "has had no new block for " + TimeUnit.MILLISECONDS.toMinutes(tipAgeMs)
                        + " minutes, which is implausibly long: it may be cut off from its network";
        ComponentHealth health = warning.isEmpty()
                ? ComponentHealth.up(
                        chain.name(), "merge-mined through " + chain.node().name())
                : ComponentHealth.degraded(chain.name(), chain.node().name() + " " + warning)
                        .dueTo(HealthCode.MERGED_NODE_ISOLATED, "Update that daemon, and check that it has peers.");
        return (tipAgeMs < staleTipMs && !warning.isEmpty() ? chain.node().explain(health) : health)
                .with("height", current.height())
                .with("templateAgeSeconds", TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime() - lastResponseNs));
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        Threads.join(thread, CLOSE_WAIT_MS);
    }
}

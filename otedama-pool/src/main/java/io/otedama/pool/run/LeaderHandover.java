package io.otedama.pool.run;

import io.otedama.Pool;
import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.error.PoolException;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.spi.ComponentHealth;
import io.otedama.storage.replica.Replica;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Passes one leadership on if this node's daemons are down or stuck on a stale tip, and another node's is not. The leadership cannot
 * flap, because it moves only to a daemon that is better now, and nothing moves it back when this one recovers.
 */
final class LeaderHandover {
    private static final Log LOG = Log.of(LeaderHandover.class);
    private static final Set<String> NO_TEMPLATES =
            Set.of(HealthCode.NODE_NO_TEMPLATES.name(), HealthCode.NODE_STALE_TEMPLATES.name());

    /** A single block may be slow to arrive or to validate. */
    private static final int STALE_TIP_BLOCKS = 2;

    private static final int ANY_HEIGHT = 0;

    /** How long a former leader on this host may take to close its ports. */
    private static final Duration PORT_WAIT = Duration.ofSeconds(30);

    /** How long a new leader waits for its followers' reports, and for its predecessor's first checks. */
    private static final Duration REPORT_WAIT = Duration.ofSeconds(10);

    private static final long REPORT_POLL_NS = 50_000_000;

    private final Replica replica;
    private final LeaderChecks checks;
    private final OutageLimits limits;

    /** Counted instead of measured, so that a pause of this host is no outage. */
    private int secondsBehind;

    LeaderHandover(Replica replica, LeaderChecks checks, OutageLimits limits) {
        this.replica = replica;
        this.checks = checks;
        this.limits = limits;
    }

    /** Raft elects a node whatever the state of its daemon. Returns whether a better one is the leader now. */
    boolean declineElection(BooleanSupplier lacksDaemon) {
        var unused = Threads.poll(
                () -> !lacksDaemon.getAsBoolean()
                        || replica.successor(ANY_HEIGHT).isPresent(),
                REPORT_WAIT,
                REPORT_POLL_NS);
        return lacksDaemon.getAsBoolean() && handOver(ANY_HEIGHT);
    }

    /** Waits until a former leader on this host has closed the ports that both use. After a timeout, the pool's start reports them. */
    void awaitSharedPorts(BooleanSupplier isCancelled) {
        var unused = Threads.poll(() -> isCancelled.getAsBoolean() || areSharedPortsFree(), PORT_WAIT, REPORT_POLL_NS);
    }

    private boolean areSharedPortsFree() {
        try {
            checks.requirePorts(replica::sharesPort);
            return true;
        } catch (PoolException e) {
            return false;
        }
    }

    /** Watches a pool until its leadership has ended. */
    void watch(Pool pool, CompletableFuture<?> ended) {
        ScheduledExecutorService thread = Threads.scheduler("otedama-handover");
        var unused = thread.scheduleWithFixedDelay(() -> poll(pool), 1, 1, TimeUnit.SECONDS);
        var unusedEnd = ended.thenRun(thread::shutdown);
    }

    private void poll(Pool pool) {
        try {
            boolean isBehind = replica.successor(ANY_HEIGHT).isPresent()
                    && replica.successor(betterHeight(pool.health())).isPresent();
            secondsBehind = isBehind ? secondsBehind + 1 : 0;
            if (secondsBehind >= limits.handoverSeconds()) {
                secondsBehind = 0;
                var unused = handOver(confirmedBetterHeight());
            }
        } catch (RuntimeException e) { // It would cancel the periodic task.
            LOG.debug("Cannot compare this leader with its followers", e);
        }
    }

    /** Returns the tip height from which another daemon seems better than this pool's. Health costs the daemon nothing. */
    static int betterHeight(PoolHealth health) {
        // A job from an upstream does not show the daemon's height.
        boolean isBehindUpstream = health.components().stream()
                .flatMap(component -> component.parts().stream())
                .anyMatch(source -> source.code().equals(HealthCode.NODE_BEHIND_UPSTREAM.name()));
        if (lacksTemplates(health) || isBehindUpstream) {
            return ANY_HEIGHT;
        }
        return health.work()
                .map(work -> work.facts().get("height"))
                .map(jobHeight -> Integer.parseInt(jobHeight) - 1 + STALE_TIP_BLOCKS)
                .orElse(Integer.MAX_VALUE);
    }

    /** A plug-in's node has codes of its own, so its status counts too. */
    private static boolean lacksTemplates(PoolHealth health) {
        return health.state() == PoolState.RUNNING
                && health.components().stream()
                        .anyMatch(part -> NO_TEMPLATES.contains(part.code())
                                || (part.status() == ComponentHealth.Status.DOWN
                                        && (part.component().equals("node") || !health.hasWork())));
    }

    /** Like {@link #betterHeight}, but with the very check that a successor has passed. */
    private int confirmedBetterHeight() {
        try {
            return checks.requireDaemon(ANY_HEIGHT).height() + STALE_TIP_BLOCKS;
        } catch (PoolException e) {
            return ANY_HEIGHT;
        }
    }

    private boolean handOver(int minHeight) {
        Optional<String> successor = replica.successor(minHeight);
        if (successor.isEmpty()) {
            return false;
        }
        LOG.warn(
                "No daemon of this node supplies current block templates; handing the leadership over to {}",
                successor.get());
        try {
            replica.handOver(successor.get());
            return true;
        } catch (IOException e) {
            LOG.warn("The handover to {} has failed: {}", successor.get(), e.getMessage());
            return false;
        }
    }
}

package io.otedama;

import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.watch.WorkWatch;
import java.util.List;
import java.util.Optional;

/**
 * How a pool is, as an orchestrator asks it. Immutable.
 *
 * <pre>
 *             started                live                        ready
 *   true      start() has finished   this process may yet do     miners that come now get work, and their
 *                                    its work                    shares are kept
 *   false     wait                   start another process       send miners elsewhere for the time being
 * </pre>
 *
 * <p>Degraded is not dead: a node that is away, a full disk or a database that is gone never ends {@code live}. Another process
 * would find the same, and lose the miners on the way.
 *
 * @param state of its life
 * @param started the pool has been running, also when it has ended since
 * @param live no stage has failed, and the pool has not been closed
 * @param ready it is running, has work that is fresh, can keep and pay for shares, and accepts connections
 * @param reasons why it is not ready, one sentence each; empty when it is
 * @param components one each; empty before {@code start}
 */
public record PoolHealth(
        PoolState state,
        boolean started,
        boolean live,
        boolean ready,
        List<String> reasons,
        List<ComponentHealth> components) {
    public PoolHealth {
        reasons = List.copyOf(reasons);
        components = List.copyOf(components);
    }

    /**
     * @param reasons why a pool in this state would not be ready, but for the state itself
     */
    static PoolHealth of(PoolState state, boolean started, List<String> reasons, List<ComponentHealth> components) {
        boolean live = state != PoolState.FAILED && state != PoolState.STOPPED;
        boolean running = state == PoolState.RUNNING;
        List<String> why = running ? reasons : List.of("the pool is " + state);
        return new PoolHealth(state, started, live, running && reasons.isEmpty(), why, components);
    }

    /** What is wrong, one for each cause, the worst first. */
    public List<Trouble> troubles() {
        return Trouble.of(components);
    }

    /** Whether miners get work that is probably not lost. */
    public boolean hasWork() {
        return state == PoolState.RUNNING
                && work().filter(work -> work.status() == Status.UP).isPresent();
    }

    /** The component that says what miners work on. */
    public Optional<ComponentHealth> work() {
        return component(WorkWatch.WORK);
    }

    /** Whether the journal takes no records: the books may not answer then. */
    public boolean isJournalDown() {
        return component("journal")
                .filter(journal -> journal.status() == Status.DOWN)
                .isPresent();
    }

    private Optional<ComponentHealth> component(String name) {
        return components.stream().filter(c -> c.component().equals(name)).findFirst();
    }

    /** UP when everything is well, DOWN when the pool does not live, else DEGRADED. */
    public Status status() {
        if (!live) {
            return Status.DOWN;
        }
        return ready && components.stream().allMatch(c -> c.status() == Status.UP) ? Status.UP : Status.DEGRADED;
    }
}

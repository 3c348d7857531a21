package io.otedama;

import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.watch.WorkWatch;
import java.util.List;
import java.util.Optional;

/**
 * The result of a pool's health checks, with startup, liveness and readiness flags for an orchestrator. Immutable.
 *
 * <pre>
 * flag      true means                                       if false
 * started   start() has finished                             wait
 * live      the process can still do its job                 restart it
 * ready     miners get work, and their shares are recorded   route miners elsewhere
 * </pre>
 *
 * <p>An unreachable node, a full disk or an unavailable database never clears {@code live}: a restart would meet the
 * same problem and disconnect the miners as well.
 *
 * @param state the lifecycle state
 * @param started whether the pool has ever been running, even if it has since stopped
 * @param live whether no pipeline stage has failed and the pool has not been closed
 * @param ready whether it is running, has fresh work, can record and pay for shares, and accepts connections
 * @param reasons why it is not ready, one sentence each; empty if it is ready
 * @param components the health of each component; empty before {@code start}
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

    /** Returns the current problems, one per cause, most severe first. */
    public List<Trouble> troubles() {
        return Trouble.of(components);
    }

    /** Returns whether miners are getting work that is current as far as the pool can tell. */
    public boolean hasWork() {
        return state == PoolState.RUNNING
                && work().filter(work -> work.status() == Status.UP).isPresent();
    }

    /** Returns the health check that reports on the current mining job. */
    public Optional<ComponentHealth> work() {
        return component(WorkWatch.WORK);
    }

    /** Returns whether the journal is rejecting writes, in which case ledger queries may time out. */
    public boolean isJournalDown() {
        return component("journal")
                .filter(journal -> journal.status() == Status.DOWN)
                .isPresent();
    }

    private Optional<ComponentHealth> component(String name) {
        return components.stream().filter(c -> c.component().equals(name)).findFirst();
    }

    /** Returns UP if the pool is ready and all checks pass, DOWN if it is not live, and DEGRADED otherwise. */
    public Status status() {
        if (!live) {
            return Status.DOWN;
        }
        return ready && components.stream().allMatch(c -> c.status() == Status.UP) ? Status.UP : Status.DEGRADED;
    }
}

package io.otedama.pool.run;

import io.otedama.PoolHealth;
import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.event.PoolListener;
import io.otedama.gateway.view.PoolSource;
import io.otedama.spi.ComponentHealth;
import io.otedama.storage.replica.Membership.Role;
import io.otedama.storage.replica.Replica;
import io.otedama.watch.ProblemTimes;
import java.util.List;

/**
 * Supplies the status that a cluster node reports over HTTP, to the dashboard and to load balancers, while it is not
 * the leader. Thread-safe.
 */
final class FollowerPage implements PoolSource {
    private final Replica member;
    private final ProblemTimes times;

    /**
     * @param times remembers when each health issue was first seen
     */
    FollowerPage(Replica member, ProblemTimes times) {
        this.member = member;
        this.times = times;
    }

    /** Whether another node is the leader. */
    boolean follows() {
        return member.role() == Role.FOLLOWS;
    }

    @Override
    public PoolState state() {
        return PoolState.NEW;
    }

    /**
     * Reports not ready, so that load balancers send miners to the leader, but does not treat being a follower as a
     * problem.
     */
    @Override
    public PoolHealth health() {
        ComponentHealth own = member.health();
        return new PoolHealth(
                PoolState.NEW,
                true,
                true,
                false,
                List.of(own.detail()),
                times.stamp(List.of(own), System.currentTimeMillis()));
    }

    @Override
    public PoolSnapshot snapshot() {
        throw new IllegalStateException(
                (follows() ? "another cluster node is the leader: " : "the cluster has no leader: ")
                        + member.health().detail());
    }

    @Override
    public void addListener(PoolListener listener) {}

    @Override
    public void removeListener(PoolListener listener) {}
}

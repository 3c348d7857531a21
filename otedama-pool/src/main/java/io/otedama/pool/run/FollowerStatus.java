package io.otedama.pool.run;

import io.otedama.PoolHealth;
import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.event.PoolListener;
import io.otedama.gateway.view.PoolSource;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.SharedCredentials;
import io.otedama.storage.replica.Membership.Role;
import io.otedama.storage.replica.Replica;
import io.otedama.watch.ProblemTimes;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the status that a cluster node reports over HTTP, to the dashboard and to load balancers, while it is not
 * the leader. Thread-safe.
 */
final class FollowerStatus implements PoolSource {
    private final Replica replica;
    private final ProblemTimes problemTimes;
    private final @Nullable SharedCredentials credentials;
    private volatile Supplier<@Nullable ComponentHealth> processHealth = () -> null;

    /**
     * @param problemTimes remembers when each health issue was first seen
     * @param credentials null if no gateway serves this status
     */
    FollowerStatus(Replica replica, ProblemTimes problemTimes, @Nullable SharedCredentials credentials) {
        this.credentials = credentials;
        this.replica = replica;
        this.problemTimes = problemTimes;
    }

    /** Also reports this issue of the process, unless it is null. */
    void addHealth(Supplier<@Nullable ComponentHealth> issue) {
        processHealth = issue;
    }

    /** Whether another node is the leader. */
    boolean isFollowing() {
        return replica.role() == Role.FOLLOWS;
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
        ComponentHealth replicaHealth = replica.health();
        ComponentHealth issue = processHealth.get();
        return new PoolHealth(
                PoolState.NEW,
                true,
                true,
                false,
                List.of(replicaHealth.detail()),
                problemTimes.stamp(
                        issue == null ? List.of(replicaHealth) : List.of(replicaHealth, issue),
                        System.currentTimeMillis()));
    }

    @Override
    public PoolSnapshot snapshot() {
        throw new IllegalStateException(
                (isFollowing() ? "another cluster node is the leader: " : "the cluster has no leader: ")
                        + replica.health().detail());
    }

    @Override
    public Optional<SharedCredentials> sharedCredentials() {
        return Optional.ofNullable(credentials);
    }

    @Override
    public void addListener(PoolListener listener) {}

    @Override
    public void removeListener(PoolListener listener) {}
}

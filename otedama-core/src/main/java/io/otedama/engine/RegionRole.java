package io.otedama.engine;

import io.otedama.RegionStatus;
import io.otedama.host.PoolMeters;
import io.otedama.job.JobTable;
import io.otedama.metrics.RejectedLogin;
import io.otedama.session.WorkerTable;
import java.util.List;

/** What a pool does in addition as a regional server or as a main pool. By default it does nothing. */
interface RegionRole {
    RegionRole NONE = new RegionRole() {};

    /** The components that a role works with. */
    record Engine(
            PoolSetup settings,
            JobTable jobs,
            WorkerTable workers,
            PoolHealthCheck health,
            PoolMeters meters,
            ShutdownSequence shutdown) {}

    /** Called when the ledger is open, before the first job. */
    default void open(PoolAccounting accounting, PoolOutcomes outcomes) {}

    /** Called when the ledger has a job, before the ports open. */
    default void start(PoolAccounting accounting, PoolOutcomes outcomes, Coinbases coinbases) {}

    /** Returns the number that distinguishes this run's work from all other work of the pool. */
    default long workId(long boot) {
        return boot;
    }

    default String coinbaseTag(String configured) {
        return configured;
    }

    default boolean allowsMining() {
        return true;
    }

    /** Returns since when the shares of a regional server have been arriving on time. */
    default long currentSinceMillis(String server) {
        return 0;
    }

    /** Returns the names that regional servers keep rejecting. */
    default List<RejectedLogin> rejectedLogins() {
        return List.of();
    }

    default List<RegionStatus> statuses() {
        return List.of();
    }
}

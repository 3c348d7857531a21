package io.otedama.session;

import io.otedama.spi.WorkerState;

/** Gives tests in other packages access to the worker state that survives a restart. */
public final class WorkerMemory {
    private WorkerMemory() {}

    /** Returns the worker's state, or null if it never had a share credited. */
    public static WorkerState of(Worker worker) {
        return worker.state();
    }
}

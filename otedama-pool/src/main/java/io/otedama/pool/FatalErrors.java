package io.otedama.pool;

import io.otedama.error.MemoryShortage;
import io.otedama.internal.Log;
import io.otedama.internal.ThreadWatch;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.StopSignal;

/** Stops a command or an embedded pool as failed when one of its threads dies, so that its supervisor restarts it. Thread-safe. */
final class FatalErrors {
    private static final Log LOG = Log.of(FatalErrors.class);

    private final StopSignal stop;
    private volatile boolean hasFailed;

    FatalErrors(StopSignal stop) {
        this.stop = stop;
    }

    /** Covers the threads that the caller creates until it exits the scope. */
    ThreadWatch.Scope watch() {
        return new ThreadWatch(this::onDeath).enter();
    }

    private void onDeath(String name, Throwable cause) {
        hasFailed = true;
        try {
            LOG.error(
                    "Stopping because {} has died. {}",
                    name,
                    cause instanceof OutOfMemoryError ? MemoryShortage.advice() : "Start the pool again",
                    cause);
        } finally { // Logging fails while the heap is full.
            stop.request();
        }
    }

    int exitCode(int otherwise) {
        return hasFailed ? ExitCode.FAILURE : otherwise;
    }
}

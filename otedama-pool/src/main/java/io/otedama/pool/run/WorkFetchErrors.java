package io.otedama.pool.run;

import io.otedama.error.ErrorHandler;
import io.otedama.error.MemoryShortage;
import io.otedama.error.PoolException;
import io.otedama.security.RepeatLog;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What goes wrong in the threads that fetch work. Without memory for it miners would stay on an old block: then the pool ends. Any thread. */
@SuppressWarnings("removal")
final class WorkFetchErrors implements ErrorHandler {
    private static final Logger LOG = LoggerFactory.getLogger(PoolRun.class);

    private final RepeatLog repeats = new RepeatLog(LOG);
    private final MemoryShortage memory = new MemoryShortage();
    private final CompletableFuture<Void> spent = new CompletableFuture<>();

    @Override
    public void onError(String where, Throwable error, boolean fatal) {
        if (memory.isLasting(error, System.nanoTime()) && spent.complete(null)) {
            LOG.error(
                    "the pool stops: there is too little memory for the work of its node. {}", MemoryShortage.advice());
        } else {
            repeats.warn(
                    where, where + ": " + (error instanceof PoolException ? error.getMessage() : error.toString()));
        }
    }

    /** Completes when there is too little memory, and that does not pass. */
    CompletableFuture<Void> spent() {
        return spent;
    }
}

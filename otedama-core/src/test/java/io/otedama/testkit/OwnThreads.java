package io.otedama.testkit;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Finds only the threads that an action started, even while other tests run in parallel. It relies on threads
 * inheriting the group of the thread that starts them.
 */
public final class OwnThreads {
    private final ThreadGroup group = new ThreadGroup("own-threads");

    public OwnThreads() {}

    /** Runs the action on a thread of the group and waits for it to finish. */
    public void run(Runnable action) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Thread thread = new Thread(group, () -> {
            try {
                action.run();
                done.complete(null);
            } catch (RuntimeException | Error e) {
                done.completeExceptionally(e);
            }
        });
        thread.start();
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        done.join();
    }

    /** Returns the names of the pool's threads that are still alive. */
    public List<String> alive() {
        return all().stream().filter(name -> name.startsWith("otedama-")).toList();
    }

    /** Like {@link #alive}, with the threads of libraries. */
    public List<String> all() {
        Thread[] threads = new Thread[256];
        int count = group.enumerate(threads);
        return Arrays.stream(threads, 0, count)
                .filter(Objects::nonNull)
                .map(Thread::getName)
                .sorted()
                .toList();
    }
}

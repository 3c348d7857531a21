package io.otedama.internal;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Tells the threads of several pools in one JVM apart. The first pool's threads have plain names, the second's end in
 * {@code @2}, and so on. A pool creates its components {@linkplain #call under its label}, which then passes to their
 * {@link Threads} and to the threads that those create. Thread-safe.
 */
public final class ThreadLabel {
    /** For threads that belong to no pool, or that all pools share. */
    public static final ThreadLabel NONE = new ThreadLabel("");

    private static final ThreadLocal<ThreadLabel> CURRENT = new ThreadLocal<>();
    private static final AtomicInteger POOLS = new AtomicInteger();

    private final String suffix;

    private ThreadLabel(String suffix) {
        this.suffix = suffix;
    }

    /** Returns the label of a new pool. */
    public static ThreadLabel next() {
        int number = POOLS.incrementAndGet();
        return new ThreadLabel(number == 1 ? "" : "@" + number);
    }

    /** Returns the calling thread's label. */
    public static ThreadLabel current() {
        ThreadLabel label = CURRENT.get();
        return label == null ? NONE : label;
    }

    /** Returns the label of the pool that the caller is assembling, or else that of a new pool. */
    public static ThreadLabel currentOrNext() {
        ThreadLabel label = current();
        return label == NONE ? next() : label;
    }

    /** Returns the action's result. The threads and executors that it creates get this label. */
    public <T> T call(Supplier<T> action) {
        ThreadWatch.Scope scope = enter();
        try {
            return action.get();
        } finally {
            scope.exit();
        }
    }

    /** Like {@link #call}, without a result. */
    public void run(Runnable action) {
        ThreadWatch.Scope scope = enter();
        try {
            action.run();
        } finally {
            scope.exit();
        }
    }

    /** Makes this the calling thread's label. */
    public ThreadWatch.Scope enter() {
        ThreadLabel previous = CURRENT.get();
        CURRENT.set(this);
        return previous == null ? CURRENT::remove : () -> CURRENT.set(previous);
    }

    /** Returns a name with this label. */
    public String appendTo(String name) {
        return name + suffix;
    }

    /** Returns a factory whose threads have this label. */
    public ThreadFactory applyTo(ThreadFactory threads) {
        return task -> {
            Thread thread = threads.newThread(() -> run(task));
            thread.setName(appendTo(thread.getName()));
            return thread;
        };
    }
}

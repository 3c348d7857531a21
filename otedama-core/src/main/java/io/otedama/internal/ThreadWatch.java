package io.otedama.internal;

import java.util.function.BiConsumer;

/**
 * Notifies an owner when one of its threads dies of an {@link Error}, so that a pool never keeps running without a part of
 * itself. The owner {@linkplain #enter enters} its watch while it creates its components. The watch then covers their {@link
 * Threads}, and the threads that those create. Thread-safe.
 */
public final class ThreadWatch {
    private static final ThreadLocal<ThreadWatch> CURRENT = new ThreadLocal<>();
    private static final ThreadWatch NONE = new ThreadWatch((name, cause) -> {});

    private final BiConsumer<String, Throwable> owner;

    /** @param owner receives the name of what has died, and the cause; must not block */
    public ThreadWatch(BiConsumer<String, Throwable> owner) {
        this.owner = owner;
    }

    /** Returns the calling thread's watch, or one that notifies nobody. */
    public static ThreadWatch current() {
        ThreadWatch watch = CURRENT.get();
        return watch == null ? NONE : watch;
    }

    /** The time for which a thread has entered a watch. */
    public interface Scope {
        void exit();
    }

    /** Makes this the calling thread's watch. */
    public Scope enter() {
        ThreadWatch previous = CURRENT.get();
        CURRENT.set(this);
        return previous == null ? CURRENT::remove : () -> CURRENT.set(previous);
    }

    /** Returns a task that reports the error that ends it, and throws it again. */
    public Runnable watching(Runnable task) {
        return () -> {
            Scope scope = enter();
            try {
                task.run();
            } catch (Error e) {
                report(Thread.currentThread().getName(), e);
                throw e;
            } finally {
                scope.exit();
            }
        };
    }

    public void report(String name, Throwable cause) {
        owner.accept(name, cause);
    }
}

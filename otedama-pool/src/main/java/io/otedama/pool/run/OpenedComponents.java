package io.otedama.pool.run;

import io.otedama.internal.SafeClose;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The components that were opened for a pool that does not exist yet. They are closed in reverse order unless they are
 * handed over to it. Not thread-safe.
 */
final class OpenedComponents implements AutoCloseable {
    private final Deque<AutoCloseable> components = new ArrayDeque<>();

    <T extends AutoCloseable> T add(T component) {
        components.push(component);
        return component;
    }

    /** Adds a component that may be absent, or may need no closing. */
    void addIfCloseable(@Nullable Object component) {
        if (component instanceof AutoCloseable closeable) {
            components.push(closeable);
        }
    }

    void transferOwnership() {
        components.clear();
    }

    @Override
    public void close() {
        components.forEach(SafeClose::close);
        components.clear();
    }
}

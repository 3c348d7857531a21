package io.otedama.pool.run;

import io.otedama.internal.SafeClose;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The components that were opened for a pool that does not exist yet. They are closed in reverse order unless they are
 * handed over to it. Not thread-safe.
 */
final class Opened implements AutoCloseable {
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();

    <T extends AutoCloseable> T add(T part) {
        parts.push(part);
        return part;
    }

    /** Adds a component that may be absent, or may need no closing. */
    void addIfCloseable(@Nullable Object part) {
        if (part instanceof AutoCloseable closeable) {
            parts.push(closeable);
        }
    }

    void handOver() {
        parts.clear();
    }

    @Override
    public void close() {
        parts.forEach(SafeClose::close);
        parts.clear();
    }
}

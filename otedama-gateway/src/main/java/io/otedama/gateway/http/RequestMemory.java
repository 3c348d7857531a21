package io.otedama.gateway.http;

import io.otedama.memory.Lease;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * The memory of a request's headers and body. It is held until both the response and the request's task have ended, because a
 * queued task outlives its connection. Thread-safe.
 */
final class RequestMemory {
    private static final String KEY = RequestMemory.class.getName();

    /** An ordinary request and its routing state. */
    private static final long REQUEST_BYTES = 4 << 10;

    private final AtomicInteger users = new AtomicInteger(1);
    private final Runnable onReleased;

    private RequestMemory(Runnable onReleased) {
        this.onReleased = onReleased;
    }

    /** Charges a request to whoever pays for its connection. Returns false if there is no room. Call on the event loop. */
    static boolean hold(RoutingContext context, long bodyBytes) {
        ConnectionMemory connection = HttpMemory.of(context);
        Lease lease = connection == null ? null : connection.newLease();
        return connection != null
                && lease != null
                && hold(context, lease::release)
                && lease.resize(REQUEST_BYTES + connection.inputBytes() + bodyBytes);
    }

    /** Runs an action once the request has ended. Returns false if it already has. Call on the event loop, once. */
    static boolean hold(RoutingContext context, Runnable onReleased) {
        if (context.response().closed()) {
            onReleased.run();
            return false;
        }
        RequestMemory memory = new RequestMemory(onReleased);
        context.put(KEY, memory).addEndHandler(ended -> memory.release());
        return true;
    }

    /**
     * Queues the task of a request. Call on the event loop.
     *
     * @param queue returns false if it rejects the task, as this method then does
     */
    static boolean offer(RoutingContext context, Predicate<Runnable> queue, Runnable task) {
        RequestMemory memory = context.get(KEY);
        if (memory == null) {
            return queue.test(task);
        }
        if (memory.users.getAndUpdate(users -> users == 0 ? 0 : users + 1) == 0) {
            return false;
        }
        boolean isQueued = queue.test(() -> {
            try {
                task.run();
            } finally {
                memory.release();
            }
        });
        if (!isQueued) {
            memory.release();
        }
        return isQueued;
    }

    private void release() {
        if (users.decrementAndGet() == 0) {
            onReleased.run();
        }
    }
}

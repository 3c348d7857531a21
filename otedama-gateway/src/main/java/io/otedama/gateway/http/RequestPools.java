package io.otedama.gateway.http;

import io.otedama.internal.Threads;
import java.util.List;
import java.util.concurrent.ExecutorService;

/**
 * Separate thread pools for health probes, metrics scrapes, authenticated requests and anonymous requests, so that none can
 * starve another. Thread-safe.
 */
public final class RequestPools implements AutoCloseable {
    private static final String METRICS = "/metrics";
    private static final int MAX_WAITING_PROBES = 256;

    private static final long CLOSE_WAIT_MS = 5_000;
    private static final String NAME = "otedama-gateway";

    private final ExecutorService probes = Threads.pool(NAME, 1, MAX_WAITING_PROBES);
    private final ExecutorService metrics = Threads.pool(NAME, 1, MAX_WAITING_PROBES);
    private final ExecutorService authenticated;
    private final ExecutorService anonymous;

    /**
     * @param maxWaiting the queue capacity for anonymous requests, and separately for authenticated ones
     */
    public RequestPools(int maxWaiting) {
        this.authenticated = Threads.pool(NAME, HttpLimits.WORKER_THREADS, maxWaiting);
        this.anonymous = Threads.pool(NAME, HttpLimits.WORKER_THREADS, maxWaiting);
    }

    /**
     * @param hasCredential whether the request carries a credential, valid or not
     * @return false if the queue is full or closed
     */
    boolean offer(ApiRoute route, boolean hasCredential, Runnable task) {
        ExecutorService executor = route.permission() == Permission.OPEN
                ? probes
                : hasCredential ? authenticated : route.path().equals(METRICS) ? metrics : anonymous;
        return Threads.offer(executor, task);
    }

    /**
     * Queues a task that is not an HTTP request.
     *
     * @param trusted true for the gateway's own tasks and for authenticated clients
     * @return false if the queue is full or closed
     */
    public boolean offer(boolean trusted, Runnable task) {
        return Threads.offer(trusted ? authenticated : anonymous, task);
    }

    /** Shuts down the pools, waiting for running tasks. */
    @Override
    public void close() {
        List.of(anonymous, authenticated, metrics, probes)
                .forEach(executor -> Threads.shutdownOrInterrupt(executor, CLOSE_WAIT_MS));
    }
}

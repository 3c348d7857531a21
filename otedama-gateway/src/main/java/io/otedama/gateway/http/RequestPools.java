package io.otedama.gateway.http;

/**
 * Threads for each kind of client, so that none of them keeps another waiting: those who ask whether the pool lives, those who
 * measure it, those with a credential, and all others. Any thread.
 */
public final class RequestPools implements AutoCloseable {
    private static final String METRICS = "/metrics";
    private static final int MAX_WAITING_PROBES = 256;

    private final RequestWorkers probes = new RequestWorkers(1, MAX_WAITING_PROBES);
    private final RequestWorkers metrics = new RequestWorkers(1, MAX_WAITING_PROBES);
    private final RequestWorkers known;
    private final RequestWorkers guests;

    /**
     * @param maxWaiting guests' requests that wait for a thread, and as many of others; one more is refused
     */
    public RequestPools(int maxWaiting) {
        this.known = new RequestWorkers(HttpLimits.WORKER_THREADS, maxWaiting);
        this.guests = new RequestWorkers(HttpLimits.WORKER_THREADS, maxWaiting);
    }

    /**
     * @param hasCredential good or not: to find out takes no time
     * @return false when there is no room for it, or this is closed
     */
    boolean offer(ApiRoute route, boolean hasCredential, Runnable task) {
        RequestWorkers room = route.need() == Permission.OPEN
                ? probes
                : hasCredential ? known : route.path().equals(METRICS) ? metrics : guests;
        return room.offer(task);
    }

    /**
     * Work of somebody without a request.
     *
     * @param isKnown for the gateway itself, and for those who have shown a good credential
     * @return false when there is no room for it, or this is closed
     */
    public boolean offer(boolean isKnown, Runnable task) {
        return (isKnown ? known : guests).offer(task);
    }

    /** Finishes what is under way. */
    @Override
    public void close() {
        guests.close();
        known.close();
        metrics.close();
        probes.close();
    }
}

package io.otedama.stratum.loop;

import java.util.ArrayDeque;
import java.util.concurrent.Future;

/** The requests of one connection that wait for a login check, or behind one, in the order of their arrival. */
final class Backlog {
    /** What a shorter request counts as, so that the limit in bytes also limits their number. */
    private static final int MIN_REQUEST_BYTES = 64;

    /** A request's callbacks, and the check of its login. */
    private static final int OVERHEAD_BYTES = 512;

    private record Request(int bytes, Future<?> check, Runnable handle, Runnable abandon) {}

    private final ArrayDeque<Request> requests = new ArrayDeque<>(2);
    private int bytes;

    void addLast(int requestBytes, Future<?> check, Runnable handle, Runnable abandon) {
        Request request = new Request(Math.max(requestBytes, MIN_REQUEST_BYTES), check, handle, abandon);
        requests.addLast(request);
        bytes += request.bytes;
    }

    void addFirst(Future<?> check, Runnable handle) {
        requests.addFirst(new Request(0, check, handle, () -> {}));
    }

    boolean isEmpty() {
        return requests.isEmpty();
    }

    int bytes() {
        return bytes;
    }

    /** Returns the memory of the requests, each of which may be kept both as bytes and as text. */
    long heldBytes() {
        return 2L * bytes + (long) OVERHEAD_BYTES * requests.size();
    }

    boolean isNextReady() {
        return !requests.isEmpty() && requests.getFirst().check.isDone();
    }

    void handleNext() {
        removeNext().handle.run();
    }

    void abandonAll() {
        while (!requests.isEmpty()) {
            Request request = removeNext();
            request.check.cancel(false);
            request.abandon.run();
        }
    }

    private Request removeNext() {
        Request request = requests.removeFirst();
        bytes -= request.bytes;
        return request;
    }
}

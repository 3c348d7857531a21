package io.otedama.pool.soak;

import io.otedama.chain.Work;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The requests of one connection that await their single response, keyed by their id as JSON. Confined to the swarm's
 * thread.
 */
final class Requests {
    /** The code of a successful response, as opposed to the protocol's error codes. */
    static final int OK = 0;

    private final Map<String, Request> pending = new LinkedHashMap<>();

    /**
     * A pending request.
     *
     * @param expectedCodes the acceptable response codes
     * @param work the work credited on success; zero if the request is not a share
     */
    record Request(String description, Set<Integer> expectedCodes, Work work) {
        boolean mayBeCredited() {
            return !work.equals(Work.ZERO) && expectedCodes.contains(OK);
        }
    }

    void add(String id, Request request) {
        if (pending.put(id, request) != null) {
            throw new IllegalStateException("id " + id + " is used twice by the test itself");
        }
    }

    /**
     * Removes and returns the request with this id, or null if none is pending, which means that the response is
     * unexpected.
     */
    Request complete(String id) {
        return pending.remove(id);
    }

    int count() {
        return pending.size();
    }

    Set<String> ids() {
        return pending.keySet();
    }

    /** Removes and returns the requests that were in flight when the connection closed; their outcome is unknown. */
    Collection<Request> abandon() {
        List<Request> abandoned = List.copyOf(pending.values());
        pending.clear();
        return abandoned;
    }
}

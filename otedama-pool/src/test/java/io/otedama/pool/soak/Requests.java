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

    private final Map<String, Request> open = new LinkedHashMap<>();

    /**
     * A pending request.
     *
     * @param answers the acceptable response codes
     * @param work the work credited on success; zero if the request is not a share
     */
    record Request(String what, Set<Integer> answers, Work work) {
        boolean mayBeCredited() {
            return !work.equals(Work.ZERO) && answers.contains(OK);
        }
    }

    void sent(String id, Request request) {
        if (open.put(id, request) != null) {
            throw new IllegalStateException("id " + id + " is used twice by the test itself");
        }
    }

    /**
     * Removes and returns the request with this id, or null if none is pending, which means that the response is
     * unexpected.
     */
    Request answered(String id) {
        return open.remove(id);
    }

    int count() {
        return open.size();
    }

    Set<String> ids() {
        return open.keySet();
    }

    /** Removes and returns the requests that were in flight when the connection closed; their outcome is unknown. */
    Collection<Request> abandon() {
        List<Request> left = List.copyOf(open.values());
        open.clear();
        return left;
    }
}

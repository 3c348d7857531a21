package io.otedama.pool.soak;

import io.otedama.chain.Work;
import java.util.Map;
import java.util.TreeMap;

/** What one worker observed over all its connections. Written by the swarm's thread and read after it has stopped. */
final class Tally {
    long accepted;
    Work acceptedWork = Work.ZERO;

    /**
     * The number of shares whose connection closed before the response arrived. Each may or may not have been credited.
     */
    long uncertain;

    Work uncertainWork = Work.ZERO;
    long responses;
    long opened;
    long closedByPool;

    /**
     * The number of connections that the pool closed after they had received a job. Excludes those that a busy host
     * kept from logging in before the handshake timeout.
     */
    long closedWithWork;

    /** The number of responses to submissions, by code. */
    final Map<Integer, Long> codes = new TreeMap<>();

    void recordResponse(Requests.Request request, int code) {
        responses++;
        if (!request.work().equals(Work.ZERO)) {
            codes.merge(code, 1L, Long::sum);
            if (code == Requests.OK) {
                accepted++;
                acceptedWork = acceptedWork.plus(request.work());
            }
        }
    }

    void recordAbandoned(Requests.Request request) {
        if (request.mayBeCredited()) {
            uncertain++;
            uncertainWork = uncertainWork.plus(request.work());
        }
    }

    void add(Tally other) {
        accepted += other.accepted;
        acceptedWork = acceptedWork.plus(other.acceptedWork);
        uncertain += other.uncertain;
        uncertainWork = uncertainWork.plus(other.uncertainWork);
        responses += other.responses;
        opened += other.opened;
        closedByPool += other.closedByPool;
        closedWithWork += other.closedWithWork;
        other.codes.forEach((code, count) -> codes.merge(code, count, Long::sum));
    }

    @Override
    public String toString() {
        return "connections " + opened + " (closed by the pool " + closedByPool + "), answers " + responses
                + ", accepted " + accepted + ", uncertain " + uncertain + ", submits by code " + codes;
    }
}

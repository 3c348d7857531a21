package io.otedama.stratum.v1;

import io.otedama.security.GuardedWorker;
import io.otedama.security.Misbehaviour;
import io.otedama.session.MinerSession;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.stratum.loop.PeerGuard;
import org.agrona.collections.LongArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * Passes the shares of one Stratum V1 connection to the engine, and writes their verdicts. Confined to the event loop.
 */
final class V1Shares {
    /** The worker index for a name that is not authorized on this connection. */
    private static final int NO_WORKER = -1;

    private final V1Loop loop;
    private final V1Outbound out;

    private final AuthorizedWorkers workers;

    /**
     * Submits that await a verdict, in the order in which verdicts arrive. Each takes two entries: its decode time,
     * then its worker index.
     */
    private final LongArrayQueue inFlight = new LongArrayQueue();

    private final PeerGuard guard;
    private final V1Connection connection;

    /** Whether a login could not be checked. A proxy may send that worker's shares regardless, through no fault of its own. */
    private boolean excusesUnknownWorkers;

    V1Shares(V1Loop loop, V1Outbound out, AuthorizedWorkers workers, V1Connection connection) {
        this.connection = connection;
        this.guard = connection.guard();
        this.loop = loop;
        this.out = out;

        this.workers = workers;
    }

    /**
     * Handles the submit in the loop's fields, responding immediately or when its verdict arrives.
     *
     * @param session null if the connection has not subscribed
     */
    void submit(@Nullable MinerSession session, long token) {
        ShareSubmission submission = loop.submission;
        byte[] problem = loop.fields.read(workers, submission);
        if (problem != null) {
            out.reply(token, problem);
            out.ids().release(token);
            guard.strike();
        } else if (session == null) {
            respond(token, ShareVerdict.NOT_SUBSCRIBED);
        } else if (workers.count() == 0) {
            respond(token, ShareVerdict.UNAUTHORIZED);
        } else {
            submit(session, submission, token);
        }
    }

    /** Returns the memory of the queue of pending submits, which never shrinks. */
    int heldBytes() {
        return Long.BYTES * inFlight.capacity();
    }

    void excuseUnknownWorkers() {
        excusesUnknownWorkers = true;
    }

    /** Submits the share in the loop's fields only if it solves a block, and does not respond. */
    void tryAsBlock(MinerSession session) {
        if (loop.fields.read(workers, loop.submission) == null) {
            padExtranonce(session, loop.submission);
            loop.lane().tryAsBlock(session, loop.submission);
        }
    }

    private static void padExtranonce(MinerSession session, ShareSubmission submission) {
        if (submission.extranonce2Size == session.firmware().extranonce2Bytes(session.extranonce2Size())) {
            // Include the zero bytes that were sent to the miner as part of extranonce1.
            submission.extranonce2Size = session.extranonce2Size();
        }
    }

    private void submit(MinerSession session, ShareSubmission submission, long token) {
        padExtranonce(session, submission);
        int workerIndex = submission.worker == null ? NO_WORKER : workers.lastFoundIndex();
        GuardedWorker worker = workerIndex == NO_WORKER ? null : workers.guarded(workerIndex);
        if (worker != null && worker.isBanned()) {
            worker.onShare(loop.nowNs());
            loop.lane().tryAsBlock(session, submission);
            respond(token, ShareVerdict.UNAUTHORIZED);
            return;
        }
        submission.token = token;
        ShareVerdict verdict = connection.submit(session, submission);
        if (worker != null) {
            worker.onShare(loop.nowNs());
        }
        if (verdict == ShareVerdict.PENDING) {
            inFlight.addLong(loop.nowNs());
            inFlight.addLong(workerIndex);
            return;
        }
        respond(token, verdict);
        reportToGuard(workerIndex, verdict);
    }

    private void reportToGuard(int workerIndex, ShareVerdict verdict) {
        if (workerIndex != NO_WORKER) {
            guard.onVerdict(workers.guarded(workerIndex), verdict);
        } else if (!excusesUnknownWorkers) {
            guard.reportMisbehaviour(Misbehaviour.FAILED_LOGIN);
        }
    }

    /** Handles the verdict on a pending submit. */
    void onVerdict(long token, ShareVerdict verdict) {
        connection.onVerdictReceived(inFlight.pollLong());
        int workerIndex = (int) inFlight.pollLong();
        respond(token, verdict);
        reportToGuard(workerIndex, verdict);
    }

    private void respond(long token, ShareVerdict verdict) {
        out.reply(token, V1Replies.verdict(verdict));
        out.ids().release(token);
        loop.context().metrics().recordVerdict(verdict);
    }
}

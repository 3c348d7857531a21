package io.otedama.pipeline;

import io.otedama.chain.Hash256;
import io.otedama.chain.Puzzle;
import io.otedama.chain.ShareTarget;
import io.otedama.internal.RecentMap;
import io.otedama.job.Job;
import io.otedama.session.IngressLane;
import io.otedama.session.MinerConnection;
import io.otedama.session.MinerSession;
import io.otedama.session.PortDifficulty;
import io.otedama.session.ReplyQueue;
import io.otedama.session.ShareSubmission;
import io.otedama.session.Worker;
import io.otedama.share.ShareVerdict;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Accepts one event loop's shares for a coin that is not derived from Bitcoin (a coin family). It rejects what can be
 * rejected without the expensive hash and passes the rest to the {@link PuzzleVerifier}. Not thread-safe; never blocks.
 */
final class PuzzleLane implements IngressLane {
    /**
     * The number of recent attempts that are kept per session. An older repeat costs one hash and is then rejected by
     * the duplicate filter.
     */
    private static final int MAX_RECENT_ATTEMPTS = 16;

    private final PipelineIngress ingress;
    private final PuzzleVerifier verifier;
    private final ReplyQueue replies;
    private final PipelineLane delegate;
    private final Map<MinerSession, Sender> senders = new HashMap<>();

    /** The verification state of one session's shares. */
    private static final class Sender {
        final Set<Hash256> recent = RecentMap.set(MAX_RECENT_ATTEMPTS);
        final AtomicBoolean proven = new AtomicBoolean();
    }

    PuzzleLane(PipelineIngress ingress, PuzzleVerifier verifier, ReplyQueue replies) {
        this.ingress = ingress;
        this.verifier = verifier;
        this.replies = replies;
        this.delegate = new PipelineLane(ingress, replies);
    }

    @Override
    public @Nullable MinerSession connect(MinerConnection connection, PortDifficulty port) {
        return delegate.connect(connection, port);
    }

    @Override
    public void disconnect(MinerSession session) {
        senders.remove(session);
        delegate.disconnect(session);
    }

    @Override
    public ShareVerdict submit(MinerSession session, ShareSubmission submission) {
        ShareVerdict verdict = admit(session, submission);
        return verdict == ShareVerdict.PENDING ? verdict : delegate.reject(submission.worker, verdict);
    }

    private ShareVerdict admit(MinerSession session, ShareSubmission submission) {
        Worker worker = submission.worker;
        if (worker == null) {
            return ShareVerdict.UNAUTHORIZED;
        }
        Job job = ingress.jobs.find(submission.jobNumber);
        Puzzle puzzle = job == null ? null : job.puzzle();
        ShareTarget target = session.targetFor(submission.jobNumber);
        if (job == null || puzzle == null || target == null) {
            return ShareVerdict.JOB_NOT_FOUND;
        }
        Puzzle.Attempt attempt = decode(puzzle, session, submission.answer);
        if (attempt == null) {
            return ShareVerdict.WRONG_RESULT;
        }
        ShareVerdict verdictIfValid = verdictIfValid(job, puzzle, target, attempt);
        boolean claimsBlock = job.networkTarget().isMetBy(attempt.claimedProof());
        if (!verdictIfValid.isAccepted() && !claimsBlock) {
            // The job was withdrawn without a successor.
            if (verdictIfValid == ShareVerdict.STALE && ingress.jobs.isCurrent(job)) {
                reportUnverified(session, worker, target, verdictIfValid);
            }
            return verdictIfValid;
        }
        Sender sender = senders.computeIfAbsent(session, key -> new Sender());
        if (sender.recent.contains(attempt.id())) {
            return ShareVerdict.DUPLICATE;
        }
        PuzzleShare.Origin origin = new PuzzleShare.Origin(session, worker, sender.proven, replies, submission.token);
        long receivedNs = ingress.terms.clock().nanoTime();
        if (!verifier.offer(new PuzzleShare(origin, job, target, attempt, verdictIfValid, claimsBlock, receivedNs))) {
            session.onShareDropped(target);
            reportUnverified(session, worker, target, ShareVerdict.OVERLOADED);
            return ShareVerdict.OVERLOADED;
        }
        session.onShareQueued();
        sender.recent.add(attempt.id());
        return ShareVerdict.PENDING;
    }

    /**
     * Reports an unverified share as lost work. A claimed proof costs nothing to forge, so it counts only from a sender
     * whose last share was valid.
     */
    private void reportUnverified(MinerSession session, Worker worker, ShareTarget target, ShareVerdict verdict) {
        Sender sender = senders.get(session);
        if (sender != null && sender.proven.get()) {
            ingress.pipeline.shareObserver().onUnverified(worker, target, verdict);
        }
    }

    private static Puzzle.@Nullable Attempt decode(Puzzle puzzle, MinerSession session, byte @Nullable [] solution) {
        try {
            return solution == null ? null : puzzle.attempt(session.extranonce1(), solution);
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    private ShareVerdict verdictIfValid(Job job, Puzzle puzzle, ShareTarget target, Puzzle.Attempt attempt) {
        if (!ingress.jobs.isCurrent(job) || puzzle.isWithdrawn()) {
            return ShareVerdict.STALE;
        }
        if (ingress.stopping) {
            return ShareVerdict.STOPPING;
        }
        return target.target().isMetBy(attempt.claimedProof()) ? ShareVerdict.ACCEPTED : ShareVerdict.LOW_DIFFICULTY;
    }

    /**
     * Always succeeds, because this lane never parks a share: one that finds the ring buffer full waits on its verifier
     * thread.
     */
    @Override
    public boolean retryParked(MinerSession session) {
        return true;
    }

    @Override
    public void close() {
        senders.clear();
        delegate.close();
    }
}

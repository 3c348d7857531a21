package io.otedama.watch.outcome;

import io.otedama.chain.Hash256;
import io.otedama.job.Job;
import io.otedama.spi.ClientClass;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds up what one worker's shares prove between two evaluations. Thread-safe; recording a share allocates nothing. */
final class WorkerTally {
    /** A worker with more than one invalid share for this many accepted ones may be forging those that are dropped. */
    private static final int ACCEPTED_PER_INVALID = 10;

    private long acceptedShares;
    private long lostShares;
    private long droppedShares;
    private long invalidShares;
    private double accepted;
    private boolean hasUpstreamWork;
    private double weakestHash;
    private final double[] lost = new double[Loss.COUNT];
    private ClientClass clientClass = ClientClass.STANDARD;
    private @Nullable Hash256 tip;
    private int height;

    /** The reasons for which valid work is lost before it reaches the ledger. */
    enum Loss {
        REJECTED(Problem.REJECTED),
        DROPPED(Problem.DROPPED),
        EXPIRED(Problem.EXPIRED),
        INVALID_HEADER(Problem.INVALID_HEADER);

        private static final int COUNT = values().length;

        private final Problem problem;

        Loss(Problem problem) {
            this.problem = problem;
        }
    }

    synchronized void onAccepted(Job job, boolean isNewestWork, ClientClass client, double work, double hashOfTarget) {
        acceptedShares++;
        accepted += work;
        hasUpstreamWork |= job.upstream() != null;
        weakestHash = Math.max(weakestHash, hashOfTarget);
        if (clientClass != client) {
            clientClass = client;
        }
        if (isNewestWork) {
            onNewestWork(job);
        }
    }

    @SuppressWarnings("ReferenceEquality") // The identity comparison only avoids a redundant write.
    synchronized void onNewestWork(Job job) {
        if (tip != job.previousBlock()) {
            tip = job.previousBlock();
        }
        height = job.height() - 1;
    }

    @SuppressWarnings("EnumOrdinal") // An EnumMap would box every sum.
    synchronized void onLost(Loss reason, double work) {
        lostShares++;
        droppedShares += reason == Loss.DROPPED ? 1 : 0;
        lost[reason.ordinal()] += work;
    }

    /** Records a duplicate, a forgery or a share that misses its target. */
    synchronized void onInvalid() {
        invalidShares++;
    }

    /** Copies the period that ends now, and starts the next one. */
    @SuppressWarnings("EnumOrdinal")
    synchronized void drainTo(Period period) {
        if (invalidShares * ACCEPTED_PER_INVALID > acceptedShares) {
            lostShares -= droppedShares;
            lost[Loss.DROPPED.ordinal()] = 0;
        }
        period.shares = acceptedShares + lostShares;
        period.acceptedShares = acceptedShares;
        period.accepted = accepted;
        period.lost = lostShares == 0 ? Map.of() : losses();
        period.work = accepted + GapTest.total(period.lost);
        period.hasUpstreamWork = hasUpstreamWork;
        period.weakestHash = weakestHash;
        period.clientClass = clientClass;
        period.tip = tip;
        period.tipHeight = height;
        if (lostShares > 0) {
            Arrays.fill(lost, 0);
        }
        acceptedShares = 0;
        lostShares = 0;
        droppedShares = 0;
        invalidShares = 0;
        accepted = 0;
        hasUpstreamWork = false;
        weakestHash = 0;
        tip = null;
    }

    @SuppressWarnings("EnumOrdinal")
    private Map<Problem, Double> losses() {
        Map<Problem, Double> losses = new EnumMap<>(Problem.class);
        for (Loss reason : Loss.values()) {
            if (lost[reason.ordinal()] > 0) {
                losses.put(reason.problem, lost[reason.ordinal()]);
            }
        }
        return losses;
    }
}

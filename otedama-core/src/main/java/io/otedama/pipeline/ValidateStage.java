package io.otedama.pipeline;

import com.lmax.disruptor.EventHandler;
import io.otedama.internal.Threads;
import io.otedama.job.Job;
import io.otedama.job.MergedCommitment;
import io.otedama.job.Solution;
import io.otedama.pow.ProofOfWork;
import io.otedama.share.ShareCandidate;
import io.otedama.share.ShareValidator;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.PoolClock;

/**
 * One of N parallel share validators for expensive algorithms, each handling every N-th event. Shares that are already
 * queued are hashed together if a benchmark has shown that to be faster; no share waits for a batch to fill. A solved
 * block is submitted from here, before any later stage can reject the share.
 */
@SuppressWarnings("removal")
final class ValidateStage implements EventHandler<ShareEvent> {
    /** The maximum number of SIMD lanes of any CPU. */
    private static final int MOST = 16;

    /**
     * The SIMD benchmark runs only after this many shares: a pool with fewer needs no speedup, and it should not
     * compete with startup.
     */
    private static final int SHARES_BEFORE_TRIAL = 1_000;

    private final Quickest quickest;
    private final VerifierLoad load;
    private final PoolClock clock;
    private final int index;
    private final int count;
    private final ShareEvent[] events = new ShareEvent[MOST];
    private final ShareCandidate[] candidates = new ShareCandidate[MOST];
    private final ShareVerdict[] verdicts = new ShareVerdict[MOST];
    private ProofOfWork algorithm;
    private ShareValidator validator;
    private int held;
    private int validated;

    /** The hash implementation shared by all validators. The first validator replaces it if the SIMD benchmark wins. */
    static final class Quickest {
        private volatile ProofOfWork algorithm;

        /** The number of headers that are hashed at once when enough are queued. */
        volatile int lanes = 1;

        Quickest(ProofOfWork algorithm) {
            this.algorithm = algorithm;
        }

        private void find() {
            algorithm = HashTrial.quickest(algorithm);
            lanes = algorithm.newHasher().lanes();
        }
    }

    ValidateStage(Quickest quickest, VerifierLoad load, PoolClock clock, int index, int count) {
        this.quickest = quickest;
        this.algorithm = quickest.algorithm;
        this.validator = new ShareValidator(algorithm);
        this.load = load;
        this.clock = clock;
        this.index = index;
        this.count = count;
    }

    @Override
    public void onEvent(ShareEvent event, long sequence, boolean endOfBatch) {
        if (sequence % count == index && event.kind == ShareEvent.Kind.SHARE && event.needsValidation) {
            events[held] = event;
            candidates[held++] = event.candidate;
        }
        if (held > 0 && (endOfBatch || held >= Math.min(MOST, validator.lanes()))) {
            validate();
        }
    }

    private void validate() {
        int shares = held;
        held = 0;
        long startNs = clock.nanoTime();
        validator.validate(candidates, verdicts, shares, clock.epochMillis() / 1000);
        long endNs = clock.nanoTime();
        for (int i = 0; i < shares; i++) {
            events[i].verdict = verdicts[i];
            handOver(candidates[i]);
        }
        load.onVerified(shares, startNs, endNs);
        if (index == 0 && validated < SHARES_BEFORE_TRIAL) {
            validated += shares;
            if (validated >= SHARES_BEFORE_TRIAL) {
                Threads.of("otedama-hash-trial", quickest::find).start();
            }
        } else if (!algorithm.equals(quickest.algorithm)) {
            algorithm = quickest.algorithm;
            validator = new ShareValidator(algorithm);
        }
    }

    /**
     * Passes a solved candidate to its job's sinks. Called right after validation, here or on a lane, and before any
     * other rule is applied.
     */
    static void handOver(ShareCandidate candidate) {
        Job job = candidate.job;
        if (!candidate.isSolution || job == null) {
            return;
        }
        Solution solution = candidate.toSolution();
        if (candidate.isBlock) {
            job.solutions().onSolution(solution);
        }
        MergedCommitment merged = job.merged();
        if (merged != null) {
            merged.onSolution(solution);
        }
    }
}

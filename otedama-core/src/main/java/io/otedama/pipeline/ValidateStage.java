package io.otedama.pipeline;

import io.otedama.internal.Threads;
import io.otedama.job.Job;
import io.otedama.job.MergedCommitment;
import io.otedama.job.Solution;
import io.otedama.pow.ProofOfWork;
import io.otedama.session.MinerSession;
import io.otedama.session.Worker;
import io.otedama.share.ShareCandidate;
import io.otedama.share.ShareValidator;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.PoolClock;
import org.jspecify.annotations.Nullable;

/**
 * One of N parallel share validators for expensive algorithms, each handling every N-th event. Shares that are already
 * queued are hashed together if a benchmark has shown that to be faster; no share waits for a batch to fill. A solved
 * block is submitted from here, before any later stage can reject the share.
 */
final class ValidateStage implements RingConsumer.Handler {
    /** The maximum number of SIMD lanes of any CPU. */
    private static final int MAX_LANES = 16;

    /**
     * The SIMD benchmark runs only after this many shares: a pool with fewer needs no speedup, and it should not
     * compete with startup.
     */
    private static final int SHARES_BEFORE_BENCHMARK = 1_000;

    private final FastestHasher fastestHasher;
    private final VerifierLoad load;
    private final ShareSampler sampler;
    private final RecentFinders finders;
    private final PoolClock clock;
    private final int index;
    private final int validatorCount;
    private final ShareEvent[] events = new ShareEvent[MAX_LANES];
    private final ShareCandidate[] candidates = new ShareCandidate[MAX_LANES];
    private final ShareVerdict[] verdicts = new ShareVerdict[MAX_LANES];
    private ProofOfWork algorithm;
    private ShareValidator validator;
    private int pending;
    private int validated;

    /** The hash implementation shared by all validators. The first validator replaces it if the SIMD benchmark wins. */
    static final class FastestHasher {
        private volatile ProofOfWork algorithm;

        /** The number of headers that are hashed at once when enough are queued. */
        volatile int lanes = 1;

        FastestHasher(ProofOfWork algorithm) {
            this.algorithm = algorithm;
        }

        private void runBenchmark() {
            algorithm = HashTrial.quickest(algorithm);
            lanes = algorithm.newHasher().lanes();
        }
    }

    ValidateStage(
            FastestHasher fastestHasher,
            VerifierLoad load,
            ShareSampler sampler,
            RecentFinders finders,
            PoolClock clock,
            int index,
            int validatorCount) {
        this.fastestHasher = fastestHasher;
        this.algorithm = fastestHasher.algorithm;
        this.validator = new ShareValidator(algorithm);
        this.load = load;
        this.sampler = sampler;
        this.finders = finders;
        this.clock = clock;
        this.index = index;
        this.validatorCount = validatorCount;
    }

    @Override
    public void onEvent(ShareEvent event, long sequence, boolean endOfBatch) {
        if (sequence % validatorCount == index && event.kind == ShareEvent.Kind.SHARE && event.needsValidation) {
            events[pending] = event;
            candidates[pending++] = event.candidate;
        }
        if (pending > 0 && (endOfBatch || pending >= Math.min(MAX_LANES, validator.lanes()))) {
            validate();
        }
    }

    private void validate() {
        int shares = pending;
        pending = 0;
        long startNs = clock.nanoTime();
        validator.validate(candidates, verdicts, shares, clock.epochMillis() / 1000);
        long endNs = clock.nanoTime();
        for (int i = 0; i < shares; i++) {
            events[i].verdict = verdicts[i];
            submitSolution(candidates[i], events[i].session, events[i].worker, finders);
            if (verdicts[i].isAccepted()) {
                sampler.onValid(events[i].session, events[i].worker, candidates[i]);
            }
        }
        load.onVerified(shares, startNs, endNs);
        if (index == 0 && validated < SHARES_BEFORE_BENCHMARK) {
            validated += shares;
            if (validated >= SHARES_BEFORE_BENCHMARK) {
                Threads.expendable("otedama-hash-trial", fastestHasher::runBenchmark)
                        .start();
            }
        } else if (!algorithm.equals(fastestHasher.algorithm)) {
            algorithm = fastestHasher.algorithm;
            validator = new ShareValidator(algorithm);
        }
    }

    /**
     * Passes a solved candidate to its job's sinks. Called right after validation, here or on a lane, and before any
     * other rule is applied.
     *
     * @param worker null for a name that is not authorized, whose block belongs to the session's first login
     */
    static void submitSolution(
            ShareCandidate candidate, @Nullable MinerSession session, @Nullable Worker worker, RecentFinders finders) {
        Job job = candidate.job;
        if (!candidate.isSolution || job == null) {
            return;
        }
        Worker finder = worker == null && session != null ? session.firstWorker() : worker;
        if (finder != null) {
            candidate.workerId = finder.id();
            finders.add(finder);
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

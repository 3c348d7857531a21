package io.otedama.simulator;

import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.internal.Providers;
import io.otedama.internal.Threads;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PayoutTerms;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Performs the runs of one scheme on several threads. Each run has its own seed and its own ledger, so the results do not
 * depend on the number of threads.
 *
 * @param afterRun called on the thread of each run that ends
 */
record SchemeRunner(Scenario scenario, PayoutTerms terms, long seed, int runs, int threads, Runnable afterRun) {

    /**
     * Runs the pool once for each seed.
     *
     * @throws PoolException if the scheme throws, or the calling thread is interrupted
     */
    Runs run(List<Participant> participants, boolean isEstablished) {
        long[] seeds = LongStream.generate(new SplittableRandom(seed)::nextLong)
                .limit(runs)
                .toArray();
        RunOutcome[] outcomes = new RunOutcome[runs];
        ConcurrentSkipListMap<Integer, Throwable> failures = new ConcurrentSkipListMap<>();
        AtomicInteger next = new AtomicInteger();
        Runnable worker = () -> {
            for (int run = next.getAndIncrement(); run < runs; run = next.getAndIncrement()) {
                try {
                    outcomes[run] = PoolRun.run(scenario, terms, participants, isEstablished, seeds[run]);
                    afterRun.run();
                } catch (RuntimeException | Error e) {
                    failures.put(run, e);
                    next.set(runs);
                }
            }
        };
        ThreadFactory factory = Threads.named("otedama-simulation");
        List<Thread> workers =
                Stream.generate(() -> factory.newThread(worker)).limit(threads).toList();
        workers.forEach(Thread::start);
        try {
            for (Thread thread : workers) {
                thread.join();
            }
        } catch (InterruptedException e) {
            next.set(runs);
            Thread.currentThread().interrupt();
            throw new PoolException("the payout simulation was interrupted", e);
        }
        // Runs start in order, so the first one that fails is the same on any number of threads.
        Map.Entry<Integer, Throwable> failure = failures.firstEntry();
        if (failure != null) {
            throw explain(failure.getValue(), "in run " + (failure.getKey() + 1));
        }
        return new Runs(List.of(outcomes));
    }

    /** Calls the scheme on the calling thread, and reports its failure as that of a run. */
    <T> T call(Supplier<T> action) {
        try {
            return action.get();
        } catch (RuntimeException | Error e) {
            throw explain(e, "while its window was measured");
        }
    }

    private PoolException explain(Throwable failure, String when) {
        if (failure instanceof ConfigurationException limit
                && limit.problems().get(0).key().equals(SimulatedLedger.MEMORY_KEY)) {
            return limit;
        }
        if (failure instanceof OutOfMemoryError) {
            return new PoolException(
                    "the simulation of " + terms.scheme() + " ran out of memory " + when + " with seed " + seed
                            + ". Use fewer threads or runs, or raise the heap with -Xmx",
                    failure);
        }
        String scheme = Providers.describe(PayoutSchemes.byName(terms.scheme()));
        return new PoolException(
                "payout scheme " + terms.scheme() + " (" + scheme + ") failed " + when + " with seed " + seed + ": "
                        + failure,
                failure);
    }
}

package com.example.plugins;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import io.otedama.payout.SlidingWindow;
import io.otedama.payout.SlidingWindow.Worker;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A time-decay payout scheme. Work has weight 4 in the most recent quarter of {@code minutes}, falling to 1 in the
 * oldest quarter and 0 after that. The weight is doubled for workers that are still active, meaning that they have a
 * share in the most recent quarter.
 */
public final class DecayScheme implements PayoutScheme {
    private static final int STEPS = 4;

    /** Called by {@link java.util.ServiceLoader}. */
    public DecayScheme() {}

    @Override
    public String name() {
        return "decay";
    }

    @Override
    public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
        Duration step =
                Duration.ofMinutes(parameters.whole("minutes", 120, 1, 10_080)).dividedBy(STEPS);
        parameters.finish();
        return new Book(IntStream.rangeClosed(1, STEPS)
                .mapToObj(steps ->
                        SlidingWindow.byTime(context, step.multipliedBy(steps)).perWorker())
                .toList());
    }

    /** The scheme's state: nested windows, shortest first. A share counts once for each window that contains it. */
    private record Book(List<SlidingWindow> windows) implements PayoutBook {
        @Override
        public void onShare(CreditedShare share) {
            for (int i = 0; i < STEPS; i++) { // An indexed loop, because an iterator would allocate.
                windows.get(i).onShare(share);
            }
        }

        @Override
        public BlockWeights weigh(int finder) {
            Set<Worker> activeWorkers = windows.get(0).byWorker().keySet();
            Map<Integer, BigInteger> weights = new TreeMap<>();
            for (SlidingWindow window : windows) {
                window.byWorker()
                        .forEach((worker, work) -> weights.merge(
                                worker.account(),
                                activeWorkers.contains(worker) ? work.add(work) : work,
                                BigInteger::add));
            }
            return weights.isEmpty() ? BlockWeights.single(finder) : BlockWeights.of(weights, BigInteger.ZERO);
        }

        @Override
        public long firstShare() {
            return windows.get(STEPS - 1).firstShare();
        }

        @Override
        public long retainFrom() {
            return windows.get(STEPS - 1).retainFrom();
        }

        @Override
        public void write(StateWriter out) {
            windows.forEach(window -> window.write(out));
        }

        @Override
        public void read(StateReader in) {
            windows.forEach(window -> window.read(in));
        }
    }
}

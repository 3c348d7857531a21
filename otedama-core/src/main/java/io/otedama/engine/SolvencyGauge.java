package io.otedama.engine;

import io.otedama.Finances;
import io.otedama.operator.OperatorLedger;
import io.otedama.spi.PoolClock;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.DoubleSupplier;

/**
 * The lowest {@link Finances#solvency()} of all coins that have a wallet, as a metric; NaN while none is known. A gauge
 * must not block, so each reading returns the last result and starts the next measurement. Thread-safe.
 */
final class SolvencyGauge implements DoubleSupplier {
    /** Frequent scrapes must not keep the wallets busy. */
    private static final long MIN_INTERVAL_NS = 15_000_000_000L;

    private final List<OperatorLedger> ledgers;
    private final PoolClock clock;
    private final AtomicBoolean measuring = new AtomicBoolean();
    private volatile long nextNanos;
    private volatile double value = Double.NaN;

    SolvencyGauge(List<OperatorLedger> ledgers, PoolClock clock) {
        this.ledgers = ledgers;
        this.clock = clock;
        this.nextNanos = clock.nanoTime();
    }

    @Override
    public double getAsDouble() {
        if (clock.nanoTime() - nextNanos >= 0 && measuring.compareAndSet(false, true)) {
            measure();
        }
        return value;
    }

    private void measure() {
        nextNanos = clock.nanoTime() + MIN_INTERVAL_NS;
        List<CompletableFuture<Finances>> coins =
                ledgers.stream().map(OperatorLedger::finances).toList();
        var unused = CompletableFuture.allOf(coins.toArray(CompletableFuture<?>[]::new))
                .whenComplete((all, failure) -> {
                    value = failure == null ? lowest(coins) : Double.NaN;
                    measuring.set(false);
                });
    }

    private static double lowest(List<CompletableFuture<Finances>> coins) {
        return coins.stream()
                .map(coin -> coin.join().solvency())
                .filter(Objects::nonNull)
                .min(Double::compare)
                .orElse(Double.NaN);
    }
}

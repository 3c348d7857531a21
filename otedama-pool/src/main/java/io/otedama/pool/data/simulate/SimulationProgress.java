package io.otedama.pool.data.simulate;

import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ReplayProgress;
import java.time.Duration;
import java.util.function.DoubleConsumer;
import java.util.function.LongSupplier;

/**
 * Shows how far a simulation has come, on standard error: as a bar in a terminal, and otherwise as an occasional line. A short
 * simulation shows nothing. Called by one thread at a time.
 */
final class SimulationProgress implements DoubleConsumer {
    private static final Duration BAR_INTERVAL = Duration.ofMillis(250);
    private static final Duration LINE_INTERVAL = Duration.ofSeconds(10);

    private final CommandOutput output;
    private final LongSupplier nanoTime;
    private final long startNanos;
    private long shownNanos;

    SimulationProgress(CommandOutput output, LongSupplier nanoTime) {
        this.output = output;
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
        this.shownNanos = startNanos;
    }

    @Override
    public void accept(double finishedPart) {
        long now = nanoTime.getAsLong();
        boolean completesBar = output.isTerminal() && finishedPart >= 1 && shownNanos != startNanos;
        if (!completesBar && now - shownNanos < (output.isTerminal() ? BAR_INTERVAL : LINE_INTERVAL).toNanos()) {
            return;
        }
        shownNanos = now;
        String text = "simulating " + ReplayProgress.bar(finishedPart) + " after "
                + Duration.ofNanos(now - startNanos).toSeconds() + " s";
        if (output.isTerminal()) {
            output.showStatusLine(text);
        } else {
            output.note(text);
        }
    }
}

package io.otedama.pool.console;

import java.util.function.LongConsumer;

/**
 * Draws a progress bar in the terminal while the journal is replayed. It is called with the sequence number of the
 * latest record read.
 *
 * @param lastSequence the sequence number of the final record
 */
public record ReplayProgress(CommandOutput output, long lastSequence) implements LongConsumer {
    private static final int BAR_CHARS = 30;
    private static final int PERCENT = 100;

    @Override
    public void accept(long sequence) {
        output.showStatusLine(text(sequence, lastSequence));
    }

    public static String text(long sequence, long lastSequence) {
        double fraction = lastSequence <= 0 ? 1 : Math.min(1, (double) sequence / lastSequence);
        return bar(fraction) + ", record " + sequence + " of " + lastSequence;
    }

    /** Returns a bar that is filled to this fraction, followed by its percentage. */
    public static String bar(double fraction) {
        int filledChars = (int) (fraction * BAR_CHARS);
        return "[" + "#".repeat(filledChars) + " ".repeat(BAR_CHARS - filledChars) + "] " + (int) (fraction * PERCENT)
                + " %";
    }
}

package io.otedama.pool.console;

import java.util.function.LongConsumer;

/**
 * Draws a progress bar in the terminal while the journal is replayed. It is called with the sequence number of the
 * latest record read.
 *
 * @param last the sequence number of the final record
 */
public record ReplayProgress(CommandOutput output, long last) implements LongConsumer {
    private static final int BAR_CHARS = 30;
    private static final int PERCENT = 100;

    @Override
    public void accept(long sequence) {
        output.live(text(sequence, last));
    }

    public static String text(long sequence, long last) {
        double part = last <= 0 ? 1 : Math.min(1, (double) sequence / last);
        int full = (int) (part * BAR_CHARS);
        return "[" + "#".repeat(full) + " ".repeat(BAR_CHARS - full) + "] " + (int) (part * PERCENT) + " %, record "
                + sequence + " of " + last;
    }
}

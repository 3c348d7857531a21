package io.otedama.pool.console;

import java.util.function.LongConsumer;

/**
 * How far a long reading is, for a person at a terminal; told the sequence that was read last.
 *
 * @param last sequence at which it is done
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

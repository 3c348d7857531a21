package io.otedama.pool.console;

/** How far a long reading is, for a person at a terminal; writes nothing elsewhere. One thread. */
public final class ReplayProgress implements AutoCloseable {
    private static final int BAR_CHARS = 30;
    private static final int PERCENT = 100;

    private final LiveLine line;
    private final long last;

    /**
     * @param last sequence at which it is done
     */
    public ReplayProgress(CommandOutput output, long last) {
        this.line = new LiveLine(output, 1);
        this.last = last;
    }

    public void show(long sequence) {
        line.show(text(sequence, last));
    }

    public static String text(long sequence, long last) {
        double part = last <= 0 ? 1 : Math.min(1, (double) sequence / last);
        int full = (int) (part * BAR_CHARS);
        return "[" + "#".repeat(full) + " ".repeat(BAR_CHARS - full) + "] " + (int) (part * PERCENT) + " %, record "
                + sequence + " of " + last;
    }

    @Override
    public void close() {
        line.end();
    }
}

package io.otedama.internal;

import java.util.concurrent.locks.LockSupport;

/**
 * Inserts short pauses into long background work. On a host with few cores, a thread that computes without pause would
 * delay responses to miners by a whole scheduler time slice. Not thread-safe.
 */
public final class BackgroundPause {
    /** Records that are worked on without a pause: a tenth of a millisecond, about. */
    static final int PIECE = 512;

    private static final long PAUSE_NS = 100_000;

    private final Runnable pause;
    private int done;

    public BackgroundPause() {
        this(BackgroundPause::rest);
    }

    /** A short sleep. */
    public static void rest() {
        LockSupport.parkNanos(PAUSE_NS);
    }

    /**
     * @param pause instead of a short sleep
     */
    public BackgroundPause(Runnable pause) {
        this.pause = pause;
    }

    /** Called after every record. */
    public void afterRecord() {
        if (++done >= PIECE) {
            done = 0;
            pause.run();
        }
    }
}

package io.otedama.internal;

import java.util.concurrent.locks.LockSupport;

/**
 * Inserts short pauses into long background work. On a host with few cores, a thread that computes without pause would
 * delay responses to miners by a whole scheduler time slice. Not thread-safe.
 */
public final class BackgroundPause {
    /** The number of records processed between pauses; about a tenth of a millisecond of work. */
    static final int RECORDS_PER_PAUSE = 512;

    private static final long PAUSE_NS = 100_000;

    private final Runnable pause;
    private int recordsSincePause;

    public BackgroundPause() {
        this(BackgroundPause::sleepBriefly);
    }

    /** Sleeps briefly. */
    public static void sleepBriefly() {
        LockSupport.parkNanos(PAUSE_NS);
    }

    /** @param pause runs instead of the short sleep */
    public BackgroundPause(Runnable pause) {
        this.pause = pause;
    }

    /** Counts a record and pauses when a slice of work is complete. Call after every record. */
    public void afterRecord() {
        if (++recordsSincePause >= RECORDS_PER_PAUSE) {
            recordsSincePause = 0;
            pause.run();
        }
    }
}

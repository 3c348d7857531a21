package io.otedama.watch.outcome;

import io.otedama.internal.StoredTimes;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.ShareJournal;
import java.time.Duration;

/**
 * The time between the journal's last record and this start of the pool, in epoch milliseconds. Nobody could be paid
 * during it, so it does not count as waiting. Earlier downtimes do, or a pool that rarely runs would never be late.
 */
public record Downtime(long stoppedMillis, long startedMillis) {
    /** Computes the downtime from the journal's last record. Call it at startup, before any record is written. */
    public static Downtime before(ShareJournal journal, long nowMillis) {
        long last = journal.durableSequence();
        if (last < journal.firstSequence()) {
            return new Downtime(nowMillis, nowMillis);
        }
        try (JournalCursor cursor = journal.readFrom(last)) {
            return new Downtime(
                    cursor.next() ? Math.min(nowMillis, cursor.record().epochMillis()) : nowMillis, nowMillis);
        }
    }

    /** Returns the time between two instants, without the part of the downtime that lies between them. */
    Duration waited(long sinceMillis, long nowMillis) {
        long downtimeMillis = StoredTimes.isInFuture(startedMillis, nowMillis)
                ? 0
                : Math.max(0, startedMillis - Math.max(sinceMillis, stoppedMillis));
        return Duration.ofMillis(nowMillis - sinceMillis - downtimeMillis);
    }
}

package io.otedama.ledger;

import io.otedama.annotation.Internal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** A period whose shares and entries the ledger lacks, because it was restored from an old copy. Times are epoch milliseconds. */
@Internal
public record HistoryGap(long fromMillis, long toMillis) {

    /** @param endMillis exclusive */
    public boolean overlaps(long startMillis, long endMillis) {
        return fromMillis < endMillis && startMillis <= toMillis;
    }

    /** Returns the period for a message, such as {@code from 2026-01-30T08:00:00Z to 2026-01-31T09:30:00Z}. */
    public String describe() {
        return "from " + toSeconds(fromMillis) + " to " + toSeconds(toMillis);
    }

    private static Instant toSeconds(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).truncatedTo(ChronoUnit.SECONDS);
    }
}

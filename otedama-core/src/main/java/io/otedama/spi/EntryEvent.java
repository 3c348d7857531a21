package io.otedama.spi;

import java.util.Comparator;

/**
 * The event behind a statement line. It is the same for all accounts that the event affects.
 *
 * @param epochMillis the time of its journal record; for {@link EntryKind#SHARES}, the start of the hour
 * @param sequence the sequence number of its journal record; 0 for {@link EntryKind#SHARES}, which sums many records
 * @param kind what happened
 * @param reference a block hash or transaction id; empty if there is none
 * @param number the block height or payment id; for {@link EntryKind#SHARES}, the sequence of the hour's first credit
 * @param reason the operator's text, which is not meant for miners; empty if there is none
 */
public record EntryEvent(
        long epochMillis, long sequence, EntryKind kind, String reference, long number, String reason) {
    /** The order of the lines on a statement. Time, sequence and kind identify an event. */
    public static final Comparator<EntryEvent> ORDER = Comparator.comparingLong(EntryEvent::epochMillis)
            .thenComparingLong(EntryEvent::sequence)
            .thenComparingInt(event -> event.kind.code());
}

package io.otedama.ledger;

import io.otedama.annotation.Internal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A position in the ledger feed of one coin. Save it as {@linkplain #toString() text}. It is valid across restarts and
 * on every node of a cluster. Immutable.
 */
public final class LedgerPosition {
    /** The maximum length of the text. */
    public static final int MAX_CHARS = 80;

    /**
     * Starts with the first entry. If old records were pruned, starts with the opening balances at the oldest ledger
     * snapshot instead.
     */
    public static final LedgerPosition START = new LedgerPosition(null, "start");

    /** Starts with the opening balances at the newest ledger snapshot, or like {@link #START} if there is none. */
    public static final LedgerPosition LATEST = new LedgerPosition(null, "latest");

    private static final Pattern FORMAT =
            Pattern.compile("([or])([1-9]\\d{0,17})-(\\d{1,9})-([0-9a-f]{1,16})-([0-9a-f]{1,16})");

    private static final int HEX = 16;

    private final @Nullable Mark mark;
    private final String text;

    /**
     * The place in the journal that a position stands for.
     *
     * @param isOpening whether it is among the opening balances as of the record, rather than the record's entries
     * @param remaining how many of those entries follow it
     * @param epochMillis the time of the record
     * @param digest part of the hash of the record or, for opening balances, of the ledger. After a restore, sequences are
     *     reused, and only this tells the two histories apart
     */
    @Internal
    public record Mark(boolean isOpening, long sequence, int remaining, long epochMillis, long digest) {
        /** Returns the mark in the same record that so many entries follow. */
        public Mark before(int entries) {
            return new Mark(isOpening, sequence, entries, epochMillis, digest);
        }

        public LedgerPosition toPosition() {
            return new LedgerPosition(
                    this,
                    (isOpening ? "o" : "r") + sequence + "-" + remaining + "-" + Long.toHexString(epochMillis) + "-"
                            + Long.toHexString(digest));
        }
    }

    private LedgerPosition(@Nullable Mark mark, String text) {
        this.mark = mark;
        this.text = text;
    }

    /**
     * Reverses {@link #toString()}. The texts {@code start} and {@code latest} stand for the two constants.
     *
     * @throws IllegalArgumentException if the text is not a position
     */
    public static LedgerPosition parse(String text) {
        if (text.equals(START.text)) {
            return START;
        }
        if (text.equals(LATEST.text)) {
            return LATEST;
        }
        Matcher parts = FORMAT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "not a ledger feed position: use start, latest, or a position exactly as the feed returned it");
        }
        return new Mark(
                        parts.group(1).equals("o"),
                        Long.parseLong(parts.group(2)),
                        Integer.parseInt(parts.group(3)),
                        Long.parseUnsignedLong(parts.group(4), HEX),
                        Long.parseUnsignedLong(parts.group(5), HEX))
                .toPosition();
    }

    /** Returns the sequence of the journal record at this position; 0 for {@link #START} and {@link #LATEST}. */
    public long sequence() {
        return mark == null ? 0 : mark.sequence;
    }

    /** Returns the place in the journal; null for {@link #START} and {@link #LATEST}. */
    @Internal
    public @Nullable Mark mark() {
        return mark;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LedgerPosition position && text.equals(position.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    /** Returns the position as up to {@value #MAX_CHARS} ASCII letters, digits and hyphens. */
    @Override
    public String toString() {
        return text;
    }
}

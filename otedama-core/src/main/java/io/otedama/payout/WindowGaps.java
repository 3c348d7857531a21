package io.otedama.payout;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** The work that restores have lost, in blocks by the last journal sequence before it. Not thread-safe. */
final class WindowGaps {
    /** The oldest are dropped. */
    private static final int MAX_GAPS = 100;

    private final NavigableMap<Long, Integer> blocks = new TreeMap<>();

    void put(long afterSequence, int lostBlocks) {
        blocks.put(afterSequence, lostBlocks);
        if (blocks.size() > MAX_GAPS) {
            blocks.pollFirstEntry();
        }
    }

    boolean isEmpty() {
        return blocks.isEmpty();
    }

    /** Returns the lost work that is newer than a share. */
    long blocksAfter(long sequence) {
        return blocks.tailMap(sequence).values().stream()
                .mapToLong(Integer::longValue)
                .sum();
    }

    /** Returns the last sequence with the same {@link #blocksAfter}. */
    long nextGap(long sequence) {
        return Objects.requireNonNullElse(blocks.ceilingKey(sequence), Long.MAX_VALUE);
    }

    void write(StateWriter out) {
        out.putAll(blocks, (sequence, lost) -> out.putLong(sequence).putInt(lost));
    }

    void read(StateReader in) {
        blocks.putAll(in.getMap(in::getLong, in::getInt));
    }
}

package io.otedama.pool.backup;

import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/**
 * Reads stored objects again, a part of them in each turn. A small backup is read whole every time. An object's turn follows
 * from its name and the hour, so a restart does not begin with the same objects. Not thread-safe.
 */
final class Rotation {
    /** The most turns between two reads of an object: three weeks of hourly ones. */
    static final int LONGEST_CYCLE = 512;

    private static final long BYTES_PER_TURN = 8 << 20;
    private static final int OBJECTS_PER_TURN = 64;

    private final BackupStore store;
    private long turn;

    Rotation(BackupStore store, PoolClock clock) {
        this.store = store;
        this.turn = Duration.ofMillis(clock.epochMillis()).toHours();
    }

    /** Reads this turn's part of a base's chunks and of its log. After a failure, the same turn comes again. */
    void readNext(Base base, List<LogName> log) throws IOException {
        Set<String> chunks = base.chunkNames();
        long bytes = base.files().stream().mapToLong(Base.File::bytes).sum();
        read(chunks, Math.max(bytes / BYTES_PER_TURN, chunks.size() / OBJECTS_PER_TURN));
        read(log.stream().map(LogName::objectName).toList(), log.size() / OBJECTS_PER_TURN);
        turn++;
    }

    private void read(Collection<String> names, long turnsNeeded) throws IOException {
        // With powers of two, an object keeps its turn in the longest cycle while the backup grows or shrinks.
        long cycle = Math.min(LONGEST_CYCLE, Long.highestOneBit(2 * turnsNeeded + 1));
        for (String name : names) {
            int lastDigits = HexFormat.fromHexDigits(name, name.length() - 4, name.length());
            if ((lastDigits - turn) % cycle == 0) {
                var unused = store.get(name);
            }
        }
    }
}

package io.otedama.ledger;

import io.otedama.chain.Hash256;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Every block the pool found, unique by hash, with its latest status. All stay: a block takes 170 bytes, a year of 50 blocks a day 3 MB.
 * One thread.
 */
public final class BlockBook {
    private final Map<Hash256, Entry> byHash = new LinkedHashMap<>();
    private final BooleanSupplier recalls;

    /** One that knows of a block the time of its last status only. */
    public BlockBook() {
        this(() -> false);
    }

    /**
     * @param recalls whether the books go by rules under which a block keeps the time of its finding
     */
    public BlockBook(BooleanSupplier recalls) {
        this.recalls = recalls;
    }

    /** Takes a status. A block that is found again is still one block, and keeps what the chain said about it. */
    public void apply(BlockRecord record) {
        Entry known = byHash.get(record.hash());
        if (known == null || record.status() != Status.FOUND) {
            long foundMillis = known != null && recalls.getAsBoolean() ? known.foundMillis : record.epochMillis();
            Origin origin = new Origin(record.jobNumber(), record.splitId());
            Entry now = new Entry(
                    record.hash(),
                    record.height(),
                    record.status(),
                    record.workerId(),
                    origin,
                    foundMillis,
                    record.epochMillis(),
                    record.coinbaseValue());
            byHash.put(now.hash, now);
        }
    }

    public void write(StateWriter out) {
        out.putInt(byHash.size());
        for (Entry e : byHash.values()) {
            out.putHash(e.hash).putInt(e.height).putText(e.status.name()).putInt(e.workerId);
            out.putLong(e.jobNumber())
                    .putLong(e.foundMillis)
                    .putLong(e.coinbaseValue)
                    .putLong(e.splitId());
            if (recalls.getAsBoolean()) {
                out.putLong(e.statusMillis);
            }
        }
    }

    /** Continues where {@link #write} was; on a new book. */
    public void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            Entry entry = new Entry(
                    in.getHash(),
                    in.getInt(),
                    Status.valueOf(in.getText()),
                    in.getInt(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong());
            byHash.put(entry.hash, recalls.getAsBoolean() ? entry.judgedAt(in.getLong()) : entry);
        }
    }

    /** Whether the block is known and currently has this status. */
    public boolean hasStatus(Hash256 hash, Status status) {
        Entry entry = byHash.get(hash);
        return entry != null && entry.status == status;
    }

    public @Nullable Entry find(Hash256 hash) {
        return byHash.get(hash);
    }

    /** A copy, in the order they were found. */
    public List<Entry> list() {
        return new ArrayList<>(byHash.values());
    }

    /** Sum of the coinbase values of all blocks that are in the chain or mature; base units. */
    public long earned() {
        long sum = 0;
        for (Entry entry : byHash.values()) {
            if (entry.status == Status.IN_CHAIN || entry.status == Status.MATURE) {
                sum = Math.addExact(sum, entry.coinbaseValue);
            }
        }
        return sum;
    }

    /**
     * The work on which a block was found.
     *
     * @param splitId whom its coinbase pays
     */
    public record Origin(long jobNumber, long splitId) {}

    /**
     * One block.
     *
     * @param foundMillis when it was found; where an older version has judged it, when that did so last
     * @param statusMillis when it got this status
     * @param coinbaseValue base units
     */
    public record Entry(
            Hash256 hash,
            int height,
            Status status,
            int workerId,
            Origin origin,
            long foundMillis,
            long statusMillis,
            long coinbaseValue) {
        /** The report of an older pool to a gateway has one time, and no origin. */
        public Entry {
            origin = Objects.requireNonNullElseGet(origin, () -> new Origin(0, 0));
            statusMillis = statusMillis == 0 ? foundMillis : statusMillis;
        }

        /** One that got its status when it was found. */
        public Entry(
                Hash256 hash,
                int height,
                Status status,
                int workerId,
                long jobNumber,
                long foundMillis,
                long coinbaseValue,
                long splitId) {
            this(
                    hash,
                    height,
                    status,
                    workerId,
                    new Origin(jobNumber, splitId),
                    foundMillis,
                    foundMillis,
                    coinbaseValue);
        }

        private Entry judgedAt(long millis) {
            return new Entry(hash, height, status, workerId, origin, foundMillis, millis, coinbaseValue);
        }

        public long jobNumber() {
            return origin.jobNumber;
        }

        /** Whom its coinbase pays. */
        public long splitId() {
            return origin.splitId;
        }
    }
}

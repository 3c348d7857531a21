package io.otedama.spi;

import io.otedama.chain.Hash256;
import java.nio.ByteBuffer;

/**
 * A start of the pool. Its number is greater than every earlier one and is part of every coinbase of that start, so that
 * no two starts issue the same work.
 *
 * <pre>
 *   24 boot number 8 | 32 genesis 32 | 64 name length 2 | 66 pool name (ASCII, at most 63) | end
 * </pre>
 *
 * <p>Its format says by which rules the books go from there on, so that what older versions wrote keeps its balances. A new
 * kind of record comes with a new format, too, and only behind a BOOT that has it: so no version ever meets what it does not
 * know, and several machines can keep one journal while they are upgraded one after the other.
 */
public final class BootRecord extends RecordView {
    /** Longest name of a pool. */
    public static final int MAX_NAME_CHARS = 63;

    private static final int NAME_OFFSET = 66;
    private static final byte WEIGH_WHEN_FOUND = 2;
    private static final byte FORGET_ORPHANS = 3;
    private static final byte RECALL = 4;
    private static final byte REVERSALS = 5;

    /**
     * Format 3.
     *
     * @deprecated a constant is copied into its callers, and cannot follow new formats: use {@link #newestFormat()}
     */
    @Deprecated
    public static final int NEWEST = FORGET_ORPHANS;

    public BootRecord() {}

    /** The newest format that this version writes and reads. */
    public static int newestFormat() {
        return REVERSALS;
    }

    public BootRecord encode(ByteBuffer bytes, long epochMillis, long bootNumber, Hash256 genesis, String poolName) {
        begin(bytes, RecordType.BOOT, NAME_OFFSET + poolName.length(), epochMillis);
        bytes.putLong(24, bootNumber);
        putHash(32, genesis);
        putText(64, poolName);
        return this;
    }

    /** Makes the books go by the newest rules from here on. */
    public BootRecord withNewestRules() {
        return withRules(newestFormat());
    }

    /**
     * Makes the books go by rules that others know, too.
     *
     * @param format of this record
     */
    public BootRecord withRules(int format) {
        buffer.put(offset + FORMAT_OFFSET, (byte) format);
        return this;
    }

    /** Whether the books go by rules from here on that this version does not know. */
    public boolean isNewer() {
        return format() > newestFormat();
    }

    /** Whether blocks are weighed when they are found from here on. */
    public boolean weighsWhenFound() {
        return format() >= WEIGH_WHEN_FOUND;
    }

    /** Whether the books let go of orphans that lie deep from here on. */
    public boolean forgetsOrphans() {
        return format() >= FORGET_ORPHANS;
    }

    /** Whether the books recall from here on what may be asked after it is over. */
    public boolean recalls() {
        return format() >= RECALL;
    }

    /** Whether {@link BestShareRecord}s may follow. */
    public boolean keepsBestShares() {
        return format() >= RECALL;
    }

    /** Whether {@link ReversalRecord}s, {@link WithdrawalRecord}s and the block status {@code LOST} may follow. */
    public boolean allowsReversals() {
        return format() >= REVERSALS;
    }

    public long bootNumber() {
        return buffer.getLong(offset + 24);
    }

    public Hash256 genesis() {
        return hash(32);
    }

    public String poolName() {
        return text(64);
    }
}

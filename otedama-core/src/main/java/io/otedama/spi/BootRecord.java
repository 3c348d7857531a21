package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import java.nio.ByteBuffer;

/**
 * A journal record of a pool start. Its boot number exceeds all earlier ones and is part of every coinbase of that run,
 * so no two runs issue the same work.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}. A text is stored as a 2-byte length
 * followed by that many ASCII characters.
 *
 * <pre>
 * offset  bytes   field
 * 24      8       boot number
 * 32      32      genesis block hash
 * 64      text    pool name (at most 63 characters)
 * </pre>
 *
 * <p>The record's format selects the accounting rules from this point on, so journals from older versions keep their
 * balances. A new record type always comes with a new format and is written only after a BOOT record of that format. An
 * older version therefore reaches the newer BOOT format before any record type that it does not know, and cluster nodes
 * can be upgraded one at a time.
 */
@Internal
public final class BootRecord extends RecordView {
    /** The maximum length of a pool name. */
    public static final int MAX_NAME_CHARS = 63;

    private static final int NAME_OFFSET = 66;
    private static final byte FORMAT_WEIGH_WHEN_FOUND = 2;
    private static final byte FORMAT_DROP_ORPHANS = 3;
    private static final byte FORMAT_RETAIN_HISTORY = 4;
    private static final byte FORMAT_REVERSALS = 5;
    private static final byte FORMAT_RESTORES = 6;
    private static final byte FORMAT_ACCOUNTS = 7;

    /** The first format that allows regional servers. */
    public static final int FORMAT_REGIONS = 8;

    private static final byte FORMAT_FUNDS = 9;
    private static final byte FORMAT_ACCESS = 10;
    private static final byte FORMAT_RECONCILIATION = 11;
    private static final byte FORMAT_HOSTING = 12;
    private static final byte FORMAT_HANDOVERS = 13;
    private static final byte FORMAT_ROUTINE = 14;
    private static final byte FORMAT_LOST_WORK = 15;
    private static final byte FORMAT_LISTINGS = 16;
    private static final byte FORMAT_BLOCK_VALUES = 17;

    /**
     * Format 3.
     *
     * @deprecated constants are inlined into their callers, so this one cannot track new formats; use
     *     {@link #newestFormat()}
     */
    @Deprecated
    public static final int NEWEST = FORMAT_DROP_ORPHANS;

    public BootRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static BootRecord of(RecordView record) {
        return (BootRecord) new BootRecord().wrap(record);
    }

    /** Returns the newest format that this version writes and reads. */
    public static int newestFormat() {
        return FORMAT_BLOCK_VALUES;
    }

    public BootRecord encode(ByteBuffer bytes, long epochMillis, long bootNumber, Hash256 genesis, String poolName) {
        begin(bytes, RecordType.BOOT, NAME_OFFSET + poolName.length(), epochMillis);
        bytes.putLong(24, bootNumber);
        putHash(32, genesis);
        putText(64, poolName);
        return this;
    }

    /** Selects the newest accounting rules from this record on. */
    public BootRecord withNewestRules() {
        return withRules(newestFormat());
    }

    /**
     * Selects the accounting rules of a specific format, such as the newest that all cluster nodes support.
     *
     * @param format the record format to write
     */
    public BootRecord withRules(int format) {
        buffer.put(offset + FORMAT_OFFSET, (byte) format);
        return this;
    }

    /** Returns whether this record selects accounting rules that are newer than this version supports. */
    public boolean isNewer() {
        return format() > newestFormat();
    }

    /** Returns whether, from this record on, a block's reward is weighted by the shares at the time it was found. */
    public boolean weighsWhenFound() {
        return format() >= FORMAT_WEIGH_WHEN_FOUND;
    }

    /** Returns whether, from this record on, the ledger drops deeply buried orphans. */
    public boolean forgetsOrphans() {
        return format() >= FORMAT_DROP_ORPHANS;
    }

    /** Returns whether, from this record on, the ledger retains the history needed to handle late events. */
    public boolean recalls() {
        return format() >= FORMAT_RETAIN_HISTORY;
    }

    /** Returns whether {@link BestShareRecord}s may follow. */
    public boolean keepsBestShares() {
        return format() >= FORMAT_RETAIN_HISTORY;
    }

    /**
     * Returns whether {@link ReversalRecord}s, {@link WithdrawalRecord}s and the block status {@code LOST} may follow.
     */
    public boolean allowsReversals() {
        return format() >= FORMAT_REVERSALS;
    }

    /** Returns whether {@link OverpaymentRecord}s, {@link WriteOffRecord}s and the notes about a restore may follow. */
    @Internal
    public boolean tracksRestores() {
        return format() >= FORMAT_RESTORES;
    }

    /** Returns whether the records of customer accounts may follow, and payout schemes see transaction fees. */
    @Internal
    public boolean supportsAccounts() {
        return format() >= FORMAT_ACCOUNTS;
    }

    /** Returns whether the records of regional servers may follow. */
    @Internal
    public boolean supportsRegions() {
        return format() >= FORMAT_REGIONS;
    }

    /** Returns whether the records that tie the ledger to its wallet and to the operator's decisions may follow. */
    @Internal
    public boolean tracksFunds() {
        return format() >= FORMAT_FUNDS;
    }

    /** Returns whether {@link CredentialRecord}s may follow, and accounts record who has placed their hold. */
    @Internal
    public boolean tracksAccess() {
        return format() >= FORMAT_ACCESS;
    }

    /** Returns whether {@link ReconciliationRecord}s may follow. */
    @Internal
    public boolean supportsReconciliation() {
        return format() >= FORMAT_RECONCILIATION;
    }

    /** Returns whether the records of a hosting business may follow, such as accounts with an owner's link. */
    @Internal
    public boolean supportsHosting() {
        return format() >= FORMAT_HOSTING;
    }

    /** Returns whether a {@link ConfigRecord} may pass a plug-in's state on to new settings. */
    @Internal
    public boolean supportsHandovers() {
        return format() >= FORMAT_HANDOVERS;
    }

    /** Returns whether the records of an operator's routine may follow, such as an upstream's change of address. */
    @Internal
    public boolean tracksRoutine() {
        return format() >= FORMAT_ROUTINE;
    }

    /** Returns whether the work that a restore has lost may be reported before its sheet is approved. */
    @Internal
    public boolean tracksLostWork() {
        return format() >= FORMAT_LOST_WORK;
    }

    /** Returns whether {@link WalletListingRecord}s may follow. */
    @Internal
    public boolean supportsListings() {
        return format() >= FORMAT_LISTINGS;
    }

    /** Returns whether a hybrid scheme divides each block by its own value, and receipts also pay for misdated work. */
    @Internal
    public boolean tracksBlockValues() {
        return format() >= FORMAT_BLOCK_VALUES;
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

package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A journal record that ties the ledger to the coins in its wallet. It may follow a BOOT record of format 9.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}. A text is stored as a 2-byte length
 * followed by that many bytes of UTF-8. Fields that a {@link Kind} does not use are zero or empty.
 *
 * <pre>
 * offset  bytes   field
 * 24      1       kind
 * 25      3       reserved
 * 28      4       block height
 * 32      32      block hash, or the txid of a lost payment
 * 64      4       number of amounts
 * 68      8       start of the period that a restored copy lacks, or the subsidy of a shared reward
 * 76      8 each  amounts
 * next    text    reason
 * next    text    reference
 * next    text    one account name for each amount
 * </pre>
 */
@Internal
public final class FundsRecord extends RecordView {
    /** The maximum number of accounts in one record, which fits even if all of them have the longest name. */
    public static final int MAX_ACCOUNTS = 2_000;

    /** The name under which a {@link Kind#LOST_PAYMENT} lists what its payees received. */
    public static final String PAID = "chain";

    /** The name under which it lists what exceeded their balances, after the account that bears that. */
    public static final String EXCESS = "pool:fee";

    private static final int AMOUNTS_OFFSET = 76;

    /** The kinds of record. The numeric codes are stored and never change. */
    public enum Kind {
        /** The operator has added money to one of the pool's own accounts. */
        DEPOSIT(1),
        /** The wallet has a mature reward of this pool whose block the ledger lacks. */
        REWARD_RECOVERED(2),
        /** A recovered reward is shared by the current payout scheme. */
        SHARED_BY_SCHEME(3),
        /** A recovered reward is credited to the listed accounts. The rest, or all of it, goes to the pool's fee. */
        SHARED_BY_LIST(4),
        /** The ledger has every reward that the wallet received up to this height. */
        REWARDS_CHECKED(5),
        /** The wallet was used by a pool before this ledger began. The reason names the evidence. */
        EARLIER_LEDGER(6),
        /** The operator has confirmed that this ledger is meant to be new. */
        NEW_LEDGER_CONFIRMED(7),
        /** The pool has started on a copy that is marked as restored, and lacks the period that ends with this record. */
        RESTORE_OPENED(8),
        /** A payment that this copy lacked is about to be booked. This opens a restore, unless one is open. */
        LOST_PAYMENT(9),
        /** The operator has finished the restore. */
        RESTORE_CLOSED(10),
        /** The reason is the {@linkplain JournalBackup#location location} of the continuous backup from here on. */
        BACKUP_TARGET(11),
        /** The journal was restored from its continuous backup, and may lack the last records of its latest run. */
        RUN_CUT(12),
        /** The chain has been searched for the blocks that such runs have lost. */
        CUT_RUNS_CHECKED(13),
        /** The block of a recovered reward that is still unassigned has left the chain. It needs BOOT format 10. */
        REWARD_ORPHANED(14),
        /** The copy had run before it was marked, so the open restore's period begins earlier. It needs BOOT format 17. */
        RESTORE_EXTENDED(15),
        /** The next CONFIG record of this run leaves these debts of the payout scheme unpaid. It needs BOOT format 17. */
        SCHEME_DEBTS(16),
        /** The operator must credit this block by a correction. The reason names the cause. It needs BOOT format 17. */
        BLOCK_UNCREDITED(17);

        private final int code;

        Kind(int code) {
            this.code = code;
        }
    }

    public FundsRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static FundsRecord of(RecordView record) {
        return (FundsRecord) new FundsRecord().wrap(record);
    }

    @Override
    Charset charset() {
        return StandardCharsets.UTF_8;
    }

    /** @param reference the key by which the ledger recognises a repeated deposit; empty if there is none */
    public static FundsRecord deposit(long epochMillis, String account, long amount, String reason, String reference) {
        return of(epochMillis, Kind.DEPOSIT, Hash256.ZERO, 0, Map.of(account, amount), reason, reference);
    }

    public static FundsRecord rewardRecovered(long epochMillis, Hash256 block, int height, long amount) {
        return of(epochMillis, Kind.REWARD_RECOVERED, block, height, Map.of("pool:unassigned", amount), "", "");
    }

    public static FundsRecord rewardOrphaned(long epochMillis, Hash256 block, int height, long amount) {
        return of(epochMillis, Kind.REWARD_ORPHANED, block, height, Map.of("pool:unassigned", amount), "", "");
    }

    /** @param spendableHeight the lowest chain height at which a payment could have included the reward */
    public static FundsRecord sharedByScheme(long epochMillis, Hash256 block, int spendableHeight, String reason) {
        return of(epochMillis, Kind.SHARED_BY_SCHEME, block, spendableHeight, Map.of(), reason, "");
    }

    /**
     * @param spendableHeight as in {@link #sharedByScheme}
     * @param amounts base units by account name; empty to write the reward off
     */
    public static FundsRecord sharedByList(
            long epochMillis, Hash256 block, int spendableHeight, Map<String, Long> amounts, String reason) {
        return of(epochMillis, Kind.SHARED_BY_LIST, block, spendableHeight, amounts, reason, "");
    }

    public static FundsRecord rewardsChecked(long epochMillis, int height) {
        return of(epochMillis, Kind.REWARDS_CHECKED, Hash256.ZERO, height, Map.of(), "", "");
    }

    public static FundsRecord earlierLedger(long epochMillis, String evidence) {
        return of(epochMillis, Kind.EARLIER_LEDGER, Hash256.ZERO, 0, Map.of(), evidence, "");
    }

    public static FundsRecord newLedgerConfirmed(long epochMillis) {
        return of(epochMillis, Kind.NEW_LEDGER_CONFIRMED, Hash256.ZERO, 0, Map.of(), "", "");
    }

    public static FundsRecord backupTarget(long epochMillis, String location) {
        return of(epochMillis, Kind.BACKUP_TARGET, Hash256.ZERO, 0, Map.of(), location, "");
    }

    public static FundsRecord runCut(long epochMillis) {
        return of(epochMillis, Kind.RUN_CUT, Hash256.ZERO, 0, Map.of(), "", "");
    }

    public static FundsRecord cutRunsChecked(long epochMillis) {
        return of(epochMillis, Kind.CUT_RUNS_CHECKED, Hash256.ZERO, 0, Map.of(), "", "");
    }

    /** @param sinceMillis the time of the backup's last record */
    public static FundsRecord restoreOpened(long epochMillis, long sinceMillis) {
        return of(epochMillis, Kind.RESTORE_OPENED, Hash256.ZERO, 0, Map.of(), "", "")
                .since(sinceMillis);
    }

    /**
     * @param sinceMillis the time of the last activity that the journal shows before the payment
     * @param paid what its payees received, in base units
     * @param excess the part of it that their balances did not cover
     */
    public static FundsRecord lostPayment(long epochMillis, Hash256 txid, long sinceMillis, long paid, long excess) {
        Map<String, Long> amounts = new TreeMap<>(Map.of(PAID, paid, EXCESS, excess));
        return of(epochMillis, Kind.LOST_PAYMENT, txid, 0, amounts, "", "").since(sinceMillis);
    }

    /** @param sinceMillis the time of the copy's last job */
    public static FundsRecord restoreExtended(long epochMillis, long sinceMillis) {
        return of(epochMillis, Kind.RESTORE_EXTENDED, Hash256.ZERO, 0, Map.of(), "", "")
                .since(sinceMillis);
    }

    /** @param amounts base units by account name, for at most {@link #MAX_ACCOUNTS} accounts */
    public static FundsRecord schemeDebts(long epochMillis, Map<String, Long> amounts) {
        return of(epochMillis, Kind.SCHEME_DEBTS, Hash256.ZERO, 0, amounts, "", "");
    }

    /** @param reference that of the correction or deposit which ends the report */
    public static FundsRecord blockUncredited(long epochMillis, Hash256 block, String cause, String reference) {
        return of(epochMillis, Kind.BLOCK_UNCREDITED, block, 0, Map.of(), cause, reference);
    }

    /** @param amount the most that miners may be owed of the block, in base units */
    public static FundsRecord blockUncredited(
            long epochMillis, Hash256 block, String cause, String reference, long amount) {
        return of(epochMillis, Kind.BLOCK_UNCREDITED, block, 0, Map.of("pool:rounding", amount), cause, reference);
    }

    public static FundsRecord restoreClosed(long epochMillis) {
        return of(epochMillis, Kind.RESTORE_CLOSED, Hash256.ZERO, 0, Map.of(), "", "");
    }

    /** Adds the subsidy of the reward's block to a {@link Kind#SHARED_BY_SCHEME}, in base units. It needs BOOT format 17. */
    public FundsRecord withSubsidy(long subsidy) {
        buffer.putLong(offset + 68, subsidy);
        return this;
    }

    private FundsRecord since(long sinceMillis) {
        buffer.putLong(offset + 68, sinceMillis);
        return this;
    }

    private static FundsRecord of(
            long epochMillis,
            Kind kind,
            Hash256 block,
            int height,
            Map<String, Long> amounts,
            String reason,
            String reference) {
        String[] texts = Stream.concat(Stream.of(reason, reference), amounts.keySet().stream())
                .toArray(String[]::new);
        int textsOffset = AMOUNTS_OFFSET + amounts.size() * Long.BYTES;
        ByteBuffer bytes = LittleEndian.bytes(
                textsOffset + Stream.of(texts).mapToInt(RecordView::utf8Bytes).sum());
        FundsRecord record = new FundsRecord();
        record.beginWithTexts(bytes, RecordType.FUNDS, epochMillis, textsOffset, texts);
        bytes.put(24, (byte) kind.code).putInt(28, height).putInt(64, amounts.size());
        record.putHash(32, block);
        int position = AMOUNTS_OFFSET;
        for (long amount : amounts.values()) {
            bytes.putLong(position, amount);
            position += Long.BYTES;
        }
        return record;
    }

    public Kind kind() {
        return StoredCodes.decode(buffer.get(offset + 24), Kind.values(), kind -> kind.code, "funds record");
    }

    public int height() {
        return buffer.getInt(offset + 28);
    }

    public Hash256 block() {
        return hash(32);
    }

    /** Returns the start of the period that a restored copy lacks, in epoch milliseconds. */
    public long sinceMillis() {
        return kind() == Kind.SHARED_BY_SCHEME ? 0 : buffer.getLong(offset + 68);
    }

    /** Returns the subsidy of a shared reward's block in base units, or 0 if it is unknown. */
    public long subsidy() {
        return kind() == Kind.SHARED_BY_SCHEME ? buffer.getLong(offset + 68) : 0;
    }

    /** Returns the base units by account name, in the order in which they were written. */
    public Map<String, Long> amounts() {
        Map<String, Long> amounts = new LinkedHashMap<>();
        int position = textOffset(textsOffset(), 2);
        for (int i = 0; i < count(); i++) {
            amounts.put(text(position), buffer.getLong(offset + AMOUNTS_OFFSET + i * Long.BYTES));
            position += textBytesAt(position);
        }
        return amounts;
    }

    public String reason() {
        return text(textsOffset());
    }

    public String reference() {
        return text(textsOffset(), 1);
    }

    private int count() {
        return buffer.getInt(offset + 64);
    }

    private int textsOffset() {
        return AMOUNTS_OFFSET + count() * Long.BYTES;
    }
}

package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.WalletReceipt;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a reconciliation sheet needs to know about the latest restore: where the period that the ledger lacks ends, how much
 * of each balance is from before that boundary, and what earlier sheets have decided. It only keeps count, and changes no
 * balance. Amounts are in base units, by account number. Not thread-safe.
 */
public final class RestoreGap {
    /** The {@link #height} until the pool has seen a chain tip. */
    public static final int UNKNOWN_HEIGHT = Integer.MAX_VALUE;

    /** Where a posting to a payable balance comes from. */
    enum Source {
        /** Work from before the boundary, which the wallet may have paid for. */
        EARLIER_WORK,
        /** Work since the boundary. No sheet touches its credits. */
        LATER_WORK,
        /** A payment that is booked while a further sheet is open. */
        PAYMENT_DURING_HOLD,
        /** Any other payment, or an entry of the operator. */
        OTHER
    }

    private final long boundaryMillis;

    /** Later than every block of the backup, even if the clock has been set back. */
    private final long laterBlocksMillis;

    private final int highestBlock;

    /** By the height at which their period ends. Only an earlier sheet that was still open adds to this backup's own. */
    private final NavigableMap<Integer, BackupWeights> weights = new TreeMap<>();

    private final Map<Integer, Long> owed = new TreeMap<>();
    private final Set<Hash256> unassignedInBackup = new LinkedHashSet<>();
    private int height = UNKNOWN_HEIGHT;
    private long revision;

    // What the approved sheets have left.
    private final Map<Integer, Long> positions = new TreeMap<>();
    private final Map<Integer, Long> proposed = new TreeMap<>();
    private final Map<Integer, Long> edited = new TreeMap<>();
    private final Set<Hash256> sharedRewards = new LinkedHashSet<>();
    private final Map<Integer, Long> sharedReceiptsByHeight = new TreeMap<>();
    private int approvals;
    private boolean isReopened;
    private boolean hasLateWork;
    private boolean hasWorkOfEarlierRestore;

    private RestoreGap(long boundaryMillis, long laterBlocksMillis, int highestBlock) {
        this.boundaryMillis = boundaryMillis;
        this.laterBlocksMillis = laterBlocksMillis;
        this.highestBlock = highestBlock;
    }

    /**
     * Takes the ledger as it is now for the restored one.
     *
     * @param previous the restore before this one, if any
     */
    static RestoreGap open(LedgerState state, long nowMillis, @Nullable RestoreGap previous) {
        long laterBlocksMillis = nowMillis;
        int highestBlock = 0;
        for (BlockBook.Entry block : state.blocks.list()) {
            laterBlocksMillis = Math.max(laterBlocksMillis, block.foundMillis() + 1);
            highestBlock = Math.max(highestBlock, block.height());
        }
        BlockWeights ofBlocks = PendingWeights.weights(state);
        RestoreGap gap = new RestoreGap(nowMillis, laterBlocksMillis, highestBlock);
        gap.weights.put(UNKNOWN_HEIGHT, new BackupWeights(ofBlocks, state.earnings.newestWork()));
        for (int account = 0; account < state.accounts.size(); account++) {
            if (account != AccountTable.CHAIN) {
                put(gap.owed, account, state.ledger.balance(account, Bucket.PAYABLE));
            }
        }
        // What has become unassigned since a restore that is still open is that restore's lost income.
        gap.unassignedInBackup.addAll(
                previous == null || previous.isApproved() ? unassigned(state) : previous.unassignedInBackup);
        if (previous != null && previous.isReopened) {
            gap.inherit(previous);
            state.recovered.list().stream()
                    .filter(previous::hasLost)
                    .forEach(reward -> gap.unassignedInBackup.remove(reward.block()));
        }
        return gap;
    }

    boolean hasLost(RecoveredRewards.Reward reward) {
        return reward.height() <= height && !unassignedInBackup.contains(reward.block());
    }

    private static List<Hash256> unassigned(LedgerState state) {
        Stream<Hash256> rewards = state.recovered.list().stream()
                .filter(RecoveredRewards.Reward::isUnassigned)
                .map(RecoveredRewards.Reward::block);
        Stream<Hash256> receipts = state.earnings.receipts().stream()
                .filter(receipt -> receipt.sharedAt() == 0)
                .map(receipt -> receipt.paid().txid());
        return Stream.concat(rewards, receipts).toList();
    }

    /** Has the income of an earlier restore's period divided by that restore's weights. */
    void inheritWeights(RestoreGap previous) {
        previous.weights.forEach((end, ofPeriod) -> weights.putIfAbsent(Math.min(end, previous.height), ofPeriod));
    }

    /** Replaces the weights that divide the block rewards of the period with this height. */
    void setWeights(int blockHeight, BlockWeights ofBlocks) {
        int periodEnd = Objects.requireNonNull(weights.ceilingKey(blockHeight));
        weights.put(periodEnd, new BackupWeights(ofBlocks, weights(periodEnd).ofUpstreams()));
        revision++;
    }

    /** Makes this restore's first sheet also do the work of a sheet that was open in the backup. */
    private void inherit(RestoreGap previous) {
        inheritWeights(previous);
        positions.putAll(previous.positions);
        if (previous.isApproved()) { // These amounts are part of the restored balances now.
            previous.owed.forEach((account, amount) -> {
                if (account >= AccountTable.FIRST_MINER) {
                    add(positions, account, -amount);
                }
            });
        }
        proposed.putAll(previous.proposed);
        edited.putAll(previous.edited);
        sharedRewards.addAll(previous.sharedRewards);
        sharedReceiptsByHeight.putAll(previous.sharedReceiptsByHeight);
        isReopened = true;
        hasLateWork = previous.hasLateWork;
        hasWorkOfEarlierRestore = previous.hasWorkOfEarlierRestore;
    }

    /** Returns what remains to be known of this restore once the next one has replaced it. */
    EarlierRestore replacedBy(RestoreGap next) {
        Map<Integer, Long> parts = new TreeMap<>(proposed);
        edited.forEach((account, amount) -> add(parts, account, amount));
        parts.keySet().removeIf(account -> account < AccountTable.FIRST_MINER);
        return new EarlierRestore(height, height, next.laterBlocksMillis, sharedRewards, parts);
    }

    private static void add(Map<Integer, Long> amounts, int account, long delta) {
        put(amounts, account, Math.addExact(amounts.getOrDefault(account, 0L), delta));
    }

    private static void put(Map<Integer, Long> amounts, int account, long amount) {
        if (amount == 0) {
            amounts.remove(account);
        } else {
            amounts.put(account, amount);
        }
    }

    void onTip(int tipHeight) {
        if (height == UNKNOWN_HEIGHT) {
            height = Math.max(tipHeight, highestBlock);
        }
    }

    /**
     * Counts a posting. After an approval, only earlier work adds to what a sheet may debit.
     *
     * @param balance the account's payable balance after it
     */
    void onPosting(int account, long delta, long balance, Source source) {
        if (source == Source.PAYMENT_DURING_HOLD) { // It pays a credit that may be a repeat only after all others.
            addOwed(account, Math.min(0, balance - owed.getOrDefault(account, 0L)));
            return;
        }
        if (source == Source.LATER_WORK || (source == Source.OTHER && isApproved() && delta > 0)) {
            return;
        }
        addOwed(account, delta);
        if (source == Source.EARLIER_WORK && isApproved() && account >= AccountTable.FIRST_MINER) {
            long position = positions.getOrDefault(account, 0L);
            if (delta > 0 && (position < 0 || edited.containsKey(account))) {
                onLateWork();
            }
            put(positions, account, Math.addExact(position, delta));
        }
    }

    /**
     * Counts a credit for work that an {@link EarlierRestore} had covered. The next proposal replaces it, like a part from this
     * restore's own sheets.
     */
    void onRepeated(int account, long amount) {
        addOwed(account, amount);
        add(proposed, account, amount);
        if (!isApproved() && account >= AccountTable.FIRST_MINER) {
            add(positions, account, -amount);
        }
        isReopened = true;
        hasWorkOfEarlierRestore = true;
    }

    /** Notes that the reserve has paid for such a credit, so that the proposal returns it there. */
    void onRepeatedByReserve(long amount) {
        add(proposed, AccountTable.RESERVE, -amount);
    }

    void addOwed(int account, long delta) {
        long sum = Math.addExact(owed.getOrDefault(account, 0L), delta);
        boolean mayBeNegative = account < AccountTable.FIRST_MINER && !isApproved();
        put(owed, account, mayBeNegative ? sum : Math.max(0, sum));
        revision++;
    }

    void onRewardRecovered(int blockHeight) {
        isReopened |= isApproved() && blockHeight <= height;
    }

    /** Notes that the block of a recovered reward has been credited after all. */
    void onRewardWithdrawn(Hash256 block) {
        if (sharedRewards.remove(block)) {
            onLateWork();
        }
    }

    private void onLateWork() {
        isReopened = true;
        hasLateWork = true;
        revision++;
    }

    /** Call for each line of an approval, and then {@link #onApproved}. */
    void onLine(int account, SheetApproval.Line line) {
        addOwed(account, Math.addExact(line.part(), line.correction()));
        put(positions, account, line.position());
        put(proposed, account, line.proposed());
        put(edited, account, line.edited());
    }

    void onApproved(SheetApproval approval) {
        for (SheetApproval.Reward reward : approval.rewards()) {
            sharedRewards.add(reward.block());
            height = Math.max(height, reward.height());
        }
        for (SheetApproval.Receipt receipt : approval.receipts()) {
            sharedReceiptsByHeight.merge(receipt.paid().height(), receipt.paid().amount(), Math::addExact);
            height = Math.max(height, receipt.paid().height());
        }
        approvals++;
        revision++;
        isReopened = false;
        hasLateWork = false;
        hasWorkOfEarlierRestore = false;
    }

    /** Returns whether a block was mined before the boundary. The time of a regional one is only that of its booking. */
    public boolean includes(BlockBook.Entry block) {
        return block.height() <= height
                && (block.jobNumber() == BlockRecord.REMOTE_JOB || block.foundMillis() < laterBlocksMillis);
    }

    /** Returns whether income arrived before the boundary. Its time counts too, because a node may have been behind. */
    public boolean includes(WalletReceipt income) {
        return income.height() <= height || (!isApproved() && income.blockMillis() < boundaryMillis);
    }

    /** Returns the time of the first start after the restore. */
    public long boundaryMillis() {
        return boundaryMillis;
    }

    /** Returns the height of the chain's tip at that start, or {@link #UNKNOWN_HEIGHT}. */
    public int height() {
        return height;
    }

    /** Returns a number that changes whenever an amount here does. */
    public long revision() {
        return revision;
    }

    /** Returns the part of each payable balance that is from before the boundary. */
    public Map<Integer, Long> owed() {
        return Collections.unmodifiableMap(owed);
    }

    /** Returns the part of a payable balance that no sheet needs for its debits. */
    long laterEarnings(int account, Ledger ledger) {
        return Math.max(0, ledger.balance(account, Bucket.PAYABLE) - owed.getOrDefault(account, 0L));
    }

    /** Returns the rewards by block, and the upstream payments by transaction, that the backup had left unassigned. */
    public Set<Hash256> unassignedInBackup() {
        return Collections.unmodifiableSet(unassignedInBackup);
    }

    /**
     * Returns each {@link SheetApproval.Line#position}, with the earlier work that has been credited since. Before the first
     * approval, it is what an earlier restore has left to be added to {@link #owed}.
     */
    public Map<Integer, Long> positions() {
        return Collections.unmodifiableMap(positions);
    }

    /** See {@link SheetApproval.Line#proposed}. */
    public Map<Integer, Long> proposed() {
        return Collections.unmodifiableMap(proposed);
    }

    /** See {@link SheetApproval.Line#edited}. */
    public Map<Integer, Long> edited() {
        return Collections.unmodifiableMap(edited);
    }

    /** Returns the blocks whose rewards the sheets have divided, and that the ledger still lacks. */
    public Set<Hash256> sharedRewards() {
        return Collections.unmodifiableSet(sharedRewards);
    }

    /** Returns the upstream payments that the sheets have divided, summed by height. */
    public Map<Integer, Long> sharedReceipts() {
        return Map.copyOf(sharedReceiptsByHeight);
    }

    public int approvals() {
        return approvals;
    }

    public boolean isApproved() {
        return approvals > 0;
    }

    /** Returns whether income has appeared since the last approval that may repeat what it credited. */
    public boolean isReopened() {
        return isReopened;
    }

    /** Returns whether that income is real work, for which the approved parts may have stood in. */
    public boolean hasLateWork() {
        return hasLateWork;
    }

    /** Returns whether work from an earlier restore's gap has been credited since the last approval. */
    public boolean hasWorkOfEarlierRestore() {
        return hasWorkOfEarlierRestore;
    }

    /** Returns the last height of each period whose income has its own weights, in ascending order. They cover all heights. */
    public List<Integer> periodEnds() {
        return List.copyOf(weights.keySet());
    }

    BackupWeights weights(int periodEnd) {
        return Objects.requireNonNull(weights.get(periodEnd));
    }

    void write(StateWriter out) {
        out.putLong(boundaryMillis).putLong(laterBlocksMillis).putInt(highestBlock);
        out.putAll(weights, (end, ofPeriod) -> ofPeriod.write(out.putInt(end)));
        out.putInt(height).putLong(revision);
        writeAmounts(out, owed);
        writeAmounts(out, positions);
        writeAmounts(out, proposed);
        writeAmounts(out, edited);
        out.putAll(unassignedInBackup, out::putHash);
        out.putAll(sharedRewards, out::putHash);
        writeAmounts(out, sharedReceiptsByHeight);
        out.putInt(approvals).putBoolean(isReopened).putBoolean(hasLateWork).putBoolean(hasWorkOfEarlierRestore);
    }

    private static void writeAmounts(StateWriter out, Map<Integer, Long> amounts) {
        out.putAll(amounts, (account, amount) -> out.putInt(account).putLong(amount));
    }

    static RestoreGap read(StateReader in) {
        RestoreGap gap = new RestoreGap(in.getLong(), in.getLong(), in.getInt());
        gap.weights.putAll(in.getMap(in::getInt, () -> BackupWeights.read(in)));
        gap.height = in.getInt();
        gap.revision = in.getLong();
        gap.owed.putAll(in.getMap(in::getInt, in::getLong));
        gap.positions.putAll(in.getMap(in::getInt, in::getLong));
        gap.proposed.putAll(in.getMap(in::getInt, in::getLong));
        gap.edited.putAll(in.getMap(in::getInt, in::getLong));
        gap.unassignedInBackup.addAll(in.getList(in::getHash));
        gap.sharedRewards.addAll(in.getList(in::getHash));
        gap.sharedReceiptsByHeight.putAll(in.getMap(in::getInt, in::getLong));
        gap.approvals = in.getInt();
        gap.isReopened = in.getBoolean();
        gap.hasLateWork = in.getBoolean();
        gap.hasWorkOfEarlierRestore = in.getBoolean();
        return gap;
    }
}

package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.FeeListener;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.WeighingRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Posts a block's reward to the ledger as the block's status changes. Until the block is mature, every posting can be
 * reversed exactly. Not thread-safe.
 *
 * <ul>
 *   <li>When the share that solved the block or a FOUND record is applied, the accounts' weights (their proportions of
 *       the reward) are fixed, once. In journals of {@linkplain LedgerRules older releases}, a block without a credited
 *       share gets its weights when it is first seen in the chain.
 *   <li>When the block is IN_CHAIN, the accounts are credited with immature balances.
 *   <li>When it is ORPHANED, those credits are reversed. They are posted again if it returns to the chain.
 *   <li>When it is MATURE, the credits become payable, or count as paid if the coinbase paid them directly.
 * </ul>
 *
 * <p>In round-based schemes, the shares of an orphaned block's round count towards the next block in the chain.
 * Immature blocks are therefore posted again whenever an earlier block enters or leaves the chain.
 */
final class BlockLifecycle {
    /** The maximum number of blocks outside the chain to remember; the oldest are evicted first. */
    static final int MAX_ORPHANS = 1_024;

    /**
     * The depth at which an orphan is assumed never to return: ten times the depth to which the node is polled for it.
     * With thousands of accounts, each orphan's weights take about 100 kB, in memory and in every snapshot.
     */
    static final int ORPHAN_EVICTION_DEPTH = 10_000;

    private final LedgerRules rules;
    private final AccountTable accounts;
    private final Ledger ledger;
    private final CoinbaseSplits splits;
    private final CarriedDebts carriedDebts;
    private final BlockWeigher weigher;
    private final LateRounds lateRounds;
    private Consumer<UnsettledBlock> beforeMaturity = block -> {};

    /** The blocks that are not yet mature, in the order in which they were weighed. */
    private final LinkedHashMap<Hash256, UnsettledBlock> unsettled = new LinkedHashMap<>();

    /** The block that matured last, kept for queries right after its record. Not part of the snapshot. */
    private @Nullable UnsettledBlock lastMatured;

    /** The orphaned blocks whose rounds counted towards the block that matured last. */
    private List<UnsettledBlock> lastTakenOver = List.of();

    private final Set<Hash256> matured = RecentMap.set(MAX_ORPHANS);

    BlockLifecycle(
            LedgerRules rules,
            AccountTable accounts,
            Ledger ledger,
            CoinbaseSplits splits,
            CarriedDebts carriedDebts,
            BlockWeigher weigher) {
        this.rules = rules;
        this.accounts = accounts;
        this.ledger = ledger;
        this.splits = splits;
        this.carriedDebts = carriedDebts;
        this.weigher = weigher;
        this.lateRounds = new LateRounds(weigher);
    }

    /**
     * Weighs a newly found block. Called for the credited share that solved it, or for its FOUND record if no share was
     * credited.
     */
    void onFound(Hash256 hash, int finder, BlockValue value) {
        if (!matured.contains(hash)) {
            unsettled.computeIfAbsent(hash, h -> weigh(h, finder, value));
            RecentMap.trim(unsettled.values(), block -> !block.posted, MAX_ORPHANS);
        }
    }

    private UnsettledBlock weigh(Hash256 hash, int finder, BlockValue value) {
        UnsettledBlock block = weigher.weigh(hash, finder, value);
        lateRounds.onWeighed(block);
        weigher.afterBlock(block, PastScores.NONE);
        return block;
    }

    /** Inserts a block that is recorded late at the position that it would have had if recorded on time. */
    void onWeighing(WeighingRecord record) {
        LateWeighing weighing = lateRounds.collect(record);
        if (weighing == null
                || matured.contains(weighing.block().hash)
                || unsettled.containsKey(weighing.block().hash)) {
            return;
        }
        UnsettledBlock block = weighing.block();
        List<UnsettledBlock> all = new ArrayList<>(unsettled.values());
        int position = all.size();
        if (weighing.rounds() != null && block.terms.roundBased()) {
            UnsettledBlock next = nextRoundEnd(block.lastShare);
            lateRounds.assignRounds(block, weighing.rounds(), next);
            position = next == null ? position : all.indexOf(next);
        }
        weigher.afterBlock(block, weighing.scores());
        all.add(position, block);
        unsettled.clear();
        all.forEach(each -> unsettled.put(each.hash, each));
        repost();
    }

    /** Returns the first block after a sequence that has ended a round and is not mature, or null. */
    @Nullable
    UnsettledBlock nextRoundEnd(long sequence) {
        return unsettled.values().stream()
                .filter(block -> block.terms.roundBased() && block.lastShare > sequence)
                .findFirst()
                .orElse(null);
    }

    /** Ends a restored backup's rounds, and those of the orphans before them, because a block that it lacks has paid them. */
    void endRounds(EndedRounds ofBackup) {
        UnsettledBlock next = nextRoundEnd(ofBackup.lastSequence());
        precedingOrphans(next).forEach(orphan -> orphan.consumed = true);
        if (next == null) {
            lateRounds.excludeFromNext(ofBackup);
            return;
        }
        next.excludeRounds(ofBackup, weigher);
        if (!next.posted) { // A later block has taken over its round.
            unsettled.values().forEach(block -> block.basis = null);
        }
        repost();
    }

    /** Returns how a block would be divided after {@link #endRounds}; empty unless it pays those rounds. Changes nothing. */
    Optional<BlockShares> divideWithout(UnsettledBlock block, EndedRounds ofBackup) {
        List<UnsettledBlock> rounds = new ArrayList<>(precedingOrphans(block));
        rounds.add(block);
        int first = rounds.indexOf(nextRoundEnd(ofBackup.lastSequence()));
        if (first < 0) {
            return Optional.empty();
        }
        rounds.set(first, rounds.get(first).copy());
        rounds.get(first).excludeRounds(ofBackup, weigher);
        int last = rounds.size() - 1;
        return Optional.of(divide(rounds.get(last), rounds.subList(first, last)));
    }

    /** Returns whether a block that ended a round after this sequence has matured. */
    boolean hasPaidRoundAfter(long sequence) {
        return lateRounds.hasPaidRoundAfter(sequence);
    }

    /** See {@link LateRounds#endedByLostBlock}. */
    @Nullable
    EndedRounds endedByLostBlock() {
        return lateRounds.endedByLostBlock();
    }

    private void describe(UnsettledBlock block, BlockRecord record) {
        long split = record.splitId();
        boolean isSplitLost = split == Accounting.UNKNOWN_SPLIT || (!splits.has(split) && weigher.paysDirectly());
        block.setDetails(record, splits.find(split), isSplitLost && rules.keepsHistory());
    }

    void onRecord(BlockRecord record, int finder) {
        Hash256 hash = record.hash();
        if (matured.contains(hash)) {
            return; // Maturity is final.
        }
        carriedDebts.onRecord(record, splits);
        if (record.status() == Status.FOUND && rules.weighsWhenFound()) {
            onFound(hash, finder, weigher.valueOf(record));
        }
        UnsettledBlock block = unsettled.get(hash);
        if (record.status() == Status.FOUND || record.status() == Status.ORPHANED) {
            if (block != null) {
                describe(block, record);
                if (record.status() == Status.ORPHANED && block.posted) {
                    reverse(block);
                    repost();
                }
            }
            return;
        }
        if (block == null) {
            block = weigh(hash, finder, weigher.valueOf(record));
            unsettled.put(hash, block);
        }
        describe(block, record);
        if (!block.posted) {
            block.posted = true;
            repost();
        }
        if (record.status() == Status.MATURE) {
            mature(block);
        }
    }

    /** Recomputes the reward division of every immature block and posts the changes. */
    private void repost() {
        forEachImmature(this::repost);
    }

    private void repost(UnsettledBlock block, Basis basis) {
        if (basis.equals(block.basis)) {
            // Skip the recomputation: shares wait for this thread, and there may be hundreds of blocks with thousands
            // of accounts each.
            return;
        }
        BlockShares shares = divide(block, basis.orphans());
        if (!shares.equals(block.shares)) {
            post(block.shares, -1);
            block.shares = shares;
            post(shares, 1);
        }
        block.basis = basis;
    }

    private BlockShares divide(UnsettledBlock block, List<UnsettledBlock> orphans) {
        return BlockShares.of(
                block, weigher.weights(block, orphans), () -> weigher.weightsWithoutFee(block, orphans), accounts);
    }

    /** Leaves the fees unknown if the weights no longer explain the credits, as when two accounts were merged since. */
    private void reportFees(UnsettledBlock block, List<UnsettledBlock> orphans) {
        FeeListener listener = ledger.feeListener();
        if (listener != null && divide(block, orphans).equals(block.shares)) {
            RewardFees.ofBlock(block, weigher.weightsWithoutFee(block, orphans), accounts)
                    .reportTo(listener);
        }
    }

    private void forEachImmature(BiConsumer<UnsettledBlock, Basis> action) {
        List<UnsettledBlock> openRounds = new ArrayList<>();
        for (UnsettledBlock block : unsettled.values()) {
            if (block.posted) {
                action.accept(block, new Basis(roundsFor(block, openRounds), ledger.joins()));
            }
            updateOpenRounds(block, openRounds);
        }
    }

    private void reverse(UnsettledBlock block) {
        post(block.shares, -1);
        block.shares = BlockShares.NONE;
        block.basis = null;
        block.posted = false;
    }

    private void post(BlockShares shares, int sign) {
        shares.owed().forEach((account, amount) -> ledger.post(account, Bucket.IMMATURE, sign * amount));
        shares.direct().forEach((account, amount) -> ledger.post(account, Bucket.IMMATURE, sign * amount));
        ledger.post(AccountTable.CHAIN, Bucket.IMMATURE, -sign * shares.total());
    }

    /** Sets the listener that sees each block just before it matures. */
    void beforeMaturity(Consumer<UnsettledBlock> listener) {
        beforeMaturity = listener;
    }

    private void mature(UnsettledBlock block) {
        beforeMaturity.accept(block);
        BlockShares shares = block.shares;
        shares.owed().forEach((account, amount) -> ledger.move(account, Bucket.IMMATURE, Bucket.PAYABLE, amount));
        shares.direct().forEach((account, amount) -> ledger.move(account, Bucket.IMMATURE, Bucket.PAID, amount));
        ledger.move(AccountTable.CHAIN, Bucket.IMMATURE, Bucket.PAYABLE, -shares.total());
        lastTakenOver = precedingOrphans(block);
        reportFees(block, lastTakenOver);
        lastTakenOver.forEach(earlier -> earlier.consumed = true);
        unsettled.remove(block.hash);
        if (rules.keepsHistory()) {
            lateRounds.onMature(block);
        }
        lastMatured = block;
        matured.add(block.hash);
    }

    /** Returns the orphaned blocks directly before this one whose rounds it takes over; with null, those before the next block. */
    private List<UnsettledBlock> precedingOrphans(@Nullable UnsettledBlock block) {
        List<UnsettledBlock> openRounds = new ArrayList<>();
        for (UnsettledBlock earlier : unsettled.values()) {
            if (earlier == block) {
                break;
            }
            updateOpenRounds(earlier, openRounds);
        }
        return block == null ? openRounds : roundsFor(block, openRounds);
    }

    private static List<UnsettledBlock> roundsFor(UnsettledBlock block, List<UnsettledBlock> openRounds) {
        return block.terms.roundBased() ? List.copyOf(openRounds) : List.of();
    }

    /**
     * Updates the list of open rounds while iterating past a block.
     *
     * @param openRounds the blocks whose rounds the next block would take over
     */
    private static void updateOpenRounds(UnsettledBlock block, List<UnsettledBlock> openRounds) {
        if (block.posted && (block.terms.roundBased() || !block.terms.leavesRounds())) {
            openRounds.clear();
        } else if (!block.posted && block.hasOpenRound()) {
            openRounds.add(block);
        }
    }

    /**
     * Evicts the orphans that nothing can depend on any more.
     *
     * @param height a lower bound of the current chain height
     */
    void evictOrphans(BlockBook blocks, int height) {
        if (rules.evictsOrphans()) {
            unsettled.values().removeIf(block -> {
                BlockBook.Entry entry = blocks.find(block.hash);
                return entry != null
                        && entry.status() == Status.ORPHANED
                        && entry.height() <= height - ORPHAN_EVICTION_DEPTH
                        && !block.hasOpenRound();
            });
        }
    }

    /**
     * Returns whether any block that ended a round has left the chain or still may, in which case the next block takes
     * over its round.
     */
    boolean hasOpenRounds() {
        return unsettled.values().stream().anyMatch(UnsettledBlock::hasOpenRound);
    }

    /** Returns the block that matured last, or null. */
    @Nullable
    UnsettledBlock lastMatured() {
        return lastMatured;
    }

    /**
     * Returns the reward division of a block that is not yet mature or was the last to mature; null for other blocks.
     */
    @Nullable
    BlockShares shares(Hash256 hash) {
        UnsettledBlock block = find(hash);
        return block == null ? null : block.shares;
    }

    @Nullable
    UnsettledBlock find(Hash256 hash) {
        UnsettledBlock last = lastMatured;
        return last != null && last.hash.equals(hash) ? last : unsettled.get(hash);
    }

    /** Explains the reward division of a block that is not yet mature or was the last to mature. */
    Optional<BlockExplanation> explain(Hash256 hash) {
        UnsettledBlock block = find(hash);
        if (block == null) {
            return Optional.empty();
        }
        List<UnsettledBlock> orphans = block == lastMatured ? lastTakenOver : precedingOrphans(block);
        long firstShare = Stream.concat(orphans.stream(), Stream.of(block))
                .mapToLong(UnsettledBlock::firstCountedShare)
                .filter(first -> first != 0)
                .min()
                .orElse(0);
        BlockWeights weights = weigher.weights(block, orphans);
        return Optional.of(new BlockExplanation(
                block.finder,
                block.value,
                weights,
                firstShare,
                block.lastShare,
                block.shares,
                carriedDebts.amounts(hash),
                block.ownFees));
    }

    void write(StateWriter out, int format) {
        out.putAll(unsettled.values(), block -> block.write(out, format));
        out.putAll(matured, out::putHash);
        if (format >= LedgerRules.KEEP_HISTORY) {
            lateRounds.write(out);
        }
    }

    void read(StateReader in, int format) {
        in.getList(() -> UnsettledBlock.read(in, format)).forEach(block -> unsettled.put(block.hash, block));
        matured.addAll(in.getList(in::getHash));
        if (format >= LedgerRules.KEEP_HISTORY) {
            lateRounds.read(in);
        }
        long orphanCount =
                unsettled.values().stream().filter(block -> !block.posted).count();
        if (orphanCount < MAX_ORPHANS) { // Otherwise a round may have been evicted since it was used to divide a block.
            forEachImmature(this::restoreBasis);
        }
    }

    /**
     * Restores a block's basis, which snapshots do not store, in the common case that its credits can depend only on
     * the block itself.
     */
    private void restoreBasis(UnsettledBlock block, Basis basis) {
        if (basis.orphans().isEmpty() && !block.shares.hasJoined(ledger)) {
            block.basis = basis;
        }
    }

    /**
     * The variable inputs from which an immature block's credits were last computed.
     *
     * @param orphans the orphaned blocks whose rounds count towards it
     * @param joins how many accounts had been merged into another account at that time
     */
    record Basis(List<UnsettledBlock> orphans, int joins) {}
}

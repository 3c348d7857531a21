package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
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
    static final int MAX_DEAD = 1_024;

    /**
     * The depth at which an orphan is assumed never to return: ten times the depth to which the node is polled for it.
     * With thousands of accounts, each orphan's weights take about 100 kB, in memory and in every snapshot.
     */
    static final int GONE_DEPTH = 10_000;

    private final LedgerRules rules;
    private final AccountTable accounts;
    private final Ledger ledger;
    private final CoinbaseSplits splits;
    private final CarriedDebts carries;
    private final BlockWeigher weigher;
    private final LateRounds late;

    /** The blocks that are not yet mature, in the order in which they were weighed. */
    private final LinkedHashMap<Hash256, UnsettledBlock> live = new LinkedHashMap<>();

    /** The block that matured last, kept for queries right after its record. Not part of the snapshot. */
    private @Nullable UnsettledBlock lastMatured;

    /** The orphaned blocks whose rounds counted towards the block that matured last. */
    private List<UnsettledBlock> lastTakenOver = List.of();

    private final Set<Hash256> matured = RecentMap.set(MAX_DEAD);

    BlockLifecycle(
            LedgerRules rules,
            AccountTable accounts,
            Ledger ledger,
            CoinbaseSplits splits,
            CarriedDebts carries,
            BlockWeigher weigher) {
        this.rules = rules;
        this.accounts = accounts;
        this.ledger = ledger;
        this.splits = splits;
        this.carries = carries;
        this.weigher = weigher;
        this.late = new LateRounds(weigher);
    }

    /**
     * Weighs a newly found block. Called for the credited share that solved it, or for its FOUND record if no share was
     * credited.
     */
    void onFound(Hash256 hash, int finder) {
        if (!matured.contains(hash)) {
            live.computeIfAbsent(hash, h -> weigh(h, finder));
            RecentMap.trim(live.values(), block -> !block.posted, MAX_DEAD);
        }
    }

    private UnsettledBlock weigh(Hash256 hash, int finder) {
        UnsettledBlock block = weigher.weigh(hash, finder);
        late.onWeighed(block);
        return block;
    }

    /** Inserts a block that is recorded late at the position that it would have had if recorded on time. */
    void onWeighing(WeighingRecord record) {
        LateWeighing told = late.collect(record);
        if (told == null || matured.contains(told.block().hash) || live.containsKey(told.block().hash)) {
            return;
        }
        UnsettledBlock block = told.block();
        List<UnsettledBlock> all = new ArrayList<>(live.values());
        int place = all.size();
        if (told.rounds() != null && block.terms.roundBased()) {
            UnsettledBlock next = all.stream()
                    .filter(other -> other.terms.roundBased() && other.lastShare > block.lastShare)
                    .findFirst()
                    .orElse(null);
            late.cut(block, told.rounds(), next);
            place = next == null ? place : all.indexOf(next);
        }
        all.add(place, block);
        live.clear();
        all.forEach(one -> live.put(one.hash, one));
        repost();
    }

    private void describe(UnsettledBlock block, BlockRecord record) {
        long split = record.splitId();
        boolean isLost = split == Accounting.UNKNOWN_SPLIT || (!splits.has(split) && weigher.paysDirectly());
        block.describe(record, splits.find(split), isLost && rules.recall());
    }

    void onRecord(BlockRecord record, int finder) {
        Hash256 hash = record.hash();
        if (matured.contains(hash)) {
            return; // Maturity is final.
        }
        carries.onRecord(record, splits);
        if (record.status() == Status.FOUND && rules.weighWhenFound()) {
            onFound(hash, finder);
        }
        UnsettledBlock block = live.get(hash);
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
            block = weigh(hash, finder);
            live.put(hash, block);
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

    private void repost(UnsettledBlock block, Basis now) {
        if (now.equals(block.basis)) {
            // Skip the recomputation: shares wait for this thread, and there may be hundreds of blocks with thousands
            // of accounts each.
            return;
        }
        BlockShares shares = BlockShares.of(block, weigher.weights(block, now.orphans()), accounts);
        if (!shares.equals(block.shares)) {
            post(block.shares, -1);
            block.shares = shares;
            post(shares, 1);
        }
        block.basis = now;
    }

    private void forEachImmature(BiConsumer<UnsettledBlock, Basis> action) {
        List<UnsettledBlock> open = new ArrayList<>();
        for (UnsettledBlock block : live.values()) {
            if (block.posted) {
                action.accept(block, new Basis(roundsFor(block, open), ledger.joins()));
            }
            pass(block, open);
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

    private void mature(UnsettledBlock block) {
        BlockShares shares = block.shares;
        shares.owed().forEach((account, amount) -> ledger.move(account, Bucket.IMMATURE, Bucket.PAYABLE, amount));
        shares.direct().forEach((account, amount) -> ledger.move(account, Bucket.IMMATURE, Bucket.PAID, amount));
        ledger.move(AccountTable.CHAIN, Bucket.IMMATURE, Bucket.PAYABLE, -shares.total());
        lastTakenOver = earlierOutsideTheChain(block);
        lastTakenOver.forEach(earlier -> earlier.consumed = true);
        live.remove(block.hash);
        if (rules.recall()) {
            late.onMature(block);
        }
        lastMatured = block;
        matured.add(block.hash);
    }

    /** Returns the orphaned blocks directly before this one whose rounds it takes over. */
    private List<UnsettledBlock> earlierOutsideTheChain(UnsettledBlock block) {
        List<UnsettledBlock> open = new ArrayList<>();
        for (UnsettledBlock earlier : live.values()) {
            if (earlier == block) {
                break;
            }
            pass(earlier, open);
        }
        return roundsFor(block, open);
    }

    private static List<UnsettledBlock> roundsFor(UnsettledBlock block, List<UnsettledBlock> open) {
        return block.terms.roundBased() ? List.copyOf(open) : List.of();
    }

    /**
     * Updates the list of open rounds while iterating past a block.
     *
     * @param open the blocks whose rounds the next block would take over
     */
    private static void pass(UnsettledBlock block, List<UnsettledBlock> open) {
        if (block.posted && (block.terms.roundBased() || !block.terms.leavesRounds())) {
            open.clear();
        } else if (!block.posted && block.hasOpenRound()) {
            open.add(block);
        }
    }

    /**
     * Evicts the orphans that nothing can depend on any more.
     *
     * @param height a lower bound of the current chain height
     */
    void forgetOrphans(BlockBook blocks, int height) {
        if (rules.forgetOrphans()) {
            live.values().removeIf(block -> {
                BlockBook.Entry last = blocks.find(block.hash);
                return last != null
                        && last.status() == Status.ORPHANED
                        && last.height() <= height - GONE_DEPTH
                        && !block.hasOpenRound();
            });
        }
    }

    /**
     * Returns whether any block that ended a round has left the chain or still may, in which case the next block takes
     * over its round.
     */
    boolean hasOpenRounds() {
        return live.values().stream().anyMatch(UnsettledBlock::hasOpenRound);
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

    private @Nullable UnsettledBlock find(Hash256 hash) {
        UnsettledBlock last = lastMatured;
        return last != null && last.hash.equals(hash) ? last : live.get(hash);
    }

    /** Explains the reward division of a block that is not yet mature or was the last to mature. */
    Optional<BlockExplanation> explain(Hash256 hash) {
        UnsettledBlock block = find(hash);
        if (block == null) {
            return Optional.empty();
        }
        List<UnsettledBlock> orphans = block == lastMatured ? lastTakenOver : earlierOutsideTheChain(block);
        long firstShare = Stream.concat(orphans.stream(), Stream.of(block))
                .mapToLong(UnsettledBlock::firstCounted)
                .filter(first -> first != 0)
                .min()
                .orElse(0);
        BlockWeights weights = weigher.weights(block, orphans);
        return Optional.of(new BlockExplanation(
                block.finder, block.value, weights, firstShare, block.lastShare, block.shares, carries.amounts(hash)));
    }

    void write(StateWriter out, int format) {
        out.putAll(live.values(), block -> block.write(out, format));
        out.putAll(matured, out::putHash);
        if (format >= LedgerRules.RECALL) {
            late.write(out);
        }
    }

    void read(StateReader in, int format) {
        in.getList(() -> UnsettledBlock.read(in, format)).forEach(block -> live.put(block.hash, block));
        matured.addAll(in.getList(in::getHash));
        if (format >= LedgerRules.RECALL) {
            late.read(in);
        }
        long dead = live.values().stream().filter(block -> !block.posted).count();
        if (dead < MAX_DEAD) { // Otherwise a round may have been evicted since it was used to divide a block.
            forEachImmature(this::recall);
        }
    }

    /**
     * Restores a block's basis, which snapshots do not store, in the common case that its credits can depend only on
     * the block itself.
     */
    private void recall(UnsettledBlock block, Basis now) {
        if (now.orphans().isEmpty() && !block.shares.hasJoined(ledger)) {
            block.basis = now;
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

package io.otedama.simulation.oracle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What miners have earned from the pool's blocks on one chain. */
final class CoinEarnings {
    /** The pool and the oracle round differently, by at most this many base units per block. */
    private static final long ROUNDING = 16;

    private final ObservedChain chain;
    private final Destinations destinations;
    private final ApprovedSheets sheets;
    private final boolean isMerged;
    private final UnaryOperator<Terms> termsOnCoin;
    private final Predicate<String> hasAddress;
    private final List<Block> blocks = new ArrayList<>();
    private final Map<Share, Block> blocksByFinder = new HashMap<>();
    private final List<Loss> losses = new ArrayList<>();
    private final List<FinderOutput> finderOutputs = new ArrayList<>();

    private LostBlocks lost = LostBlocks.NONE;

    /** What the scheme knew when the tip last changed. A job may be that old. */
    private LostBlocks lostAtTip = LostBlocks.NONE;

    /** Null until an old copy is restored. */
    private OldCopy oldCopy;

    private Update update = new Update(false, 0, 0);

    /** How many blocks had been found when the pool was last asked for its lost ones. */
    private int blocksAtLastReport;

    /**
     * How far the old copy's scheme is up to date.
     *
     * @param known the lost blocks that the scheme knows of
     * @param onSheets those on approved sheets, all of which it must know of
     */
    private record Update(boolean awaitsSheet, int known, int onSheets) {}

    /**
     * @param last its newest share; null if it has none
     * @param known the blocks that it has, or that its scheme knows to be lost
     * @param inheritsWeights whether it was taken between an earlier copy's update and that one's approval
     */
    private record OldCopy(
            Share last, List<Block> blocks, Set<String> known, LostBlocks lost, boolean inheritsWeights) {}

    /** What a regional server's coinbase pays to its finder, whether or not the main pool ever hears of the block. */
    private record FinderOutput(String block, String miner, long amount) {}

    private static final class Block {
        private final String id;
        private final Share finder;

        /** The newest share when the block's parent became the tip. No job on that parent is older. */
        private final Share beforeJob;

        /** The fees that may have been in force when the pool weighed it. */
        private final List<Fees> fees = new ArrayList<>();

        /** Whether the pool's node has shown it with the confirmations that make its credits payable. */
        private boolean hasMatured;

        /** Whether it has left the chain after it matured. */
        private boolean isLost;

        /** Whether it is lost, but a restored pool never saw it mature, and so counts its round towards the next block. */
        private boolean isOrphan;

        /** Whether a restore has removed it from the pool's journal. */
        private boolean isForgotten;

        /** Whether the operator has credited its reward again after a restore. */
        private boolean isRecovered;

        /** Whether a restore has lost it, and the parts of an approved sheet have replaced its credits. */
        private boolean isReplaced;

        /** Null until the block has matured. */
        private Map<String, Bounds> finalParts;

        /** What the application had settled when the block matured; null until then. */
        private Map<String, Long> settledAtMaturity;

        private LostBlocks lost;
        private LostBlocks lostInJob;

        /** What the scheme knew a moment later, and so perhaps already; null if that is no more. */
        private LostBlocks lostSoonAfter;

        /** Whether a regional server found it before a restore, and has sent it since. */
        private boolean isFromLostPeriod;

        Block(String id, Share finder, Share beforeJob) {
            this.id = id;
            this.finder = finder;
            this.beforeJob = beforeJob;
            fees.add(finder.fees);
        }
    }

    CoinEarnings(ObservedChain chain, Destinations destinations, boolean isMerged, Predicate<String> hasAddress) {
        this.chain = chain;
        this.destinations = destinations;
        this.sheets = new ApprovedSheets(chain);
        this.isMerged = isMerged;
        this.termsOnCoin = isMerged ? Terms::forMergedCoin : UnaryOperator.identity();
        this.hasAddress = hasAddress;
    }

    void found(String id, Share finder, Share beforeJob, boolean isFromLostPeriod) {
        Block block = new Block(id, finder, beforeJob);
        block.lost = lost;
        block.lostInJob = lostAtTip;
        block.isFromLostPeriod = isFromLostPeriod;
        blocks.add(block);
        blocksByFinder.put(finder, block);
    }

    void paidToFinder(String block, String miner, int feeBasisPoints) {
        finderOutputs.add(new FinderOutput(block, miner, Fees.deduct(feeBasisPoints, chain.reward(block))));
    }

    Destinations destinations() {
        return destinations;
    }

    ApprovedSheets sheets() {
        return sheets;
    }

    Terms onCoin(Terms terms) {
        return termsOnCoin.apply(terms);
    }

    void onApproved(Sheet sheet) {
        blocks.forEach(block -> block.isReplaced = block.isForgotten);
        sheets.add(sheet);
    }

    /** Reports a sheet's blocks to the scheme, and returns how many are new to it. */
    int onLostBlocks(Sheet sheet) {
        int newestKnown = oldCopy.known.stream()
                .mapToInt(chain::confirmations)
                .filter(depth -> depth > 0)
                .min()
                .orElse(Integer.MAX_VALUE);
        int count = (int) sheet.blocks().stream()
                .filter(id -> chain.confirmations(id) < newestKnown)
                .count();
        if (update.awaitsSheet && update.known > count + lostBeside(sheet)) {
            throw new AssertionError("the scheme was told of " + update.known + " lost blocks, but fewer were lost");
        }
        update = new Update(false, update.known, update.onSheets + count);
        return onLostBlocks(update.onSheets);
    }

    /** Reports the total of the lost blocks to the scheme, and returns how many are new to it. */
    int onLostBlocks(int total) {
        int count = total - update.known;
        if (count <= 0) {
            return 0;
        }
        update = new Update(update.awaitsSheet, total, update.onSheets);
        Share lastOfBackup = oldCopy.last;
        lost = lost.plusBlocks(lastOfBackup, count);
        List<Block> later = blocksSinceRestore();
        if (later.isEmpty() || !later.get(0).isFromLostPeriod) {
            lost = lost.plusRoundEnd(lastOfBackup);
            later.forEach(block -> setLost(block, block.lost.plusRoundEnd(lastOfBackup)));
        }
        return count;
    }

    /** The pool has reported its lost blocks at some moment since it was last asked, so the blocks in between may have either division. */
    void afterReport(boolean hasChanged) {
        if (hasChanged) {
            blocks.subList(blocksAtLastReport, blocks.size()).forEach(block -> block.lostSoonAfter = lost);
        }
        blocksAtLastReport = blocks.size();
    }

    /** Counts the lost blocks that no sheet lists, such as orphans. One that a regional server has sent again is not lost. */
    private long lostBeside(Sheet sheet) {
        Set<String> accountedFor = new HashSet<>(oldCopy.known);
        accountedFor.addAll(sheet.blocks());
        blocksSinceRestore().forEach(block -> accountedFor.add(block.id));
        return blocks.stream()
                .filter(block -> block.isForgotten && !accountedFor.contains(block.id))
                .count();
    }

    Share lastOfOldCopy() {
        return oldCopy.last;
    }

    boolean inheritsWeights() {
        return oldCopy.inheritsWeights;
    }

    private List<Block> blocksSinceRestore() {
        return blocks.stream()
                .filter(block -> !block.isForgotten && !oldCopy.blocks.contains(block))
                .toList();
    }

    /** Divides a block again, even a mature one, if its round has changed. */
    private void setLost(Block block, LostBlocks changed) {
        if (changed.equals(block.lost)) {
            return;
        }
        Map<String, Bounds> before = parts(block);
        block.lost = changed;
        Map<String, Bounds> after = parts(block);
        if (block.hasMatured && !after.equals(before)) {
            block.finalParts = after;
        }
    }

    void onLostWork(Share lastOfBackup, int count) {
        lost = lost.plusWork(lastOfBackup, count);
    }

    void onNewTip() {
        lostAtTip = lost;
    }

    /** Returns the action that makes the present old copy the latest again, after a restore that has no sheet. */
    Runnable keepOldCopy() {
        OldCopy kept = oldCopy;
        Update keptUpdate = update;
        return () -> {
            oldCopy = kept;
            update = keptUpdate;
        };
    }

    /** See {@link Oracle#costOfWithdrawnRewards}. */
    long costOfWithdrawnRewards() {
        return sheets.costOfWithdrawnRewards(
                id -> blocks.stream().anyMatch(block -> block.id.equals(id) && !block.isForgotten));
    }

    /** Returns what a miner had earned from a sheet's rewards, and from the sheets that it replaces. */
    long lostEarnings(Sheet sheet, String miner) {
        return sheets.lostParts(miner)
                + sheet.blocks().stream()
                        .filter(id -> blocks.stream().anyMatch(block -> block.id.equals(id) && !block.isReplaced))
                        .mapToLong(id -> recover(id).getOrDefault(miner, 0L))
                        .sum();
    }

    /** Returns the parts of a reward that a block would have had if nobody had added a share before it. */
    Map<String, Bounds> estimate(long reward, Share finder) {
        Map<String, Bounds> parts = boundsOf(finder.poolBlockWork.stream()
                .map(blockWork -> split(blockWork, oldCopy.lost).divide(reward, finder, finder.previous))
                .toList());
        parts.replaceAll((miner, part) ->
                new Bounds(finder.fees.withOwnFee(miner, part.least()), finder.fees.withOwnFee(miner, part.most())));
        return parts;
    }

    /** The pool weighs a block a moment after it has submitted it, so new fees may still apply to the newest one. */
    void onOwnFees(Map<String, Integer> own) {
        blocks.stream()
                .filter(block -> chain.confirmations(block.id) == 1)
                .forEach(block -> block.fees.add(new Fees(block.finder.fees.pool(), own)));
    }

    int blockCount() {
        return blocks.size();
    }

    /** Returns the action that restores a backup taken now, which lacks the later blocks and that some have matured. */
    Runnable backup(Share last) {
        int kept = blocks.size();
        List<Block> immature =
                blocks.stream().filter(block -> !block.hasMatured).toList();
        boolean inheritsWeights = update.awaitsSheet && (oldCopy.inheritsWeights || !lost.equals(oldCopy.lost));
        OldCopy unreported = update.awaitsSheet && update.known == 0 ? oldCopy : null;
        OldCopy copy = new OldCopy(last, List.copyOf(blocks), knownBlocks(), lost, inheritsWeights);
        List<LostBlocks> ofBlocks = blocks.stream().map(block -> block.lost).toList();
        return () -> {
            update = new Update(true, 0, 0);
            blocksAtLastReport = blocks.size();
            lost = copy.lost;
            lostAtTip = lost;
            for (int i = 0; i < kept; i++) {
                setLost(blocks.get(i), ofBlocks.get(i));
            }
            blocks.subList(kept, blocks.size()).forEach(block -> block.isForgotten = true);
            // The shares after the last lost block keep counting, whichever restore has lost that block.
            boolean endsEarlier = unreported != null && hasLostBlockAfter(unreported) && !hasLostBlockAfter(copy);
            oldCopy = endsEarlier ? unreported : copy;
            blocks.forEach(block -> block.isRecovered = false);
            immature.forEach(block -> block.isOrphan = block.isLost);
        };
    }

    private boolean hasLostBlockAfter(OldCopy copy) {
        Set<String> booked = blocks.stream()
                .filter(block -> !block.isForgotten)
                .map(block -> block.id)
                .collect(Collectors.toSet());
        return blocks.stream()
                .skip(copy.blocks.size())
                .anyMatch(block -> !booked.contains(block.id) && chain.confirmations(block.id) > 0);
    }

    /** The blocks of an open sheet count for the next restore, unless the scheme knows of them. */
    private Set<String> knownBlocks() {
        if (update.awaitsSheet && update.known == 0) {
            return oldCopy.known;
        }
        Set<String> known = sheets.bookedBlocks();
        blocks.stream()
                .filter(block -> update.awaitsSheet || !block.isForgotten)
                .forEach(block -> known.add(block.id));
        return known;
    }

    /**
     * Fixes the split of each block that has matured, which a later reorganisation no longer changes. A block that
     * leaves the chain before that is an orphan, and its round counts towards the next block.
     */
    void observeMaturity() {
        for (Block block : blocks) {
            if (!block.hasMatured && !block.isForgotten && chain.confirmations(block.id) >= chain.walletMaturity()) {
                block.finalParts = parts(block);
                block.settledAtMaturity = destinations.settled();
                block.hasMatured = true;
            }
        }
    }

    /** See {@link Oracle#hasOvertakenRound}. */
    boolean hasOvertakenRound() {
        return blocks.stream()
                .filter(block -> !block.isForgotten)
                .dropWhile(block -> block.hasMatured
                        || block.finder.terms.scheme() != Terms.Scheme.PROP
                        || chain.confirmations(block.id) == 0)
                .anyMatch(block -> block.hasMatured);
    }

    void observeLoss() {
        Loss loss = null;
        for (int i = blocks.size() - 1; i >= 0; i--) {
            Block block = blocks.get(i);
            if (block.hasMatured && !block.isLost && !block.isReplaced && chain.confirmations(block.id) == 0) {
                if (loss == null) {
                    loss = new Loss(chain, destinations);
                    losses.add(loss);
                }
                block.isLost = true;
                loss.add(block.finalParts, block.settledAtMaturity);
            }
        }
    }

    /** See {@link Oracle#recover}. */
    Map<String, Long> recover(String id) {
        Block block = blocks.stream()
                .filter(found -> found.id.equals(id))
                .reduce((older, newer) -> newer)
                .orElse(null); // A regional server lost it before it was booked.
        if (block == null || block.isLost) {
            return Map.of();
        }
        if (!block.hasMatured) {
            block.finalParts = parts(block);
            block.settledAtMaturity = destinations.settled();
            block.hasMatured = true;
        }
        Map<String, Long> parts = new HashMap<>();
        block.finalParts.forEach((miner, part) -> parts.put(miner, part.least() - ROUNDING / 2));
        parts.values().removeIf(part -> part <= 0);
        if (termsOnCoin.apply(block.finder.terms).direct()) {
            parts.keySet().removeIf(miner -> chain.coinbasePays(id, miner));
        }
        return parts;
    }

    /** See {@link Oracle#undividedBlocks}. */
    Set<String> undividedBlocks() {
        if (!update.awaitsSheet) {
            return Set.of();
        }
        Set<String> divided = sheets.bookedBlocks();
        blocks.stream()
                .filter(block -> !block.isForgotten || block.isRecovered)
                .forEach(block -> divided.add(block.id));
        return blocks.stream()
                .map(block -> block.id)
                .filter(id -> !divided.contains(id) && chain.confirmations(id) > 0)
                .collect(Collectors.toSet());
    }

    /** See {@link Oracle#roundedAwayByRecovery}. */
    long roundedAwayByRecovery() {
        return ROUNDING * blocks.stream().filter(block -> block.isRecovered).count();
    }

    /** See {@link Oracle#onRecovered}. */
    void onRecovered(String id) {
        blocks.stream()
                .filter(block -> block.id.equals(id) && block.hasMatured)
                .forEach(block -> block.isRecovered = true);
    }

    void closeLosses() {
        losses.forEach(Loss::close);
    }

    /** A block that a restored pool has booked again earns a miner the larger of its parts, and never their sum. */
    Bounds earned(String miner) {
        Map<String, Bounds> byBlock = new HashMap<>();
        blocks.forEach(block -> byBlock.merge(block.id, earned(block, miner), Bounds::max));
        paidAsDebts(miner).forEach((id, paid) -> byBlock.merge(id, new Bounds(0, paid), Bounds::max));
        finderOutputs.stream()
                .filter(output -> output.miner.equals(miner) && chain.confirmations(output.block) > 0)
                .forEach(output ->
                        byBlock.put(output.block, new Bounds(output.amount - ROUNDING, output.amount + ROUNDING)));
        return Stream.concat(byBlock.values().stream(), losses.stream().map(loss -> loss.earned(miner)))
                .reduce(sheets.earned(miner), Bounds::plus);
    }

    /** See {@link Oracle#costOfDividingAgain}. */
    Map<String, Long> costOfDividingAgain() {
        Map<String, Long> cost = new HashMap<>();
        for (List<Block> bookings : blocks.stream()
                .collect(Collectors.groupingBy(block -> block.id))
                .values()) {
            Block latest = bookings.get(bookings.size() - 1);
            Map<String, Long> paid = new HashMap<>();
            for (Block earlier : bookings.subList(0, bookings.size() - 1)) {
                if (earlier.hasMatured) {
                    earlier.finalParts.forEach((miner, part) -> paid.merge(miner, part.most() + ROUNDING, Math::max));
                }
            }
            paid.forEach((miner, part) ->
                    cost.merge(miner, Math.max(0, part - earned(latest, miner).least()), Long::sum));
        }
        return cost;
    }

    private Bounds earned(Block block, String miner) {
        if (block.isLost) {
            return new Bounds(0, ROUNDING);
        }
        if (block.isReplaced && !isPaidByCoinbase(block, miner)) {
            return Bounds.ZERO;
        }
        if (block.hasMatured) {
            Bounds part = block.finalParts.getOrDefault(miner, Bounds.ZERO);
            return new Bounds(
                    block.isForgotten && !block.isRecovered ? 0 : Math.max(0, part.least() - ROUNDING),
                    part.most() + ROUNDING);
        }
        if (!termsOnCoin.apply(block.finder.terms).direct() || chain.confirmations(block.id) == 0) {
            return Bounds.ZERO;
        }
        return new Bounds(0, parts(block).getOrDefault(miner, Bounds.ZERO).most() + ROUNDING);
    }

    private boolean isPaidByCoinbase(Block block, String miner) {
        return termsOnCoin.apply(block.finder.terms).direct() && chain.coinbasePays(block.id, miner);
    }

    /**
     * Returns what lost coinbases have paid of a miner's credits from each lost block that no sheet divides, as in a pool without
     * a wallet. An output pays such older balances only as far as it exceeds the miner's part of its own block.
     */
    private Map<String, Long> paidAsDebts(String miner) {
        Map<String, Long> paid = new HashMap<>();
        Set<String> counted = new HashSet<>();
        long laterExcess = 0;
        for (int i = blocks.size() - 1; i >= 0; i--) {
            Block block = blocks.get(i);
            if (!block.isForgotten || chain.confirmations(block.id) == 0 || !counted.add(block.id)) {
                continue;
            }
            if (isPaidByCoinbase(block, miner)) {
                Bounds own = (block.hasMatured ? block.finalParts : parts(block)).getOrDefault(miner, Bounds.ZERO);
                laterExcess += Math.max(0, chain.coinbaseOutput(block.id, miner) - own.least());
            } else if (block.isReplaced && block.hasMatured && sheets.rewardsOf(block.id::equals) == 0) {
                long credit = block.finalParts.getOrDefault(miner, Bounds.ZERO).most() + ROUNDING;
                paid.put(block.id, Math.min(credit, laterExcess));
                laterExcess -= paid.get(block.id);
            }
        }
        return paid;
    }

    private boolean endsRound(Share share) {
        Block block = blocksByFinder.get(share);
        return block != null && !block.isOrphan && (block.hasMatured || chain.confirmations(block.id) > 0);
    }

    private Map<String, Bounds> parts(Block block) {
        Map<String, Bounds> parts = boundsOf(block.finder.poolBlockWork.stream()
                .flatMap(blockWork -> outcomes(block, blockWork).stream())
                .toList());
        parts.replaceAll((miner, part) -> withOwnFee(block, miner, part));
        return parts;
    }

    private RewardSplit split(long blockWork, LostBlocks reported) {
        return new RewardSplit(
                blockWork, termsOnCoin, this::endsRound, blocksByFinder::containsKey, reported, isMerged, hasAddress);
    }

    private List<Map<String, Long>> outcomes(Block block, long blockWork) {
        List<Map<String, Long>> outcomes = outcomes(block, blockWork, block.lost);
        LostBlocks soon = block.lostSoonAfter;
        if (soon != null) {
            outcomes.addAll(
                    outcomes(block, blockWork, new LostBlocks(soon.blocks(), soon.work(), block.lost.roundEnds())));
        }
        return outcomes;
    }

    private List<Map<String, Long>> outcomes(Block block, long blockWork, LostBlocks known) {
        RewardSplit split = split(blockWork, known);
        long reward = chain.reward(block.id);
        List<Map<String, Long>> outcomes = new ArrayList<>();
        Map<String, Long> whenFound = split.divide(reward, block.finder, block.finder);
        outcomes.add(whenFound);
        Terms terms = termsOnCoin.apply(block.finder.terms);
        if (terms.direct()) {
            long afterFee = Fees.deduct(terms.feeBasisPoints(), reward);
            Map<String, Boolean> hasOutput = new HashMap<>();
            Predicate<String> isInCoinbase =
                    miner -> hasOutput.computeIfAbsent(miner, name -> chain.coinbasePays(block.id, name));
            for (Share newest = block.finder; newest != null && !newest.equals(block.beforeJob); ) {
                newest = newest.previous;
                for (LostBlocks reported : Set.copyOf(List.of(known, block.lostInJob))) {
                    Map<String, Long> inJob = split(blockWork, reported).divide(reward, block.finder, newest);
                    outcomes.add(inJob);
                    outcomes.add(RewardSplit.withLaterRemainder(afterFee, inJob, isInCoinbase, whenFound));
                }
            }
        }
        return outcomes;
    }

    /** An account's own fee does not change what the coinbase pays. */
    private Bounds withOwnFee(Block block, String miner, Bounds part) {
        Bounds credited = block.fees.stream()
                .map(fees -> new Bounds(fees.withOwnFee(miner, part.least()), fees.withOwnFee(miner, part.most())))
                .reduce(Bounds::or)
                .orElseThrow();
        if (!termsOnCoin.apply(block.finder.terms).direct() || !chain.coinbasePays(block.id, miner)) {
            return credited;
        }
        // Without a part in the job, the miner's output may have paid only an older balance
        return part.least() > 0 ? part : part.or(credited);
    }

    /** Returns each miner's bounds, given that one of these splits applies. */
    static Map<String, Bounds> boundsOf(List<Map<String, Long>> outcomes) {
        Map<String, Bounds> bounds = new HashMap<>();
        outcomes.stream()
                .flatMap(outcome -> outcome.keySet().stream())
                .distinct()
                .forEach(miner -> {
                    for (Map<String, Long> outcome : outcomes) {
                        bounds.merge(miner, Bounds.exactly(outcome.getOrDefault(miner, 0L)), Bounds::or);
                    }
                });
        return bounds;
    }
}

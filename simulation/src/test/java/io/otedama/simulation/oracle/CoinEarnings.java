package io.otedama.simulation.oracle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** What miners have earned from the pool's blocks on one chain. */
final class CoinEarnings {
    /** The pool and the oracle round differently, by at most this many base units per block. */
    private static final long ROUNDING = 16;

    private final ObservedChain chain;
    private final long primaryBlockWork;
    private final UnaryOperator<Terms> termsOnCoin;
    private final Predicate<String> hasAddress;
    private final List<Block> blocks = new ArrayList<>();

    private static final class Block {
        private final String id;
        private final Share finder;

        /** The newest share when the block's parent became the tip. No job on that parent is older. */
        private final Share beforeJob;

        private boolean hasMatured;

        /** Whether a restore has removed it from the pool's journal. */
        private boolean isForgotten;

        /** Null until the block has matured. */
        private Map<String, Bounds> finalParts;

        Block(String id, Share finder, Share beforeJob) {
            this.id = id;
            this.finder = finder;
            this.beforeJob = beforeJob;
        }
    }

    CoinEarnings(
            ObservedChain chain,
            long primaryBlockWork,
            UnaryOperator<Terms> termsOnCoin,
            Predicate<String> hasAddress) {
        this.chain = chain;
        this.primaryBlockWork = primaryBlockWork;
        this.termsOnCoin = termsOnCoin;
        this.hasAddress = hasAddress;
    }

    void found(String id, Share finder, Share beforeJob) {
        blocks.add(new Block(id, finder, beforeJob));
    }

    int blockCount() {
        return blocks.size();
    }

    /** Forgets the blocks after the first {@code kept}, as a restored journal has. */
    void forgetAfter(int kept) {
        blocks.subList(kept, blocks.size()).forEach(block -> block.isForgotten = true);
    }

    /** Fixes the split of each block that has matured, which a later reorganisation no longer changes. */
    void observeChain() {
        for (Block block : blocks) {
            if (!block.hasMatured && !block.isForgotten && chain.confirmations(block.id) >= chain.maturity()) {
                block.finalParts = parts(block);
                block.hasMatured = true;
            }
        }
    }

    Bounds earned(String miner) {
        return blocks.stream().map(block -> earned(block, miner)).reduce(Bounds.ZERO, Bounds::plus);
    }

    private Bounds earned(Block block, String miner) {
        int confirmations = chain.confirmations(block.id);
        if (block.hasMatured) {
            Bounds part = block.finalParts.getOrDefault(miner, Bounds.ZERO);
            boolean isOwed = !block.isForgotten && confirmations > chain.maturity();
            return new Bounds(isOwed ? Math.max(0, part.least() - ROUNDING) : 0, part.most() + ROUNDING);
        }
        if (confirmations == 0 || !termsOnCoin.apply(block.finder.terms).direct()) {
            return Bounds.ZERO;
        }
        return new Bounds(0, parts(block).getOrDefault(miner, Bounds.ZERO).most() + ROUNDING);
    }

    private Map<String, Bounds> parts(Block block) {
        Set<Share> roundEnds = blocks.stream()
                .filter(other -> other.hasMatured || chain.confirmations(other.id) > 0)
                .map(other -> other.finder)
                .collect(Collectors.toSet());
        RewardSplit split = new RewardSplit(primaryBlockWork, termsOnCoin, roundEnds::contains, hasAddress);
        long reward = chain.reward(block.id);
        List<Map<String, Long>> outcomes = new ArrayList<>();
        outcomes.add(split.divide(reward, block.finder, block.finder));
        if (termsOnCoin.apply(block.finder.terms).direct()) {
            for (Share newest = block.finder; newest != null && !newest.equals(block.beforeJob); ) {
                newest = newest.previous;
                outcomes.add(split.divide(reward, block.finder, newest));
            }
        }
        return boundsOf(outcomes);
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

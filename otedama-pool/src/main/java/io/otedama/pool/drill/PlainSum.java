package io.otedama.pool.drill;

import io.otedama.chain.Hash256;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * An independent PPLNS calculation of what a drill's miners earned, share by share. It deliberately uses none of the
 * accounting code that it checks. Amounts are in base units.
 */
final class PlainSum {
    /** The payout scheme that this class calculates, without the fee. */
    static final String TERMS = "pplns:window=0.5,underfull=scale";

    private static final BigInteger ALL_BASIS_POINTS = BigInteger.valueOf(10_000);

    private final List<Share> shares;
    private final Map<Hash256, Integer> shareIndexes = new HashMap<>();
    private final Map<String, Long> earned = new TreeMap<>();
    private final List<String> differences = new ArrayList<>();

    /**
     * An accepted share.
     *
     * @param shift the leadership term in which it was sent, numbered in ascending order
     * @param work in expected hashes
     */
    record Share(Hash256 header, int shift, String account, long work) {}

    /**
     * A block in the chain.
     *
     * @param finder the account that found it
     * @param work the expected hashes per block
     * @param feeBasisPoints the fee of the cluster node that was the leader when it was found
     */
    record Block(Hash256 hash, int shift, String finder, long value, long work, int feeBasisPoints) {}

    /** @param shares all shares in the journal, in order */
    PlainSum(List<Share> shares) {
        this.shares = shares;
        IntStream.range(0, shares.size()).forEach(i -> shareIndexes.put(shares.get(i).header, i));
    }

    /**
     * Compares a block's split with the expected one.
     *
     * @param credited what the ledger credits to each miner for the block
     */
    void compareSplit(Block block, Map<String, Long> credited) {
        List<Map<String, Long>> possible =
                possibleWindowEnds(block).mapToObj(end -> split(block, end)).toList();
        boolean matches = possible.stream().anyMatch(parts -> matchesSplit(credited, parts, reward(block)));
        Map<String, Long> expected = matches ? credited : possible.get(possible.size() - 1);
        if (!matches) {
            differences.add("block " + block.hash + " is shared as " + credited + ", expected " + expected);
        }
        expected.forEach((account, units) -> earned.merge(account, units, Long::sum));
    }

    /**
     * Returns the possible numbers of shares at the time that the block was found. If its own share is not in the
     * journal, its leader died then, and any of the shares in flight may have been the last one on its disk.
     */
    private IntStream possibleWindowEnds(Block block) {
        Integer shareIndex = shareIndexes.get(block.hash);
        if (shareIndex != null) {
            return IntStream.of(shareIndex + 1);
        }
        int before =
                (int) shares.stream().filter(share -> share.shift < block.shift).count();
        int last = (int)
                shares.stream().filter(share -> share.shift <= block.shift).count();
        return IntStream.rangeClosed(Math.max(before, last - AckMiner.MAX_IN_FLIGHT), last);
    }

    private Map<String, Long> split(Block block, int end) {
        Map<String, Long> work = new TreeMap<>();
        long window = block.work / 2;
        long filled = 0;
        for (int i = end - 1; i >= 0 && filled < window; i--) {
            long counted = Math.min(shares.get(i).work, window - filled);
            work.merge(shares.get(i).account, counted, Long::sum);
            filled += counted;
        }
        long reward = reward(block);
        BigInteger total = BigInteger.valueOf(filled);
        work.replaceAll((account, hashes) -> proportion(reward, hashes, total));
        return work.isEmpty() ? Map.of(block.finder, reward) : work;
    }

    /**
     * Returns whether the credits match the expected parts. The units left over from rounding each part down go to
     * miners, at most one each.
     */
    private static boolean matchesSplit(Map<String, Long> credited, Map<String, Long> parts, long reward) {
        return credited.keySet().equals(parts.keySet())
                && credited.values().stream().mapToLong(Long::longValue).sum() == reward
                && credited.entrySet().stream()
                        .mapToLong(entry -> entry.getValue() - parts.getOrDefault(entry.getKey(), 0L))
                        .allMatch(extra -> extra == 0 || extra == 1);
    }

    private static long reward(Block block) {
        return block.value - proportion(block.value, block.feeBasisPoints, ALL_BASIS_POINTS);
    }

    private static long proportion(long value, long numerator, BigInteger total) {
        return BigInteger.valueOf(value)
                .multiply(BigInteger.valueOf(numerator))
                .divide(total)
                .longValueExact();
    }

    /**
     * Compares a miner's totals; call after all blocks were compared.
     *
     * @param credited everything that the ledger has credited to the miner, paid or not
     * @param received what the chain has paid to the miner
     * @param threshold the minimum payout; less than this may remain unpaid
     */
    void compareMiner(String account, long credited, long received, long threshold) {
        long expected = earned.getOrDefault(account, 0L);
        if (credited != expected) {
            differences.add(account + " is credited " + credited + ", expected " + expected);
        }
        if (received > expected || received <= expected - threshold) {
            differences.add(account + " has received " + received + ", expected " + expected);
        }
    }

    /** Returns the mismatches, one sentence each. */
    List<String> differences() {
        return List.copyOf(differences);
    }
}

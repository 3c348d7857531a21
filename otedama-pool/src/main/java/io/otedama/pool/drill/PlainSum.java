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
    /** Terms that this adds up by, without the fee. */
    static final String TERMS = "pplns:window=0.5,underfull=scale";

    private static final BigInteger ALL_BASIS_POINTS = BigInteger.valueOf(10_000);

    private final List<Share> shares;
    private final Map<Hash256, Integer> places = new HashMap<>();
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

    /**
     * @param shares all that the journal has, in its order
     */
    PlainSum(List<Share> shares) {
        this.shares = shares;
        IntStream.range(0, shares.size()).forEach(i -> places.put(shares.get(i).header, i));
    }

    /** @param booked what the ledger gives each miner of it */
    void compareSplit(Block block, Map<String, Long> booked) {
        List<Map<String, Long>> possible =
                ends(block).mapToObj(end -> split(block, end)).toList();
        boolean isRight = possible.stream().anyMatch(parts -> fits(booked, parts, reward(block)));
        Map<String, Long> right = isRight ? booked : possible.get(possible.size() - 1);
        if (!isRight) {
            differences.add("block " + block.hash + " is shared as " + booked + ", expected " + right);
        }
        right.forEach((account, units) -> earned.merge(account, units, Long::sum));
    }

    /**
     * How many shares there may have been when it was found. When its own share is in no journal, its leader died then, and any of the shares
     * that were on their way may have been the last one on its disk.
     */
    private IntStream ends(Block block) {
        Integer own = places.get(block.hash);
        if (own != null) {
            return IntStream.of(own + 1);
        }
        int before =
                (int) shares.stream().filter(share -> share.shift < block.shift).count();
        int last = (int)
                shares.stream().filter(share -> share.shift <= block.shift).count();
        return IntStream.rangeClosed(Math.max(before, last - AckMiner.OUTSTANDING), last);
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
        BigInteger all = BigInteger.valueOf(filled);
        work.replaceAll((account, hashes) -> part(reward, hashes, all));
        return work.isEmpty() ? Map.of(block.finder, reward) : work;
    }

    /** The units that are left when each part is rounded down go to miners, one to each at most. */
    private static boolean fits(Map<String, Long> booked, Map<String, Long> parts, long reward) {
        return booked.keySet().equals(parts.keySet())
                && booked.values().stream().mapToLong(Long::longValue).sum() == reward
                && booked.entrySet().stream()
                        .mapToLong(one -> one.getValue() - parts.getOrDefault(one.getKey(), 0L))
                        .allMatch(more -> more == 0 || more == 1);
    }

    private static long reward(Block block) {
        return block.value - part(block.value, block.feeBasisPoints, ALL_BASIS_POINTS);
    }

    private static long part(long value, long of, BigInteger all) {
        return BigInteger.valueOf(value)
                .multiply(BigInteger.valueOf(of))
                .divide(all)
                .longValueExact();
    }

    /**
     * After all blocks.
     *
     * @param credited all that the ledger has credited to the miner, paid or not
     * @param received what the chain has paid it
     * @param threshold less than this may be left
     */
    void compareMiner(String account, long credited, long received, long threshold) {
        long right = earned.getOrDefault(account, 0L);
        if (credited != right) {
            differences.add(account + " is credited " + credited + ", expected " + right);
        }
        if (received > right || received <= right - threshold) {
            differences.add(account + " has received " + received + ", expected " + right);
        }
    }

    /** One sentence each. */
    List<String> differences() {
        return List.copyOf(differences);
    }
}

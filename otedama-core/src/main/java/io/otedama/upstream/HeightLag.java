package io.otedama.upstream;

import io.otedama.chain.Target;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Detects that one source is stuck on an old block: another source, or the pool's nodes, have been at a greater height
 * for the grace period. Not thread-safe.
 *
 * <p>Two sources count as being on the same chain if their heights differ by at most 100, or by at most 10,000 while
 * their network difficulties are within a factor of four. A source is not ahead if it builds on the same block, or on
 * one that the pool's node has abandoned. An upstream whose coinbase states no height is not compared.
 */
final class HeightLag {

    /**
     * A height difference up to this is assumed to be on the same chain, because two chains are hardly ever this close,
     * whatever their difficulties.
     */
    private static final int NEAR_BLOCKS = 100;

    /** A height difference above this means another chain, even at a similar network difficulty. */
    private static final int FAR_BLOCKS = 10_000;

    /** The maximum factor by which one retarget changes Bitcoin's difficulty. */
    private static final BigInteger SIMILAR_FACTOR = BigInteger.valueOf(4);

    /** A tip to compare against: that of a source's newest work, or of the template of the pool's nodes. */
    record ReferenceTip(String name, Source.Tip tip) {}

    /** The height that the source must reach, and the time since which it has been behind. */
    private record Goal(int height, long sinceNs) {}

    private @Nullable Goal goal;

    /**
     * Returns a description of the source's lag for the operator, or null if it does not lag.
     *
     * @param tip the source's tip, or null if it has no work
     * @param references the tips to compare it with
     */
    @Nullable
    String update(long nowNs, Source.@Nullable Tip tip, List<ReferenceTip> references) {
        ReferenceTip leader = tip == null ? null : leader(tip, references);
        if (tip == null || leader == null) {
            goal = null;
            return null;
        }
        if (goal == null || tip.height() >= goal.height()) {
            goal = new Goal(leader.tip().height(), nowNs);
        }
        return nowNs - goal.sinceNs() < NodeTips.GRACE_NS
                ? null
                : "it is at height " + tip.height() + ", while " + leader.name() + " is at "
                        + leader.tip().height();
    }

    private static @Nullable ReferenceTip leader(Source.Tip tip, List<ReferenceTip> references) {
        return references.stream()
                .filter(other -> tip.height() > 0 && other.tip().height() > tip.height())
                // With the same previous block, one of the two heights must be wrong.
                .filter(other -> !other.tip().block().equals(tip.block()))
                .filter(other -> isSameChain(tip, other.tip()))
                .max(Comparator.comparingInt(other -> other.tip().height()))
                .orElse(null);
    }

    private static boolean isSameChain(Source.Tip lower, Source.Tip higher) {
        int distance = higher.height() - lower.height();
        BigInteger first = Target.ofCompact(lower.bits()).toBigInteger();
        BigInteger second = Target.ofCompact(higher.bits()).toBigInteger();
        boolean similar = first.max(second).compareTo(first.min(second).multiply(SIMILAR_FACTOR)) <= 0;
        return distance <= NEAR_BLOCKS || (similar && distance <= FAR_BLOCKS);
    }
}

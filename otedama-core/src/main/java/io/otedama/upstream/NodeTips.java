package io.otedama.upstream;

import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The chain tips that the pool's own nodes have reported, used to detect an upstream pool that mines on a stale block.
 * An upstream's job counts as stale only if it builds on a tip that the nodes have already moved on from. A block that
 * the nodes do not know is not held against the upstream, because the nodes themselves may lag. Thread-safe.
 */
final class NodeTips {

    /** How long an upstream may differ from the nodes. */
    static final long GRACE_NS = TimeUnit.SECONDS.toNanos(30);

    private static final int MAX_TRACKED_TIPS = 1_024;

    private final Map<Hash256, Long> replacedAtNs = RecentMap.byAge(MAX_TRACKED_TIPS);
    private @Nullable Hash256 tip;

    synchronized void onTip(long nowNs, Hash256 block) {
        if (tip != null && !tip.equals(block)) {
            replacedAtNs.put(tip, nowNs);
        }
        replacedAtNs.remove(block); // A reorg may return to an earlier tip.
        tip = block;
    }

    /** Returns whether the nodes have moved on from this block. */
    synchronized boolean isReplaced(Hash256 block) {
        return replacedAtNs.containsKey(block);
    }

    /** Returns whether the nodes have had a successor to this block for longer than the grace period. */
    synchronized boolean isStale(long nowNs, Hash256 block) {
        Long replaced = replacedAtNs.get(block);
        return replaced != null && nowNs - replaced >= GRACE_NS;
    }

    /** Returns whether the nodes have reported tips, but never this one. */
    synchronized boolean isUnknown(Hash256 block) {
        return tip != null && !tip.equals(block) && !isReplaced(block);
    }
}

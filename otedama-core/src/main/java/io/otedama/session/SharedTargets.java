package io.otedama.session;

import io.otedama.chain.Difficulty;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Caches conversions between difficulties and targets for all sessions. Each takes several divisions of 256-bit
 * numbers, and thousands of miners that connect at once need the same few results. An entry replaces whatever was in
 * its slot. Thread-safe.
 */
final class SharedTargets {
    /** A prime, because the hash codes of powers of two agree in their low bits. */
    static final int SLOTS = 251;

    private static final AtomicReferenceArray<@Nullable CachedShareTarget> SHARE_TARGETS =
            new AtomicReferenceArray<>(SLOTS);
    private static final AtomicReferenceArray<@Nullable NetworkLimit> NETWORK_LIMITS =
            new AtomicReferenceArray<>(SLOTS);

    private record CachedShareTarget(long multiplier, ShareTarget target) {}

    /**
     * The upper bound that a network target sets for share difficulties.
     *
     * @param powerOfTwo the greatest power of two that does not exceed {@code difficulty}
     */
    record NetworkLimit(Target target, long multiplier, Difficulty difficulty, Difficulty powerOfTwo) {}

    private SharedTargets() {}

    /** Returns the cached result of {@link ShareTarget#of}. */
    static ShareTarget shareTarget(Difficulty difficulty, long multiplier) {
        int slot = slotOf(difficulty);
        CachedShareTarget cached = SHARE_TARGETS.get(slot);
        if (cached == null
                || cached.multiplier != multiplier
                || !cached.target.difficulty().equals(difficulty)) {
            cached = new CachedShareTarget(multiplier, ShareTarget.of(difficulty, multiplier));
            SHARE_TARGETS.set(slot, cached);
        }
        return cached.target;
    }

    static NetworkLimit networkLimit(Target target, long multiplier) {
        int slot = slotOf(target);
        NetworkLimit cached = NETWORK_LIMITS.get(slot);
        if (cached == null || cached.multiplier != multiplier || !cached.target.equals(target)) {
            Difficulty powerOfTwo = Difficulty.powerOfTwoFor(target, multiplier);
            Difficulty exact = Difficulty.of(Difficulty.exactly(target, multiplier));
            cached = new NetworkLimit(target, multiplier, exact.max(powerOfTwo), powerOfTwo);
            NETWORK_LIMITS.set(slot, cached);
        }
        return cached;
    }

    private static int slotOf(Object key) {
        return Math.floorMod(key.hashCode(), SLOTS);
    }
}

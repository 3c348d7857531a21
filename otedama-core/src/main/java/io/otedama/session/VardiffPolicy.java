package io.otedama.session;

import io.otedama.chain.Difficulty;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * A vardiff strategy: decides a miner's share difficulty. One policy is shared by all sessions, and creates a
 * {@link Vardiff} for the state of each. The session applies the bounds (pool minimum, client minimum, hardware floor,
 * network difficulty), so a policy does not have to enforce them.
 */
public interface VardiffPolicy {
    /** The ratio of the starting difficulty to the default minimum. */
    int FLOOR_DIVISOR = 1024;

    /** Returns the difficulty of a session about which nothing is known yet. */
    Difficulty startDifficulty();

    /**
     * Returns the minimum difficulty of a pool that configures none: the starting difficulty divided by
     * {@value #FLOOR_DIVISOR}, rounded down to a power of two. Without a minimum, a miner could submit every hash and
     * flood the journal.
     */
    default Difficulty floorDifficulty() {
        return Difficulty.of(startDifficulty().toBigDecimal().divide(BigDecimal.valueOf(FLOOR_DIVISOR)))
                .toPowerOfTwo();
    }

    /**
     * Returns the difficulty at which a miner of this hashrate reaches the policy's target share rate, or null if the
     * policy has none.
     *
     * @param hashesPerSecond not negative
     * @param multiplier the coin's share multiplier
     */
    default @Nullable Difficulty difficultyFor(BigInteger hashesPerSecond, long multiplier) {
        return null;
    }

    /** Creates the vardiff state of a session that starts at {@code nowNs} on the pool's monotonic clock. */
    Vardiff open(long nowNs);
}

package io.otedama.session;

import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import org.jspecify.annotations.Nullable;

/**
 * The range within which a session's share difficulty may move. Immutable; {@link #clamp} does not allocate.
 *
 * <p>The floor is the highest of the pool's, the port's and the client's minimum, and also lifts a fixed difficulty.
 * The ceiling is the lower of the pool's maximum and the network difficulty.
 *
 * <p>The ceiling overrides the floor, because a share target harder than the network's would hide blocks from the
 * pool, and a test chain's difficulty is below any sensible minimum. Only Stratum V2's {@code max_target} overrides
 * the ceiling: a client disconnects if it is sent an easier target.
 *
 * @param floor the lowest difficulty; lowered to the ceiling if it is above it
 * @param ceiling the highest difficulty
 */
@Internal
public record DifficultyBounds(Difficulty floor, Difficulty ceiling) {
    public DifficultyBounds {
        floor = floor.min(ceiling);
    }

    /**
     * Computes the bounds from the pool's, the client's and the network's limits.
     *
     * @param clientMin the difficulty of the client's {@code max_target} (Stratum V2), or null if it sent none
     * @param network the network difficulty of the job, see {@link Difficulty#ofTarget}
     */
    public static DifficultyBounds of(
            Difficulty poolMin, @Nullable Difficulty clientMin, Difficulty poolMax, Difficulty network) {
        Difficulty floor = clientMin == null ? poolMin : poolMin.max(clientMin);
        Difficulty ceiling = poolMax.min(network);
        return new DifficultyBounds(floor, clientMin == null ? ceiling : ceiling.max(clientMin));
    }

    /** Returns {@code wanted}, limited to these bounds. */
    public Difficulty clamp(Difficulty wanted) {
        return wanted.max(floor).min(ceiling);
    }
}

package io.otedama.session;

import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import org.jspecify.annotations.Nullable;

/**
 * Between which difficulties a session may move. Immutable, any thread; {@link #clamp} allocates nothing.
 *
 * <pre>
 *   floor   = max(pool minimum, port minimum, the client's minimum-difficulty)
 *   ceiling = min(pool maximum, network difficulty of the job)      the ceiling wins over the floor
 *             but not below max_target of Stratum V2
 * </pre>
 *
 * <p>The ceiling wins because a share harder than the network would hide blocks from the pool; on a test chain the network
 * difficulty is below every sensible pool minimum. Only {@code max_target} wins over it: the protocol leaves the pool no
 * choice, and a client that is sent an easier target leaves.
 *
 * <p>What is clamped, and whose word it is: see {@link MinerSession}. {@code minimum-difficulty} of {@code
 * mining.configure}, or {@code md=} in the password, is no start but a floor: it lifts whatever was chosen, a fixed difficulty
 * too.
 *
 * @param floor lowest difficulty; lowered to the ceiling where it is above it
 * @param ceiling highest difficulty
 */
@Internal
public record DifficultyBounds(Difficulty floor, Difficulty ceiling) {
    public DifficultyBounds {
        floor = floor.min(ceiling);
    }

    /**
     * @param clientMin the difficulty of the client's {@code max_target} (Stratum V2), or null when it named none
     * @param network what the network asks of the job, see {@link Difficulty#ofTarget}
     */
    public static DifficultyBounds of(
            Difficulty poolMin, @Nullable Difficulty clientMin, Difficulty poolMax, Difficulty network) {
        Difficulty floor = clientMin == null ? poolMin : poolMin.max(clientMin);
        Difficulty ceiling = poolMax.min(network);
        return new DifficultyBounds(floor, clientMin == null ? ceiling : ceiling.max(clientMin));
    }

    /** {@code wanted}, or the bound that it crosses. */
    public Difficulty clamp(Difficulty wanted) {
        return wanted.max(floor).min(ceiling);
    }
}

package io.otedama.session;

import io.otedama.chain.Difficulty;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one session's minimum difficulty in the {@link ClientCensus} for as long as the session submits shares at it.
 * Upstream pools are asked for the highest of these minimums. One that is merely claimed does not count, because any
 * client could then raise the upstream's difficulty until the pool has nothing to forward. Confined to the session's
 * event loop; allocates only when the difficulty changes.
 */
final class ProvenMinimum {

    /** How long the minimum stays proven after a share. */
    static final long PROOF_LIFETIME_NS = TimeUnit.MINUTES.toNanos(30);

    private final ClientCensus census;
    private final SessionDifficulty session;
    private @Nullable Difficulty lastShareDifficulty;
    private @Nullable Difficulty countedMinimum;
    private boolean hadShareSinceTick;
    private long lastShareNs;

    ProvenMinimum(ClientCensus census, SessionDifficulty session) {
        this.census = census;
        this.session = session;
    }

    void onShare(Difficulty difficulty) {
        hadShareSinceTick = true;
        if (!Objects.equals(difficulty, lastShareDifficulty)) {
            lastShareDifficulty = difficulty;
            recount();
        }
    }

    void onTick(long nowNs) {
        if (hadShareSinceTick) {
            hadShareSinceTick = false;
            lastShareNs = nowNs;
        } else if (nowNs - lastShareNs >= PROOF_LIFETIME_NS) {
            lastShareDifficulty = null;
        }
        recount(); // The miner may have changed its minimum.
    }

    void close() {
        lastShareDifficulty = null;
        recount();
    }

    private void recount() {
        Difficulty proven = lastShareDifficulty == null ? null : session.minimumProvenBy(lastShareDifficulty);
        if (!Objects.equals(proven, countedMinimum)) {
            census.replaceMinimum(countedMinimum, proven);
            countedMinimum = proven;
        }
    }
}

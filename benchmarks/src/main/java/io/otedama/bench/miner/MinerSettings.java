package io.otedama.bench.miner;

import io.otedama.chain.Difficulty;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.stratum.v2.noise.AuthorityKey;
import org.jspecify.annotations.Nullable;

/**
 * The settings shared by all miners of a run.
 *
 * @param user {@code {n}} is replaced by the miner's number
 * @param difficulty suggested by each Stratum V1 miner; null for none
 * @param sv2 the Stratum V2 settings; null for Stratum V1
 * @param depth maximum submits in flight per miner
 * @param rollNonce whether a miner's shares differ in their nonce, rather than in their extranonce2 as those of large
 *     miners do
 */
public record MinerSettings(
        String user,
        String password,
        ProofOfWork algorithm,
        @Nullable Difficulty difficulty,
        @Nullable Sv2 sv2,
        int depth,
        boolean rollNonce) {
    /**
     * Stratum V2 settings, with one channel per connection.
     *
     * @param plain disables encryption, which servers allow only for local connections
     * @param authority must have signed the server's certificate; null skips verification
     */
    public record Sv2(
            boolean extended, boolean plain, @Nullable AuthorityKey authority) {}

    /** Returns settings for Stratum V1 with SHA-256d. */
    public static MinerSettings plain(String user, int depth) {
        return new MinerSettings(user, "x", new Sha256dProofOfWork(), null, null, depth, false);
    }

    public String userOf(int miner) {
        return user.replace("{n}", Integer.toString(miner));
    }
}

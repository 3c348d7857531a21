package io.otedama.bench.miner;

import io.otedama.chain.Difficulty;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.stratum.v2.noise.AuthorityKey;
import org.jspecify.annotations.Nullable;

/**
 * What the miners of one run have in common.
 *
 * @param user {@code {n}} becomes the miner's number
 * @param difficulty that each suggests, with Stratum V1; null: none
 * @param sv2 how Stratum V2 is spoken; null: Stratum V1
 * @param depth submits of one miner without an answer at any moment
 * @param rollNonce true: shares of a miner differ in their nonce; false: in their extranonce2, as those of big miners do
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
     * One channel on each connection.
     *
     * @param plain without encryption, which servers take from their own machine only
     * @param authority that must have signed the server's certificate; null: every server is believed
     */
    public record Sv2(
            boolean extended, boolean plain, @Nullable AuthorityKey authority) {}

    /** Stratum V1 and SHA-256d. */
    public static MinerSettings plain(String user, int depth) {
        return new MinerSettings(user, "x", new Sha256dProofOfWork(), null, null, depth, false);
    }

    public String userOf(int miner) {
        return user.replace("{n}", Integer.toString(miner));
    }
}

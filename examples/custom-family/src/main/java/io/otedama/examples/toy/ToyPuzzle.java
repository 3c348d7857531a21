package io.otedama.examples.toy;

import io.otedama.chain.Hash256;
import io.otedama.chain.Puzzle;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A Toycoin block is the text {@code PARENT/BOOT-JOB/EXTRANONCE/NONCE}. Its double SHA-256 is both its id and its proof
 * of work. A miner's answer is the nonce: up to 16 hex digits.
 */
record ToyPuzzle(Hash256 parent, Target target, String job) implements Puzzle {
    static Hash256 hash(byte[] block) {
        return Sha256d.of(block);
    }

    static Optional<Hash256> parentOf(byte[] block) {
        String text = new String(block, StandardCharsets.US_ASCII);
        return text.matches("\\p{XDigit}{64}/.*")
                ? Optional.of(Hash256.ofDisplay(text.substring(0, 64)))
                : Optional.empty();
    }

    @Override
    public Puzzle forJob(long boot, long jobNumber) {
        return new ToyPuzzle(parent, target, boot + "-" + jobNumber);
    }

    /** Returns the block up to its nonce. */
    String prefix(long extranonce) {
        return parent + "/" + job + "/" + extranonce + "/";
    }

    @Override
    public Attempt attempt(long extranonce, byte[] answer) {
        String nonce = new String(answer, StandardCharsets.US_ASCII);
        if (!nonce.matches("\\p{XDigit}{1,16}")) {
            throw new IllegalArgumentException("a nonce is 1 to 16 hex digits");
        }
        return new ToyAttempt(prefix(extranonce) + nonce);
    }

    /**
     * A share submitted by a Toycoin miner. Because the hash is cheap, the pool computes it at once instead of
     * accepting a hash reported by the miner, so nothing has to be verified later.
     */
    private record ToyAttempt(String text) implements Attempt {
        @Override
        public Hash256 id() {
            return hash(block());
        }

        @Override
        public Hash256 claimedProof() {
            return id();
        }

        @Override
        public boolean verify() {
            return true;
        }

        @Override
        public byte[] block() {
            return text.getBytes(StandardCharsets.US_ASCII);
        }
    }
}

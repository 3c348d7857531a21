package io.otedama.simulation.family;

import io.otedama.chain.Hash256;
import io.otedama.chain.Puzzle;
import io.otedama.chain.Target;

/** The example family's puzzle, with a verification that takes as long as the simulation wants. */
record CostlyPuzzle(Puzzle toy, VerificationCost cost) implements Puzzle {
    @Override
    public Target target() {
        return toy.target();
    }

    @Override
    public Puzzle forJob(long boot, long jobNumber) {
        return new CostlyPuzzle(toy.forJob(boot, jobNumber), cost);
    }

    @Override
    public Attempt attempt(long extranonce, byte[] answer) {
        cost.onArrival();
        return new CostlyAttempt(toy.attempt(extranonce, answer), cost);
    }

    private record CostlyAttempt(Attempt toy, VerificationCost cost) implements Attempt {
        @Override
        public Hash256 id() {
            return toy.id();
        }

        @Override
        public Hash256 claimedProof() {
            return toy.claimedProof();
        }

        @Override
        public boolean verify() {
            cost.spend();
            return toy.verify();
        }

        @Override
        public byte[] block() {
            return toy.block();
        }
    }
}

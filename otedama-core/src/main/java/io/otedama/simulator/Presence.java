package io.otedama.simulator;

import io.otedama.simulator.NetworkSchedule.Conditions;

/** Decides when a participant mines in the pool. It is asked again after every block and change of conditions. */
interface Presence {

    /**
     * What a miner can know about the pool.
     *
     * @param roundBlocks the work since the pool's last block, as a multiple of the expected work per block
     */
    record Moment(long millis, double roundBlocks, Conditions conditions) {}

    boolean isMining(Moment now);

    /** Returns how long the answer holds if there is no block and the conditions stay; at least 1. */
    default long millisUntilChange(Moment now) {
        return Long.MAX_VALUE;
    }

    /** Mines from one time until another. */
    record Between(long fromMillis, long untilMillis) implements Presence {
        @Override
        public boolean isMining(Moment now) {
            return fromMillis <= now.millis() && now.millis() < untilMillis;
        }

        @Override
        public long millisUntilChange(Moment now) {
            long next = now.millis() < fromMillis ? fromMillis : untilMillis;
            return next <= now.millis() ? Long.MAX_VALUE : next - now.millis();
        }
    }

    /** Mines until the round has this many blocks' worth of work. The pool must have the scenario's mean hashrate. */
    record EarlyInRound(double blocks, Scenario scenario) implements Presence {
        @Override
        public boolean isMining(Moment now) {
            return now.roundBlocks() < blocks;
        }

        @Override
        public long millisUntilChange(Moment now) {
            double blockMillis = scenario.blockMillis(now.conditions().blockWork());
            return isMining(now) ? (long) ((blocks - now.roundBlocks()) * blockMillis) + 1 : Long.MAX_VALUE;
        }
    }

    /** Mines for this long after each retarget. */
    record AfterRetarget(long millis, NetworkSchedule network) implements Presence {
        @Override
        public boolean isMining(Moment now) {
            return network.sinceRetarget(now.millis()) < millis;
        }

        @Override
        public long millisUntilChange(Moment now) {
            return isMining(now) ? millis - network.sinceRetarget(now.millis()) : Long.MAX_VALUE;
        }
    }

    /** Mines while a block's transaction fees exceed this many base units. */
    record FeesAbove(long fees) implements Presence {
        @Override
        public boolean isMining(Moment now) {
            return now.conditions().fees() > fees;
        }
    }

    /** Mines exactly when the other one does not. */
    record Opposite(Presence other) implements Presence {
        @Override
        public boolean isMining(Moment now) {
            return !other.isMining(now);
        }

        @Override
        public long millisUntilChange(Moment now) {
            return other.millisUntilChange(now);
        }
    }
}

package io.otedama.simulator;

/**
 * One account in a {@link PoolRun}.
 *
 * @param hashrate in hashes per second, while it is present
 * @param withholds whether it discards the blocks that it finds
 */
record Participant(double hashrate, Presence presence, boolean withholds) {
    Participant(double hashrate, Presence presence) {
        this(hashrate, presence, false);
    }

    static Participant steady(double hashrate) {
        return new Participant(hashrate, now -> true);
    }
}

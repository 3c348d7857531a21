package io.otedama.session;

import io.otedama.annotation.Internal;
import io.otedama.chain.Work;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.DoubleAdder;

/** What the miners of one coinbase size class have done since the last reading. Thread-safe, for a single reader. */
@Internal
public final class ClassActivity {
    private final DoubleAdder hashes = new DoubleAdder();
    private final DoubleAdder formerHashrate = new DoubleAdder();
    private final AtomicBoolean turnedAway = new AtomicBoolean();

    ClassActivity() {}

    /** Counts the expected hashes of a valid share. */
    public void onShare(Work work) {
        hashes.add(work.hi() * 0x1p64 + (work.lo() >>> 1) * 2.0 + (work.lo() & 1));
    }

    /**
     * Notes that a job's coinbase was too large for a miner.
     *
     * @param hashesPerSecond what the journal shows for it, if no share of this run does; otherwise 0
     */
    public void onTurnedAway(double hashesPerSecond) {
        formerHashrate.add(hashesPerSecond);
        turnedAway.set(true);
    }

    public double takeHashes() {
        return hashes.sumThenReset();
    }

    public double takeFormerHashrate() {
        return formerHashrate.sumThenReset();
    }

    public boolean takeTurnedAway() {
        return turnedAway.getAndSet(false);
    }
}

package io.otedama.session;

import io.otedama.annotation.Internal;
import io.otedama.chain.Work;
import io.otedama.internal.Unsigned128;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.DoubleAdder;

/** What the miners of one coinbase size class have done since the last reading. Thread-safe, for a single reader. */
@Internal
public final class ClassActivity {
    /** After this long without a share, as in a partial curtailment, a miner's hashrate is all but forgotten. */
    static final long NEWCOMER_MS = TimeUnit.HOURS.toMillis(1);

    private final DoubleAdder hashes = new DoubleAdder();
    private final DoubleAdder formerHashrate = new DoubleAdder();
    private final AtomicBoolean turnedAway = new AtomicBoolean();
    private final AtomicBoolean newcomer = new AtomicBoolean();

    ClassActivity() {}

    /** Counts the expected hashes of a valid share. */
    public void onShare(Work work) {
        hashes.add(Unsigned128.toDouble(work.hi(), work.lo()));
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

    /** Notes that the miner which is being turned away has a registered account, but no recent share. */
    public void onNewcomer() {
        newcomer.set(true);
    }

    public boolean takeNewcomer() {
        return newcomer.getAndSet(false);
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

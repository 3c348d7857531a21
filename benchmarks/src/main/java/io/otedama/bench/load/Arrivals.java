package io.otedama.bench.load;

import io.otedama.bench.miner.Miner;
import io.otedama.bench.run.Waits;
import org.HdrHistogram.Histogram;

/** Counts the miners of one crowd that have got their first work, and how long each took. Any thread. */
final class Arrivals {
    private static final long MAX_NS = 600_000_000_000L;

    final long startNs = System.nanoTime();

    /** Why the last connection ended. */
    volatile String trouble = "";

    private final int wanted;
    private final Histogram latency = new Histogram(1_000, MAX_NS, 3);
    private long lastNs;
    private boolean givenUp;

    Arrivals(int wanted) {
        this.wanted = wanted;
    }

    synchronized void add(Miner miner) {
        lastNs = System.nanoTime();
        latency.recordValue(Math.min(MAX_NS, lastNs - miner.connectNs()));
    }

    /** When one ends that never had work, nobody needs to wait for the others. */
    synchronized void gone(Miner miner, String why) {
        trouble = why;
        givenUp |= !miner.hadWork();
    }

    synchronized boolean isGivenUp() {
        return givenUp;
    }

    private synchronized long count() {
        return latency.getTotalCount();
    }

    /** @throws IllegalStateException when one will never have work, or the time is over before all have */
    void await(int seconds) {
        Waits.await(() -> isGivenUp() || count() == wanted, seconds);
        if (count() < wanted) {
            throw new IllegalStateException("only " + count() + " of " + wanted + " connections had work "
                    + (isGivenUp() ? "when one ended: " + trouble : "after " + seconds + " s"));
        }
    }

    /** @param residentBytes that the server has grown by */
    synchronized LoadRun.Crowd crowd(long residentBytes) {
        return new LoadRun.Crowd(wanted, (lastNs - startNs) / 1e9, latency.copy(), residentBytes);
    }
}

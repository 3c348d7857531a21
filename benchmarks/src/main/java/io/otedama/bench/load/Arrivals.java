package io.otedama.bench.load;

import io.otedama.bench.miner.Miner;
import io.otedama.bench.run.LatencyHistogram;
import io.otedama.bench.run.Waits;

/** Counts how many miners of one group have received their first job, and how long each took. Thread-safe. */
final class Arrivals {
    final long startNs = System.nanoTime();

    /** Why the last connection ended. */
    volatile String trouble = "";

    private final int wanted;
    private final LatencyHistogram latency = new LatencyHistogram();
    private long lastNs;
    private boolean givenUp;

    Arrivals(int wanted) {
        this.wanted = wanted;
    }

    synchronized void add(Miner miner) {
        lastNs = System.nanoTime();
        latency.add(lastNs - miner.connectNs(), 1);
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
            throw new IllegalStateException("only " + count() + " of " + wanted + " connections had a job "
                    + (isGivenUp() ? "when one ended: " + trouble : "after " + seconds + " s"));
        }
    }

    /** Once all have work.
     *
     * @param residentBytes that the server has grown by */
    synchronized LoadRun.Crowd crowd(long residentBytes) {
        return new LoadRun.Crowd(wanted, (lastNs - startNs) / 1e9, latency, residentBytes);
    }
}

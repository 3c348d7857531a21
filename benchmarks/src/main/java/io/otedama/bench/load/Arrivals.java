package io.otedama.bench.load;

import io.otedama.bench.miner.Miner;
import io.otedama.bench.run.LatencyHistogram;
import io.otedama.bench.run.Waits;

/** Counts how many miners of one group have received their first job, and how long each took. Thread-safe. */
final class Arrivals {
    final long startNs = System.nanoTime();

    /** The reason why the most recent connection closed. */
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

    /** Records a closed connection. If it never had a job, there is no point in waiting for the others. */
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

    /**
     * Waits until every miner has a job.
     *
     * @throws IllegalStateException if a connection closed without one, or the time ran out
     */
    void await(int seconds) {
        Waits.await(() -> isGivenUp() || count() == wanted, seconds);
        if (count() < wanted) {
            throw new IllegalStateException("only " + count() + " of " + wanted + " connections had a job "
                    + (isGivenUp() ? "when one ended: " + trouble : "after " + seconds + " s"));
        }
    }

    /**
     * Returns the connection statistics. Call once every miner has a job.
     *
     * @param residentBytes the growth of the server's resident memory
     */
    synchronized LoadRun.Crowd crowd(long residentBytes) {
        return new LoadRun.Crowd(wanted, (lastNs - startNs) / 1e9, latency, residentBytes);
    }
}

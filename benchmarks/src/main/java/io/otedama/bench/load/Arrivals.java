package io.otedama.bench.load;

import io.otedama.bench.miner.Miner;
import io.otedama.bench.run.LatencyHistogram;
import io.otedama.bench.run.Waits;

/** Counts how many miners of one group have received their first job, and how long each took. Thread-safe. */
final class Arrivals {
    final long startNs = System.nanoTime();

    /** The reason why the most recent connection closed. */
    volatile String lastCloseReason = "";

    private final int expected;
    private final LatencyHistogram latency = new LatencyHistogram();
    private long lastNs;
    private boolean failed;

    Arrivals(int expected) {
        this.expected = expected;
    }

    synchronized void add(Miner miner) {
        lastNs = System.nanoTime();
        latency.add(lastNs - miner.connectNs(), 1);
    }

    /** Records a closed connection. If it never had a job, there is no point in waiting for the others. */
    synchronized void onClosed(Miner miner, String reason) {
        lastCloseReason = reason;
        failed |= !miner.hadWork();
    }

    synchronized boolean hasFailed() {
        return failed;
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
        Waits.await(() -> hasFailed() || count() == expected, seconds);
        if (count() < expected) {
            throw new IllegalStateException("only " + count() + " of " + expected + " connections had a job "
                    + (hasFailed() ? "when one ended: " + lastCloseReason : "after " + seconds + " s"));
        }
    }

    /**
     * Returns the connection statistics. Call once every miner has a job.
     *
     * @param residentBytes the growth of the server's resident memory
     */
    synchronized LoadRun.ConnectStats toStats(long residentBytes) {
        return new LoadRun.ConnectStats(expected, (lastNs - startNs) / 1e9, latency, residentBytes);
    }
}

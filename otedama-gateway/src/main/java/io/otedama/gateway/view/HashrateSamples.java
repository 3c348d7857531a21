package io.otedama.gateway.view;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The pool's hash rate of the last day, sampled once a minute: what is shown when there is no store. Any thread. */
public final class HashrateSamples {
    public static final long INTERVAL_MILLIS = 60_000;

    /** A day. */
    public static final int MAX_SAMPLES = 1_440;

    private final Deque<SeriesView.Point> samples = new ArrayDeque<>(MAX_SAMPLES);
    private long sharesBefore = -1;

    /** True when {@link #sample} would take one now. */
    public synchronized boolean isDue(long epochMillis) {
        SeriesView.Point last = samples.peekLast();
        return last == null || last.at() != minuteOf(epochMillis);
    }

    private static long minuteOf(long epochMillis) {
        return Math.floorDiv(epochMillis, INTERVAL_MILLIS) * INTERVAL_MILLIS;
    }

    /**
     * Takes a sample, unless one was taken in this minute already.
     *
     * @param hashrate hashes per second
     * @param shares credited since the pool began
     */
    public synchronized void sample(long epochMillis, double hashrate, long shares) {
        long bucket = minuteOf(epochMillis);
        while (!samples.isEmpty() && samples.getLast().at() > bucket) { // the clock was set back
            samples.removeLast();
        }
        if (!isDue(epochMillis)) {
            return;
        }
        if (samples.size() == MAX_SAMPLES) {
            samples.removeFirst();
        }
        samples.addLast(new SeriesView.Point(bucket, hashrate, sharesBefore < 0 ? 0 : shares - sharesBefore));
        sharesBefore = shares;
    }

    /** Oldest first. */
    public synchronized List<SeriesView.Point> between(long fromMillis, long toMillis) {
        return samples.stream()
                .filter(point -> point.at() >= fromMillis && point.at() < toMillis)
                .toList();
    }
}

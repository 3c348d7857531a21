package io.otedama.region;

import io.otedama.internal.RecentMap;
import io.otedama.spi.PoolClock;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The starts of a main pool that have replied to one run of a regional server, and the choice of the one that it follows.
 * After a restart or a failover, their replies follow each other. Replies that overlap come from two running copies.
 * Thread-safe.
 */
final class ReplySources {

    static final int MAX_SOURCES = 16;
    /** Several message intervals, in which every running main pool replies. */
    private static final long OVERLAP_NS = TimeUnit.SECONDS.toNanos(3);
    /** After this silence, one of two main pools counts as stopped. */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(30);

    /** A deposed leader's last replies can arrive late, but in one burst. A running copy replies again and again. */
    private static final int STEADY_REPLIES = 4;

    private static final long BURST_NS = TimeUnit.MILLISECONDS.toNanos(750);

    private final PoolClock clock;
    /** By boot number, in the order in which they were first heard. */
    private final Map<Long, Source> sources = RecentMap.byAge(MAX_SOURCES);
    /** Since when all replies have had other settings than the server; null if the latest one had the same. */
    private @Nullable Long differsSinceNs;

    private static final class Source {
        private final long boot;
        private final long firstNs;

        /** When its latest bursts of replies began, oldest first. */
        private final ArrayDeque<Long> burstsNs = new ArrayDeque<>();

        private long lastNs;
        private long lastNumber;
        private boolean hasSameSettings;

        Source(long boot, long firstNs) {
            this.boot = boot;
            this.firstNs = firstNs;
        }

        void onReply(long nowNs) {
            lastNs = nowNs;
            if (burstsNs.isEmpty() || nowNs - burstsNs.getLast() >= BURST_NS) {
                burstsNs.add(nowNs);
            }
            if (burstsNs.size() > STEADY_REPLIES) {
                burstsNs.remove();
            }
        }

        boolean runsBeside(Source other) {
            return overlaps(other) && isSteadySince(other.firstNs) && other.isSteadySince(firstNs);
        }

        private boolean isSteadySince(long ns) {
            return burstsNs.size() == STEADY_REPLIES && burstsNs.getFirst() - ns >= 0;
        }

        boolean overlaps(Source other) {
            return boot != other.boot && Math.min(lastNs - other.firstNs, other.lastNs - firstNs) >= OVERLAP_NS;
        }
    }

    ReplySources(PoolClock clock) {
        this.clock = clock;
    }

    /**
     * Notes a reply, and returns whether the server may act on it. Other settings count only once it is clear that the
     * main pool with the present ones has stopped.
     *
     * @param present the server's copy of the settings; null if it has none
     */
    synchronized boolean admit(MainReply reply, @Nullable SharedSettings present) {
        long nowNs = clock.nanoTime();
        Source source = sources.computeIfAbsent(reply.mainBoot(), boot -> new Source(boot, nowNs));
        if (reply.message().number() <= source.lastNumber) {
            return false;
        }
        source.lastNumber = reply.message().number();
        source.onReply(nowNs);
        source.hasSameSettings = present == null || present.equals(reply.settings());
        if (source.hasSameSettings) {
            differsSinceNs = null;
        } else if (differsSinceNs == null) {
            differsSinceNs = nowNs;
        }
        boolean isSettled = differsSinceNs == null || nowNs - differsSinceNs >= OVERLAP_NS;
        return rivals().stream()
                .filter(rival -> rival.hasSameSettings)
                .findFirst()
                .map(followed -> followed.boot == source.boot)
                .orElse(isSettled);
    }

    /** Returns whether the latest reply had other settings than the server. */
    synchronized boolean hasPendingSettings() {
        return differsSinceNs != null;
    }

    /**
     * Returns the main pools that are running at the same time; empty if there is only one.
     *
     * @return the milliseconds since the latest reply, by boot number
     */
    synchronized Map<Long, Long> duplicates() {
        List<Source> rivals = rivals();
        Map<Long, Long> silences = new TreeMap<>();
        for (Source rival : rivals) {
            if (rivals.stream().anyMatch(rival::runsBeside)) {
                silences.put(rival.boot, TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - rival.lastNs));
            }
        }
        return silences;
    }

    private List<Source> rivals() {
        long nowNs = clock.nanoTime();
        List<Source> running = sources.values().stream()
                .filter(source -> nowNs - source.lastNs < SILENCE_NS)
                .toList();
        return running.stream()
                .filter(source -> running.stream().anyMatch(source::overlaps))
                .toList();
    }
}

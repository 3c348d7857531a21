package io.otedama.gateway.notify;

import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Counts a mail account's messages against its provider's limit for 24 hours, beyond which the provider would also block the operator's
 * alarms. Thread-safe.
 */
final class DailyQuota {
    /** Exceeding a limit with fewer messages means that somebody else uses the account too. */
    static final int MIN_LEARNED = 50;

    /** The operator may have bought a larger plan since. */
    static final Duration LEARNED_FOR = Duration.ofDays(7);

    private static final int HOURS = 24;

    private final int published;
    private final PoolClock clock;
    private volatile Usage usage = Usage.NONE;

    /**
     * The outbox stores it, so its field names must not change.
     *
     * @param learned how many messages the server had accepted when it reported its limit
     */
    record Usage(Map<Long, Integer> sentByEpochHour, int learned, long learnedUntilMillis) {
        static final Usage NONE = new Usage(Map.of(), 0, 0);
    }

    DailyQuota(String host, String user, PoolClock clock) {
        this.published = switch (host.toLowerCase(Locale.ROOT)) {
            case "smtp.gmail.com" -> user.toLowerCase(Locale.ROOT).endsWith("@gmail.com") ? 500 : 2_000;
            case "smtp.office365.com" -> 10_000;
            default -> Integer.MAX_VALUE;
        };
        this.clock = clock;
    }

    synchronized void recall(Usage saved) {
        usage = saved;
    }

    synchronized void sent() {
        Map<Long, Integer> hours = lastDay();
        hours.merge(hour(), 1, Integer::sum);
        // A server that accepts more than the learned limit has raised it.
        usage = new Usage(hours, usage.learned(), count() < usage.learned() ? usage.learnedUntilMillis() : 0);
    }

    synchronized void exceeded() {
        // A block can outlast the messages that caused it, so a later count may be too low.
        if (!hasLearned() && count() >= MIN_LEARNED) {
            usage = new Usage(lastDay(), count(), clock.epochMillis() + LEARNED_FOR.toMillis());
        }
    }

    boolean isBelow(int percent) {
        return count() * 100L < (long) limit() * percent;
    }

    int limit() {
        return hasLearned() ? Math.min(published, usage.learned()) : published;
    }

    int count() {
        return lastDay().values().stream().mapToInt(Integer::intValue).sum();
    }

    Usage usage() {
        return usage;
    }

    private boolean hasLearned() {
        return clock.epochMillis() < usage.learnedUntilMillis();
    }

    private Map<Long, Integer> lastDay() {
        long now = hour();
        return new TreeMap<>(new TreeMap<>(usage.sentByEpochHour()).subMap(now - HOURS, now + 1));
    }

    private long hour() {
        return TimeUnit.MILLISECONDS.toHours(clock.epochMillis());
    }
}

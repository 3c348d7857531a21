package io.otedama.security.detect;

import io.otedama.annotation.Internal;
import io.otedama.internal.RecentMap;
import io.otedama.spi.PoolControl.Alarm;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/**
 * Holds the newest {@value #MAX_ALARMS} alarms, and suppresses repeats of the same kind and subject within an interval.
 * It tracks up to {@value #MAX_TRACKED_TOPICS} such pairs. Thread-safe.
 */
@Internal
public final class AlarmLog {
    /** The maximum number of alarms kept; the oldest is evicted first. */
    public static final int MAX_ALARMS = 1_000;

    /** The maximum number of subject and kind pairs whose last alarm time is tracked. */
    static final int MAX_TRACKED_TOPICS = 10_000;

    private final long repeatIntervalMs;
    private final Deque<Alarm> alarms = new ArrayDeque<>();
    private final Map<Topic, Long> lastAlarmMillis = RecentMap.byAge(MAX_TRACKED_TOPICS);

    /**
     * Creates an empty log.
     *
     * @param repeatIntervalMs the interval within which repeats are suppressed, in milliseconds
     */
    public AlarmLog(long repeatIntervalMs) {
        this.repeatIntervalMs = repeatIntervalMs;
    }

    /**
     * Adds an alarm unless it is a repeat.
     *
     * @return false if an alarm of the same kind and subject was added within the interval
     */
    public synchronized boolean offer(Alarm alarm) {
        Topic topic = new Topic(alarm.kind(), alarm.subject());
        Long last = lastAlarmMillis.get(topic);
        if (last != null && alarm.epochMillis() - last < repeatIntervalMs) {
            return false;
        }
        lastAlarmMillis.remove(topic); // Removed first so that it is reinserted as the newest entry.
        lastAlarmMillis.put(topic, alarm.epochMillis());
        if (alarms.size() == MAX_ALARMS) {
            alarms.removeLast();
        }
        alarms.addFirst(alarm);
        return true;
    }

    /** Returns a copy of the alarms, newest first. */
    public synchronized List<Alarm> newestFirst() {
        return new ArrayList<>(alarms);
    }

    private record Topic(String kind, String subject) {}
}

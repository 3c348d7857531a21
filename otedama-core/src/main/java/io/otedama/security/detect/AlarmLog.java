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
 * It tracks up to {@value #MAX_REMEMBERED} such pairs. Thread-safe.
 */
@Internal
public final class AlarmLog {
    /** Alarms that are kept; one more pushes out the oldest. */
    public static final int MAX_ALARMS = 1_000;

    /** Pairs of subject and kind whose last time is remembered. */
    static final int MAX_REMEMBERED = 10_000;

    private final long reAlarmMs;
    private final Deque<Alarm> alarms = new ArrayDeque<>();
    private final Map<Topic, Long> lastMillis = RecentMap.byAge(MAX_REMEMBERED);

    /**
     * @param reAlarmMs the interval, milliseconds
     */
    public AlarmLog(long reAlarmMs) {
        this.reAlarmMs = reAlarmMs;
    }

    /**
     * @return false when the same was said within the interval
     */
    public synchronized boolean offer(Alarm alarm) {
        Topic topic = new Topic(alarm.kind(), alarm.subject());
        Long last = lastMillis.get(topic);
        if (last != null && alarm.epochMillis() - last < reAlarmMs) {
            return false;
        }
        lastMillis.remove(topic); // enters again as the youngest
        lastMillis.put(topic, alarm.epochMillis());
        if (alarms.size() == MAX_ALARMS) {
            alarms.removeLast();
        }
        alarms.addFirst(alarm);
        return true;
    }

    /** A copy, newest first. */
    public synchronized List<Alarm> newestFirst() {
        return new ArrayList<>(alarms);
    }

    private record Topic(String kind, String subject) {}
}

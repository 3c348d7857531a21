package io.otedama.gateway.remote;

import io.otedama.event.PoolEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The latest events of a pool, which it reports to gateways on other hosts. Thread-safe. */
final class RecentEvents {
    /**
     * The events at one moment.
     *
     * @param startedAt identifies the run of the pool
     * @param count the number of events since then
     * @param newest the latest of them, oldest first
     */
    record Tail(long startedAt, long count, List<PoolEvent> newest) {
        /** Returns the events that an earlier tail lacks, or all if there is none. */
        List<PoolEvent> since(@Nullable Tail previous) {
            long seen = previous == null || previous.startedAt != startedAt ? 0 : previous.count;
            return newest.stream()
                    .skip(Math.max(0, newest.size() - (count - seen)))
                    .filter(Objects::nonNull) // Null is an event type that only a newer version knows.
                    .toList();
        }
    }

    private final int capacity;
    private final Deque<PoolEvent> events = new ArrayDeque<>();
    private long count;

    RecentEvents(int capacity) {
        this.capacity = capacity;
    }

    synchronized void add(PoolEvent event) {
        count++;
        events.addLast(event);
        if (events.size() > capacity) {
            events.removeFirst();
        }
    }

    synchronized long count() {
        return count;
    }

    synchronized Tail tail(long startedAt) {
        return new Tail(startedAt, count, List.copyOf(events));
    }
}

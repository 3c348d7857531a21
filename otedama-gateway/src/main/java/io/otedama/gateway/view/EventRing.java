package io.otedama.gateway.view;

import io.otedama.event.BuiltInListener;
import io.otedama.event.PoolEvent;
import io.otedama.spi.PoolControl;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * A ring buffer of the latest events. IDs are consecutive and start from a value derived from the start time, so they also
 * increase across restarts. Thread-safe; the listener is called in ID order on the publishing thread and must be quick.
 */
public final class EventRing implements BuiltInListener {
    /**
     * The maximum number of events kept. When the ring is full, the oldest job event is evicted, or the oldest event if
     * there is no job event. As many events about accounts are kept separately, so that an outage at a large farm evicts
     * no block.
     */
    public static final int CAPACITY = 1_024;

    /** The number of IDs available per millisecond between two starts. */
    private static final long IDS_PER_MILLI = 1_000;

    /** Held while the listener runs. It is separate from the ring's lock, because the listener may read the ring. */
    private final Object publishLock = new Object();

    private final Deque<EventView> events = new ArrayDeque<>(CAPACITY);
    private final Deque<EventView> accountEvents = new ArrayDeque<>();
    private final long firstId;
    private volatile Consumer<EventView> listener = event -> {};
    private long lastId;

    /** @param startMillis the start time in epoch milliseconds */
    public EventRing(long startMillis) {
        this.firstId = startMillis * IDS_PER_MILLI;
        this.lastId = firstId - 1;
    }

    /** Sets the single listener, which receives every later event. */
    public void attach(Consumer<EventView> listener) {
        this.listener = listener;
    }

    /**
     * The events after a given ID.
     *
     * @param lost how many of them were already evicted; at least 1 if the ID is from an earlier run
     * @param lastId the ID of the newest event at that time
     */
    public record Tail(List<EventView> events, long lost, long lastId) {}

    @Override
    public void onEvent(PoolEvent event) {
        if (EventView.isPublic(event)) {
            publish(id -> EventView.of(id, event));
        } else if (event instanceof PoolEvent.AccountEvent accountEvent) {
            publish(id -> EventView.ofAccount(id, accountEvent));
        }
    }

    /** Publishes an alarm as an event. */
    public void onAlarm(PoolControl.Alarm alarm) {
        publish(id -> EventView.of(id, alarm));
    }

    private void publish(LongFunction<EventView> eventFactory) {
        synchronized (publishLock) {
            listener.accept(add(eventFactory));
        }
    }

    private synchronized EventView add(LongFunction<EventView> eventFactory) {
        EventView event = eventFactory.apply(lastId + 1);
        Deque<EventView> ring = event.needsAccountCredential() ? accountEvents : events;
        // Evict job events first: they fill the ring within hours, whereas the last block may be days old.
        if (ring.size() == CAPACITY) {
            ring.remove(ring.stream().filter(EventView::isJob).findFirst().orElse(ring.getFirst()));
        }
        ring.addLast(event);
        lastId++;
        return event;
    }

    /** Returns the ID of the newest event. */
    public synchronized long lastId() {
        return lastId;
    }

    /**
     * Returns the retained events newer than {@code after}, oldest first. An ID that this run has not assigned yet
     * comes from an earlier run whose clock was ahead, so all events of this run count as newer.
     */
    public synchronized Tail after(long after) {
        long lastSeenId = after > lastId ? firstId - 1 : Math.max(after, firstId - 1);
        List<EventView> found = Stream.concat(events.stream(), accountEvents.stream())
                .filter(event -> event.id() > lastSeenId)
                .sorted(Comparator.comparingLong(EventView::id))
                .toList();
        long evicted = lastId - lastSeenId - found.size();
        return new Tail(found, lastSeenId == after ? evicted : Math.max(evicted, 1), lastId);
    }
}

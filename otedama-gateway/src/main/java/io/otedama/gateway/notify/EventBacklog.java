package io.otedama.gateway.notify;

import io.otedama.gateway.notify.Notification.Kind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A bounded backlog that delivers each notification separately and in order. What does not fit is counted, and the
 * count is delivered ahead of the queue.
 */
final class EventBacklog implements Backlog {
    /**
     * The maximum number of waiting worker events, and separately of all others, so that an outage of a whole site
     * cannot displace a changed payout address.
     */
    static final int CAPACITY = 20_000;

    private final Deque<Notification> events = new ArrayDeque<>();
    private final Backlog losses;
    private int workerEvents;
    private long overflowed;

    EventBacklog(List<Digest> saved) {
        losses = new DigestBacklog(saved.stream()
                .filter(digest -> digest.kind() == Kind.EVENTS_LOST)
                .toList());
        saved.stream()
                .filter(digest -> digest.kind() != Kind.EVENTS_LOST)
                .forEach(digest -> add(digest.newest().get(0)));
    }

    /** Returns the notification that stands for one lost event. */
    static Notification lossOf(Notification lost) {
        return new Notification(
                Kind.EVENTS_LOST,
                lost.epochMillis(),
                "Events were not delivered. Read the current state of workers and accounts from the API",
                Map.of("lastId", lost.id()));
    }

    @Override
    public void add(Notification notification) {
        boolean isWorkerEvent = notification.kind().isWorkerChange();
        if (notification.kind() == Kind.EVENTS_LOST) {
            losses.add(notification);
        } else if ((isWorkerEvent ? workerEvents : events.size() - workerEvents) >= CAPACITY) {
            overflowed++;
            losses.add(lossOf(notification));
        } else {
            events.addLast(notification);
            workerEvents += isWorkerEvent ? 1 : 0;
        }
    }

    @Override
    public Optional<Digest> next(Predicate<Kind> isDue) {
        return losses.next(isDue)
                .or(() -> Optional.ofNullable(events.peekFirst())
                        .filter(oldest -> isDue.test(oldest.kind()))
                        .map(Digest::of));
    }

    @Override
    public void remove(Digest message) {
        if (message.kind() == Kind.EVENTS_LOST) {
            losses.remove(message);
        } else if (events.removeFirst().kind().isWorkerChange()) {
            workerEvents--;
        }
    }

    @Override
    public Duration interval(Kind kind) {
        return kind == Kind.EVENTS_LOST ? losses.interval(kind) : Duration.ZERO;
    }

    @Override
    public long overflowed() {
        return overflowed;
    }

    @Override
    public List<Digest> content() {
        return Stream.concat(losses.content().stream(), events.stream().map(Digest::of))
                .toList();
    }
}

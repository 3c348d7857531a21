package io.otedama.event;

import io.otedama.annotation.Internal;
import io.otedama.error.ErrorHandler;
import java.time.Duration;
import java.util.Optional;

/**
 * Delivers pool events to listeners: on one thread to the application's, and on another to each {@link BuiltInListener}.
 * A thread runs only while it has listeners and events. Thread-safe. Publishing never blocks: if listeners fall behind,
 * events are dropped and reported to the error handler.
 */
@Internal
public final class EventBus implements AutoCloseable {
    /** The queue's capacity. Further events are dropped and reported to the error handler. */
    public static final int MAX_WAITING = EventQueue.MAX_WAITING;

    /** The separate capacity for logins and disconnects, so that a wave of reconnects cannot displace a found block. */
    public static final int MAX_WAITING_OF_MINERS = EventQueue.MAX_WAITING_OF_MINERS;

    /** A listener may block, so only a call that outlasts the usual network timeouts counts as hung. */
    public static final Duration HUNG_AFTER = Duration.ofSeconds(30);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    private final EventQueue builtIn;
    private final EventQueue application;
    private final Duration hungAfter;

    public EventBus(ErrorHandler errors) {
        this(errors, CLOSE_TIMEOUT);
    }

    EventBus(ErrorHandler errors, Duration closeTimeout) {
        this(errors, closeTimeout, HUNG_AFTER);
    }

    EventBus(ErrorHandler errors, Duration closeTimeout, Duration hungAfter) {
        this.hungAfter = hungAfter;
        this.builtIn = new EventQueue("otedama-own-events", errors, closeTimeout);
        this.application = new EventQueue("otedama-events", errors, closeTimeout);
    }

    public void add(PoolListener listener) {
        queueOf(listener).add(listener);
    }

    public void remove(PoolListener listener) {
        queueOf(listener).remove(listener);
    }

    private EventQueue queueOf(PoolListener listener) {
        return listener instanceof BuiltInListener ? builtIn : application;
    }

    /** Queues an event for delivery. Thread-safe. */
    public void publish(PoolEvent event) {
        builtIn.publish(event);
        application.publish(event);
    }

    /**
     * Returns false while the listeners are behind. Such events can wait, so they need not be dropped. They do not wait
     * for an application's hung listener, because the pool's own alerts need them too.
     */
    public boolean hasRoomForWorkerEvents() {
        return builtIn.hasRoomForWorkerEvents()
                && (application.hasRoomForWorkerEvents()
                        || application.listenerBusyFor(hungAfter).isPresent());
    }

    /** Describes a listener that has been handling one event for at least this long, in real time. */
    public Optional<String> listenerBusyFor(Duration limit) {
        return application.listenerBusyFor(limit).or(() -> builtIn.listenerBusyFor(limit));
    }

    /** Returns whether the caller is one of the application's listeners. */
    public boolean isCallerListener() {
        return application.isCallerListener();
    }

    /**
     * Delivers the queued events and stops the threads. It waits for up to 30 seconds, or 10 for any one event, and skips
     * logins and disconnects after 20. Events that were not delivered are reported to the error handler. Do not call it from
     * a listener.
     */
    @Override
    public void close() {
        builtIn.close();
        application.close();
    }
}

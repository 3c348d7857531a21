package io.otedama.engine;

import io.otedama.event.EventBus;
import io.otedama.event.PoolEvent;
import java.util.ArrayList;
import java.util.List;

/**
 * Publishes the events of blocks, payments and accounts. A starting pool already tracks blocks and payments, but an
 * application cannot read its ledger yet, so up to {@link #MAX_HELD} events wait for the end of the start. Thread-safe.
 */
final class LedgerEvents {
    /** Leaves room for other events in the listeners' queue. */
    static final int MAX_HELD = EventBus.MAX_WAITING / 2;

    private final EventBus events;
    private final List<PoolEvent> held = new ArrayList<>();
    private boolean isReleased;

    LedgerEvents(EventBus events) {
        this.events = events;
    }

    synchronized void publish(PoolEvent event) {
        held.add(event);
        if (isReleased || held.size() > MAX_HELD) {
            release();
        }
    }

    /** Call when the start has succeeded or failed. */
    synchronized void release() {
        isReleased = true;
        List<PoolEvent> due = List.copyOf(held);
        held.clear();
        due.forEach(events::publish);
    }
}

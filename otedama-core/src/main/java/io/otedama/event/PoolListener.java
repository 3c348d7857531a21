package io.otedama.event;

import java.util.Objects;
import java.util.function.Consumer;

/**
 * Receives events, one at a time, on the pool's event thread. Exceptions that it throws are passed to the pool's
 * error handler.
 *
 * <pre>{@code
 * Otedama.builder()
 *         .listener(event -> log.debug("{}", event))
 *         .listener(PoolListener.of(PoolEvent.BlockFound.class, block -> log.info("Found {}", block.hash())));
 * }</pre>
 *
 * <h2>What a listener can read</h2>
 *
 * <p>When an event of a block, a payment or an account arrives, the balances, the queries and the ledger feed have
 * that change, as they do when a call that makes a change has returned. Such events therefore wait until the pool
 * has started. The HTTP API does not wait, and usually follows within a second. There are four exceptions:
 *
 * <ul>
 *   <li>With a continuous backup, the ledger feed has only what is backed up. Call its {@code awaitBackup} before
 *       you poll.
 *   <li>If the query store or the journal fails or takes more than 10 seconds, queries return older results, and
 *       health reports it.
 *   <li>Events that are still queued when the pool closes find it closed. Read the ledger feed instead.
 *   <li>A query from a payout scheme, a journal or a query store does not wait, because the change needs their
 *       threads.
 * </ul>
 *
 * <h2>Slow listeners</h2>
 *
 * <p>A slow listener delays only your other listeners, not the pool's log, dashboard or notifications. Up to 4,096
 * events are queued; further ones are dropped and reported to the error handler. Logins and disconnects, worker
 * events, and address changes each have a separate limit of 65,536, so they displace no other event.
 *
 * <p>Worker events wait instead of being dropped: while 4,096 are queued for a listener that is not hung, the pool
 * postpones further ones. A restart does not report a worker's state again. Workers of closed accounts are not
 * reported, and one that returns after 30 days counts as new.
 *
 * <p>Closing the pool waits for the listeners to receive the queued events, for up to 30 seconds in all and 10 for
 * one event. After 20 seconds it skips logins and disconnects. The error handler is told how many events of each
 * type were not delivered.
 *
 * <h2>Closing the pool from a listener</h2>
 *
 * <p>{@code close()} returns once the pool has finished its shares and closed its journal and stores. The remaining
 * events are delivered after the listener returns, and only then does the pool terminate. So wait for its
 * termination on another thread. A listener that calls {@code System.exit} forgoes those events, and a shutdown
 * hook that closes the pool does not wait for it.
 */
@FunctionalInterface
public interface PoolListener {
    /** Receives the next event. It may block, but your other listeners wait, and health reports it after 30 s. */
    void onEvent(PoolEvent event);

    /** Returns a listener that passes events of this type and its subtypes to the handler, and ignores all others. */
    static <E extends PoolEvent> PoolListener of(Class<E> type, Consumer<? super E> handler) {
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(handler, "handler");
        return new TypedListener<>(type, handler);
    }
}

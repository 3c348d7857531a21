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

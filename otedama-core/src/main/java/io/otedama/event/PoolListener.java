package io.otedama.event;

/**
 * Receives events, one at a time, on the pool's event thread. What it throws goes to the pool's error handler.
 *
 * <pre>{@code
 * Pool.builder().listener(event -> {
 *     if (event instanceof PoolEvent.BlockFound block) {
 *         log.info("{} has found block {}", block.worker(), block.height());
 *     }
 * });
 * }</pre>
 */
@FunctionalInterface
public interface PoolListener {
    void onEvent(PoolEvent event);
}

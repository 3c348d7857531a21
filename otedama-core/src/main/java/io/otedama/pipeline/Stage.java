package io.otedama.pipeline;

/**
 * One stage of the share pipeline. It is called by one thread at a time, in ring buffer order. Any exception it throws
 * stops the pool.
 */
interface Stage {
    void onEvent(ShareEvent event);

    /** Called after all events of a batch have passed {@link #onEvent}. */
    default void onBatchEnd() {}

    /** Called at shutdown, after the last event. */
    default void onEnd() {}
}

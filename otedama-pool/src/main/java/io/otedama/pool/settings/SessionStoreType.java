package io.otedama.pool.settings;

/** The values of {@code sessionStore}: where each worker's difficulty and share counts are kept across restarts. */
public enum SessionStoreType {
    /** On the heap, saved to one file periodically. */
    FILE,

    /** Off the heap, in a memory-mapped Chronicle Map. */
    CHRONICLE
}

package io.otedama.pool.console;

/**
 * Marks a read-only command that may run for a long time. SIGINT or SIGTERM terminates it immediately, without a
 * graceful shutdown.
 */
public interface ReadingCommand {}

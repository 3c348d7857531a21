package io.otedama.pool.drill;

/**
 * The cluster node that currently leads and accepts miners.
 *
 * @param electedNs when it was elected, by {@link System#nanoTime}
 */
record Leader(String member, int port, long electedNs) {}

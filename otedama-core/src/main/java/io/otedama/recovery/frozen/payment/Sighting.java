package io.otedama.recovery.frozen.payment;

/**
 * The moment at which this process first saw a wallet transaction. The transaction cannot have paid anything that
 * miners earned after that moment.
 *
 * @param sequence the last journal record at that moment
 * @param height an upper bound on the height of every block that the pool had found
 */
public record Sighting(long sequence, int height) {}

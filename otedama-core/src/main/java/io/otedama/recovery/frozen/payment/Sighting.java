package io.otedama.recovery.frozen.payment;

/**
 * The moment at which the pool first saw a wallet transaction. The transaction cannot have paid anything that
 * miners earned after that moment.
 *
 * @param sequence the last journal record at that moment
 * @param height an upper bound on the height of every block that the pool had found
 * @param isWitnessed whether it appeared while a pool was reading the wallet, so that no restore can have lost it
 */
public record Sighting(long sequence, int height, boolean isWitnessed) {}

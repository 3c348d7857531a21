package io.otedama.node.regtest;

/**
 * An unspent transaction output (UTXO). The array is shared and must not be modified.
 *
 * @param height of the block that created it
 * @param coinbase whether it must mature before it can be spent
 */
@SuppressWarnings("ArrayRecordComponent") // coins are never compared
record Coin(long value, byte[] script, int height, boolean coinbase) {}

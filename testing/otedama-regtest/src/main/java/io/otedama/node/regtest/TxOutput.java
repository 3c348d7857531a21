package io.otedama.node.regtest;

/**
 * A transaction output. The array is shared and must not be modified.
 *
 * @param value in base units
 * @param script the scriptPubKey
 */
@SuppressWarnings("ArrayRecordComponent") // outputs are never compared
public record TxOutput(long value, byte[] script) {}

package io.otedama.signer.policy;

/**
 * Income of the wallet that the pool may divide once.
 *
 * @param id its txid, or {@link #OPENING}
 * @param block the hash of its block; empty for the opening balance
 * @param upstream whether it pays one of the {@code income} addresses
 */
public record Reward(String id, long amount, String block, boolean coinbase, boolean upstream) {
    /** The id of the balance that the wallet had when the signer was initialised. */
    public static final String OPENING = "opening";
}

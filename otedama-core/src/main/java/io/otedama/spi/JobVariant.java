package io.otedama.spi;

/**
 * One coinbase variant of a job: {@code prefix ‖ extranonce1 ‖ extranonce2 ‖ suffix}, serialised without witness. Each
 * front end encodes it once.
 *
 * @param clientClass the smallest class it is made for; larger ones may share it
 * @param owner the account that receives the remainder of the reward, or empty for the pool; see {@link
 *     CoinbaseSplitSource#perOwner()}
 * @param splitId the coinbase split it pays, 0 for the pool's plain output
 * @param coinbasePrefix bytes before the extranonce; shared, never modified
 * @param coinbaseSuffix bytes after the extranonce; shared, never modified
 */
@SuppressWarnings("ArrayRecordComponent") // The arrays are deliberately shared on the share path, and never compared.
public record JobVariant(
        ClientClass clientClass, String owner, long splitId, byte[] coinbasePrefix, byte[] coinbaseSuffix) {}

package io.otedama.stratum.transport;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import java.util.List;

/**
 * The fields of a job that are the same for every miner, in either protocol. The arrays must not be modified.
 *
 * @param header the header before any rolling; its merkle root and nonce are ignored
 * @param coinbasePrefix the coinbase without witness, up to the extranonce
 * @param coinbaseSuffix the rest of the coinbase, after the extranonce
 * @param merkleBranch the sibling hashes on the coinbase's merkle path, from the leaves up
 */
@SuppressWarnings("ArrayRecordComponent") // The arrays are never compared.
public record JobParts(BlockHeader header, byte[] coinbasePrefix, byte[] coinbaseSuffix, List<Hash256> merkleBranch) {}

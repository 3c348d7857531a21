package io.otedama.stratum.transport;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import java.util.List;

/**
 * The fields of a job that are the same for every miner, in either protocol. The arrays must not be modified.
 *
 * @param header before anything is rolled; its merkle root and nonce are not read
 * @param coinbasePrefix the coinbase without witness, up to the extranonce
 * @param coinbaseSuffix the same, behind it
 * @param merkleBranch nodes beside the coinbase, from the leaves up
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record JobParts(BlockHeader header, byte[] coinbasePrefix, byte[] coinbaseSuffix, List<Hash256> merkleBranch) {}

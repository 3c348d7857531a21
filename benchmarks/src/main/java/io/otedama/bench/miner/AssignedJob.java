package io.otedama.bench.miner;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.internal.ByteArrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The job of one connection, in either Stratum version. Its arrays are never modified. */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record AssignedJob(SharedFields shared, Tip tip, byte[] extranonce1, int extranonce2Size, Target target) {
    /**
     * The part of a job that is the same for all miners.
     *
     * @param root the merkle root; null if it is computed from the coinbase (prefix, both extranonces, suffix)
     */
    record SharedFields(int version, @Nullable Hash256 root, byte[] prefix, byte[] suffix, List<Hash256> branch) {}

    /** The chain tip that a job builds on. */
    record Tip(Hash256 previousBlock, int time, int bits) {}

    /** Returns the block header for an extranonce2, with nonce 0. */
    byte[] header(byte[] extranonce2) {
        Hash256 root = shared.root;
        if (root == null) {
            byte[] coinbase = ByteArrays.concat(shared.prefix, extranonce1, extranonce2, shared.suffix);
            root = MerkleTree.fold(Sha256d.of(coinbase), shared.branch);
        }
        return new BlockHeader(shared.version, tip.previousBlock, root, tip.time, tip.bits, 0).toBytes();
    }
}

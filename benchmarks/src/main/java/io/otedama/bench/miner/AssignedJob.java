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
record AssignedJob(Notice notice, Tip tip, byte[] extranonce1, int extranonce2Size, Target target) {
    /**
     * The part of a job that is the same for all miners.
     *
     * @param root the merkle root; null if it is computed from the coinbase (prefix, both extranonces, suffix)
     */
    record Notice(int version, @Nullable Hash256 root, byte[] prefix, byte[] suffix, List<Hash256> branch) {}

    /** The chain tip that a job builds on. */
    record Tip(Hash256 previousBlock, int time, int bits) {}

    /** Returns the block header for an extranonce2, with nonce 0. */
    byte[] header(byte[] extranonce2) {
        Hash256 root = notice.root;
        if (root == null) {
            byte[] coinbase = ByteArrays.concat(notice.prefix, extranonce1, extranonce2, notice.suffix);
            root = MerkleTree.fold(Sha256d.of(coinbase), notice.branch);
        }
        return new BlockHeader(notice.version, tip.previousBlock, root, tip.time, tip.bits, 0).toBytes();
    }
}

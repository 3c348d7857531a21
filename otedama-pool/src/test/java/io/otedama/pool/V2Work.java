package io.otedama.pool;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Sha256d;
import java.io.ByteArrayOutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The fields of a Stratum V2 job that have been received so far. */
final class V2Work {
    long id;
    long version;

    @Nullable
    Hash256 root;

    byte[] coinbasePrefix = {};
    byte[] coinbaseSuffix = {};
    List<Hash256> path = List.of();
    Hash256 previous = Hash256.ZERO;
    long time;
    int bits;

    /**
     * Returns the header with nonce 0.
     *
     * @param prefix the channel's extranonce prefix
     */
    byte[] header(byte[] prefix, byte[] extranonce) {
        Hash256 folded = root;
        if (folded == null) {
            ByteArrayOutputStream coinbase = new ByteArrayOutputStream();
            coinbase.writeBytes(coinbasePrefix);
            coinbase.writeBytes(prefix);
            coinbase.writeBytes(extranonce);
            coinbase.writeBytes(coinbaseSuffix);
            folded = MerkleTree.fold(Sha256d.of(coinbase.toByteArray()), path);
        }
        return new BlockHeader((int) version, previous, folded, (int) time, bits, 0).toBytes();
    }
}

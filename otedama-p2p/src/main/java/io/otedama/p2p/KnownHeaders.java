package io.otedama.p2p;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches data so that it need not be downloaded from peer pools again: headers with valid proof of work, and the last
 * block that our daemons rejected. Not thread-safe.
 */
final class KnownHeaders {
    /** The cache size: ten days of Bitcoin headers. */
    static final int MAX_HEADERS = 1_440;

    private final Map<Hash256, BlockHeader> headers = RecentMap.byAge(MAX_HEADERS);
    private Hash256 rejectedBlock = Hash256.ZERO;
    private byte[] rawRejectedBlock = {};

    void add(Hash256 hash, BlockHeader header) {
        headers.putIfAbsent(hash, header);
    }

    @Nullable
    BlockHeader header(Hash256 hash) {
        return headers.get(hash);
    }

    int rejectedBytes() {
        return rawRejectedBlock.length;
    }

    void onRejected(Hash256 hash, byte[] rawBlock) {
        rejectedBlock = hash;
        rawRejectedBlock = rawBlock;
    }

    /**
     * Returns the last rejected block if it has this hash, otherwise null. It is kept because an operator may make the
     * daemons reconsider it.
     */
    byte @Nullable [] rejectedBlock(Hash256 hash) {
        return rejectedBlock.equals(hash) && rawRejectedBlock.length > 0 ? rawRejectedBlock : null;
    }
}

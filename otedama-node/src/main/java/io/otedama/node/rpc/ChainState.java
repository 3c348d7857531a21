package io.otedama.node.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import java.math.BigInteger;
import java.util.function.Supplier;

/**
 * A daemon's chain state, from {@code getblockchaininfo}.
 *
 * @param height of the best block
 * @param headers height of the best header; greater than {@code height} while blocks are missing
 * @param initialDownload whether the daemon is in initial block download
 * @param warnings the daemon's warnings, truncated; empty if it has none
 * @param chainWork expected number of hashes in its best chain, 0 if not reported
 */
@Internal
public record ChainState(
        Hash256 tip, int height, int headers, boolean initialDownload, String warnings, BigInteger chainWork) {
    /** Creates the state of a daemon that does not report chain work. */
    public ChainState(Hash256 tip, int height, int headers, boolean initialDownload, String warnings) {
        this(tip, height, headers, initialDownload, warnings, BigInteger.ZERO);
    }

    /** See {@link SyncStatus#of}. */
    public SyncStatus sync(boolean regtest, Supplier<JsonNode> tips) {
        return SyncStatus.of(height, headers, initialDownload, regtest, tips);
    }

    /**
     * Returns whether this chain has less work than the other. Compares heights if either does not report chain work.
     */
    public boolean isBehind(ChainState other) {
        boolean bothReportWork = chainWork.signum() > 0 && other.chainWork.signum() > 0;
        return bothReportWork ? chainWork.compareTo(other.chainWork) < 0 : height < other.height;
    }
}

package io.otedama.node.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.annotation.Internal;
import io.otedama.internal.Streams;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Whether a daemon has the best chain that it knows of. This is the one rule for block verdicts, wallet reads, failover and
 * {@code check}.
 */
@Internal
public enum SyncStatus {
    CURRENT,
    /**
     * It has the headers of a better chain, but not yet all its blocks. That is true for a moment with every block. It also lasts
     * while a miner withholds blocks, so it must not stop the mining that would overtake them.
     */
    BEHIND,
    /** It is in initial block download, or reindexing. */
    DOWNLOADING,
    /** It reports initial block download but knows of no newer block: it has just started, is isolated, or the chain has stalled. */
    OLD_TIP;

    /** The statuses of a chain tip that the daemon has not rejected. A {@code valid-fork} was validated before a restart. */
    private static final Set<String> PENDING = Set.of("headers-only", "valid-headers", "valid-fork");

    /**
     * Judges the fields of {@code getblockchaininfo}.
     *
     * @param regtest whether one node can be the whole network, so that an old tip means nothing
     * @param tips calls {@code getchaintips}, which can take a second; a missing node if that is not possible
     */
    public static SyncStatus of(
            int blocks, int headers, boolean initialDownload, boolean regtest, Supplier<JsonNode> tips) {
        if (headers <= blocks) {
            return initialDownload && !regtest ? OLD_TIP : CURRENT;
        }
        if (initialDownload) {
            return DOWNLOADING;
        }
        return mayBeValid(tips.get(), blocks) ? BEHIND : CURRENT;
    }

    /** The header count of an older daemon also includes chains that it has rejected. */
    private static boolean mayBeValid(JsonNode tips, int blocks) {
        return tips.isEmpty()
                || Streams.of(tips)
                        .anyMatch(tip -> tip.path("height").asInt() > blocks
                                && PENDING.contains(tip.path("status").asText()));
    }

    public boolean isCurrent() {
        return this == CURRENT;
    }

    /** Returns whether the pool may mine on the daemon, at least for lack of a better one. A test chain can stall for days. */
    public boolean allowsMining(boolean testChain) {
        return this != DOWNLOADING && (this != OLD_TIP || testChain);
    }
}

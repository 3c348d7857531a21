package io.otedama.spi;

import io.otedama.annotation.Internal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The results of a pool's trial blocks since it started. Immutable.
 *
 * @param enabled whether the pool runs trials
 * @param verdict of the latest trial, or {@code REJECTED} for as long as rejections degrade health; null before the first
 * @param atMillis when the latest trial ran, in epoch milliseconds
 * @param lastAccepted null until a trial block has been accepted
 * @param byNode how often each node has given each verdict
 * @param byOwner the latest accepted trial block of each solo miner that has had a recent turn, by account
 */
@Internal
public record TrialStatus(
        boolean enabled,
        @Nullable Verdict verdict,
        long atMillis,
        @Nullable AcceptedBlock lastAccepted,
        Map<String, Map<Verdict, Long>> byNode,
        Map<String, AcceptedBlock> byOwner) {

    /** The status of a pool that runs no trials. */
    public static final TrialStatus OFF = new TrialStatus(false, null, 0, null, Map.of(), Map.of());

    public TrialStatus {
        byNode = Collections.unmodifiableMap(new LinkedHashMap<>(byNode));
        byOwner = Map.copyOf(byOwner);
    }

    /** What became of a proposal. */
    @Internal
    public enum Verdict {
        ACCEPTED,
        REJECTED,
        /** The node could not judge the block, usually because it has another tip. */
        INCONCLUSIVE,
        /** The node was down or timed out. */
        UNANSWERED,
        /** The node does not support proposals. */
        UNSUPPORTED
    }

    /**
     * A trial block that a node accepted and none rejected.
     *
     * @param atMillis epoch milliseconds
     * @param value the block reward, in base units
     * @param weight in the weight units of BIP 141
     * @param paidToOwner what its coinbase pays to the solo miner who sent the share, in base units; 0 in a shared pool
     */
    @Internal
    public record AcceptedBlock(long atMillis, int height, long value, long weight, long paidToOwner) {}
}

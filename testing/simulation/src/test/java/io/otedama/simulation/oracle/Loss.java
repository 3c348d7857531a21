package io.otedama.simulation.oracle;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The mature blocks that one reorganisation has removed. As {@code docs/concepts/payouts.md} says, miners keep what was paid of
 * them before the loss was dealt with, and are not paid the rest.
 */
final class Loss {
    private final Destinations destinations;

    /** What each address had received before the fork. */
    private final Map<String, Long> receivedBeforeFork = new HashMap<>();

    /** A reorganisation undoes no settlement, so these totals are from before the first lost block matured. */
    private Map<String, Long> settledBefore;

    /** The most that each miner can keep. */
    private final Map<String, Long> kept = new HashMap<>();

    private final Set<String> closed = new HashSet<>();
    private final ObservedChain chain;

    Loss(ObservedChain chain, Destinations destinations) {
        this.chain = chain;
        this.destinations = destinations;
    }

    /** Adds a lost block. Call this before the new branch has confirmed any transaction. */
    void add(Map<String, Bounds> parts, Map<String, Long> settledAtMaturity) {
        if (settledBefore == null || RewardSplit.sum(settledAtMaturity) < RewardSplit.sum(settledBefore)) {
            settledBefore = settledAtMaturity;
        }
        parts.forEach((miner, part) -> {
            destinations.partyOf(miner).forEach(member -> receivedBeforeFork.computeIfAbsent(member, chain::received));
            kept.merge(miner, part.most(), Long::sum);
        });
    }

    /** Limits what miners keep to what they have been paid since the fork. */
    void close() {
        kept.replaceAll((miner, part) -> closed.add(miner) ? Math.min(part, receivedSinceFork(miner)) : part);
    }

    private long receivedSinceFork(String miner) {
        Set<String> party = destinations.partyOf(miner);
        long before = party.stream()
                .mapToLong(
                        member -> receivedBeforeFork.getOrDefault(member, 0L) + settledBefore.getOrDefault(member, 0L))
                .sum();
        return Math.max(0, destinations.received(party) - before);
    }

    Bounds earned(String miner) {
        return new Bounds(0, kept.getOrDefault(miner, 0L));
    }
}

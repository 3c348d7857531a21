package io.otedama.simulation.oracle;

import java.util.HashMap;
import java.util.Map;

/**
 * The mature blocks that one reorganisation has removed. As {@code docs/payouts.md} says, miners keep what was paid of
 * them before the loss was dealt with, and are not paid the rest.
 */
final class Loss {
    private final ObservedChain chain;
    private final Map<String, Long> receivedBeforeFork = new HashMap<>();

    /** The most that each miner can keep. */
    private final Map<String, Long> kept = new HashMap<>();

    private boolean isClosed;

    Loss(ObservedChain chain) {
        this.chain = chain;
    }

    /** Adds a miner's part of a lost block. Call this before the new branch has confirmed any transaction. */
    void add(String miner, long part) {
        receivedBeforeFork.computeIfAbsent(miner, chain::received);
        kept.merge(miner, part, Long::sum);
    }

    /** Limits what miners keep to what the new branch has paid them so far. */
    void close() {
        if (!isClosed) {
            isClosed = true;
            kept.replaceAll((miner, part) ->
                    Math.min(part, Math.max(0, chain.received(miner) - receivedBeforeFork.get(miner))));
        }
    }

    Bounds earned(String miner) {
        return new Bounds(0, kept.getOrDefault(miner, 0L));
    }
}

package io.otedama.region;

import io.otedama.accounting.Accounting;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Rejects a well-formed batch that the ledger could not hold. Not thread-safe. */
final class BatchLimits {
    /** Half of what a balance can hold. An overflow would stop the pool again at every replay. */
    private static final double MAX_TOTAL = 0x1p62;

    /** A batch may use this part of what is left, so that a faulty server leaves room for the others. */
    private static final double MAX_FRACTION = 0.25;

    private final Set<String> chains = new HashSet<>(Set.of(""));
    private double total;

    BatchLimits(MainLedger ledger) {
        ledger.pipeline().merged().forEach(coin -> chains.add(coin.chain()));
        total = ledger.coins().stream()
                .mapToDouble(coin -> coin.gate().ask(BatchLimits::creditedBy))
                .sum();
    }

    private static double creditedBy(Accounting ledger) {
        return (double) Math.max(0, -ledger.schemes().balance())
                + ledger.schemes().unsettled()
                + ledger.blocks().list().stream()
                        .mapToDouble(block -> (double) block.coinbaseValue())
                        .sum();
    }

    /** @throws RejectedMessageException if the entries must not be booked */
    void admit(String server, List<BatchEntry> entries) {
        double value = 0;
        for (BatchEntry entry : entries) {
            if (entry instanceof BatchEntry.Share share) {
                value += share.value();
            } else if (entry instanceof BatchEntry.Block block) {
                if (!chains.contains(block.chain())) {
                    throw new RejectedMessageException("a message from " + server + " has a block of " + block.chain()
                            + "; add that coin to merged");
                }
                value += (double) block.coinbaseValue();
            }
        }
        if (value > Math.max(0, MAX_TOTAL - total) * MAX_FRACTION) {
            throw new RejectedMessageException(
                    "a message from " + server + " is worth more than the ledger can hold; check that server's nodes");
        }
        total += value;
    }
}

package io.otedama.region;

import io.otedama.accounting.Accounting;
import io.otedama.pipeline.SharePipeline;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Rejects a well-formed batch that the ledger could not hold. Not thread-safe. */
final class BatchLimits {
    /** Half of what a balance can hold. An overflow would stop the pool again at every replay. */
    private static final double MAX_TOTAL = 0x1p62;

    /** A batch may use this part of what is left, so that a faulty server leaves room for the others. */
    private static final double MAX_FRACTION = 0.25;

    /** The primary chain's name in a batch. */
    private static final String PRIMARY = "";

    /** An upper bound on what each chain's ledger has credited, in base units. */
    private final Map<String, Double> totals = new HashMap<>();

    BatchLimits(MainLedger ledger) {
        SharePipeline pipeline = ledger.pipeline();
        totals.put(PRIMARY, pipeline.ask(BatchLimits::creditedBy));
        pipeline.merged().forEach(coin -> totals.put(coin.chain(), pipeline.ask(primary -> creditedBy(coin.books()))));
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
        Map<String, Double> values = new HashMap<>();
        double shares = 0;
        for (BatchEntry entry : entries) {
            if (entry instanceof BatchEntry.Share share) {
                shares += share.value();
            } else if (entry instanceof BatchEntry.Block block) {
                values.merge(block.chain(), (double) block.coinbaseValue(), Double::sum);
            }
        }
        values.merge(PRIMARY, shares, Double::sum);
        values.forEach((chain, value) -> requireRoom(server, chain, value));
        values.forEach((chain, value) -> totals.merge(chain, value, Double::sum));
    }

    private void requireRoom(String server, String chain, double value) {
        Double total = totals.get(chain);
        if (total == null) {
            throw new RejectedMessageException(
                    "a message from " + server + " has a block of " + chain + "; add that coin to merged");
        }
        if (value > Math.max(0, MAX_TOTAL - total) * MAX_FRACTION) {
            throw new RejectedMessageException(
                    "a message from " + server + " is worth more than the ledger can hold; check that server's nodes");
        }
    }
}

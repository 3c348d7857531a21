package io.otedama.payment;

import java.util.Map;

/**
 * When a wallet pays next, and whom.
 *
 * @param atMillis when the next run is due, milliseconds since 1970; 0 when runs are made on request only
 * @param threshold what an account must be owed to be paid, base units; never less than an output may carry
 * @param thresholds the same of single accounts, by the one spelling of their address
 */
public record NextPayout(PayoutStatus.State state, long atMillis, long threshold, Map<String, Long> thresholds) {
    public NextPayout {
        thresholds = Map.copyOf(thresholds);
    }

    public long thresholdOf(String account) {
        return thresholds.getOrDefault(account, threshold);
    }
}

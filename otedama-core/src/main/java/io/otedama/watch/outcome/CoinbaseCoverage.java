package io.otedama.watch.outcome;

import io.otedama.accounting.CoinbaseClaims;
import io.otedama.watch.outcome.LedgerReading.Balance;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Works out what coinbases will leave unpaid, from the outputs of the one that miners are working on. Not thread-safe.
 *
 * <p>An account's work is covered if that coinbase has an output for it. Balances are paid from the pool's own output,
 * so they are covered if every claimant has room and that output is large enough.
 */
final class CoinbaseCoverage {
    /** The accounts that had a claim at the previous reading. Others may be newer than the job. */
    private Set<String> earlierClaimants = Set.of();

    /**
     * Returns the base units that no coinbase is set to pay, by account. Amounts too small for an output are left out.
     *
     * @param work the value of each account's unpaid work
     * @param poolOutput what the coinbase pays to the pool
     */
    Map<String, Long> uncovered(LedgerReading reading, Map<String, Long> work, long poolOutput) {
        Map<String, Long> carried = new HashMap<>();
        reading.coinbase().forEach(output -> carried.put(output.address(), output.carried()));

        Map<String, Long> claims = new HashMap<>(work);
        Map<String, Long> debts = new HashMap<>();
        // Coinbases pay no balances during a pause, which health reports by itself.
        List<Balance> balances = reading.isPaused() ? List.of() : reading.balances();
        for (Balance balance : balances) {
            claims.merge(balance.name(), balance.payable(), Long::sum);
            long notCarried = Math.max(0, balance.payable() - carried.getOrDefault(balance.name(), 0L));
            debts.put(balance.name(), notCarried + balance.immature());
        }
        claims.values().removeIf(CoinbaseCoverage::isTooSmall);
        Set<String> leftOut = new HashSet<>(claims.keySet());
        leftOut.removeAll(carried.keySet());
        leftOut.retainAll(earlierClaimants);
        earlierClaimants = claims.keySet();

        // Immature balances become payable one block at a time, and meanwhile the pool finds about as many new blocks.
        boolean canPayDebts = Finding.total(debts) / (1 + reading.immatureBlocks()) <= poolOutput;
        Map<String, Long> uncovered = new HashMap<>(debts);
        if (canPayDebts) {
            uncovered.keySet().retainAll(leftOut);
        }
        leftOut.forEach(account -> uncovered.merge(account, work.getOrDefault(account, 0L), Long::sum));
        uncovered.values().removeIf(CoinbaseCoverage::isTooSmall);
        return uncovered;
    }

    private static boolean isTooSmall(long amount) {
        return amount < CoinbaseClaims.MIN_OUTPUT;
    }
}

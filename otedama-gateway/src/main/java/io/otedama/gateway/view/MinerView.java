package io.otedama.gateway.view;

import io.otedama.metrics.HashrateSnapshot;
import io.otedama.spi.StoredAccount;
import org.jspecify.annotations.Nullable;

/**
 * An account with the totals of its workers, as the API returns it.
 *
 * @param connected the number of connected workers
 * @param balance null if the pool has no query store
 */
public record MinerView(
        String account,
        int workers,
        int connected,
        HashrateSnapshot hashrate,
        long acceptedShares,
        long rejectedShares,
        @Nullable Long lastShareAt,
        @Nullable Balance balance) {
    /** An account's balances in base units. */
    public record Balance(long immature, long payable, long paying, long paid) {
        /**
         * Returns the account's balances; all zero if {@code account} is null because the store does not know it yet.
         */
        public static Balance of(@Nullable StoredAccount account) {
            return account == null
                    ? new Balance(0, 0, 0, 0)
                    : new Balance(account.immature(), account.payable(), account.paying(), account.paidOut());
        }
    }

    /** One row of the account list. */
    public record Row(
            String account,
            int workers,
            int connected,
            double hashrate,
            long acceptedShares,
            long rejectedShares,
            @Nullable Long lastShareAt) {}
}

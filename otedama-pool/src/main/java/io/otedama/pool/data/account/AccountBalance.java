package io.otedama.pool.data.account;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.otedama.OfflineLedger;
import io.otedama.OfflineLedger.Balance;
import io.otedama.account.RegisteredAccount;

/**
 * An account with its balances in one coin, in base units, as in the list of {@code ledger show}.
 *
 * @param payable includes pending payments
 * @param paid includes {@code settled}
 * @param transferred what a named account has passed on to the accounts of its payout addresses
 * @param settled the total that the application has settled in its own ledger
 */
record AccountBalance(
        @JsonUnwrapped AccountJson account, long immature, long payable, long paid, long transferred, long settled) {
    static AccountBalance of(RegisteredAccount account, OfflineLedger ledger, long nowMillis) {
        Balance balance = ledger.booked(account.name()).orElseGet(() -> new Balance(account.name(), true, 0, 0, 0, 0));
        return new AccountBalance(
                AccountJson.of(account, nowMillis),
                balance.immature(),
                Math.addExact(balance.payable(), balance.paying()),
                balance.paid(),
                ledger.transferred(account.name()),
                ledger.settled(account.name()));
    }
}

package io.otedama.pool.data.account;

import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.account.Schedule;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An account as {@code --json} prints it, with the fields of the HTTP API.
 *
 * @param address whether the account's name is an address
 * @param watcher whether it has a watcher link
 * @param addressChanges the changes that still delay payouts, by ticker
 */
record AccountJson(
        String name,
        long version,
        boolean address,
        @Nullable Integer feeBasisPoints,
        Schedule schedule,
        boolean held,
        boolean closed,
        boolean watcher,
        Map<String, Payout> payouts,
        Map<String, Change> addressChanges) {

    /** @param effectiveAt epoch milliseconds */
    record Change(List<Payout.Part> previous, long effectiveAt, boolean reversible) {}

    static AccountJson of(RegisteredAccount account, long nowMillis) {
        Account settings = account.settings();
        Map<String, Change> changes = new TreeMap<>();
        account.pendingChanges(nowMillis)
                .forEach((ticker, change) -> changes.put(
                        ticker, new Change(change.previous(), change.effectiveMillis(), change.reversible())));
        return new AccountJson(
                settings.name(),
                settings.version(),
                account.isAddress(),
                settings.feeBasisPoints(),
                settings.schedule(),
                settings.held(),
                settings.closed(),
                !account.watcherHash().isEmpty(),
                new TreeMap<>(settings.payouts()),
                changes);
    }
}

package io.otedama.gateway.view;

import io.otedama.account.RegisteredAccount;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * The changes of payout addresses that are still delayed, one for each account and coin.
 *
 * @param items at most {@value #MAX_ITEMS}: owners' requests first, then those that take effect soonest
 */
public record AddressChangesView(int total, List<Item> items) {
    private static final int MAX_ITEMS = 20;

    private static final Comparator<Item> MOST_URGENT_FIRST = Comparator.comparing((Item item) -> !item.byOwner)
            .thenComparingLong(Item::effectiveAt)
            .thenComparing(Item::account)
            .thenComparing(Item::ticker);

    /** @param byOwner whether it was requested with the owner's link, so that the operator can approve it */
    public record Item(String account, String ticker, long effectiveAt, boolean byOwner) {}

    /** Takes one pass over the accounts, and reads neither balances nor workers. */
    public static AddressChangesView of(Collection<RegisteredAccount> accounts, long nowMillis) {
        List<Item> pending = new ArrayList<>();
        for (RegisteredAccount account : accounts) {
            if (!account.addressChanges().isEmpty()) {
                account.pendingChanges(nowMillis)
                        .forEach((ticker, change) -> pending.add(new Item(
                                account.name(),
                                ticker,
                                change.effectiveMillis(),
                                account.owner().requests().containsKey(ticker))));
            }
        }
        return new AddressChangesView(
                pending.size(),
                pending.stream().sorted(MOST_URGENT_FIRST).limit(MAX_ITEMS).toList());
    }
}

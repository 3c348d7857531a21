package io.otedama.payment;

import io.otedama.internal.Plurals;
import io.otedama.internal.RecentMap;
import io.otedama.payment.PayoutPlan.Transfer;
import io.otedama.spi.Wallet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Withholds transfers to addresses of the pool's own wallet, which would count as paid although the coins stay there. This
 * is checked before each transfer, because accounts can be changed while the wallet is unreachable, and the wallet can be
 * replaced later. Confined to the payment thread, except for {@link #isAnyWithheld}.
 */
final class OwnAddresses {
    private static final int MAX_CACHED = 250_000;
    private static final int MAX_NAMED = 5;

    private final Wallet wallet;
    private final Map<String, Boolean> isOwn = RecentMap.byAge(MAX_CACHED);

    /** One such address of each account whose transfer is withheld. */
    private volatile Map<String, String> withheld = Map.of();

    OwnAddresses(Wallet wallet) {
        this.wallet = wallet;
    }

    /** Returns those of all due transfers that may be made, and remembers the others. */
    List<Transfer> allowed(List<Transfer> due) {
        Map<String, String> found = new TreeMap<>();
        for (Transfer transfer : due) {
            transfer.amounts().keySet().stream()
                    .filter(address -> isOwn.computeIfAbsent(address, wallet::recognisesAddress))
                    .findFirst()
                    .ifPresent(address -> found.put(transfer.account(), address));
        }

        withheld = found;
        return due.stream()
                .filter(transfer -> !found.containsKey(transfer.account()))
                .toList();
    }

    boolean isAnyWithheld() {
        return !withheld.isEmpty();
    }

    /** Describes the withheld transfers; empty if there are none. */
    String describe() {
        Map<String, String> accounts = withheld;
        return accounts.isEmpty()
                ? ""
                : Plurals.count(accounts.size(), "account is", "accounts are")
                        + " skipped because a payout address belongs to the pool's wallet: "
                        + accounts.entrySet().stream()
                                .limit(MAX_NAMED)
                                .map(account -> account.getKey() + " (" + account.getValue() + ")")
                                .collect(Collectors.joining(", "));
    }
}

package io.otedama.payment;

import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Customers;
import io.otedama.accounting.FormerAddresses;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.internal.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A named account that has changed its payout addresses in one coin.
 *
 * @param former its earlier addresses by script, latest first. It may still have some of them
 * @param current the addresses in effect, by script
 * @param isPending whether a further change is in its delay, and may be the one that undoes a thief's
 */
record ChangedAccount(
        String name, Map<String, String> former, Map<String, String> current, long changedMillis, boolean isPending) {
    private static final int REFERENCE_BYTES = 6;

    /** Returns them with the latest change first. */
    static List<ChangedAccount> all(Customers customers, Network network, long nowMillis) {
        String ticker = network.rules().ticker();
        List<ChangedAccount> all = new ArrayList<>();
        for (RegisteredAccount account : customers.withFormerAddresses()) {
            List<FormerAddresses.Entry> entries =
                    new ArrayList<>(customers.formerAddresses().of(account));
            entries.removeIf(entry -> !entry.ticker().equalsIgnoreCase(ticker));
            Collections.reverse(entries);
            Map<String, String> former = byScript(entries.stream().map(FormerAddresses.Entry::address), network);
            Map<String, String> current = byScript(
                    PayoutAddresses.inEffect(account, ticker, nowMillis).stream()
                            .map(Payout.Part::address),
                    network);
            boolean hadOneAddress = former.size() == 1 && former.keySet().equals(current.keySet());
            if (!former.isEmpty() && !hadOneAddress) {
                all.add(new ChangedAccount(
                        account.name(),
                        former,
                        current,
                        entries.get(0).replacedMillis(),
                        account.pendingChange(ticker, nowMillis).isPresent()));
            }
        }
        all.sort(Comparator.comparingLong(ChangedAccount::changedMillis)
                .reversed()
                .thenComparing(ChangedAccount::name));
        return all;
    }

    private static Map<String, String> byScript(Stream<String> addresses, Network network) {
        Map<String, String> byScript = new LinkedHashMap<>();
        addresses.forEach(address -> byScript.putIfAbsent(PayoutAddresses.script(address, network), address));
        return byScript;
    }

    /** Returns the former and current addresses, by script. */
    Map<String, String> addresses() {
        Map<String, String> all = new HashMap<>(former);
        all.putAll(current);
        return all;
    }

    /** Returns how the references of all moves for the latest change begin. */
    String referencePrefix() {
        byte[] digest = Sha256.of((name + " " + changedMillis).getBytes(StandardCharsets.UTF_8));
        return "move-" + Hex.encode(digest, 0, REFERENCE_BYTES) + "-";
    }

    String describe() {
        return describe(former.keySet().stream()
                .sorted(Comparator.comparing(current::containsKey))
                .limit(1)
                .toList());
    }

    /** Describes the change from some of the former addresses. */
    String describe(Collection<String> scripts) {
        return "account " + name + " changed its payout address from "
                + scripts.stream().map(former::get).collect(Collectors.joining(" and ")) + " to "
                + (current.isEmpty() ? "none" : String.join(" and ", current.values()));
    }
}

package io.otedama.accounting;

import io.otedama.account.AddressChange;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The payout addresses that named accounts had before their changes, at which a signer may still hold their allowances. Only
 * the ledger's thread changes them, but any thread may read them.
 */
public final class FormerAddresses {
    /** The latest are kept, over all coins. */
    static final int MAX_PER_ACCOUNT = 200;

    /**
     * An address that was in effect before a change. The account may still have it, or have it again.
     *
     * @param replacedMillis when that change was to take effect
     */
    public record Entry(String ticker, String address, long replacedMillis) {}

    private final Map<String, List<Entry>> byAccount = new ConcurrentSkipListMap<>();

    FormerAddresses() {}

    /** Keeps what a version knows, before the next one replaces it. */
    void beforeReplacing(@Nullable RegisteredAccount replaced) {
        if (replaced != null && !replaced.addressChanges().isEmpty()) {
            byAccount.put(replaced.name(), of(replaced));
        }
    }

    Set<String> accounts() {
        return byAccount.keySet();
    }

    /** Returns an account's entries, oldest first. */
    public List<Entry> of(RegisteredAccount account) {
        List<Entry> entries = new ArrayList<>(byAccount.getOrDefault(account.name(), List.of()));
        new TreeMap<>(account.addressChanges()).forEach((ticker, change) -> {
            add(entries, ticker, change.previous(), change);
            if (!change.reversible()) { // A change that is repeated after a restore may have been in effect already.
                add(entries, ticker, account.settings().payout(ticker).payTo(), change);
            }
        });
        return List.copyOf(entries.subList(Math.max(0, entries.size() - MAX_PER_ACCOUNT), entries.size()));
    }

    private static void add(List<Entry> entries, String ticker, List<Payout.Part> parts, AddressChange change) {
        for (Payout.Part part : parts) {
            entries.removeIf(entry -> entry.ticker.equals(ticker) && entry.address.equals(part.address()));
            entries.add(new Entry(ticker, part.address(), change.effectiveMillis()));
        }
    }

    void write(StateWriter out) {
        out.putAll(
                byAccount,
                (name, entries) -> out.putText(name)
                        .putAll(
                                entries,
                                entry -> out.putText(entry.ticker)
                                        .putText(entry.address)
                                        .putLong(entry.replacedMillis)));
    }

    void read(StateReader in) {
        byAccount.putAll(in.getMap(
                in::getText, () -> in.getList(() -> new Entry(in.getText(), in.getText(), in.getLong()))));
    }
}

package io.otedama.spi;

import io.otedama.annotation.Internal;
import java.util.HashMap;
import java.util.Map;

/** Adds up the entries of one event as {@link StoredEntry#plus} does, without a copy for each. Not thread-safe. */
@Internal
public final class EntrySum {
    private final Map<String, Long> amounts = new HashMap<>();
    private final Map<String, Long> fees = new HashMap<>();

    public EntrySum() {}

    public EntrySum add(StoredEntry entry) {
        entry.amounts().forEach((account, amount) -> {
            Long fee = entry.fees().get(account);
            if (fee == null) {
                fees.remove(account);
            } else if (fees.containsKey(account) || !amounts.containsKey(account)) {
                fees.merge(account, fee, Math::addExact);
            }
            amounts.merge(account, amount, Math::addExact);
        });
        return this;
    }

    /** Returns the number of accounts that have a line. */
    public int size() {
        return amounts.size();
    }

    public StoredEntry toEntry(EntryEvent event) {
        return new StoredEntry(event, amounts, fees);
    }
}

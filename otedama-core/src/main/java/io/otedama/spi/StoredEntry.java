package io.otedama.spi;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One event and the statement lines that it causes.
 *
 * @param event what happened, and when
 * @param amounts signed base units by account name, as in {@link StatementLine#amount()}
 * @param fees the {@linkplain StatementLine#fee() fees} of those lines that have a known one
 */
public record StoredEntry(EntryEvent event, Map<String, Long> amounts, Map<String, Long> fees) {
    public StoredEntry {
        amounts = Map.copyOf(amounts);
        fees = Map.copyOf(fees);
    }

    /** Creates an entry without fees. */
    public StoredEntry(EntryEvent event, Map<String, Long> amounts) {
        this(event, amounts, Map.of());
    }

    /** Adds a later entry of the same event. A line's fee is unknown if that of either part is. */
    public StoredEntry plus(StoredEntry later) {
        return new EntrySum().add(this).add(later).toEntry(event);
    }

    /** Returns an account's line, without the parts of a transfer; empty if the event does not affect it. */
    public Optional<StatementLine> lineOf(String account) {
        return Optional.ofNullable(amounts.get(account))
                .map(amount -> new StatementLine(event, amount, List.of(), fees.get(account)));
    }
}

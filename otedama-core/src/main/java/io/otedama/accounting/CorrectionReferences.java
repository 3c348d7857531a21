package io.otedama.accounting;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.RecentMap;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The references of the most recent corrections and withdrawals, so that a repeated request moves nothing. Not thread-safe. */
public final class CorrectionReferences {
    /** The oldest references are forgotten beyond this number. */
    public static final int MAX_REFERENCES = 250_000;

    /**
     * The correction or withdrawal that first used a reference.
     *
     * @param from the number of the debited account
     * @param to the number of the credited account; that of the debited one for a withdrawal
     * @param sequence the sequence of its journal record
     */
    public record Use(int from, int to, long amount, long sequence) {
        static Use ofWithdrawal(int account, long amount, long sequence) {
            return new Use(account, account, amount, sequence);
        }

        /** Returns the error for another request with the same reference. */
        public ConfigurationException conflict(AccountTable accounts, LongFunction<String> coins) {
            return new ConfigurationException(
                    "reference",
                    "was already used to " + (from == to ? "withdraw " : "move ") + coins.apply(amount) + " from "
                            + accounts.name(from) + (from == to ? "" : " to " + accounts.name(to)),
                    "Give each correction, deposit and withdrawal a reference of its own");
        }
    }

    private final Map<String, Use> byReference = RecentMap.byAge(MAX_REFERENCES);

    CorrectionReferences() {}

    /** Returns null if the reference is unused or empty. */
    public @Nullable Use find(String reference) {
        return byReference.get(reference);
    }

    void add(String reference, Use use) {
        if (!reference.isEmpty()) {
            byReference.put(reference, use);
        }
    }

    void write(StateWriter out) {
        out.putAll(
                byReference,
                (reference, use) -> out.putText(reference)
                        .putInt(use.from)
                        .putInt(use.to)
                        .putLong(use.amount)
                        .putLong(use.sequence));
    }

    void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            byReference.put(in.getText(), new Use(in.getInt(), in.getInt(), in.getLong(), in.getLong()));
        }
    }
}

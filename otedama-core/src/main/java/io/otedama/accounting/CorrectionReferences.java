package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.RecentMap;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.FundsRecord;
import java.util.LinkedHashMap;
import java.util.List;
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

    /**
     * A block that the operator may have to credit.
     *
     * @param amount the most that miners may be owed of it, in base units; 0 if that is unknown
     * @param epochMillis when it was journaled
     */
    public record UncreditedBlock(Hash256 hash, String cause, long amount, long epochMillis) {}

    /** By the reference that each awaits. */
    private final Map<String, UncreditedBlock> uncredited = new LinkedHashMap<>();

    CorrectionReferences() {}

    /** Returns null if the reference is unused or empty. */
    public @Nullable Use find(String reference) {
        return byReference.get(reference);
    }

    void add(String reference, Use use) {
        if (!reference.isEmpty()) {
            byReference.put(reference, use);
            uncredited.remove(reference);
        }
    }

    void onUncredited(FundsRecord record) {
        if (find(record.reference()) == null) {
            long amount = record.amounts().values().stream().reduce(0L, Math::addExact);
            uncredited.put(
                    record.reference(),
                    new UncreditedBlock(record.block(), record.reason(), amount, record.epochMillis()));
        }
    }

    /** Returns the blocks that were journaled as uncredited for this cause, and whose references are still unused. */
    public List<UncreditedBlock> uncreditedBlocks(String cause) {
        return uncredited.values().stream()
                .filter(block -> block.cause.equals(cause))
                .toList();
    }

    void writeUncredited(StateWriter out) {
        out.putAll(
                uncredited,
                (reference, block) -> out.putText(reference)
                        .putHash(block.hash)
                        .putText(block.cause)
                        .putLong(block.amount)
                        .putLong(block.epochMillis));
    }

    void readUncredited(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            uncredited.put(in.getText(), new UncreditedBlock(in.getHash(), in.getText(), in.getLong(), in.getLong()));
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

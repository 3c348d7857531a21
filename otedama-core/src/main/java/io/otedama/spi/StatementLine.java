package io.otedama.spi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One line of an account {@link Statement}.
 *
 * @param event what happened, and when
 * @param amount signed base units; for {@link EntryKind#ORPHAN}, the change of the immature balance
 * @param parts for {@link EntryKind#TRANSFER}, where the amount went, ordered by address; otherwise empty
 * @param fee what the pool withheld from a miner's {@linkplain EntryKind#isEarning earning}, in base units, so that the
 *     gross amount is {@code amount + fee}; null if that is unknown, and for other lines
 */
public record StatementLine(
        EntryEvent event,
        long amount,
        List<Part> parts,
        @Nullable Long fee) {
    /**
     * What one payout address received of a transfer, in base units.
     *
     * @param address the payout address
     * @param amount greater than 0
     * @param prepaid how much of it a payment from before a restore had already paid
     * @param returned how much of it a correction moved back before it was paid
     * @param paymentId the payment that includes it; 0 if none does
     * @param txid that payment's current transaction; empty if there is none
     */
    public record Part(String address, long amount, long prepaid, long returned, long paymentId, String txid) {}

    /** Copies the list. */
    public StatementLine {
        parts = List.copyOf(parts);
    }

    /** Creates a line without a fee. */
    public StatementLine(EntryEvent event, long amount, List<Part> parts) {
        this(event, amount, parts, null);
    }

    /** Creates a line without parts. */
    public StatementLine(EntryEvent event, long amount) {
        this(event, amount, List.of());
    }

    /** Returns the amount by which the line changes the unpaid balance, in base units. */
    public long change() {
        return event.kind() == EntryKind.ORPHAN ? 0 : amount;
    }
}

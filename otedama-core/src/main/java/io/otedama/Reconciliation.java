package io.otedama;

import io.otedama.annotation.Internal;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The sheet that reconciles a restored ledger with what happened in the period that it lacks: what each account had, was
 * paid, and is proposed. Amounts are in base units, and times in epoch milliseconds. Immutable.
 *
 * @param id identifies these amounts, and approves them; empty while the sheet waits or has problems
 * @param restore identifies the restore and the sheet's number. {@link Edits} carry it
 * @param number 1 for a restore's first sheet. Income or a payment that appears after an approval opens another
 * @param fromMillis the start of the period that the ledger lacks
 * @param toMillis its end: the first start after the restore
 * @param waitsFor what must happen before the amounts are complete, as sentences
 * @param operations the names of the operations that those sentences ask for, such as {@code PAYOUT_CANCEL}
 * @param problems the cells that the operator must fill or correct, as sentences
 * @param notes what the operator should know before approving, as sentences
 * @param income the lost income that this sheet divides
 * @param transactions the wallet's transactions that the journal lacks, oldest first
 * @param addresses the paid addresses whose money the pool cannot attribute by itself, and those that an edit attributes
 * @param rows the accounts, by name, and then the pool's own. Their parts add up to the income
 * @param wallet null if the coin has no wallet, or it cannot be compared yet
 * @param edits the edits that this sheet includes
 */
@Internal
public record Reconciliation(
        String id,
        String restore,
        int number,
        long fromMillis,
        long toMillis,
        List<String> waitsFor,
        List<String> operations,
        List<String> problems,
        List<String> notes,
        List<Income> income,
        List<Transaction> transactions,
        List<PaidAddress> addresses,
        List<Row> rows,
        @Nullable WalletBalance wallet,
        Edits edits) {
    public Reconciliation {
        waitsFor = List.copyOf(waitsFor);
        operations = List.copyOf(Objects.requireNonNullElse(operations, List.of())); // An older pool sends none.
        problems = List.copyOf(problems);
        notes = List.copyOf(notes);
        income = List.copyOf(income);
        transactions = List.copyOf(transactions);
        addresses = List.copyOf(addresses);
        rows = List.copyOf(rows);
    }

    /**
     * A block reward or an upstream payment that the wallet received and no account was credited with.
     *
     * @param reference the reward's block hash, or the upstream payment's transaction id
     */
    @Internal
    public record Income(String reference, boolean upstream, int height, long amount) {}

    /** How a wallet transaction is booked. */
    @Internal
    public enum Kind {
        /** It paid miners, whose balances are debited. */
        PAYMENT,
        /** The operator took the pool's own money. The amount and the fee are debited from one of the pool's accounts. */
        WITHDRAWAL,
        /** It moved coins within the wallet. Only its fee is debited, from one of the pool's accounts. */
        TRANSFER,
        /** No balance changes, for example because the backup has already booked it as a withdrawal. */
        IGNORE,

        /** It was made after the restore. The sheet leaves it alone, and it is booked like any other transaction afterwards. */
        LATER
    }

    /**
     * A wallet transaction that the journal lacks.
     *
     * @param amount what it sent, without the fee; 0 if the wallet does not know that
     * @param kind null until the operator has chosen one
     * @param account the pool's account that bears a withdrawal or a transfer; otherwise empty
     * @param reason why it has this kind
     */
    @Internal
    public record Transaction(
            String txid,
            long epochMillis,
            long amount,
            long fee,
            @Nullable Kind kind,
            String account,
            String reason) {}

    /**
     * An address that the lost payments paid.
     *
     * @param received the total of those payments, without their fees
     * @param candidates the accounts whose money it may have been
     */
    @Internal
    public record PaidAddress(String address, long received, List<String> candidates) {
        public PaidAddress {
            candidates = List.copyOf(candidates);
        }
    }

    /**
     * One account. A named account's row includes its payout addresses. What it has earned since the restore is not
     * part of any amount here.
     *
     * @param restored what the ledger owes it from before the restore, including blocks and regional work that have
     *     been credited since
     * @param paid what it has been paid since the backup, including its part of the transaction fees
     * @param correction the operator's correction, at the expense of {@code pool:fee}
     * @param proposed its part of the lost income as the pool proposes it
     * @param part its part of the lost income: the operator's amount, or else the proposal
     * @param balance {@code restored - paid + correction + part}
     * @param earlierExcess what the restore's earlier sheets found it paid beyond its restored balance
     */
    @Internal
    public record Row(
            String account,
            long restored,
            long paid,
            long correction,
            long proposed,
            long part,
            long balance,
            long earlierExcess) {}

    /**
     * The comparison of the ledger after the approval with the wallet. New mining changes both.
     *
     * @param funds what the wallet and the declared cold storage hold
     * @param difference how much more that is than the ledger will account for; negative if it is less
     */
    @Internal
    public record WalletBalance(long funds, long difference) {}

    /**
     * What the operator knows and the pool does not. An address may be in any valid spelling.
     *
     * @param restore {@link Reconciliation#restore} of the sheet that was edited; may be empty only if nothing is edited
     */
    @Internal
    public record Edits(
            String restore,
            List<AccountEdit> accounts,
            List<TransactionEdit> transactions,
            List<Attribution> addresses,
            List<ManualPayment> payments) {
        public static final Edits NONE = new Edits("", List.of(), List.of(), List.of(), List.of());

        public Edits {
            accounts = List.copyOf(accounts);
            transactions = List.copyOf(transactions);
            addresses = List.copyOf(addresses);
            payments = List.copyOf(payments);
        }
    }

    /**
     * Changes an account's row, or adds one.
     *
     * @param correction repeats the corrections that the backup lacks; negative for a debit, and 0 for none
     * @param part replaces its proposed part; null to keep that. The parts of all rows must still add up to the income
     */
    @Internal
    public record AccountEdit(
            String account, long correction, @Nullable Long part) {}

    /**
     * Chooses how a wallet transaction is booked.
     *
     * @param account the pool's account that bears a withdrawal or a transfer; empty for {@code pool:fee}
     */
    @Internal
    public record TransactionEdit(String txid, Kind kind, String account) {}

    /**
     * Says whose money an address received. An address may have one for each account.
     *
     * @param account a named account, or the address itself
     * @param amount the account's part of {@link PaidAddress#received}; null for all that the others leave
     */
    @Internal
    public record Attribution(
            String address, String account, @Nullable Long amount) {}

    /**
     * Adds what one account received from another wallet, or from a transaction whose payees the wallet does not know.
     */
    @Internal
    public record ManualPayment(String txid, String account, long amount) {}
}

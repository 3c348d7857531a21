package io.otedama.accounting;

import io.otedama.account.RegisteredAccount;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.SettlementRecord;
import io.otedama.spi.TransferRecord;
import java.util.Map;
import java.util.TreeMap;

/**
 * Applies the two ways in which money leaves a named account: a transfer to the accounts of its payout addresses, and a
 * settlement in the application's own ledger. Not thread-safe.
 */
public final class Transfers {
    /**
     * What has left a named account so far, in base units.
     *
     * @param lastTransferMillis the time of the latest transfer; 0 if there was none
     */
    public record Totals(long transferred, long settled, long lastTransferMillis) {
        static final Totals NONE = new Totals(0, 0, 0);
    }

    private final AccountTable accounts;
    private final Ledger ledger;
    private final Customers customers;
    private final Map<Integer, Totals> totals = new TreeMap<>();

    private final UnpaidTransfers unpaid = new UnpaidTransfers();
    private boolean isSuspended;

    Transfers(AccountTable accounts, Ledger ledger, Customers customers) {
        this.accounts = accounts;
        this.ledger = ledger;
        this.customers = customers;
    }

    /** Returns false, and changes nothing, if the account has changed or its balance is too small. */
    boolean onTransfer(TransferRecord transfer) {
        long sum = transfer.total();
        int source = accounts.find(transfer.account());
        if (!isCurrent(transfer.account(), transfer.version()) || sum > ledger.balance(source, Bucket.PAYABLE)) {
            return false;
        }
        ledger.post(source, Bucket.PAYABLE, -sum);
        transfer.amounts().forEach((name, amount) -> {
            int address = ledger.owner(accounts.acquire(name));
            ledger.post(address, Bucket.PAYABLE, amount);
            unpaid.add(address, source, amount);
        });
        Totals before = totals(source);
        totals.put(source, new Totals(Math.addExact(before.transferred, sum), before.settled, transfer.payoutMillis()));
        return true;
    }

    /**
     * Notes that a correction returns an unpaid transfer, which then no longer counts for the schedule. Returns false,
     * and changes nothing, if a payment has taken the money first.
     */
    boolean onReturn(int address, int source, long amount) {
        if (amount > unpaid.amount(address, source)) {
            return false;
        }
        unpaid.remove(address, source, amount);
        Totals before = totals(source);
        totals.put(source, new Totals(before.transferred - amount, before.settled, 0));
        return true;
    }

    /** Returns false, and changes nothing, if the account has changed or its balance is too small. */
    boolean onSettlement(SettlementRecord settlement) {
        if (!isCurrent(settlement.account(), settlement.version())) {
            return false;
        }
        int account = accounts.find(settlement.account());
        Totals before = totals(account);
        long amount = settlement.total() - before.settled;
        if (amount > ledger.balance(account, Bucket.PAYABLE)) {
            return false;
        }
        if (amount > 0) {
            ledger.move(account, Bucket.PAYABLE, Bucket.PAID, amount);
            totals.put(account, new Totals(before.transferred, settlement.total(), before.lastTransferMillis));
        }
        return true;
    }

    private boolean isCurrent(String name, long version) {
        RegisteredAccount account = customers.find(name);
        return account != null && !account.isAddress() && account.version() == version;
    }

    void onNote(PaymentNoteRecord note) {
        if (note.kind() == PaymentNoteRecord.Kind.RESTORED) {
            isSuspended = hasNamedAccounts();
        } else if (note.kind() == PaymentNoteRecord.Kind.TRANSFERS_RESUMED) {
            isSuspended = false;
        }
    }

    /**
     * Returns whether transfers wait for the operator after a restore. The backup may list an address that was since
     * replaced.
     */
    public boolean isSuspended(RestoreStatus restore) {
        return isSuspended || (restore.needsNote() && hasNamedAccounts());
    }

    public boolean hasNamedAccounts() {
        return customers.all().stream().anyMatch(account -> !account.isAddress());
    }

    /** Returns whether any named account has been paid through its addresses. */
    public boolean hasTransferred() {
        return totals.values().stream().anyMatch(sums -> sums.transferred > 0);
    }

    public UnpaidTransfers unpaid() {
        return unpaid;
    }

    /** Returns whether this account number belongs to a registered name. */
    boolean isNamed(int account) {
        return customers.isRegisteredName(accounts.name(account));
    }

    public Totals totals(int account) {
        return totals.getOrDefault(account, Totals.NONE);
    }

    void write(StateWriter out) {
        out.putBoolean(isSuspended);
        out.putAll(
                totals,
                (account, sums) -> out.putInt(account)
                        .putLong(sums.transferred)
                        .putLong(sums.settled)
                        .putLong(sums.lastTransferMillis));
        unpaid.write(out);
    }

    void read(StateReader in) {
        isSuspended = in.getBoolean();
        totals.putAll(in.getMap(in::getInt, () -> new Totals(in.getLong(), in.getLong(), in.getLong())));
        unpaid.read(in);
    }
}

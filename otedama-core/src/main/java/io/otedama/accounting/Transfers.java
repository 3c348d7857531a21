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

    private boolean isSuspended;

    Transfers(AccountTable accounts, Ledger ledger, Customers customers) {
        this.accounts = accounts;
        this.ledger = ledger;
        this.customers = customers;
    }

    /** Returns false, and changes nothing, if the account has changed or its balance is too small. */
    boolean onTransfer(TransferRecord transfer) {
        Map<String, Long> amounts = transfer.amounts();
        long sum = amounts.values().stream().reduce(0L, Math::addExact);
        int source = accounts.find(transfer.account());
        if (!isCurrent(transfer.account(), transfer.version()) || sum > ledger.balance(source, Bucket.PAYABLE)) {
            return false;
        }
        ledger.post(source, Bucket.PAYABLE, -sum);
        amounts.forEach((address, amount) -> ledger.post(accounts.acquire(address), Bucket.PAYABLE, amount));
        Totals before = totals(source);
        totals.put(source, new Totals(Math.addExact(before.transferred, sum), before.settled, transfer.epochMillis()));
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
            isSuspended = customers.size() > 0;
        } else if (note.kind() == PaymentNoteRecord.Kind.TRANSFERS_RESUMED) {
            isSuspended = false;
        }
    }

    /**
     * Returns whether transfers wait for the operator after a restore. The backup may list an address that was since
     * replaced.
     */
    public boolean isSuspended() {
        return isSuspended;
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
    }

    void read(StateReader in) {
        isSuspended = in.getBoolean();
        totals.putAll(in.getMap(in::getInt, () -> new Totals(in.getLong(), in.getLong(), in.getLong())));
    }
}

package io.otedama.accounting;

import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.OverpaymentRecord;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.SettlementRecord;
import io.otedama.spi.TransferRecord;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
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
    public record Totals(long transferred, long settled, long lastTransferMillis, SplitTotals split) {
        public static final Totals NONE = new Totals(0, 0, 0, SplitTotals.NONE);

        private Totals after(TransferRecord transfer, Account source) {
            return new Totals(
                    Math.addExact(transferred, transfer.total()),
                    settled,
                    transfer.payoutMillis(),
                    split.plus(transfer, source));
        }

        /** Returns the totals after the return of an unpaid transfer, which then no longer counts for the schedule. */
        public Totals afterReturn(String address, long amount) {
            return new Totals(transferred - amount, settled, 0, split.minus(address, amount));
        }

        /** A settlement may take returned money, which a later split must then no longer make up for. */
        private Totals withSettled(long total) {
            return new Totals(transferred, total, lastTransferMillis, SplitTotals.NONE);
        }

        private Totals withSplit(SplitTotals changed) {
            return new Totals(transferred, settled, lastTransferMillis, changed);
        }
    }

    private final AccountTable accounts;
    private final Ledger ledger;
    private final Customers customers;
    private final Map<Integer, Totals> totals = new TreeMap<>();

    /** The returned money that each lost block's reversal has taken, by named account and returning address. */
    private final Map<Hash256, Map<Integer, Map<String, Long>>> reversedReturns = new LinkedHashMap<>();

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
        Account settings =
                Objects.requireNonNull(customers.find(transfer.account())).settings();
        totals.put(source, totals(source).after(transfer, settings));
        return true;
    }

    /**
     * Forgets the split totals of the accounts that a booked payment has overpaid. Their balances covered the charges of
     * only some addresses, although the others were paid too.
     */
    void onOverpayment(OverpaymentRecord overpayment) {
        overpayment
                .amounts()
                .keySet()
                .forEach(name -> totals.computeIfPresent(
                        accounts.find(name), (account, sums) -> sums.withSplit(SplitTotals.NONE)));
    }

    /** Call after a correction has debited an account, which may have taken money that had returned. */
    void onDebit(int account) {
        totals.computeIfPresent(
                account, (key, sums) -> sums.withSplit(sums.split.limitedTo(ledger.balance(account, Bucket.PAYABLE))));
    }

    /** Like {@link #onDebit} for a reversal, which {@link #onBlockReturned} can undo. */
    void onReversal(Hash256 block, int account) {
        Map<String, Long> before = totals(account).split.returned();
        onDebit(account);
        before.forEach((address, amount) -> {
            long taken = amount - totals(account).split.returned().getOrDefault(address, 0L);
            if (taken > 0) {
                reversedReturns
                        .computeIfAbsent(block, key -> new TreeMap<>())
                        .computeIfAbsent(account, key -> new TreeMap<>())
                        .merge(address, taken, Math::addExact);
            }
        });
    }

    /** Call after a reversed block's credits are restored, so that they go to the addresses that bore the reversal. */
    void onBlockReturned(Hash256 block) {
        reversedReturns.getOrDefault(block, Map.of()).forEach((account, byAddress) -> {
            byAddress.forEach((address, amount) ->
                    totals.computeIfPresent(account, (key, sums) -> sums.withSplit(sums.split.minus(address, amount))));
            onDebit(account); // A restored pool may have offset the credit.
        });
        reversedReturns.remove(block);
    }

    /**
     * Notes that a correction returns an unpaid transfer. Returns false, and changes nothing, if a payment has taken
     * the money first.
     */
    boolean onReturn(int address, int source, long amount) {
        if (amount > unpaid.amount(address, source)) {
            return false;
        }
        unpaid.remove(address, source, amount);
        totals.put(source, totals(source).afterReturn(accounts.name(address), amount));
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
            totals.put(account, before.withSettled(settlement.total()));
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

    Customers customers() {
        return customers;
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

    /** Returns the total of all settlements, less what was withdrawn from {@link AccountTable#SETTLED}. */
    public long settledInWallet() {
        return totals.values().stream().mapToLong(Totals::settled).sum()
                - ledger.balance(AccountTable.CHAIN, Bucket.PAID);
    }

    void write(StateWriter out) {
        out.putBoolean(isSuspended);
        out.putAll(totals, (account, sums) -> {
            out.putInt(account).putLong(sums.transferred).putLong(sums.settled).putLong(sums.lastTransferMillis);
            sums.split.write(out);
        });
        unpaid.write(out);
        out.putAll(
                reversedReturns,
                (block, byAccount) -> out.putHash(block)
                        .putAll(byAccount, (account, byAddress) -> writeAmounts(out.putInt(account), byAddress)));
    }

    private static void writeAmounts(StateWriter out, Map<String, Long> byAddress) {
        out.putAll(byAddress, (address, amount) -> out.putText(address).putLong(amount));
    }

    void read(StateReader in) {
        isSuspended = in.getBoolean();
        totals.putAll(in.getMap(
                in::getInt, () -> new Totals(in.getLong(), in.getLong(), in.getLong(), SplitTotals.read(in))));
        unpaid.read(in);
        reversedReturns.putAll(in.getMap(
                in::getHash, () -> new TreeMap<>(in.getMap(in::getInt, () -> readAmounts(in)))));
    }

    private static Map<String, Long> readAmounts(StateReader in) {
        return new TreeMap<>(in.getMap(in::getText, in::getLong));
    }
}

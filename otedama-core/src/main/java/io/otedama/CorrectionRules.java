package io.otedama;

import io.otedama.CorrectionReport.Side;
import io.otedama.accounting.Accounting;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payout.PayoutBook;
import io.otedama.spi.CorrectionRecord;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Validates manual ledger corrections. A correction may never take money from a miner who can be paid. It may debit
 * only the pool's own accounts and accounts whose names are not payable addresses. Payments never debit those, so a
 * correction that is valid now is still valid when its record is applied. Use only on the ledger's thread.
 */
final class CorrectionRules {
    private final Accounting books;
    private final Network chain;

    CorrectionRules(Accounting books, Network chain) {
        this.books = books;
        this.chain = chain;
    }

    /**
     * Returns the effect that the correction would have now.
     *
     * @throws ConfigurationException if the correction is never allowed
     * @throws PoolException if the current balances do not permit it
     */
    CorrectionReport check(Correction wish) {
        if (wish.additional()) {
            TreasuryRules.requireRestoreFormat(books, "additional credits");
        }
        String target = target(wish.to());
        int from = source(wish.from(), target);
        checkPayments(from, wish.from());
        PayoutBook scheme = books.book();
        long earned = from == AccountTable.RESERVE && scheme != null ? scheme.unsettled() : 0;
        long owed = owed(from) - earned;
        long amount = wish.amount() == null ? owed : wish.amount();
        int to = books.accounts().find(target);
        long alreadyPaid =
                to < 0 || wish.additional() ? 0 : books.overpayments().alreadyPaid(to, amount);
        long returned = from == AccountTable.POOL ? alreadyPaid : 0;
        if (amount - returned > Math.max(0, owed) || amount <= 0) {
            throw new PoolException(wish.from() + " has " + Math.max(0, owed) + " base units that can be moved"
                    + (wish.amount() == null ? "" : ", not " + amount)
                    + (earned > 0 ? "; its shares have earned another " + earned + " that is not credited yet" : "")
                    + (immature(from) > 0
                            ? "; " + immature(from) + " more become available when their blocks mature"
                            : ""));
        }
        long credited = amount - alreadyPaid;
        long repaid = to < 0 ? 0 : Math.min(credited, books.carries().advance(to));
        return new CorrectionReport(
                new Side(wish.from(), owed(from), owed - amount + returned, immature(from)),
                new Side(target, owed(to), Math.addExact(owed(to), credited - repaid), immature(to)),
                amount,
                0,
                alreadyPaid);
    }

    private String target(String name) {
        int known = books.accounts().find(name);
        if (isPools(known) || (known >= 0 && name.equals(AccountTable.UNASSIGNED))) {
            return name;
        }
        String address = canonical(name);
        if (address == null) {
            throw new ConfigurationException(
                    "to",
                    name + " is not a valid address on " + chain.name(),
                    "Use an address of that chain, pool:fee or pool:reserve");
        }
        return address;
    }

    private int source(String name, String target) {
        int account = books.accounts().find(name);
        if (name.equals(target)) {
            throw new ConfigurationException("to", "is the same account as 'from'", "Choose a different account");
        }
        if (account < 0 || account == AccountTable.CHAIN) {
            throw new ConfigurationException(
                    "from", name + " is not a miner or pool account", "Copy the name from the list of balances");
        }
        String address = isPools(account) ? null : canonical(name);
        if (address != null && !address.equals(target)) { // another spelling of one address may join it
            throw new ConfigurationException(
                    "from",
                    name + " is a payable address, so its balance belongs to the miner",
                    "Use a pool account, or an account whose name is not a valid address");
        }
        return account;
    }

    private static boolean isPools(int account) {
        return account >= 0 && account < AccountTable.CHAIN;
    }

    private @Nullable String canonical(String name) {
        return Address.tryParse(name, chain).map(Address::canonical).orElse(null);
    }

    private void checkPayments(int account, String name) {
        for (Payment payment : books.payments().open()) {
            if (payment.outputs().stream().anyMatch(output -> output.account() == account)) {
                throw new PoolException("payment " + payment.id() + " to " + name
                        + " is pending: wait until it is confirmed, or cancel it first");
            }
        }
        if (account >= AccountTable.FIRST_MINER && books.ledger().balance(account, Bucket.PAYING) != 0) {
            throw new PoolException(
                    "the coinbase of an immature block pays " + name + ": wait until that block matures");
        }
    }

    /** Returns the unpaid balance as balance lists show it, including pending payments. */
    private long owed(int account) {
        return account < 0
                ? 0
                : Math.addExact(
                        books.ledger().balance(account, Bucket.PAYABLE),
                        books.ledger().balance(account, Bucket.PAYING));
    }

    private long immature(int account) {
        return account < 0 ? 0 : books.ledger().balance(account, Bucket.IMMATURE);
    }

    /** Encodes a validated correction as a journal record. */
    static CorrectionRecord record(CorrectionReport checked, Correction wish, long epochMillis) {
        String reason = wish.reason();
        String from = checked.from().account();
        String to = checked.to().account();
        ByteBuffer bytes = LittleEndian.bytes(64 + from.length() + to.length() + reason.length());
        CorrectionRecord record = new CorrectionRecord().encode(bytes, epochMillis, checked.amount(), from, to, reason);
        return wish.additional() ? record.asAdditional() : record;
    }
}

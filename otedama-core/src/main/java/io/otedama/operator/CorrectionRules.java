package io.otedama.operator;

import static io.otedama.operation.Operation.LEDGER_SHARE;

import io.otedama.Correction;
import io.otedama.CorrectionReport;
import io.otedama.CorrectionReport.Side;
import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.CorrectionReferences;
import io.otedama.accounting.PayoutPause;
import io.otedama.accounting.SafetyHold;
import io.otedama.accounting.SchemeDebts;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Validates manual ledger corrections. A correction may never take money from a miner who can be paid. It may debit
 * only the pool's own accounts, named accounts that are on hold, and unregistered accounts whose names are not payable
 * addresses. From an address it may only return an unpaid transfer, which the ledger rejects if a payment comes first, or take
 * back a credit that the pool reports as doubled. Use only on the ledger's thread.
 */
final class CorrectionRules {
    private final Accounting accounting;
    private final Network chain;
    private final CoinText coins;
    private final long nowMillis;

    CorrectionRules(Accounting accounting, Network chain, long nowMillis) {
        this.nowMillis = nowMillis;
        this.accounting = accounting;
        this.chain = chain;
        this.coins = new CoinText(chain);
    }

    /**
     * Returns the effect that the correction would have now.
     *
     * @throws ConfigurationException if the correction is never allowed
     * @throws io.otedama.error.PoolException if the current balances do not permit it
     */
    CorrectionReport check(Correction correction) {
        if (correction.additional()) {
            JournalFormat.require(accounting.tracksRestores(), "additional credits");
        }
        String target = target(correction.to(), correction.reference());
        if (correction.reference() != null) {
            JournalFormat.require(accounting.supportsAccounts(), "references of corrections");
            CorrectionReferences.Use earlier = accounting.correctionReferences().find(correction.reference());
            if (earlier != null) {
                return repeated(correction, target, earlier);
            }
        }
        int from = source(correction, target);
        if (isReturn(correction.from(), target)) {
            return checkReturn(correction, from);
        }
        checkPayments(from, correction.from());

        long earned = from == AccountTable.RESERVE ? accounting.schemes().unsettled() : 0;
        long recovered = correction.from().equals(AccountTable.UNASSIGNED)
                ? accounting.recoveredRewards().unassigned()
                : 0;
        long owed = owed(from) - earned - recovered;
        long amount = correction.amount() == null ? owed : correction.amount();
        int to = accounting.accounts().find(target);
        long alreadyPaid =
                correction.additional() ? 0 : accounting.restoreOffsets().alreadyPaid(target, amount);
        Map<Integer, Long> refunds =
                alreadyPaid == 0 ? Map.of() : accounting.restoreOffsets().refundsAfter(target, amount);
        long refunded = refunds.values().stream().reduce(0L, Math::addExact);
        long returned = from == AccountTable.POOL ? alreadyPaid - refunded : 0;
        if (amount - returned > Math.max(0, owed) || amount <= 0) {
            throw new FieldConflictException(
                    fieldToCorrect(correction),
                    correction.from() + " has " + coins.of(Math.max(0, owed)) + " that can be moved"
                            + (correction.amount() == null ? "" : ", not " + coins.of(amount))
                            + (from == AccountTable.POOL && refunded > 0
                                    ? "; what the wallet has already paid returns to it, except for "
                                            + coins.of(refunded) + " that is refunded to other miners"
                                    : "")
                            + (earned > 0
                                    ? "; its shares have earned another " + coins.of(earned)
                                            + " that is not credited yet"
                                    : "")
                            + (recovered > 0
                                    ? "; use " + LEDGER_SHARE.command().coin(chain) + " for its " + coins.of(recovered)
                                            + " of block rewards"
                                    : "")
                            + (immature(from) > 0
                                    ? "; " + coins.of(immature(from))
                                            + " more become available when their blocks mature"
                                    : ""));
        }
        long credited = amount - alreadyPaid;
        long repaid = to < 0 ? 0 : Math.min(credited, accounting.carries().advance(to));
        return new CorrectionReport(
                new Side(
                        correction.from(),
                        owed(from),
                        owed + recovered - amount + returned + refunds.getOrDefault(from, 0L),
                        immature(from)),
                new Side(
                        target,
                        owed(to),
                        Math.addExact(owed(to), credited - repaid + refunds.getOrDefault(to, 0L)),
                        immature(to)),
                amount,
                0,
                alreadyPaid);
    }

    private static String fieldToCorrect(Correction correction) {
        return correction.amount() == null ? "from" : "amount";
    }

    private CorrectionReport repeated(Correction correction, String target, CorrectionReferences.Use earlier) {
        Side from = unchanged(earlier.from());
        Side to = unchanged(earlier.to());
        boolean isSame = isAccount(correction.from(), earlier.from())
                && isAccount(target, earlier.to())
                && (correction.amount() == null || correction.amount() == earlier.amount());
        if (!isSame) {
            throw earlier.conflict(accounting.accounts(), coins::of);
        }
        return new CorrectionReport(from, to, earlier.amount(), earlier.sequence(), 0, true);
    }

    private boolean isAccount(String name, int account) {
        return accounting.ledger().owner(accounting.accounts().find(name))
                == accounting.ledger().owner(account);
    }

    private Side unchanged(int account) {
        return new Side(accounting.accounts().name(account), owed(account), owed(account), immature(account));
    }

    /** Returns whether a correction between these accounts can only be the return of a transfer. */
    boolean isReturn(String from, String to) {
        return accounting.customers().isRegisteredName(to) && canonical(from) != null;
    }

    private CorrectionReport checkReturn(Correction correction, int address) {
        int source = accounting.accounts().find(correction.to());
        long unpaid = Math.min(
                accounting.transfers().unpaid().amount(address, source),
                accounting.ledger().balance(address, Bucket.PAYABLE));
        long amount = Objects.requireNonNullElse(correction.amount(), unpaid);
        if (amount > unpaid || amount == 0) {
            throw new FieldConflictException(
                    fieldToCorrect(correction),
                    correction.from() + " has " + coins.of(unpaid) + " from " + correction.to()
                            + " that no payment includes, and only that can be returned. If a payment is pending, cancel it first");
        }
        long repaid = Math.min(amount, accounting.carries().advance(source));
        return new CorrectionReport(
                new Side(correction.from(), owed(address), owed(address) - amount, immature(address)),
                new Side(correction.to(), owed(source), Math.addExact(owed(source), amount - repaid), immature(source)),
                amount,
                0);
    }

    private String target(String name, @Nullable String reference) {
        int known = accounting.accounts().find(name);
        if (isPoolAccount(known)
                || accounting.customers().isRegisteredName(name)
                || (known >= 0 && name.equals(AccountTable.UNASSIGNED))) {
            return name;
        }
        String address = canonical(name);
        if (address == null && known >= 0 && SchemeDebts.isReferenceOf(reference, known)) {
            return name; // A scheme can owe a login that an authenticator has admitted.
        }
        if (address == null) {
            throw new ConfigurationException(
                    "to",
                    name + " is not a valid address on " + chain.name(),
                    "Use an address of that chain, pool:fee or pool:reserve, or the name of a registered account");
        }
        return address;
    }

    private int source(Correction correction, String target) {
        String name = correction.from();
        int account = accounting.accounts().find(name);
        if (name.equals(target)) {
            throw new ConfigurationException("to", "is the same account as 'from'", "Choose a different account");
        }
        if (account < 0 || account == AccountTable.CHAIN) {
            throw new ConfigurationException(
                    "from", name + " is not a miner or pool account", "Copy the name from the list of balances");
        }
        RegisteredAccount customer = accounting.customers().find(name);
        boolean isHeld = customer != null && customer.settings().held();
        long doubled = accounting.restoreOffsets().doubledCredits(nowMillis).getOrDefault(name, 0L);
        if (takesBack(correction, doubled) && (isHeld || SafetyHold.CREDITS_DOUBLED.isIn(PayoutPause.of(accounting)))) {
            return account;
        }
        if (customer != null && !customer.isAddress() && !isHeld) {
            throw new FieldConflictException(
                    "from",
                    name
                            + " is a named account that can be paid at any time. Put it on hold before you move its balance");
        }
        String address = isPoolAccount(account) || isReturn(name, target) ? null : canonical(name);
        if (address != null && !address.equals(target)) { // two encodings of one address may be merged
            throw new ConfigurationException(
                    "from",
                    name + " is a payable address, so its balance belongs to the miner",
                    doubled == 0
                            ? "Use a pool account, or an account whose name is not a valid address"
                            : "While it is on hold, you can move up to " + coins.of(doubled)
                                    + ", which may have been credited twice, to a pool account");
        }
        return account;
    }

    private boolean takesBack(Correction correction, long doubled) {
        return correction.amount() != null
                && correction.amount() <= doubled
                && isPoolAccount(accounting.accounts().find(correction.to()));
    }

    private static boolean isPoolAccount(int account) {
        return account >= 0 && account < AccountTable.CHAIN;
    }

    private @Nullable String canonical(String name) {
        return Address.tryParse(name, chain).map(Address::canonical).orElse(null);
    }

    private void checkPayments(int account, String name) {
        for (Payment payment : accounting.payments().open()) {
            if (payment.outputs().stream().anyMatch(output -> output.account() == account)) {
                throw new FieldConflictException(
                        "from",
                        "payment " + payment.id() + " to " + name
                                + " is pending: wait until it is confirmed, or cancel it first");
            }
        }
        if (account >= AccountTable.FIRST_MINER && accounting.ledger().balance(account, Bucket.PAYING) != 0) {
            throw new FieldConflictException(
                    "from", "the coinbase of an immature block pays " + name + ": wait until that block matures");
        }
    }

    /** Returns the unpaid balance as balance lists show it, including pending payments. */
    private long owed(int account) {
        return account < 0
                ? 0
                : Math.addExact(
                        accounting.ledger().balance(account, Bucket.PAYABLE),
                        accounting.ledger().balance(account, Bucket.PAYING));
    }

    private long immature(int account) {
        return account < 0 ? 0 : accounting.ledger().balance(account, Bucket.IMMATURE);
    }
}

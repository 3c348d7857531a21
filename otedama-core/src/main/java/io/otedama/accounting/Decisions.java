package io.otedama.accounting;

import io.otedama.internal.RecentMap;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.PaymentBook;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.JoinRecord;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.WithdrawalRecord;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Applies the records that an operator or a payout run writes: scheme changes, account merges, corrections, withdrawals
 * and payments. A record that would overdraw a miner's balance is rejected and changes nothing; every replay of the
 * journal rejects it in the same way. A rejected payment is never broadcast, because the payout run waits for the
 * ledger's result. Not thread-safe.
 */
final class Decisions {
    /** The maximum number of rejected payments to remember; the oldest are evicted first. */
    private static final int MAX_REFUSALS = 100;

    private final AccountTable accounts;
    private final Ledger ledger;
    private final ActiveSchemes inForce;
    private final PaymentBook payments;
    private final CarriedDebts carries;
    private final Overpayments overpayments;
    private final LedgerRules rules;
    private final Set<String> refusals = RecentMap.set(MAX_REFUSALS);
    private long lastRefused;

    Decisions(
            LedgerRules rules,
            AccountTable accounts,
            Ledger ledger,
            ActiveSchemes inForce,
            PaymentBook payments,
            CarriedDebts carries,
            Overpayments overpayments) {
        this.rules = rules;
        this.accounts = accounts;
        this.ledger = ledger;
        this.inForce = inForce;
        this.payments = payments;
        this.carries = carries;
        this.overpayments = overpayments;
    }

    void apply(ConfigRecord terms) {
        if (isGarbled(terms)) {
            return;
        }
        if (!terms.keepsUnpaidWork()) {
            inForce.onConfig(terms);
            return;
        }
        rules.begin(LedgerRules.KEEP_WORK);
        inForce.onTerms(terms);
        if (!terms.scheme().isEmpty()) {
            payments.begin(terms.epochMillis());
        }
    }

    /**
     * Detects terms that an older version wrote with characters the journal cannot store. Each such character became a
     * question mark and startup failed, so the previous terms still apply.
     */
    private static boolean isGarbled(ConfigRecord terms) {
        return terms.parameters().contains("?")
                && !ActiveSchemes.termsOf(terms).problems().isEmpty();
    }

    /**
     * Applies a correction. It is rejected if it exceeds the miner's balance, for example because a payment of the same
     * money came first.
     */
    void apply(CorrectionRecord correction) {
        int from = ledger.owner(accounts.acquire(correction.from()));
        if (from >= AccountTable.FIRST_MINER && correction.amount() > owed(from)) {
            lastRefused = correction.sequence();
            return;
        }
        ledger.post(from, Bucket.PAYABLE, -correction.amount());
        int to = accounts.acquire(correction.to());
        ledger.post(to, Bucket.PAYABLE, correction.amount());
        if (!correction.isAdditional()) {
            overpayments.onCorrection(to, correction.amount());
        }
        inForce.tell();
    }

    /**
     * Applies a withdrawal. The amount counts as paid to the pool's account, so that its lifetime earnings stay
     * visible.
     */
    void apply(WithdrawalRecord withdrawal) {
        int account = accounts.find(withdrawal.account());
        if (account < 0 || account >= AccountTable.CHAIN) {
            refuse(withdrawal);
            return;
        }
        ledger.move(account, Bucket.PAYABLE, Bucket.PAID, withdrawal.amount());
        inForce.tell();
    }

    void refuse(RecordView record) {
        lastRefused = record.sequence();
    }

    void apply(PaymentIntentRecord payment) {
        try {
            if (payments.find(payment.paymentId()) == null) {
                checkOwed(payment);
            }
            payments.onIntent(payment); // This throws before its first posting if the payment is invalid.
            overpayments.onPayment(payment);
        } catch (IllegalStateException e) {
            lastRefused = payment.sequence();
            refusals.add("payment " + payment.paymentId() + " of record " + lastRefused
                    + " was never sent and is skipped: " + e.getMessage());
        }
    }

    void apply(PaymentStatusRecord status) {
        if (status.status() == PaymentStatusRecord.Status.CANCELLED && payments.find(status.paymentId()) != null) {
            overpayments.onCancelled(status.paymentId());
        }
        payments.onStatus(status);
    }

    private void checkOwed(PaymentIntentRecord payment) {
        TreeMap<Integer, Long> debits = new TreeMap<>();
        for (int i = 0; i < payment.outputs(); i++) {
            Output output = payment.output(i);
            debits.merge(ledger.owner(output.account()), output.debited(), Math::addExact);
        }
        debits.forEach((account, debited) -> {
            if (account >= AccountTable.FIRST_MINER && debited > owed(account)) {
                throw new IllegalStateException(
                        accounts.name(account) + " is owed " + owed(account) + ", not " + debited);
            }
        });
    }

    /**
     * Returns the amount owed to an account. It includes debts reserved for a coinbase, which a wallet can still pay
     * and a correction can still move.
     */
    private long owed(int account) {
        return Math.addExact(ledger.balance(account, Bucket.PAYABLE), carries.held(account));
    }

    /** Returns whether the record with this sequence is the most recently rejected one. */
    boolean isRefused(long sequence) {
        return sequence == lastRefused;
    }

    List<String> refusals() {
        return List.copyOf(refusals);
    }

    void apply(JoinRecord names) {
        rules.begin(LedgerRules.KEEP_WORK);
        int from = accounts.acquire(names.from());
        int to = accounts.acquire(names.to());
        if (ledger.join(from, to)) {
            carries.join(from, ledger.owner(to));
        }
    }
}

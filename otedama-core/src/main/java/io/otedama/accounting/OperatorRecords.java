package io.otedama.accounting;

import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.PaymentBook;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.JoinRecord;

/** Applies what operators decide: terms of payouts, corrections, accounts that are one. One thread. */
final class OperatorRecords {
    private final AccountTable accounts;
    private final Ledger ledger;
    private final ActiveSchemes inForce;
    private final PaymentBook payments;
    private final CarriedDebts carries;
    private final BookRules rules;
    private long lastRefused;

    OperatorRecords(
            BookRules rules,
            AccountTable accounts,
            Ledger ledger,
            ActiveSchemes inForce,
            PaymentBook payments,
            CarriedDebts carries) {
        this.rules = rules;
        this.accounts = accounts;
        this.ledger = ledger;
        this.inForce = inForce;
        this.payments = payments;
        this.carries = carries;
    }

    void apply(ConfigRecord terms) {
        if (isGarbled(terms)) {
            return;
        }
        if (!terms.keepsUnpaidWork()) {
            inForce.onConfig(terms);
            return;
        }
        rules.begin(BookRules.KEEP_WORK);
        inForce.onTerms(terms);
        if (!terms.scheme().isEmpty()) {
            payments.begin(terms.epochMillis());
        }
    }

    /**
     * Older versions wrote terms with characters that no journal keeps: each became a question mark, and the start failed. The terms
     * before them hold.
     */
    private static boolean isGarbled(ConfigRecord terms) {
        return terms.parameters().contains("?")
                && !ActiveSchemes.termsOf(terms).problems().isEmpty();
    }

    /** One that comes behind a payment of the same money moves nothing, in every replay alike. */
    void apply(CorrectionRecord correction) {
        int from = ledger.owner(accounts.acquire(correction.from()));
        long owed = Math.addExact(ledger.balance(from, Bucket.PAYABLE), carries.held(from));
        if (from >= AccountTable.FIRST_MINER && correction.amount() > owed) {
            lastRefused = correction.sequence();
            return;
        }
        ledger.post(from, Bucket.PAYABLE, -correction.amount());
        ledger.post(accounts.acquire(correction.to()), Bucket.PAYABLE, correction.amount());
        inForce.tell();
    }

    /** Whether the correction of that record was refused. */
    boolean isRefused(long sequence) {
        return sequence == lastRefused;
    }

    void apply(JoinRecord names) {
        rules.begin(BookRules.KEEP_WORK);
        int from = accounts.acquire(names.from());
        int to = accounts.acquire(names.to());
        if (ledger.join(from, to)) {
            carries.join(from, ledger.owner(to));
        }
    }
}

package io.otedama.accounting;

import io.otedama.internal.RecentMap;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.PaymentBook;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JoinRecord;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.SettlementRecord;
import io.otedama.spi.TransferRecord;
import io.otedama.spi.WithdrawalRecord;
import java.util.List;
import java.util.Objects;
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
    private static final int MAX_REJECTIONS = 100;

    private final AccountTable accounts;
    private final Ledger ledger;
    private final ActiveSchemes schemes;
    private final PaymentBook payments;
    private final CarriedDebts carriedDebts;
    private final RestoreOffsets restoreOffsets;
    private final Transfers transfers;
    private final CorrectionReferences references = new CorrectionReferences();
    private final LedgerRules rules;
    private final Set<String> rejections = RecentMap.set(MAX_REJECTIONS);
    private long lastRejected;

    Decisions(
            LedgerRules rules,
            AccountTable accounts,
            Ledger ledger,
            ActiveSchemes schemes,
            PaymentBook payments,
            CarriedDebts carriedDebts,
            RestoreOffsets restoreOffsets,
            Transfers transfers) {
        this.transfers = transfers;
        this.rules = rules;
        this.accounts = accounts;
        this.ledger = ledger;
        this.schemes = schemes;
        this.payments = payments;
        this.carriedDebts = carriedDebts;
        this.restoreOffsets = restoreOffsets;
    }

    void apply(ConfigRecord terms) {
        if (isGarbled(terms)) {
            return;
        }
        if (!terms.keepsUnpaidWork()) {
            schemes.onConfig(terms);
            return;
        }
        rules.upgradeTo(LedgerRules.KEEP_WORK);
        schemes.onTerms(terms);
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
     * money came first, or if its reference has been used.
     */
    void apply(CorrectionRecord correction) {
        int from = ledger.owner(accounts.acquire(correction.from()));
        long amount = correction.amount();
        if ((from >= AccountTable.FIRST_MINER && amount > owed(from))
                || references.find(correction.reference()) != null
                || (correction.isReturn() && !transfers.onReturn(from, accounts.find(correction.to()), amount))) {
            reject(correction);
            return;
        }
        ledger.post(from, Bucket.PAYABLE, -amount);
        transfers.onDebit(from);
        int to = accounts.acquire(correction.to());
        ledger.post(to, Bucket.PAYABLE, amount);
        restoreOffsets.onCorrection(correction);
        schemes.debts().onCorrection(correction.reference());
        references.add(correction.reference(), new CorrectionReferences.Use(from, to, amount, correction.sequence()));
        schemes.publishTerms();
    }

    /** Applies a deposit. Returns false, and changes nothing, if its reference has been used. */
    boolean onDeposit(FundsRecord deposit) {
        if (references.find(deposit.reference()) != null) {
            return false;
        }
        deposit.amounts().forEach((name, amount) -> {
            int account = accounts.acquire(name);
            ledger.post(AccountTable.CHAIN, Bucket.PAYABLE, -amount);
            ledger.post(account, Bucket.PAYABLE, amount);
            references.add(
                    deposit.reference(),
                    new CorrectionReferences.Use(AccountTable.CHAIN, account, amount, deposit.sequence()));
        });
        return true;
    }

    CorrectionReferences references() {
        return references;
    }

    /**
     * Applies a withdrawal. The amount counts as paid to the pool's account, so that its lifetime earnings stay
     * visible.
     */
    void apply(WithdrawalRecord withdrawal) {
        boolean isSettled = withdrawal.account().equals(AccountTable.SETTLED);
        int account = isSettled ? AccountTable.CHAIN : accounts.find(withdrawal.account());
        if (account < 0
                || (account >= AccountTable.CHAIN && !isSettled)
                || references.find(withdrawal.reference()) != null) {
            reject(withdrawal);
            return;
        }
        ledger.move(account, Bucket.PAYABLE, Bucket.PAID, withdrawal.amount());
        references.add(
                withdrawal.reference(),
                CorrectionReferences.Use.ofWithdrawal(account, withdrawal.amount(), withdrawal.sequence()));
        schemes.publishTerms();
    }

    void apply(TransferRecord transfer) {
        if (transfers.onTransfer(transfer)) {
            restoreOffsets.onTransfer(transfer);
        } else {
            reject(transfer);
        }
    }

    void apply(SettlementRecord settlement) {
        if (!transfers.onSettlement(settlement)) {
            reject(settlement);
        }
    }

    void reject(RecordView record) {
        lastRejected = record.sequence();
    }

    void apply(PaymentIntentRecord payment) {
        try {
            boolean isNew = payments.find(payment.paymentId()) == null;
            if (isNew) {
                checkOwed(payment);
            }
            payments.onIntent(payment); // This throws before its first posting if the payment is invalid.
            restoreOffsets.onPayment(payment);
            if (isNew) {
                transfers.unpaid().onPayment(Objects.requireNonNull(payments.find(payment.paymentId())));
            }
        } catch (IllegalStateException e) {
            lastRejected = payment.sequence();
            rejections.add("payment " + payment.paymentId() + " of record " + lastRejected
                    + " was never sent and is skipped: " + e.getMessage());
        }
    }

    void apply(PaymentStatusRecord status) {
        if (status.status() == PaymentStatusRecord.Status.CANCELLED && payments.find(status.paymentId()) != null) {
            restoreOffsets.onCancelled(status.paymentId(), status.epochMillis());
            transfers.unpaid().onCancelled(status.paymentId());
        }
        payments.onStatus(status);
        transfers.unpaid().retainPayments(payments::mayBeCancelled);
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
        return Math.addExact(ledger.balance(account, Bucket.PAYABLE), carriedDebts.held(account));
    }

    /** Returns whether the record with this sequence is the most recently rejected one. */
    boolean isRejected(long sequence) {
        return sequence == lastRejected;
    }

    List<String> rejections() {
        return List.copyOf(rejections);
    }

    void apply(JoinRecord join) {
        rules.upgradeTo(LedgerRules.KEEP_WORK);
        int from = accounts.acquire(join.from());
        int to = accounts.acquire(join.to());
        if (ledger.join(from, to)) {
            carriedDebts.join(from, ledger.owner(to));
        }
    }

    /** Writes the state that was added with {@link LedgerRules#ACCOUNTS}. */
    void write(StateWriter out) {
        references.write(out);
        restoreOffsets.writeTransfers(out);
    }

    void read(StateReader in) {
        references.read(in);
        restoreOffsets.readTransfers(in);
    }
}

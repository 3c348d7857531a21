package io.otedama.operator;

import io.otedama.activity.Details;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.internal.FutureResults;
import io.otedama.operation.Operation;
import io.otedama.payment.HandPayments;
import io.otedama.payment.PayoutRun;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Records a transaction with which the operator paid miners manually, so that those balances are not paid again. Its
 * report is the total that the miners received.
 *
 * @param paid the base units that each account received; {@code NAME:ADDRESS} is a named account at one address
 * @param deductedFee base units that are debited in addition, in proportion to those amounts
 */
public record HandPaymentAction(Hash256 txid, Map<String, Long> paid, long deductedFee)
        implements OperatorAction<Long> {
    /** The payment thread first finishes its round, which may be waiting for the wallet. */
    private static final long PAYOUT_WAIT_MS = 30_000;

    /** Keeps the order of the accounts, which decides who bears a rounding remainder of the fee. */
    public HandPaymentAction {
        paid = Collections.unmodifiableMap(new LinkedHashMap<>(paid));
    }

    @Override
    public Operation operation() {
        return Operation.PAYOUT_PAID;
    }

    @Override
    public String describeArguments(Network chain) {
        return new Details()
                .add("transaction", txid)
                .amount("deducted fee", deductedFee == 0 ? null : deductedFee, chain)
                .amounts("paid", paid, chain)
                .toString();
    }

    @Override
    public Long preview(CoinLedger ledger) {
        payments(ledger).check(txid, paid, deductedFee);
        return total();
    }

    @Override
    public Long apply(CoinLedger ledger) {
        PayoutRun payouts = ledger.payouts();
        if (payouts == null) {
            payments(ledger).book(txid, paid, deductedFee);
        } else {
            FutureResults.await(
                    payouts.bookHandPayment(txid, paid, deductedFee),
                    PAYOUT_WAIT_MS,
                    "the booking was not confirmed, but may still complete. Check the pool's health, then repeat it:"
                            + " a transaction is never booked twice");
        }
        return total();
    }

    private static HandPayments payments(CoinLedger ledger) {
        return new HandPayments(ledger.gate(), ledger.chain(), ledger.clock());
    }

    private long total() {
        return paid.values().stream().reduce(0L, Math::addExact);
    }
}

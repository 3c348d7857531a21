package io.otedama.node.wallet;

import io.otedama.error.PaymentRefusedException;
import io.otedama.error.PaymentTooDearException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TxOutPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/**
 * An unsigned payment whose inputs, fee and change are fixed.
 *
 * <p>When the payees pay the fee, the daemon is told to deduct all of it from the largest output, and it is then
 * divided among the payees in proportion to their amounts. Amounts do not affect the size of a transaction, so the
 * daemon's fee stays correct.
 *
 * @param payments what each payee receives, in the order of the plan
 * @param change the change output, if there is one
 * @param fee in base units
 */
record FundedPlan(List<TxOutPoint> inputs, List<PaymentOutput> payments, List<PaymentOutput> change, long fee) {
    /**
     * Validates the result of {@code fundrawtransaction} against the plan.
     *
     * @param requested the outputs that the daemon was asked to fund
     * @param funded the daemon's result
     * @param inCoins formats base units for a message
     * @throws WalletException if it differs from the request, its fee is above the limit, or the payees cannot cover
     *     the fee
     */
    static FundedPlan of(
            TransactionPlan plan,
            List<PaymentOutput> requested,
            CoinSelection coins,
            PaymentTransaction funded,
            LongFunction<String> inCoins) {
        int count = plan.outputs().size();
        int feeOutputIndex = plan.feePayer() == FeePayer.OUTPUTS ? largestOutputIndex(plan) : -1;
        boolean matchesRequest = funded.inputs().equals(coins.inputs())
                && (funded.outputs().size() == count || funded.outputs().size() == count + 1);
        for (int i = 0; matchesRequest && i < count; i++) {
            PaymentOutput actual = funded.outputs().get(i);
            PaymentOutput planned = requested.get(i);
            matchesRequest =
                    actual.equals(i == feeOutputIndex ? new PaymentOutput(planned.script(), actual.amount()) : planned);
        }
        if (!matchesRequest) {
            throw new WalletException(
                    Reason.REFUSED,
                    "fundrawtransaction returned a different transaction than requested; nothing was sent");
        }
        List<PaymentOutput> change =
                funded.outputs().subList(count, funded.outputs().size());
        long paid = funded.outputs().subList(0, count).stream()
                .mapToLong(PaymentOutput::amount)
                .sum();
        // Bitcoin Core adds change below the dust limit to the output that pays the fee, which may then exceed its plan
        long surplus = Math.max(0, paid - plan.total());
        long fee = coins.value() - funded.outputValue();
        if (fee < 0 || (surplus > 0 && !change.isEmpty())) {
            throw new WalletException(
                    Reason.REFUSED,
                    "fundrawtransaction returned a transaction that pays more than requested; nothing was sent");
        }
        if (fee + surplus > plan.maxFee()) {
            throw new PaymentTooDearException(fee + surplus, plan.maxFee(), inCoins);
        }
        return new FundedPlan(
                funded.inputs(), deductFee(plan, plan.total() + surplus - paid, inCoins), change, fee + surplus);
    }

    /**
     * Returns the plan's outputs with all but {@code minOutput} of each amount moved to the largest one. The
     * transaction has the same size, and so the same fee, but the daemon can now deduct a fee that no single payee
     * could cover.
     */
    static List<PaymentOutput> concentrateOutputs(TransactionPlan plan, long minOutput) {
        List<PaymentOutput> outputs = new ArrayList<>(plan.outputs());
        outputs.replaceAll(output -> new PaymentOutput(output.script(), Math.min(output.amount(), minOutput)));
        long moved =
                plan.total() - outputs.stream().mapToLong(PaymentOutput::amount).sum();
        PaymentOutput largest = outputs.get(largestOutputIndex(plan));
        outputs.set(largestOutputIndex(plan), new PaymentOutput(largest.script(), largest.amount() + moved));
        return outputs;
    }

    private static List<PaymentOutput> deductFee(TransactionPlan plan, long payeeFee, LongFunction<String> inCoins) {
        try {
            return plan.afterFee(payeeFee);
        } catch (IllegalArgumentException e) {
            throw new PaymentRefusedException(
                    "an output is too small to pay its share of the " + inCoins.apply(payeeFee)
                            + " fee; raise the payout threshold or wait for lower fees",
                    e);
        }
    }

    /** Returns the index of the largest output; the first one if several are equal. */
    static int largestOutputIndex(TransactionPlan plan) {
        int best = 0;
        for (int i = 1; i < plan.outputs().size(); i++) {
            if (plan.outputs().get(i).amount() > plan.outputs().get(best).amount()) {
                best = i;
            }
        }
        return best;
    }

    /** Returns the payments and change in the transaction's order. */
    List<PaymentOutput> allOutputs() {
        List<PaymentOutput> all = new ArrayList<>(payments);
        all.addAll(change);
        return all;
    }
}

package io.otedama.testkit;

import io.otedama.error.PaymentRefusedException;
import io.otedama.error.PaymentTooDearException;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import java.util.List;

/** Computes the weight and fee of {@link FakeWallet} transactions. */
final class FakeFees {
    private FakeFees() {}

    static long requiredInput(TransactionPlan plan, long fee) {
        return plan.feePayer() == FeePayer.WALLET ? plan.total() + fee : plan.total();
    }

    static int weight(TransactionPlan plan, int inputs) {
        int outputs =
                plan.outputs().stream().mapToInt(o -> 9 + o.script().length).sum();
        return 4 * (20 + outputs + 31) + inputs * 272;
    }

    static long fee(TransactionPlan plan, int weight) {
        return (weight / 4 + 1) * plan.feeRate().unitsPerKilobyte() / 1000 + 1;
    }

    static List<PaymentOutput> afterFee(TransactionPlan plan, long fee) {
        if (!plan.allowsFeeRate(plan.feeRate().unitsPerKilobyte())) {
            throw new PaymentTooDearException("the fee rate exceeds maxFeeRate");
        }
        if (fee > plan.maxFee()) {
            throw new PaymentTooDearException(fee, plan.maxFee());
        }
        if (plan.feePayer() == FeePayer.WALLET) {
            return plan.outputs();
        }
        try {
            return plan.afterFee(fee);
        } catch (IllegalArgumentException e) {
            throw new PaymentRefusedException("an output would get nothing", e);
        }
    }
}

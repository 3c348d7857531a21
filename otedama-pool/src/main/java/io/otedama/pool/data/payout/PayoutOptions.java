package io.otedama.pool.data.payout;

import io.otedama.OfflineCoin;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.input.Problems;
import io.otedama.spi.TransactionPlan.FeePayer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What an operator decides about one run of payments. */
final class PayoutOptions {
    /** Who bears the fee, as the command line says it. */
    enum Fee {
        POOL,
        MINERS
    }

    @Option(
            names = "--threshold",
            paramLabel = "N",
            description = "Least amount that is paid, base units. Default 1000000, a hundredth of a coin.")
    private @Nullable Long threshold;

    @Option(
            names = "--thresholds",
            paramLabel = "ADDRESS=N",
            description = "The same for a single miner. Repeat it for each.")
    private Map<String, Long> thresholds = Map.of();

    @Option(
            names = "--fee",
            paramLabel = "WHO",
            description = "Who bears the fee of the transaction: pool (default), or miners in proportion.")
    private Fee fee = Fee.POOL;

    /**
     * Before the chain is known.
     *
     * @throws io.otedama.error.ConfigurationException with every mistake
     */
    PaymentPolicy policy() {
        return over(PaymentPolicy.defaults());
    }

    /**
     * What is not said is as a running pool has it for that coin.
     *
     * @throws io.otedama.error.ConfigurationException with every mistake, also when a single miner is none of that chain
     */
    PaymentPolicy policy(OfflineCoin coin, Network chain) {
        PaymentPolicy policy = over(coin.defaultPayments(chain));
        throwIfAny(policy.thresholdProblems(chain));
        return policy;
    }

    private PaymentPolicy over(PaymentPolicy base) {
        FeePayer payer = fee == Fee.POOL ? FeePayer.WALLET : FeePayer.OUTPUTS;
        PaymentPolicy policy =
                base.withFee(base.feeRate(), payer, base.maxFee()).withThresholds(thresholds);
        policy = threshold == null ? policy : policy.withThreshold(threshold);
        throwIfAny(policy.problems());
        return policy;
    }

    private static void throwIfAny(List<ConfigProblem> found) {
        Problems problems = new Problems(key -> key.replace("payments.", "--"));
        found.forEach(p -> problems.add(p.key(), p.problem(), p.remedy()));
        problems.throwIfAny();
    }
}

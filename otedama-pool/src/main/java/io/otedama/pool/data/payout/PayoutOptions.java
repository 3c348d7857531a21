package io.otedama.pool.data.payout;

import io.otedama.OfflineCoin;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.input.BaseUnits;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.PoolLocation;
import io.otedama.spi.TransactionPlan.FeePayer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UseDefaultConverter;

/** The options that override the pool's payment policy for one {@code payout} command. */
final class PayoutOptions {
    /** The option's values for who pays the transaction fee. */
    enum Fee {
        POOL,
        MINERS
    }

    @Option(
            names = "--threshold",
            converter = BaseUnits.class,
            paramLabel = "N",
            description = "Minimum payout in base units. Default: payments.threshold of the settings.")
    private @Nullable Long threshold;

    @Option(
            names = "--thresholds",
            converter = {UseDefaultConverter.class, BaseUnits.class},
            paramLabel = "ADDRESS=N",
            description = "Minimum payout of one miner; repeatable. Replaces payments.thresholds of the settings.")
    private Map<String, Long> thresholds = Map.of();

    @Option(
            names = "--fee",
            paramLabel = "WHO",
            description =
                    "Who pays the transaction fee: pool, or miners in proportion. Default: payments.fee of the settings.")
    private Fee fee = Fee.POOL;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /**
     * Returns the default policy with these options applied, for use before the chain is known.
     *
     * @throws io.otedama.error.ConfigurationException listing every error
     */
    PaymentPolicy policy() {
        return applyTo(PaymentPolicy.defaults());
    }

    /**
     * Returns the pool's configured policy for a coin, with these options applied.
     *
     * @throws io.otedama.error.ConfigurationException listing every error, including per-miner thresholds whose address
     *     is not valid on that chain
     */
    PaymentPolicy policy(PoolLocation pool, OfflineCoin coin, Network chain) {
        PaymentPolicy policy = applyTo(pool.payments(coin, chain));
        throwIfAny(policy.thresholdProblems(chain));
        return policy;
    }

    private PaymentPolicy applyTo(PaymentPolicy base) {
        PaymentPolicy policy = thresholds.isEmpty() ? base : base.withThresholds(thresholds);
        if (Objects.requireNonNull(command).commandLine().getParseResult().hasMatchedOption("--fee")) {
            policy = policy.withFeePayer(fee == Fee.POOL ? FeePayer.WALLET : FeePayer.OUTPUTS);
        }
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

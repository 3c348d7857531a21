package io.otedama.pool.data.payout;

import io.otedama.OfflineCoin;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.input.AmountOption;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.WrittenAmount;
import io.otedama.pool.settings.PoolLocation;
import io.otedama.spi.TransactionPlan.FeePayer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongBiFunction;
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
            converter = AmountOption.class,
            paramLabel = "AMOUNT",
            description = "Minimum payout; by default, payments.threshold of the settings." + WrittenAmount.HELP)
    private @Nullable WrittenAmount threshold;

    @Option(
            names = "--thresholds",
            converter = {UseDefaultConverter.class, AmountOption.class},
            paramLabel = "ADDRESS=AMOUNT",
            description = "Minimum payout of one miner; repeatable. Replaces payments.thresholds of the settings.")
    private Map<String, WrittenAmount> thresholds = Map.of();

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
        return applyTo(PaymentPolicy.defaults(), WrittenAmount::onAnyChain);
    }

    /**
     * Returns the pool's configured policy for a coin, with these options applied.
     *
     * @throws io.otedama.error.ConfigurationException listing every error, including per-miner thresholds whose address
     *     is not valid on that chain
     */
    PaymentPolicy policy(PoolLocation pool, OfflineCoin coin, Network chain) {
        PaymentPolicy policy = applyTo(pool.payments(coin, chain), (amount, option) -> amount.on(chain, option));
        throwIfAny(policy.thresholdProblems(chain));
        return policy;
    }

    private PaymentPolicy applyTo(PaymentPolicy base, ToLongBiFunction<WrittenAmount, String> baseUnits) {
        Map<String, Long> own = new LinkedHashMap<>();
        thresholds.forEach((miner, amount) -> own.put(miner, baseUnits.applyAsLong(amount, "--thresholds")));
        PaymentPolicy policy = thresholds.isEmpty() ? base : base.withThresholds(own);
        if (Objects.requireNonNull(command).commandLine().getParseResult().hasMatchedOption("--fee")) {
            policy = policy.withFeePayer(fee == Fee.POOL ? FeePayer.WALLET : FeePayer.OUTPUTS);
        }
        policy = threshold == null ? policy : policy.withThreshold(baseUnits.applyAsLong(threshold, "--threshold"));
        throwIfAny(policy.problems());
        return policy;
    }

    private static void throwIfAny(List<ConfigProblem> found) {
        Problems problems = new Problems(key -> key.replace("payments.", "--"));
        found.forEach(p -> problems.add(p.key(), p.problem(), p.remedy()));
        problems.throwIfAny();
    }
}

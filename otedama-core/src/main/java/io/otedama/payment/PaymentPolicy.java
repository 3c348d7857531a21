package io.otedama.payment;

import io.otedama.annotation.Internal;
import io.otedama.chain.Address;
import io.otedama.chain.ChainRules.Fees;
import io.otedama.chain.Network;
import io.otedama.error.AddressException;
import io.otedama.error.ConfigProblem;
import io.otedama.internal.ConfigChecks;
import io.otedama.internal.ExplicitValues;
import io.otedama.spi.FeeRate;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.traits.FamilyTraits;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The operator's payout settings: thresholds, schedule, fees and approval. Start from {@link #defaults()}, derive
 * changes with the {@code with} methods, and validate with {@link #problems}. Immutable.
 *
 * <p>A pool takes the values that you set with those methods, even if they equal the defaults. The others come from its
 * settings file, or else from its chain. The constructor sets all values. The exception is the fee cap or dust limit of
 * {@link #defaults()}: passed to the constructor, {@link #withFee} or {@link #withDust}, it counts as not set.
 *
 * @param threshold the minimum balance that is paid out, in base units
 * @param thresholds overrides of the threshold, by address in any valid spelling
 * @param interval the time between runs. Runs are due at multiples of it since the epoch, so restarts do not shift the
 *     schedule, and a missed run is made up at startup. Zero runs at every check
 * @param checkInterval how often open payments are checked and an unfinished run is retried
 * @param feeRate the fee rate to offer, fixed or estimated
 * @param feePayer who pays the fee: the pool, or the payees in proportion to their amounts
 * @param maxFee the highest fee of one transaction, in base units. A more expensive one waits and is not split
 * @param confirmations the confirmations after which a payment is final
 * @param dust the smallest output to create, in base units. Smaller amounts stay owed
 * @param maxOutputs the maximum number of payees in one transaction
 * @param approval whether each run needs the operator's approval
 * @param maxFeeRate payouts wait while the fee rate is above this, in base units per 1,000 virtual bytes; 0 for no
 *     limit
 * @param coldStorage the pool's coins that are kept outside its wallet, in base units. The funds check counts them
 *     without verifying them
 * @param maxBumpFee the most that automatic fee bumps may add to a payment's first fee, in base units
 * @param externalAddress whether block rewards are meant to go to an address outside the wallet
 */
public record PaymentPolicy(
        long threshold,
        Map<String, Long> thresholds,
        Duration interval,
        Duration checkInterval,
        FeeRate feeRate,
        FeePayer feePayer,
        long maxFee,
        int confirmations,
        long dust,
        int maxOutputs,
        Approval approval,
        long maxFeeRate,
        long coldStorage,
        long maxBumpFee,
        boolean externalAddress) {
    /** Whether a due run starts without the operator. */
    public enum Approval {
        /** A run starts as soon as it is due. */
        AUTOMATIC,
        /** Manual approval: a due run starts only after {@link PayoutRun#approve} has been called. */
        HELD
    }

    /** The shortest check interval. Every check queries the wallet for each open payment. */
    public static final Duration MIN_CHECK_INTERVAL = Duration.ofMillis(10);

    /** An interval so long that runs happen only on request. */
    public static final Duration ON_REQUEST = Duration.ofDays(36_500);

    private static final String MAX_FEE = "maxFee";
    private static final String DUST = "dust";
    private static final String EXTERNAL_ADDRESS = "externalAddress";
    private static final String MAX_BUMP_FEE = "maxBumpFee";

    /** By default, automatic bumps may add a hundredth of the chain's maximum fee. */
    private static final int BUMP_DIVISOR = 100;

    private static final FamilyTraits BITCOIN = FamilyTraits.of(Network.BITCOIN);

    private static final PaymentPolicy DEFAULT = ExplicitValues.none(new PaymentPolicy(
            BITCOIN.paymentThreshold(),
            Map.of(),
            Duration.ofHours(1),
            Duration.ofSeconds(5),
            FeeRate.estimated(6, 10_000),
            FeePayer.WALLET,
            Fees.USUAL.maxFee(),
            BITCOIN.paymentConfirmations(),
            Fees.USUAL.dust(),
            TransactionPlan.MAX_OUTPUTS,
            Approval.AUTOMATIC));

    public PaymentPolicy {
        thresholds = Map.copyOf(thresholds);
        if (maxFee == Fees.USUAL.maxFee()) {
            ExplicitValues.unset(this, MAX_FEE);
        }
        if (dust == Fees.USUAL.dust()) {
            ExplicitValues.unset(this, DUST);
        }
    }

    /** Creates a policy that leaves the limit of automatic fee bumps to the settings file or the chain. */
    public PaymentPolicy(
            long threshold,
            Map<String, Long> thresholds,
            Duration interval,
            Duration checkInterval,
            FeeRate feeRate,
            FeePayer feePayer,
            long maxFee,
            int confirmations,
            long dust,
            int maxOutputs,
            Approval approval,
            long maxFeeRate,
            long coldStorage) {
        this(
                threshold,
                thresholds,
                interval,
                checkInterval,
                feeRate,
                feePayer,
                maxFee,
                confirmations,
                dust,
                maxOutputs,
                approval,
                maxFeeRate,
                coldStorage,
                Fees.USUAL.maxFee() / BUMP_DIVISOR,
                false);
        ExplicitValues.unset(this, MAX_BUMP_FEE);
        ExplicitValues.unset(this, EXTERNAL_ADDRESS);
    }

    /** Creates a policy without cold storage. */
    public PaymentPolicy(
            long threshold,
            Map<String, Long> thresholds,
            Duration interval,
            Duration checkInterval,
            FeeRate feeRate,
            FeePayer feePayer,
            long maxFee,
            int confirmations,
            long dust,
            int maxOutputs,
            Approval approval,
            long maxFeeRate) {
        this(
                threshold,
                thresholds,
                interval,
                checkInterval,
                feeRate,
                feePayer,
                maxFee,
                confirmations,
                dust,
                maxOutputs,
                approval,
                maxFeeRate,
                0);
    }

    /** Creates a policy without a limit on the fee rate. */
    public PaymentPolicy(
            long threshold,
            Map<String, Long> thresholds,
            Duration interval,
            Duration checkInterval,
            FeeRate feeRate,
            FeePayer feePayer,
            long maxFee,
            int confirmations,
            long dust,
            int maxOutputs,
            Approval approval) {
        this(
                threshold,
                thresholds,
                interval,
                checkInterval,
                feeRate,
                feePayer,
                maxFee,
                confirmations,
                dust,
                maxOutputs,
                approval,
                0);
    }

    /**
     * Returns the default policy: hourly runs, a threshold of 1,000,000 base units, an estimated fee paid by the pool,
     * and 6 confirmations. The maximum fee and the dust limit are those of {@link Fees#USUAL}.
     */
    public static PaymentPolicy defaults() {
        return DEFAULT;
    }

    /** Returns {@link #defaults()} with a chain's maximum fee and dust limit, and its family's threshold and confirmations. */
    public static PaymentPolicy defaults(Network chain) {
        Fees fees = chain.rules().fees();
        FamilyTraits family = FamilyTraits.of(chain);
        return ExplicitValues.none(DEFAULT.withFeeLimitsOf(fees.maxFee())
                .withDust(fees.dust())
                .withThreshold(family.paymentThreshold())
                .withConfirmations(family.paymentConfirmations()));
    }

    /** Returns the policy that applies on a chain: values that were not set become those of {@link #defaults(Network)}. */
    public PaymentPolicy forChain(Network chain) {
        return ExplicitValues.withDefaults(this, DEFAULT, defaults(chain));
    }

    /** Returns an account's threshold in base units. The name must be spelled as in {@link #thresholds()}. */
    public long thresholdOf(String account) {
        return thresholds.getOrDefault(account, threshold);
    }

    /** Returns a copy with this minimum payout, in base units. */
    public PaymentPolicy withThreshold(long units) {
        return with(draft -> draft.threshold = units, "threshold");
    }

    /**
     * Sets per-account thresholds, by address in any valid spelling. An entry that is not an address of the pool's
     * chain has no effect, and {@link #thresholdProblems} reports it.
     */
    public PaymentPolicy withThresholds(Map<String, Long> byAccount) {
        return with(draft -> draft.thresholds = byAccount, "thresholds");
    }

    /** Sets the interval between runs, and the interval between checks of open payments. */
    public PaymentPolicy withSchedule(Duration runInterval, Duration checkEvery) {
        return with(
                draft -> {
                    draft.interval = Objects.requireNonNull(runInterval);
                    draft.checkInterval = Objects.requireNonNull(checkEvery);
                },
                "interval",
                "checkInterval");
    }

    /**
     * Sets the fee rate, who pays the fee, and its limit.
     *
     * @param feeLimit the highest fee of one transaction, in base units. The value of {@link #defaults()} leaves the limit
     *     to the settings file or the chain; use {@link #withMaxFee} to set exactly that value
     */
    public PaymentPolicy withFee(FeeRate rate, FeePayer payer, long feeLimit) {
        PaymentPolicy copy = withFeeRate(rate).withFeePayer(payer).withMaxFee(feeLimit);
        boolean repeatsSetLimit = feeLimit == maxFee && ExplicitValues.isSet(this, MAX_FEE);
        if (feeLimit == Fees.USUAL.maxFee() && !repeatsSetLimit) {
            ExplicitValues.unset(copy, MAX_FEE);
        }
        return copy;
    }

    /** Returns a copy that offers this fee rate, fixed or estimated. */
    public PaymentPolicy withFeeRate(FeeRate rate) {
        return with(draft -> draft.feeRate = Objects.requireNonNull(rate), "feeRate");
    }

    /** Returns a copy in which the pool or the payees bear the transaction fee. */
    public PaymentPolicy withFeePayer(FeePayer payer) {
        return with(draft -> draft.feePayer = Objects.requireNonNull(payer), "feePayer");
    }

    /** Sets the highest fee of one transaction, in base units. */
    public PaymentPolicy withMaxFee(long units) {
        return with(draft -> draft.maxFee = units, MAX_FEE);
    }

    /**
     * Makes payouts wait while the fee rate is above a limit. Fee bumps stay within it too.
     *
     * @param unitsPerKilobyte base units per 1,000 virtual bytes; 0 for no limit
     */
    public PaymentPolicy withMaxFeeRate(long unitsPerKilobyte) {
        return with(draft -> draft.maxFeeRate = unitsPerKilobyte, "maxFeeRate");
    }

    /** Sets the most that automatic fee bumps may add to a payment's first fee, in base units. */
    public PaymentPolicy withMaxBumpFee(long units) {
        return with(draft -> draft.maxBumpFee = units, MAX_BUMP_FEE);
    }

    /** Sets a coin's default maximum fee, and the limit of automatic bumps that follows from it. */
    @Internal
    public PaymentPolicy withFeeLimitsOf(long defaultMaxFee) {
        return withMaxFee(defaultMaxFee).withMaxBumpFee(defaultMaxFee / BUMP_DIVISOR);
    }

    /** Declares that this many base units of the pool's coins are kept outside its wallet. */
    public PaymentPolicy withColdStorage(long units) {
        return with(draft -> draft.coldStorage = units, "coldStorage");
    }

    /** Declares that block rewards go to an address outside the wallet, which the operator funds instead. */
    public PaymentPolicy withExternalAddress(boolean isExternal) {
        return with(draft -> draft.externalAddress = isExternal, EXTERNAL_ADDRESS);
    }

    /** Returns a copy in which a payment is final after this many confirmations. */
    public PaymentPolicy withConfirmations(int depth) {
        return with(draft -> draft.confirmations = depth, "confirmations");
    }

    /** Sets the smallest output to create, in base units. The value of {@link #defaults()} stands for the chain's. */
    public PaymentPolicy withDust(long units) {
        PaymentPolicy copy = with(draft -> draft.dust = units, DUST);
        if (units == Fees.USUAL.dust()) {
            ExplicitValues.unset(copy, DUST);
        }
        return copy;
    }

    /** Returns a copy with at most this many payees per transaction. */
    public PaymentPolicy withMaxOutputs(int outputs) {
        return with(draft -> draft.maxOutputs = outputs, "maxOutputs");
    }

    /** Returns a copy in which runs do or do not wait for the operator's approval. */
    public PaymentPolicy withApproval(Approval mode) {
        return with(draft -> draft.approval = Objects.requireNonNull(mode), "approval");
    }

    /** Returns every invalid setting; empty if the policy is valid. */
    public List<ConfigProblem> problems() {
        ConfigChecks checks = new ConfigChecks("payments.");
        checks.require(threshold > 0, "threshold", "is " + threshold, "Use at least 1 base unit");
        new TreeMap<>(thresholds)
                .forEach((account, units) ->
                        checks.require(units > 0, "thresholds", account + " has " + units, "Use at least 1 base unit"));
        boolean isValidInterval = interval.isZero() || interval.compareTo(Duration.ofMillis(1)) >= 0;
        checks.require(
                isValidInterval, "interval", "is " + interval, "Use 1 ms or more, or zero for a run with every check");
        checks.require(
                checkInterval.compareTo(MIN_CHECK_INTERVAL) >= 0,
                "checkInterval",
                "is " + checkInterval,
                "Use at least " + MIN_CHECK_INTERVAL.toMillis() + " ms");
        checks.require(maxFee > 0, "maxFee", "is " + maxFee, "Use at least 1 base unit");
        checks.require(maxBumpFee >= 0, MAX_BUMP_FEE, "is " + maxBumpFee, "Use 0 or more base units");
        long lowestRate = feeRate.isEstimated() ? 1 : feeRate.unitsPerKilobyte();
        checks.require(
                maxFeeRate == 0 || maxFeeRate >= lowestRate,
                "maxFeeRate",
                "is " + maxFeeRate,
                "Use at least " + lowestRate + " base units per 1,000 virtual bytes, or 0 for no limit");
        checks.atLeast("confirmations", confirmations, 1);
        checks.require(dust >= 0, "dust", "is " + dust, "Use 0 or more base units");
        checks.require(coldStorage >= 0, "coldStorage", "is " + coldStorage, "Use 0 or more base units");
        checks.range("maxOutputs", maxOutputs, 1, TransactionPlan.MAX_OUTPUTS);
        return checks.problems();
    }

    /** Returns the per-account thresholds that are not for an address of this chain, or that repeat an address. */
    public List<ConfigProblem> thresholdProblems(Network chain) {
        ConfigChecks checks = new ConfigChecks("payments.");
        Map<String, String> spellings = new HashMap<>();
        for (String name : new TreeMap<>(thresholds).keySet()) {
            try {
                String other = spellings.putIfAbsent(Address.parse(name, chain).canonical(), name);
                checks.require(
                        other == null,
                        "thresholds",
                        name + " is the same address as " + other,
                        "List each address once");
            } catch (AddressException e) {
                checks.add("thresholds", String.valueOf(e.getMessage()), "Use addresses of " + chain.name());
            }
        }
        return checks.problems();
    }

    /** Returns a plan that pays these outputs under this policy's fee rate and fee limits. */
    TransactionPlan plan(List<PaymentOutput> outputs, FeePayer payer) {
        return new TransactionPlan(outputs, feeRate, payer, maxFee, maxFeeRate);
    }

    private PaymentPolicy with(Consumer<Draft> change, String... components) {
        Draft draft = new Draft();
        change.accept(draft);
        PaymentPolicy copy = new PaymentPolicy(
                draft.threshold,
                draft.thresholds,
                draft.interval,
                draft.checkInterval,
                draft.feeRate,
                draft.feePayer,
                draft.maxFee,
                draft.confirmations,
                draft.dust,
                draft.maxOutputs,
                draft.approval,
                draft.maxFeeRate,
                draft.coldStorage,
                draft.maxBumpFee,
                draft.externalAddress);
        return ExplicitValues.derived(this, copy, List.of(components));
    }

    /** A mutable copy of the policy for the {@code with} methods. */
    private final class Draft {
        private long threshold = threshold();
        private Map<String, Long> thresholds = thresholds();
        private Duration interval = interval();
        private Duration checkInterval = checkInterval();
        private FeeRate feeRate = feeRate();
        private FeePayer feePayer = feePayer();
        private long maxFee = maxFee();
        private int confirmations = confirmations();
        private long dust = dust();
        private int maxOutputs = maxOutputs();
        private Approval approval = approval();
        private long maxFeeRate = maxFeeRate();
        private long coldStorage = coldStorage();
        private long maxBumpFee = maxBumpFee();
        private boolean externalAddress = externalAddress();
    }
}

package io.otedama.payment;

import io.otedama.chain.Address;
import io.otedama.chain.ChainRules.Fees;
import io.otedama.chain.Network;
import io.otedama.error.AddressException;
import io.otedama.error.ConfigProblem;
import io.otedama.internal.ConfigChecks;
import io.otedama.spi.FeeRate;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What an operator decides about payments. Begin with {@link #defaults}, change with the {@code with} methods; {@link
 * #problems} says what is wrong with it.
 *
 * @param threshold what an account must be owed before it is paid, base units
 * @param thresholds the same for single accounts, by address in any spelling
 * @param interval runs are due at its multiples since 1970, so that restarts do not change the schedule; one that was missed is made up for at the start; zero: with every check
 * @param checkInterval how often open payments are looked at, and a run that could not be finished is tried again
 * @param feeRate what a transaction offers
 * @param feePayer who bears it: the pool, or the payees in proportion to their amounts
 * @param maxFee a transaction that costs more is not made, base units
 * @param confirmations from so many on a payment is final
 * @param dust a smaller output is never made; the amount stays owed. Base units
 * @param maxOutputs payees of one transaction
 * @param approval whether a run waits for a person
 * @param maxFeeRate payouts wait while the fee rate is above this, in base units per 1,000 virtual bytes; 0 for no limit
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
        long maxFeeRate) {
    /** Whether a run begins by itself. */
    public enum Approval {
        /** As soon as it is due. */
        AUTOMATIC,
        /** When it is due and {@link PayoutRun#approve} was called. */
        HELD
    }

    /** No shorter one: every check asks the wallet for each open payment. */
    public static final Duration MIN_CHECK_INTERVAL = Duration.ofMillis(10);

    /** An interval for runs that happen only on request. */
    public static final Duration ON_REQUEST = Duration.ofDays(36_500);

    private static final PaymentPolicy DEFAULT = new PaymentPolicy(
            1_000_000,
            Map.of(),
            Duration.ofHours(1),
            Duration.ofSeconds(5),
            FeeRate.estimated(6, 10_000),
            FeePayer.WALLET,
            Fees.USUAL.maxFee(),
            6,
            Fees.USUAL.dust(),
            TransactionPlan.MAX_OUTPUTS,
            Approval.AUTOMATIC);

    public PaymentPolicy {
        thresholds = Map.copyOf(thresholds);
    }

    /** A policy without a limit on the fee rate. */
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
     * Every hour, from a million units on, the pool bears the fee; final with 6 confirmations. The highest fee and the dust
     * limit are {@link Fees#USUAL}.
     */
    public static PaymentPolicy defaults() {
        return DEFAULT;
    }

    /** As {@link #defaults()}, with the highest fee and the dust limit of that chain. */
    public static PaymentPolicy defaults(Network chain) {
        Fees fees = chain.rules().fees();
        return DEFAULT.withFee(DEFAULT.feeRate, DEFAULT.feePayer, fees.maxFee()).withDust(fees.dust());
    }

    /** What an account must be owed before it is paid, base units, if it is spelled as in {@link #thresholds}. */
    public long thresholdOf(String account) {
        return thresholds.getOrDefault(account, threshold);
    }

    public PaymentPolicy withThreshold(long units) {
        return with(draft -> draft.threshold = units);
    }

    /**
     * Single accounts' own thresholds, by address in any spelling. What is no address of the pool's chain counts for nobody;
     * {@link #thresholdProblems} names it.
     */
    public PaymentPolicy withThresholds(Map<String, Long> byAccount) {
        return with(draft -> draft.thresholds = byAccount);
    }

    /** When runs are due, and how often open payments are looked at. */
    public PaymentPolicy withSchedule(Duration runs, Duration checks) {
        return with(draft -> {
            draft.interval = Objects.requireNonNull(runs);
            draft.checkInterval = Objects.requireNonNull(checks);
        });
    }

    /**
     * @param most what a transaction may cost, base units
     */
    public PaymentPolicy withFee(FeeRate rate, FeePayer payer, long most) {
        return with(draft -> {
            draft.feeRate = Objects.requireNonNull(rate);
            draft.feePayer = Objects.requireNonNull(payer);
            draft.maxFee = most;
        });
    }

    /**
     * Makes payouts wait while the fee rate is above a limit. Fee bumps stay within it too.
     *
     * @param unitsPerKilobyte base units per 1,000 virtual bytes; 0 for no limit
     */
    public PaymentPolicy withMaxFeeRate(long unitsPerKilobyte) {
        return with(draft -> draft.maxFeeRate = unitsPerKilobyte);
    }

    public PaymentPolicy withConfirmations(int depth) {
        return with(draft -> draft.confirmations = depth);
    }

    public PaymentPolicy withDust(long units) {
        return with(draft -> draft.dust = units);
    }

    public PaymentPolicy withMaxOutputs(int outputs) {
        return with(draft -> draft.maxOutputs = outputs);
    }

    public PaymentPolicy withApproval(Approval mode) {
        return with(draft -> draft.approval = Objects.requireNonNull(mode));
    }

    /** Everything that is wrong with it. */
    public List<ConfigProblem> problems() {
        ConfigChecks checks = new ConfigChecks("payments.");
        checks.require(threshold > 0, "threshold", "is " + threshold, "Use at least 1 base unit");
        new TreeMap<>(thresholds)
                .forEach((account, units) ->
                        checks.require(units > 0, "thresholds", account + " has " + units, "Use at least 1 base unit"));
        boolean whole = interval.isZero() || interval.compareTo(Duration.ofMillis(1)) >= 0;
        checks.require(whole, "interval", "is " + interval, "Use 1 ms or more, or zero for a run with every check");
        checks.require(
                checkInterval.compareTo(MIN_CHECK_INTERVAL) >= 0,
                "checkInterval",
                "is " + checkInterval,
                "Use at least " + MIN_CHECK_INTERVAL.toMillis() + " ms");
        checks.require(maxFee > 0, "maxFee", "is " + maxFee, "Use at least 1 base unit");
        long lowestRate = feeRate.isEstimated() ? 1 : feeRate.unitsPerKilobyte();
        checks.require(
                maxFeeRate == 0 || maxFeeRate >= lowestRate,
                "maxFeeRate",
                "is " + maxFeeRate,
                "Use at least " + lowestRate + " base units per 1,000 virtual bytes, or 0 for no limit");
        checks.atLeast("confirmations", confirmations, 1);
        checks.require(dust >= 0, "dust", "is " + dust, "Use 0 or more base units");
        checks.range("maxOutputs", maxOutputs, 1, TransactionPlan.MAX_OUTPUTS);
        return checks.problems();
    }

    /** Single accounts' thresholds that count for nobody on this chain, or for one account twice. */
    public List<ConfigProblem> thresholdProblems(Network chain) {
        ConfigChecks checks = new ConfigChecks("payments.");
        Map<String, String> spelled = new HashMap<>();
        for (String name : new TreeMap<>(thresholds).keySet()) {
            try {
                String other = spelled.putIfAbsent(Address.parse(name, chain).canonical(), name);
                checks.require(other == null, "thresholds", name + " is the same address as " + other, "Write it once");
            } catch (AddressException e) {
                checks.add("thresholds", String.valueOf(e.getMessage()), "Give addresses of " + chain.name());
            }
        }
        return checks.problems();
    }

    /** A plan that pays these outputs under this policy's fee rate and fee limits. */
    TransactionPlan plan(List<PaymentOutput> outputs, FeePayer payer) {
        return new TransactionPlan(outputs, feeRate, payer, maxFee, maxFeeRate);
    }

    private PaymentPolicy with(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return new PaymentPolicy(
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
                draft.maxFeeRate);
    }

    /** These values, while some of them are changed. */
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
    }
}

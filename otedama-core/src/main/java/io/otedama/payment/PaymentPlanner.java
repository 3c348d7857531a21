package io.otedama.payment;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MinerScripts;
import io.otedama.annotation.Internal;
import io.otedama.chain.Network;
import io.otedama.internal.RecentMap;
import io.otedama.ledger.Bucket;
import io.otedama.payment.Payables.Payable;
import io.otedama.payment.PayoutPlan.Batch;
import io.otedama.payment.PayoutPlan.Payee;
import io.otedama.payment.PayoutPlan.Skipped;
import io.otedama.payment.PayoutPlan.Skipped.Reason;
import io.otedama.payment.PayoutPlan.Transfer;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.security.WorkerNames;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.traits.FamilyTraits;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Turns account balances into a {@link PayoutPlan}: applies the thresholds and the dust limit, and groups the payees
 * into batches that each fit one standard transaction. Deterministic and thread-safe.
 */
@Internal
public final class PaymentPlanner {
    /** The largest transaction that nodes relay, in weight units. */
    public static final int MAX_WEIGHT = 400_000;

    /** Weight reserved for two hundred inputs, the change and the transaction header. */
    static final int RESERVED_WEIGHT = 60_000;

    /** How long a payee is skipped after the node rejected a payment to it. */
    public static final Duration REFUSED_REST = Duration.ofDays(1);

    /** A wallet nearly covers a payment if it lacks at most a hundredth of it. */
    private static final int SMALL_GAP_DIVISOR = 100;

    /** Whatever the threshold, a small overdraft is at most a tenth of the chain's maximum fee. */
    private static final int OVERDRAFT_DIVISOR = 10;

    private static final int WITNESS_SCALE = 4;
    private static final int AMOUNT_AND_LENGTH_BYTES = 9;

    /** The size of the script cache, which saves a pool of that many balances from parsing them in every round. */
    private static final int MAX_CACHED_SCRIPTS = 10_000;

    private static final byte[] NO_SCRIPT = {};

    private final PaymentPolicy policy;
    private final Network network;
    private final String ticker;

    /** Output scripts by account name; empty for a name that is not an address. */
    private final Map<String, byte[]> scripts = Collections.synchronizedMap(RecentMap.byAge(MAX_CACHED_SCRIPTS));

    /** Per-account thresholds by output script, which all spellings of an address share. */
    private final Map<ByteBuffer, Long> thresholds = new HashMap<>();

    public PaymentPlanner(PaymentPolicy policy, Network network) {
        this.policy = policy;
        this.network = network;
        this.ticker = network.rules().ticker();
        policy.thresholds().forEach((address, units) -> {
            byte[] script = MinerScripts.script(address, network);
            thresholds.merge(ByteBuffer.wrap(script), units, Math::max);
        });
    }

    /** An account and its payable balance in base units. */
    public record Owed(int account, String name, long payable) {
        /** Returns all miners with a positive payable balance, in account order. */
        @SuppressWarnings("exports") // only this module has the argument
        public static List<Owed> all(Accounting accounting) {
            return PaymentLedger.owedAccounts(accounting)
                    .mapToObj(account -> new Owed(
                            account,
                            accounting.accounts().name(account),
                            accounting.ledger().balance(account, Bucket.PAYABLE)))
                    .collect(Collectors.toCollection(ArrayList::new));
        }
    }

    /**
     * Plans a run from balances alone, as if no account were registered. Accounts without a positive balance are neither paid
     * nor listed as skipped.
     */
    public PayoutPlan plan(List<Owed> accounts) {
        return plan(accounts, Set.of());
    }

    /**
     * Plans a run that skips some accounts.
     *
     * @param rejected the numbers of accounts whose payments the node rejects
     */
    public PayoutPlan plan(List<Owed> accounts, Set<Integer> rejected) {
        return payments(payables(accounts, rejected), 0);
    }

    /** Describes balances whose registered accounts are not known. */
    private static Payables payables(List<Owed> accounts, Set<Integer> rejected) {
        return new Payables(
                accounts.stream()
                        .filter(owed -> owed.payable() > 0)
                        .map(owed -> new Payable(owed.account(), owed.name(), owed.payable(), Standing.NONE))
                        .toList(),
                accounts.stream()
                        .filter(owed -> rejected.contains(owed.account()))
                        .map(Owed::name)
                        .collect(Collectors.toSet()),
                Map.of(),
                name -> null);
    }

    /**
     * Plans a whole run: the transfers of the named accounts that are due, and the payments that follow them. Stopped
     * transfers count as returned.
     */
    @Internal
    public PayoutPlan plan(Payables current, long nowMillis) {
        Payables payables = current.afterReturns(ticker, nowMillis);
        List<Transfer> transfers = payables.accounts().stream()
                .filter(payable -> payable.standing().isNamed() && skipReason(payable, nowMillis) == null)
                .map(this::transfer)
                .toList();
        PayoutPlan payments = payments(payables.after(transfers), nowMillis);
        return new PayoutPlan(payments.batches(), payments.skipped(), transfers);
    }

    private Transfer transfer(Payable payable) {
        Map<String, Long> amounts = new Split(payable.standing().payout(ticker).payTo())
                .divide(payable.amount(), payable.standing().totals().split());
        return new Transfer(
                payable.name(),
                Objects.requireNonNull(payable.standing().record()).version(),
                amounts);
    }

    /** Plans the payments of the current balances. A named account that is due is neither paid nor skipped. */
    PayoutPlan payments(Payables payables, long nowMillis) {
        List<Payee> payees = new ArrayList<>();
        List<Skipped> skipped = new ArrayList<>();
        for (Payable payable : payables.accounts()) {
            Reason reason = skipReason(payable, nowMillis);
            if (reason == null && payables.rejected().contains(payable.name())) {
                reason = Reason.REFUSED_BY_NODE;
            }
            if (reason != null) {
                skipped.add(new Skipped(payable.name(), payable.amount(), reason));
            } else if (!payable.standing().isNamed()) {
                payees.add(new Payee(
                        payable.account(), payable.name(), new PaymentOutput(script(payable), payable.amount())));
            }
        }
        return new PayoutPlan(batches(payees), skipped);
    }

    /** Returns why a run would skip this account, apart from a rejection by the node; null if it is due. */
    @Internal
    public @Nullable Reason skipReason(Payable payable, long nowMillis) {
        if (!payable.standing().isNamed() && script(payable).length == 0) {
            return Reason.NOT_AN_ADDRESS;
        }
        return payable.standing().skipReason(ticker, nowMillis, shortfall(payable));
    }

    private @Nullable Reason shortfall(Payable payable) {
        if (payable.amount() < threshold(payable)) {
            return Reason.BELOW_THRESHOLD;
        }
        return payable.amount() < minOutput() ? Reason.DUST : null;
    }

    /** Returns the smallest balance at which this account is paid. */
    @Internal
    public long minimumPayout(Payable payable) {
        return Math.max(threshold(payable), minOutput());
    }

    private long threshold(Payable payable) {
        return payable.standing().threshold(ticker, threshold(script(payable)));
    }

    private byte[] script(Payable payable) {
        return payable.standing().isNamed()
                ? NO_SCRIPT
                : scripts.computeIfAbsent(payable.name(), name -> MinerScripts.script(name, network));
    }

    private long threshold(byte[] script) {
        return thresholds.getOrDefault(ByteBuffer.wrap(script), policy.threshold());
    }

    /**
     * Returns the part of a balance that insufficient funds can pay, leaving room for the fee.
     *
     * @return empty if that part is below the payee's threshold
     */
    Optional<Payee> affordablePart(Payee payee, long funds, ToLongFunction<Batch> fee) {
        long covered = Math.min(funds, payee.output().amount());
        long minAmount = Math.max(threshold(payee.output().script()), minOutput());
        long amount =
                covered < minAmount ? 0 : covered - fee.applyAsLong(new Batch(List.of(payee.withAmount(covered))));
        return amount >= minAmount && amount < payee.output().amount()
                ? Optional.of(payee.withAmount(amount))
                : Optional.empty();
    }

    /** Returns whether the funds lack no more of an amount than earlier transaction fees can have taken. */
    boolean nearlyCovers(long funds, long amount) {
        long smallGap = Math.min(PaymentPolicy.defaults(network).maxBumpFee(), amount / SMALL_GAP_DIVISOR);
        return amount - funds <= Math.max(smallGap, maxSmallOverdraft(policy, network));
    }

    /**
     * Returns how far transaction fees may overdraw a pool that has no income to pay them from, in base units. A run withholds
     * that much from one payee, whose remaining balance is then not due.
     */
    @Internal
    public static long maxSmallOverdraft(PaymentPolicy policy, Network chain) {
        return Math.min(policy.threshold() / 2, chain.rules().fees().maxFee() / OVERDRAFT_DIVISOR);
    }

    /** Describes the next run, with the effective thresholds that {@link #plan} applies. */
    PayoutStatus.Next next(PayoutStatus.State state, long atMillis) {
        Map<String, Long> accountThresholds = new HashMap<>();
        policy.thresholds()
                .forEach((address, units) -> accountThresholds.merge(
                        WorkerNames.canonical(address, network), Math.max(units, minOutput()), Math::max));
        return new PayoutStatus.Next(state, atMillis, Math.max(policy.threshold(), minOutput()), accountThresholds);
    }

    /**
     * Returns the smallest amount that can be paid. If payees pay the fee, an output must stay above the dust limit
     * after losing up to half of its amount.
     */
    long minOutput() {
        return policy.feePayer() == FeePayer.OUTPUTS ? Math.multiplyExact(2, policy.dust()) : policy.dust();
    }

    /** Groups payees, in their order, into transactions that the policy and the chain allow. */
    List<Batch> batches(List<Payee> payees) {
        FamilyTraits family = FamilyTraits.of(network);
        int maxPayees = Math.min(policy.maxOutputs(), family.maxPayees());
        List<Batch> singlePayeeBatches = new ArrayList<>();
        List<Batch> batches = new ArrayList<>();
        List<Payee> current = new ArrayList<>();
        int weight = 0;
        for (Payee payee : payees) {
            if (family.paysAlone(payee.output().script())) {
                singlePayeeBatches.add(new Batch(List.of(payee)));
                continue;
            }
            int outputWeight =
                    WITNESS_SCALE * (AMOUNT_AND_LENGTH_BYTES + payee.output().script().length);
            if (current.size() == maxPayees || weight + outputWeight > MAX_WEIGHT - RESERVED_WEIGHT) {
                batches.add(new Batch(current));
                current = new ArrayList<>();
                weight = 0;
            }
            current.add(payee);
            weight += outputWeight;
        }
        if (!current.isEmpty()) {
            batches.add(new Batch(current));
        }
        batches.addAll(singlePayeeBatches); // These go last, so that scarce UTXOs pay as many miners as possible.
        return batches;
    }
}

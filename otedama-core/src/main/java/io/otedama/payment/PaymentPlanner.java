package io.otedama.payment;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.internal.RecentMap;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.payment.PayoutPlan.Batch;
import io.otedama.payment.PayoutPlan.Payee;
import io.otedama.payment.PayoutPlan.Skipped;
import io.otedama.payment.PayoutPlan.Skipped.Reason;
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
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Turns account balances into a {@link PayoutPlan}: applies the thresholds and the dust limit, and groups the payees
 * into batches that each fit one standard transaction. Deterministic and thread-safe.
 */
public final class PaymentPlanner {
    /** The largest transaction that nodes relay, in weight units. */
    public static final int MAX_WEIGHT = 400_000;

    /** Weight reserved for two hundred inputs, the change and the transaction header. */
    static final int RESERVED_WEIGHT = 60_000;

    /** How long a payee is skipped after the node rejected a payment to it. */
    public static final Duration REFUSED_REST = Duration.ofDays(1);

    /**
     * A payment that empties the wallet leaves a sixteenth of the funds for the fee, or the fee limit if that is less.
     */
    private static final int FEE_MARGIN_DIVISOR = 16;

    private static final int WITNESS_SCALE = 4;
    private static final int AMOUNT_AND_LENGTH_BYTES = 9;

    /** The size of the script cache, which saves parsing every address in every round. */
    private static final int MAX_CACHED_SCRIPTS = 100_000;

    private static final byte[] NO_SCRIPT = {};

    private final PaymentPolicy policy;
    private final Network network;

    /** Output scripts by account name; {@link #NO_SCRIPT} for a name that is not an address. */
    private final Map<String, byte[]> scripts = Collections.synchronizedMap(RecentMap.byAge(MAX_CACHED_SCRIPTS));

    /** Per-account thresholds by output script, which all spellings of an address share. */
    private final Map<ByteBuffer, Long> thresholds = new HashMap<>();

    public PaymentPlanner(PaymentPolicy policy, Network network) {
        this.policy = policy;
        this.network = network;
        policy.thresholds().forEach((address, units) -> {
            byte[] script = script(address, network);
            thresholds.merge(ByteBuffer.wrap(script), units, Math::max);
        });
    }

    /** An account and its payable balance in base units. */
    public record Owed(int account, String name, long payable) {
        /** Returns all miners with a positive payable balance, in account order. */
        public static List<Owed> all(Accounting accounting) {
            List<Owed> owed = new ArrayList<>();
            for (int account = AccountTable.FIRST_MINER;
                    account < accounting.accounts().size();
                    account++) {
                long payable = accounting.ledger().balance(account, Bucket.PAYABLE);
                if (payable > 0 && accounting.accounts().isMiner(account)) {
                    owed.add(new Owed(account, accounting.accounts().name(account), payable));
                }
            }
            return owed;
        }
    }

    /** Plans a run. Accounts without a positive balance are neither paid nor listed as skipped. */
    public PayoutPlan plan(List<Owed> accounts) {
        return plan(accounts, Set.of());
    }

    /**
     * Plans a run that skips some accounts.
     *
     * @param rejected the numbers of accounts whose payments the node rejects
     */
    public PayoutPlan plan(List<Owed> accounts, Set<Integer> rejected) {
        List<Payee> payees = new ArrayList<>();
        List<Skipped> skipped = new ArrayList<>();
        for (Owed owed : accounts) {
            if (owed.payable <= 0) {
                continue;
            }
            byte[] script = scripts.computeIfAbsent(owed.name, name -> script(name, network));
            Reason reason = skipReason(owed, script);
            if (reason == null && rejected.contains(owed.account)) {
                reason = Reason.REFUSED_BY_NODE;
            }
            if (reason != null) {
                skipped.add(new Skipped(owed.name, owed.payable, reason));
            } else {
                payees.add(new Payee(owed.account, owed.name, new PaymentOutput(script, owed.payable)));
            }
        }
        return new PayoutPlan(batches(payees), skipped);
    }

    private @Nullable Reason skipReason(Owed owed, byte[] script) {
        if (script.length == 0) {
            return Reason.NOT_AN_ADDRESS;
        }
        if (owed.payable < threshold(script)) {
            return Reason.BELOW_THRESHOLD;
        }
        return owed.payable < minOutput() ? Reason.DUST : null;
    }

    private long threshold(byte[] script) {
        return thresholds.getOrDefault(ByteBuffer.wrap(script), policy.threshold());
    }

    /**
     * Returns the part of a balance that insufficient funds can pay, leaving room for the fee.
     *
     * @return empty if that part is below the payee's threshold
     */
    Optional<Payee> affordablePart(Payee payee, long funds) {
        long amount = funds - Math.min(policy.maxFee(), funds / FEE_MARGIN_DIVISOR);
        long minAmount = Math.max(threshold(payee.output().script()), minOutput());
        return amount >= minAmount && amount < payee.output().amount()
                ? Optional.of(payee.withAmount(amount))
                : Optional.empty();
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

    /** Returns the output script for an account name; empty if the name is not an address. */
    static byte[] script(String name, Network network) {
        return Address.tryParse(name, network).map(Address::script).orElse(NO_SCRIPT);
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

package io.otedama.accounting;

import io.otedama.account.RegisteredAccount;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.ledger.AccountTable;
import io.otedama.payout.PayoutTerms;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The earlier work that a new fee will apply to, because a fee is deducted when work is paid for. Create it on the thread that owns
 * the ledger, before the change. It can be described on any thread.
 */
public final class FeeChange {
    /** What the operator can do about it. */
    public static final String REMEDY =
            "If that is not agreed, keep or restore the previous fee until that work is settled";

    private static final MathContext DIGITS = new MathContext(3);

    /** In basis points by account; negative for a reduction. */
    private final Map<String, Integer> increases;

    private final Map<String, Long> upstream;
    private final PendingWeights nextBlock;
    private final Map<String, Long> heldCredits = new HashMap<>();

    private FeeChange(Accounting accounting, Map<String, Integer> increases) {
        this.increases = increases;
        this.upstream = UnsettledWork.ofMiners(accounting, increases.keySet());
        this.nextBlock = PendingWeights.of(accounting);
    }

    /** Returns the effect of another fee of the pool; empty if that is no change for any miner. */
    public static Optional<FeeChange> ofPool(Accounting accounting, @Nullable PayoutTerms next) {
        if (next == null || !changesPoolFee(accounting, next)) {
            return Optional.empty();
        }
        int increase = next.feeBasisPoints() - accounting.terms().orElseThrow().feeBasisPoints();
        Map<String, Integer> increases = new HashMap<>();
        for (int account = AccountTable.FIRST_MINER;
                account < accounting.accounts().size();
                account++) {
            String owner = accounting.accounts().name(accounting.ledger().owner(account));
            if (OwnFees.of(accounting.customers().find(owner)) == null) {
                increases.put(owner, increase);
            }
        }
        return increases.isEmpty() ? Optional.empty() : Optional.of(new FeeChange(accounting, increases));
    }

    public static boolean changesPoolFee(Accounting accounting, PayoutTerms next) {
        return accounting
                .terms()
                .filter(terms -> terms.feeBasisPoints() != next.feeBasisPoints())
                .isPresent();
    }

    /** Returns the effect of storing these accounts; empty if none that has mined gets another fee. */
    public static Optional<FeeChange> ofAccounts(Accounting accounting, List<RegisteredAccount> next) {
        if (accounting.terms().isEmpty()) {
            return Optional.empty();
        }
        int poolFee = accounting.terms().get().feeBasisPoints();
        Map<String, Integer> increases = new HashMap<>();
        for (RegisteredAccount account : next) {
            int increase = Objects.requireNonNullElse(OwnFees.of(account), poolFee)
                    - Objects.requireNonNullElse(
                            OwnFees.of(accounting.customers().find(account.name())), poolFee);
            if (increase != 0 && accounting.accounts().find(account.name()) >= 0) {
                increases.put(account.name(), increase);
            }
        }
        if (increases.isEmpty()) {
            return Optional.empty();
        }
        FeeChange change = new FeeChange(accounting, increases);
        // For the pool's fee, a ChangeForecast has the exact effect on these.
        accounting
                .schemes()
                .heldCredits()
                .forEach((account, amount) ->
                        change.heldCredits.put(accounting.accounts().name(account), amount));
        return Optional.of(change);
    }

    /** Returns a sentence without a full stop; empty if the accounts have no unsettled work. */
    public Optional<String> describe(Network chain) {
        Map<String, BigInteger> weights = new HashMap<>();
        nextBlock.miners().forEach((account, own) -> {
            if (increases.containsKey(account)) {
                weights.put(account, own);
            }
        });
        List<String> affected = new ArrayList<>();
        BigInteger value = BigInteger.ZERO;
        BigInteger commission = BigInteger.ZERO;
        BigInteger weight = BigInteger.ZERO;
        BigInteger held = BigInteger.ZERO;
        for (Map.Entry<String, Integer> increase : increases.entrySet()) {
            String account = increase.getKey();
            BigInteger ownValue = BigInteger.valueOf(upstream.getOrDefault(account, 0L));
            BigInteger ownWeight = weights.getOrDefault(account, BigInteger.ZERO);
            BigInteger ownHeld = BigInteger.valueOf(heldCredits.getOrDefault(account, 0L));
            if (ownValue.signum() > 0 || ownWeight.signum() > 0 || ownHeld.signum() > 0) {
                affected.add(account);
                value = value.add(ownValue);
                commission = commission.add(ownValue.multiply(BigInteger.valueOf(increase.getValue())));
                weight = weight.add(ownWeight);
                held = held.add(ownHeld);
            }
        }
        List<String> parts = new ArrayList<>();
        if (value.signum() > 0) {
            parts.add("about " + coins(value, chain) + " that upstream pools have yet to pay, on which the commission "
                    + (commission.signum() < 0 ? "falls" : "rises") + " by "
                    + coins(commission.abs().divide(BigInteger.valueOf(PayoutTerms.ALL_BASIS_POINTS)), chain));
        }
        if (weight.signum() > 0) {
            BigDecimal percent =
                    new BigDecimal(weight).movePointRight(2).divide(new BigDecimal(nextBlock.total()), DIGITS);
            parts.add("shares that would earn " + percent.stripTrailingZeros().toPlainString() + "% of a "
                    + chain.rules().ticker() + " block found now");
        }
        if (held.signum() > 0) {
            parts.add(coins(held, chain) + " that the payout scheme holds back");
        }
        return affected.isEmpty()
                ? Optional.empty()
                : Optional.of("The new fee also applies to the unsettled work of "
                        + (affected.size() == 1 ? affected.get(0) : affected.size() + " accounts") + ": "
                        + String.join("; and ", parts));
    }

    private static String coins(BigInteger baseUnits, Network chain) {
        return CoinUnit.of(chain)
                .format(
                        baseUnits.min(BigInteger.valueOf(Long.MAX_VALUE)).longValueExact(),
                        chain.rules().ticker());
    }
}

package io.otedama.recovery.frozen.coin;

import static io.otedama.operation.Operation.LEDGER_CORRECT;
import static io.otedama.operation.Operation.LEDGER_DEPOSIT;

import io.otedama.accounting.RestoreOffsets;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.internal.Plurals;
import io.otedama.spi.ComponentHealth;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reports the late offsets, doubled credits and reductions that one coin's {@link RestoreOffsets} has found. Only the log
 * names the accounts. Updated by one thread, read by any.
 */
public final class OffsetCredits {
    private static final String COMPONENT = "offset credits";
    private static final String REDUCED_CAUSE = "the wallet had paid that money to other miners before a restore";
    private static final Log LOG = Log.of(OffsetCredits.class);

    private final Network chain;
    private volatile Map<String, Long> amounts = Map.of();
    private volatile Map<String, Long> doubled = Map.of();
    private volatile Map<String, Long> reduced = Map.of();

    public OffsetCredits(Network chain) {
        this.chain = chain;
    }

    /** @param latest base units by named account */
    public void update(Map<String, Long> latest) {
        latest.forEach((account, amount) -> {
            if (amount > amounts.getOrDefault(account, 0L)) {
                LOG.warn(
                        "{} of the credits to {} went to pool:fee, because payments booked after a restore had already"
                                + " paid that much to its addresses. If it is owed on top of them, credit it again as"
                                + " additional",
                        formatForCorrection(amount),
                        account);
            }
        });
        amounts = latest;
    }

    /** @param latest base units by account */
    public void updateDoubled(Map<String, Long> latest) {
        latest.forEach((account, amount) -> {
            if (amount > doubled.getOrDefault(account, 0L)) {
                LOG.warn(
                        "{} may have been credited up to {} twice: as additional, and by the cancellation of a payment that"
                                + " its credits were offset against",
                        account,
                        formatForCorrection(amount));
            }
        });
        doubled = latest;
    }

    /**
     * Logs every change, because a refund lowers what the operator may want to credit.
     *
     * @param latest base units by account
     */
    public void updateReduced(Map<String, Long> latest) {
        latest.forEach((account, amount) -> {
            if (!amount.equals(reduced.get(account))) {
                LOG.warn(
                        "The credits to {} are now reduced by {}, because {}",
                        account,
                        formatForCorrection(amount),
                        REDUCED_CAUSE);
            }
        });
        reduced.keySet().stream()
                .filter(account -> !latest.containsKey(account))
                .forEach(account -> LOG.warn(
                        "The reduction of the credits to {} was refunded or credited again, or is a day old", account));
        reduced = latest;
    }

    /** Returns null if there is nothing to report. */
    public @Nullable ComponentHealth health() {
        Map<String, Long> twice = doubled;
        Map<String, Long> lacking = reduced;
        if (!twice.isEmpty()) {
            return doubledHealth(twice);
        }
        return lacking.isEmpty() ? offsetHealth() : reducedHealth(lacking);
    }

    private ComponentHealth reducedHealth(Map<String, Long> lacking) {
        return ComponentHealth.degraded(
                        COMPONENT,
                        "the credits to " + Plurals.count(lacking.size(), "unpaid account") + " are reduced by "
                                + formatSum(lacking) + ", because " + REDUCED_CAUSE)
                .dueTo(
                        HealthCode.CREDITS_REDUCED,
                        "First share or assign all that is in pool:unassigned, which may refund them. To have"
                                + " the pool bear what is left, credit the base units that the log names with "
                                + LEDGER_CORRECT.command().with("--additional").coin(chain) + ", after "
                                + LEDGER_DEPOSIT.command().coin(chain)
                                + " if pool:fee is too low. Otherwise this report ends after a day.");
    }

    private ComponentHealth doubledHealth(Map<String, Long> twice) {
        return ComponentHealth.degraded(
                        COMPONENT,
                        Plurals.count(twice.size(), "account") + " may have been credited up to " + formatSum(twice)
                                + " twice")
                .dueTo(
                        HealthCode.CREDITS_DOUBLED,
                        "Hold the accounts that the log names. If the additional"
                                + " credit made up for the offset, take it back with "
                                + LEDGER_CORRECT.command().coin(chain)
                                + ". Otherwise this report ends after a day.");
    }

    private @Nullable ComponentHealth offsetHealth() {
        Map<String, Long> current = amounts;
        if (current.isEmpty()) {
            return null;
        }
        String detail = formatSum(current) + " of the credits to " + Plurals.count(current.size(), "named account")
                + " went to pool:fee, because the payout addresses were overpaid before a restore";
        return ComponentHealth.degraded(COMPONENT, detail)
                .dueTo(
                        HealthCode.CREDITS_OFFSET,
                        "Check the accounts that the log names. If a credit was new, and no"
                                + " repeat of one that the backup lacks, credit that amount again with "
                                + LEDGER_CORRECT.command().with("--additional").coin(chain)
                                + ". Otherwise this report ends after a day.");
    }

    private String formatSum(Map<String, Long> byAccount) {
        return format(byAccount.values().stream().reduce(0L, Math::addExact));
    }

    /** Adds the unit that {@code ledger correct} takes. */
    private String formatForCorrection(long amount) {
        return format(amount) + " (" + amount + " base units)";
    }

    private String format(long amount) {
        return CoinUnit.of(chain).format(amount) + " " + CoinUnit.symbolOf(chain);
    }
}

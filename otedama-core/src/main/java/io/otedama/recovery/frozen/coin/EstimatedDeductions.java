package io.otedama.recovery.frozen.coin;

import static io.otedama.operation.Operation.LEDGER_CORRECT;

import io.otedama.accounting.CoinbaseClaims.Payment;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.internal.Plurals;
import io.otedama.spi.ComponentHealth;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reports what {@link MissingCoinbases} has deducted from balances although it may have been the miners' part of the
 * block. Only the log names the accounts. Thread-safe.
 */
final class EstimatedDeductions {
    private static final Duration REPORTED = Duration.ofDays(1);
    private static final Log LOG = Log.of(EstimatedDeductions.class);

    private final CoinAccess coin;
    private final Map<Hash256, Long> byBlock = new LinkedHashMap<>();
    private long untilMillis;

    EstimatedDeductions(CoinAccess coin) {
        this.coin = coin;
    }

    synchronized void add(Hash256 block, List<Payment> payees) {
        byBlock.remove(block); // A check that fails is repeated.
        for (Payment payee : payees) {
            if (payee.carried() > 0) {
                LOG.warn(
                        "Deducted {} from the balance of {} for block {}, which the backup lacks. Up to that much may"
                                + " have been its part of the block instead",
                        format(payee.carried()),
                        payee.address(),
                        block);
                byBlock.merge(block, payee.carried(), Math::addExact);
                untilMillis = coin.clock().epochMillis() + REPORTED.toMillis();
            }
        }
    }

    /** Returns null if there is nothing to report. */
    synchronized @Nullable ComponentHealth health(String component) {
        if (byBlock.isEmpty() || coin.clock().epochMillis() >= untilMillis) {
            return null;
        }
        long sum = byBlock.values().stream().reduce(0L, Math::addExact);
        return ComponentHealth.degraded(
                        component,
                        "miners may be owed up to " + format(sum) + " more than the ledger shows, because of "
                                + Plurals.count(byBlock.size(), "coinbase")
                                + " that the backup lacks, starting with block "
                                + byBlock.keySet().iterator().next())
                .dueTo(
                        HealthCode.RESTORE_COINBASES_ESTIMATED,
                        "Compare the deductions that the log lists with those miners' usual"
                                + " part of a block, and credit what they are still owed with "
                                + LEDGER_CORRECT.command().with("--additional").coin(coin.chain())
                                + ". This report ends after a day.");
    }

    private String format(long amount) {
        return CoinUnit.of(coin.chain()).format(amount) + " " + CoinUnit.symbolOf(coin.chain());
    }
}

package io.otedama.coin;

import static io.otedama.operation.Operation.LEDGER_CORRECT;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.CoinbaseClaims.Payment;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.internal.Plurals;
import io.otedama.internal.StoredTimes;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.FundsRecord;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reports what the check of a restored backup's coinbases has deducted from balances although it may have been the miners'
 * part of the block. Only the log names the accounts. Thread-safe.
 */
final class EstimatedDeductions {
    private static final String CAUSE = "estimated";
    private static final Duration REPORTED = Duration.ofDays(1);
    private static final Log LOG = Log.of(EstimatedDeductions.class);

    private final CoinContext context;
    private final Network chain;
    private final StoredTimes storedTimes = new StoredTimes();
    private final Map<Hash256, Deduction> byBlock = new LinkedHashMap<>();

    private record Deduction(long amount, long epochMillis) {}

    EstimatedDeductions(CoinContext context) {
        this.context = context;
        this.chain = context.coin().chain();
    }

    /** Loads the deductions of earlier runs, before the pipeline owns the ledger. */
    void read(Accounting ledger) {
        ledger.correctionReferences()
                .uncreditedBlocks(CAUSE)
                .forEach(block -> put(block.hash(), new Deduction(block.amount(), block.epochMillis())));
    }

    /** Reports a block's deductions, and journals their sum. A repeated check replaces them. */
    void add(Hash256 block, List<Payment> payees) {
        long sum = 0;
        for (Payment payee : payees) {
            if (payee.carried() > 0) {
                LOG.warn(
                        "Deducted {} from the balance of {} for block {}, which the backup lacks. Up to that much may"
                                + " have been its part of the block instead",
                        format(payee.carried()),
                        payee.address(),
                        block);
                sum = Math.addExact(sum, payee.carried());
            }
        }
        if (sum == 0) {
            return;
        }
        long now = context.clock().epochMillis();
        if (context.gate().ask(Accounting::tracksBlockValues)) {
            context.gate()
                    .write(FundsRecord.blockUncredited(now, block, CAUSE, UncreditedBlocks.reference(block), sum));
        }
        put(block, new Deduction(sum, now));
    }

    private synchronized void put(Hash256 block, Deduction deduction) {
        byBlock.put(block, deduction);
    }

    /** Returns null if there is nothing to report. */
    synchronized @Nullable ComponentHealth health() {
        long now = context.clock().epochMillis();
        byBlock.values()
                .removeIf(deduction -> now - storedTimes.corrected(deduction.epochMillis, now) >= REPORTED.toMillis());
        if (byBlock.isEmpty()) {
            return null;
        }
        long sum = byBlock.values().stream().map(Deduction::amount).reduce(0L, Math::addExact);
        return ComponentHealth.degraded(
                        "restore",
                        "miners may be owed up to " + format(sum) + " more than the ledger shows, because of "
                                + Plurals.count(byBlock.size(), "coinbase")
                                + " that the backup lacks, starting with block "
                                + byBlock.keySet().iterator().next())
                .dueTo(
                        HealthCode.RESTORE_COINBASES_ESTIMATED,
                        "Compare the deductions that the log lists with those miners' usual"
                                + " part of a block, and credit what they are still owed with "
                                + LEDGER_CORRECT.command().with("--additional").coin(chain)
                                + ". This report ends after a day.");
    }

    private String format(long amount) {
        return CoinUnit.of(chain).format(amount) + " " + CoinUnit.symbolOf(chain);
    }
}

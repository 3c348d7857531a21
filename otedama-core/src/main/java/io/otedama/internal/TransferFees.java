package io.otedama.internal;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Tells the ordinary fee of a transfer within a wallet from a theft, in which a miner who has the keys pays the wallet's coins to
 * itself as fees. An ordinary transfer pays about the going rate, and nearly always merges UTXOs, which cannot be repeated. Amounts
 * are in base units. Immutable.
 *
 * @param chainMaxFee the chain's default limit for one transaction, which gives the scale of its fees
 * @param maxFee the operator's limit for one transaction
 */
public record TransferFees(long chainMaxFee, long maxFee) {
    /** How long a transfer counts against the limits. */
    public static final Duration PERIOD = Duration.ofDays(30);

    /** The confirmation target for the node's fee rate: the most urgent one that it estimates. */
    public static final int TARGET_BLOCKS = 2;

    /** The most outputs that the transfers of a period which merge nothing may create, as tests and splits do. */
    private static final int MAX_SPARE_OUTPUTS = 20;

    /** A legacy input's size. Counting inputs and outputs, instead of bytes, gives padding no allowance. */
    private static final int BYTES_PER_UTXO = 150;

    private static final int KILOBYTE = 1_000;

    /** Rates move between a transaction and its first sight. */
    private static final int RATE_MARGIN = 2;

    /** This part of the chain's limit per kB passes whatever the node estimates, because wallets have fallback rates. */
    private static final int MIN_RATE_DIVISOR = 400;

    /** This part of the budget per kB passes in a coin family that has no estimate. */
    private static final int FAMILY_RATE_DIVISOR = 100;

    /** Any wallet may spend a tenth of the budget. */
    private static final int BUDGET_DIVISOR = 10;

    /** Beyond that, the fees must stay within 0.1 % of its funds. */
    private static final int FUNDS_DIVISOR = 1_000;

    /** One transaction. Counts that are unknown are 0. */
    public record Transfer(long fee, int inputs, int outputs, int bytes) {
        public Transfer withFee(long newFee) {
            return new Transfer(newFee, inputs, outputs, bytes);
        }

        private int spareOutputs() {
            return inputs > outputs ? 0 : Math.max(1, outputs);
        }
    }

    /**
     * @param nodeRate base units per 1,000 virtual bytes; empty unless transactions have Bitcoin's format
     * @param earlier the transfers of the last {@link #PERIOD} that have passed as ordinary
     * @param funds the wallet's, which are read only for a large total
     */
    public boolean isOrdinary(Transfer transfer, OptionalLong nodeRate, List<Transfer> earlier, LongSupplier funds) {
        int spareOutputs = transfer.spareOutputs()
                + earlier.stream().mapToInt(Transfer::spareOutputs).sum();
        long total = transfer.fee + earlier.stream().mapToLong(Transfer::fee).sum();
        return transfer.fee <= Math.min(maxFee, goingFee(transfer, nodeRate))
                && (transfer.spareOutputs() == 0 || spareOutputs <= MAX_SPARE_OUTPUTS)
                && isWithinBudget(total, funds);
    }

    private long goingFee(Transfer transfer, OptionalLong nodeRate) {
        if (nodeRate.isEmpty()) {
            return feeAt(budget() / FAMILY_RATE_DIVISOR, Math.max(KILOBYTE, transfer.bytes));
        }
        long rate = Math.max(chainMaxFee / MIN_RATE_DIVISOR, RATE_MARGIN * nodeRate.getAsLong());
        return feeAt(rate, BYTES_PER_UTXO * (Math.max(1, transfer.inputs) + Math.max(1, transfer.outputs)));
    }

    private static long feeAt(long rate, int bytes) {
        return Math.min(Math.max(1, rate / KILOBYTE), Long.MAX_VALUE / bytes) * bytes;
    }

    /** Limits the total fees of a {@link #PERIOD}, because a thief can send the wallet ever more UTXOs to merge. */
    public boolean isWithinBudget(long total, LongSupplier funds) {
        return total <= budget() / BUDGET_DIVISOR || (total <= budget() && total <= funds.getAsLong() / FUNDS_DIVISOR);
    }

    /** A low {@code maxFee} suits small payments, and says nothing about the fee rate. */
    private long budget() {
        return Math.max(maxFee, chainMaxFee);
    }
}

package io.otedama.payment.repair;

import io.otedama.accounting.OutsideSend;
import io.otedama.chain.Network;
import io.otedama.spi.WalletTransaction;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Tells the ordinary fee of a transfer from a theft, in which a miner who has the keys pays the wallet's coins to itself as fees.
 * Amounts are in base units. Immutable.
 *
 * @param maxFee the limit for one transaction
 * @param budget the most for all transfers of a {@link #PERIOD}, and the limit for {@link #BUDGET_BYTES}
 */
record TransferFees(long maxFee, long budget) {
    private static final Duration PERIOD = Duration.ofDays(30);

    /** The size of the largest standard transaction. */
    private static final int BUDGET_BYTES = 100_000;

    /** A smaller transaction counts as this large. */
    private static final int MIN_BYTES = 1_000;

    /** Any wallet may spend a tenth of the budget. */
    private static final int BUDGET_DIVISOR = 10;

    /** Beyond that, the fees must stay within 0.1 % of its funds. */
    private static final int FUNDS_DIVISOR = 1_000;

    /** A low {@code maxFee} suits small payments, and says nothing about the fee rate. */
    static TransferFees of(Network chain, long maxFee) {
        return new TransferFees(maxFee, Math.max(maxFee, chain.rules().fees().maxFee()));
    }

    boolean isOrdinary(WalletTransaction transaction, List<OutsideSend> earlier, long nowMillis, LongSupplier funds) {
        int size = transaction.raw().length;
        int bytes = size == 0 ? BUDGET_BYTES : Math.min(BUDGET_BYTES, Math.max(MIN_BYTES, size));
        long spent = earlier.stream()
                .filter(send -> send.isTransfer() && nowMillis - send.seenMillis() < PERIOD.toMillis())
                .mapToLong(OutsideSend::unbooked)
                .sum();
        long total = spent + transaction.fee();
        return transaction.fee() <= Math.min(maxFee, budget - spent)
                && transaction.fee() <= Math.max(1, budget / BUDGET_BYTES) * bytes
                && (total <= budget / BUDGET_DIVISOR || total <= funds.getAsLong() / FUNDS_DIVISOR);
    }
}

package io.otedama.spi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The totals of every account's {@link Statement} for a period, with its workers' uptime.
 *
 * @param fromMillis the start of the period, inclusive
 * @param toMillis the end of the period, exclusive
 * @param complete false if the period starts before the recorded history; the rows then cover only that history
 * @param rows ordered by account. They include the pool's own accounts and every registered name, and other accounts only
 *     if a figure is not 0
 */
public record PeriodReport(long fromMillis, long toMillis, boolean complete, List<Row> rows) {
    /** Copies the list. */
    public PeriodReport {
        rows = List.copyOf(rows);
    }

    /**
     * One account's figures. Amounts are in base units, and {@code opening + net + adjustments - payments = closing}.
     *
     * @param account the account's name or address
     * @param payoutAddress whether it is an address that only passed on the transfers of named accounts in this period
     * @param opening the unpaid balance at the start of the period
     * @param net the {@linkplain EntryKind#isEarning earnings} that were credited
     * @param commission the pool's fee on those earnings; null if that of any is unknown
     * @param adjustments corrections, reversals, deposits and imported balances
     * @param payments payments with their transaction fees, settlements, withdrawals and transfers, less transfers received
     * @param uptimeBasisPoints {@link StoredUptime#online()} per 10,000 {@link StoredUptime#expected()}, rounded down, over the
     *     days that the period touches; null if it is unknown or the account had no workers
     */
    public record Row(
            String account,
            boolean payoutAddress,
            long opening,
            long net,
            @Nullable Long commission,
            long adjustments,
            long payments,
            @Nullable Long uptimeBasisPoints) {
        /** Returns the earnings before the commission; null if that is unknown. */
        public @Nullable Long gross() {
            return commission == null ? null : Math.addExact(net, commission);
        }

        /** Returns the unpaid balance at the end of the period. */
        public long closing() {
            return opening + net + adjustments - payments;
        }
    }
}

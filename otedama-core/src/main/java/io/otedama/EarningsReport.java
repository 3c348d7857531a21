package io.otedama;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What upstream pools have paid, and what work they have yet to pay for. Amounts are in base units.
 *
 * @param unassigned the balance of {@code pool:unassigned}
 * @param accounts the addresses that upstream pools pay to
 * @param receipts every payment that was booked, oldest first
 */
public record EarningsReport(long unassigned, List<Account> accounts, List<Receipt> receipts) {

    public EarningsReport {
        accounts = List.copyOf(accounts);
        receipts = List.copyOf(receipts);
    }

    /**
     * An earnings account: a wallet address that upstream pools pay to.
     *
     * @param address the address in the pool's wallet
     * @param pays the rule that matches its receipts to work
     * @param unsettled the expected value of the work that no receipt has paid for; it is not owed to miners until the
     *     upstream pays
     * @param settled the expected value of the work that receipts have paid for, or that was written off
     * @param shared the total of those receipts
     * @param yieldRatio {@code shared} divided by {@code settled}; null before the first receipt
     * @param overdueMillis the deadline of the day that brings the unsettled work to a minimum payout; null if no day
     *     does, or the rule has no deadline
     * @param unsettledDays the parts of {@code unsettled}, oldest first
     */
    public record Account(
            String address,
            String pays,
            long unsettled,
            long settled,
            long shared,
            @Nullable Double yieldRatio,
            @Nullable Long overdueMillis,
            List<Day> unsettledDays) {

        public Account {
            unsettledDays = List.copyOf(unsettledDays);
        }

        /** Returns whether a payment should have arrived by this time. */
        public boolean isOverdueAt(long epochMillis) {
            return overdueMillis != null && epochMillis >= overdueMillis;
        }
    }

    /**
     * The unsettled work of one day.
     *
     * @param date the UTC date on which the day begins, such as {@code 2026-01-31}
     * @param expected the expected value of that work
     */
    public record Day(String date, long expected) {}

    /**
     * What one transaction paid to an earnings account.
     *
     * @param txid the transaction's id
     * @param address the earnings account
     * @param amount what that address received
     * @param height the height of the transaction's block
     * @param blockMillis that block's time, in epoch milliseconds
     * @param coinbase whether the transaction is that block's coinbase
     * @param shared false if it went to {@code pool:unassigned} and has not been assigned
     * @param movedOut whether a correction has taken its money out of {@code pool:unassigned}, so that it no longer
     *     waits for an assignment
     */
    public record Receipt(
            String txid,
            String address,
            long amount,
            int height,
            long blockMillis,
            boolean coinbase,
            boolean shared,
            boolean movedOut) {

        /** Creates a receipt whose money has not been moved out. */
        public Receipt(
                String txid,
                String address,
                long amount,
                int height,
                long blockMillis,
                boolean coinbase,
                boolean shared) {
            this(txid, address, amount, height, blockMillis, coinbase, shared, false);
        }
    }
}

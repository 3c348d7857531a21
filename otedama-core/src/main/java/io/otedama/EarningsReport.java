package io.otedama;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.Earnings;
import io.otedama.accounting.EarningsAccount;
import io.otedama.spi.WalletReceipt;
import java.time.LocalDate;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What upstream pools have paid, and what work they have yet to pay for. Amounts are in base units.
 *
 * @param unassigned the balance of {@code pool:unassigned}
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
     * @param pays the rule that matches its receipts to work
     * @param unsettled the expected value of the work that no receipt has paid for; it is not owed to miners until the
     *     upstream pays
     * @param settled the expected value of the work that receipts have paid for, or that was written off
     * @param shared the total of those receipts
     * @param yieldRatio {@code shared} divided by {@code settled}; null before the first receipt
     * @param overdueMillis when the oldest unsettled day becomes overdue; null if there is no such deadline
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
     */
    public record Day(String date, long expected) {}

    /**
     * What one transaction paid to an earnings account.
     *
     * @param shared false if it went to {@code pool:unassigned} and has not been assigned
     */
    public record Receipt(
            String txid, String address, long amount, int height, long blockMillis, boolean coinbase, boolean shared) {}

    static EarningsReport of(Accounting books) {
        Earnings earnings = books.earnings();
        return new EarningsReport(
                earnings.unassigned(),
                earnings.accounts().stream().map(EarningsReport::account).toList(),
                earnings.receipts().stream().map(EarningsReport::receipt).toList());
    }

    private static Account account(EarningsAccount account) {
        List<Day> days = account.unsettledDays().entrySet().stream()
                .map(day -> new Day(LocalDate.ofEpochDay(day.getKey()).toString(), day.getValue()))
                .toList();
        OptionalLong overdue = account.overdueMillis();
        return new Account(
                account.address(),
                account.rule().toString(),
                days.stream().mapToLong(Day::expected).sum(),
                account.settled(),
                account.shared(),
                account.settled() == 0 ? null : Double.valueOf((double) account.shared() / account.settled()),
                overdue.isPresent() ? Long.valueOf(overdue.getAsLong()) : null,
                days);
    }

    private static Receipt receipt(Earnings.Receipt receipt) {
        WalletReceipt paid = receipt.paid();
        return new Receipt(
                paid.txid().toString(),
                paid.address(),
                paid.amount(),
                paid.height(),
                paid.blockMillis(),
                paid.coinbase(),
                receipt.sharedAt() != 0);
    }
}

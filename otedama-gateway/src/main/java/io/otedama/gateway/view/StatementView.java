package io.otedama.gateway.view;

import io.otedama.chain.CoinUnit;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.HistoryGap;
import io.otedama.spi.AccountSums;
import io.otedama.spi.EntryEvent;
import io.otedama.spi.EntryKind;
import io.otedama.spi.PaidDays;
import io.otedama.spi.Statement;
import io.otedama.spi.StatementLine;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An account statement as the HTTP API and the {@code ledger statement} command present it. Amounts are signed base
 * units and times are milliseconds since 1970; {@link Statement} defines the fields.
 *
 * @param items oldest first
 * @param gaps the restores that have lost a part of this period
 * @param gross the period's earnings before the pool's fee; null if the fee is
 * @param fee the pool's fee on those earnings; null if it is unknown, and for the pool's own accounts
 */
public record StatementView(
        String account,
        String ticker,
        long from,
        long to,
        boolean complete,
        long opening,
        long credits,
        long corrections,
        long payments,
        long closing,
        List<Item> items,
        List<Gap> gaps,
        @Nullable Long gross,
        @Nullable Long fee) {

    /** A period whose shares and entries were lost when the pool was restored from an old backup. */
    public record Gap(long from, long to) {
        static List<Gap> within(List<HistoryGap> gaps, long from, long to) {
            return gaps.stream()
                    .filter(gap -> gap.overlaps(from, to))
                    .map(gap -> new Gap(gap.fromMillis(), gap.toMillis()))
                    .toList();
        }

        /** Returns the sentence with which a statement points this out, without a final period. */
        public String describe() {
            return "Incomplete: the pool was restored from a backup, and may lack shares and entries "
                    + new HistoryGap(from, to).describe();
        }
    }

    /**
     * Orders lines by time, with credits first within one journal record, so that an offsetting debit never shows a
     * negative balance.
     */
    private static final Comparator<StatementLine> CREDITS_FIRST = Comparator.comparing(
            StatementLine::event,
            Comparator.comparingLong(EntryEvent::epochMillis)
                    .thenComparingLong(EntryEvent::sequence)
                    .thenComparing(event -> event.kind().category() != EntryKind.Category.CREDIT));

    /**
     * One line of an account statement.
     *
     * @param balance the unpaid balance after this line
     * @param reference a block hash or transaction id; empty if there is none
     * @param reason the operator's text; null if there is none or the reader may not see it
     * @param gross the amount before the fee; null if the fee is
     * @param fee see {@link StatementLine#fee()}
     */
    public record Item(
            long at,
            EntryKind kind,
            long amount,
            long balance,
            String reference,
            String description,
            @Nullable String reason,
            @Nullable Long gross,
            @Nullable Long fee) {}

    /**
     * Creates the view.
     *
     * @param gaps all periods that the ledger lacks
     * @param withReasons whether the reader may see the operator's reasons
     */
    public static StatementView of(Statement statement, List<HistoryGap> gaps, String ticker, boolean withReasons) {
        List<Item> items = new ArrayList<>();
        long balance = statement.opening();
        for (StatementLine line :
                statement.lines().stream().sorted(CREDITS_FIRST).toList()) {
            EntryEvent event = line.event();
            if (line.parts().isEmpty()) {
                balance += line.change();
                String reason = PaidDays.operatorsReason(event);
                items.add(new Item(
                        event.epochMillis(),
                        event.kind(),
                        line.change(),
                        balance,
                        event.reference(),
                        describe(line, ticker),
                        withReasons && !reason.isEmpty() ? reason : null,
                        line.fee() == null ? null : line.amount() + line.fee(),
                        line.fee()));
            }
            // The addresses of one transfer may be paid by different transactions, so each has an item of its own.
            for (StatementLine.Part part : line.parts()) {
                balance -= part.amount();
                items.add(new Item(
                        event.epochMillis(),
                        event.kind(),
                        -part.amount(),
                        balance,
                        part.txid(),
                        describe(part),
                        null,
                        null,
                        null));
            }
        }
        AccountSums sums = AccountSums.of(statement);
        Long fee = AccountTable.isOwn(statement.account()) || sums.unknownFees > 0 ? null : sums.commission;
        return new StatementView(
                statement.account(),
                ticker,
                statement.fromMillis(),
                statement.toMillis(),
                statement.complete(),
                statement.opening(),
                statement.credits(),
                statement.corrections(),
                statement.payments(),
                statement.closing(),
                items,
                Gap.within(gaps, statement.fromMillis(), statement.toMillis()),
                fee == null ? null : sums.net + fee,
                fee);
    }

    /** Keeps only the references of payments to the account. The others lead to the pool's whole income on the chain. */
    public StatementView withoutIncomeReferences() {
        List<Item> own = items.stream()
                .map(item -> item.kind.category() == EntryKind.Category.PAYMENT
                        ? item
                        : new Item(
                                item.at,
                                item.kind,
                                item.amount,
                                item.balance,
                                "",
                                item.description,
                                item.reason,
                                item.gross,
                                item.fee))
                .toList();
        return new StatementView(
                account,
                ticker,
                from,
                to,
                complete,
                opening,
                credits,
                corrections,
                payments,
                closing,
                own,
                gaps,
                gross,
                fee);
    }

    /** Formats a gross amount or fee of a line in coins; empty if the line has none. */
    public String format(Item item, @Nullable Long amount) {
        return item.kind.isEarning() && !AccountTable.isOwn(account) ? ReportView.format(amount, ticker) : "";
    }

    private static String describe(StatementLine line, String ticker) {
        long number = line.event().number();
        boolean isDebit = line.amount() < 0;
        return switch (line.event().kind()) {
            case BLOCK -> "Share of the reward for block " + number;
            case SHARES -> isDebit ? "Paid out for shares in this hour" : "Shares credited in this hour";
            case RECEIPT ->
                (isDebit ? "Upstream payment assigned to miners" : "Share of a payment from an upstream pool")
                        + PaidDays.of(line.event()).map(StatementView::describe).orElse("");
            case FUNDING -> "Reserve deposit";
            case ORPHAN ->
                "Block " + number + " was orphaned; its immature credit of "
                        + CoinUnit.ofTicker(ticker).format(-line.amount()) + " " + CoinUnit.symbolOf(ticker)
                        + " is cancelled";
            case CORRECTION -> describeCorrection(line.event());
            case REVERSAL -> "Block " + number + " was lost to a reorganisation; its credit is reversed";
            case PAYMENT -> "Payment " + number + (isDebit ? "" : " is no longer confirmed");
            case COINBASE -> isDebit ? "Paid by the coinbase of a block" : "Coinbase overpayment recovered";
            case NETWORK_FEE -> "Transaction fee of payment " + number + (isDebit ? "" : " refunded");
            case WITHDRAWAL -> "Withdrawal by the operator";
            case TRANSFER -> "Transfer to the payout addresses";
            case TRANSFER_IN -> "Transfer from a customer account";
            case IMPORTED_BALANCE -> "Balance brought from another pool";
            case LOST_INCOME -> "Part of the income of a period that a restore lost";
            case TRANSFER_RETURNED -> "Unpaid transfer returned to the customer account";
            case SETTLEMENT -> "Settled outside the pool";
        };
    }

    private static String describe(PaidDays days) {
        LocalDate first = LocalDate.ofEpochDay(days.first());
        return days.first() == days.last()
                ? " for work on " + first
                : " for work from " + first + " to " + LocalDate.ofEpochDay(days.last());
    }

    private static String describe(StatementLine.Part part) {
        List<String> clauses = new ArrayList<>(List.of("Transfer to " + part.address()));
        if (part.prepaid() + part.returned() < part.amount()) {
            clauses.add(part.paymentId() == 0 ? "awaiting payment" : "in payment " + part.paymentId());
        }
        if (part.prepaid() > 0) {
            clauses.add((part.prepaid() < part.amount() ? "partly " : "") + "covered by an earlier payment");
        }
        if (part.returned() > 0) {
            clauses.add((part.returned() < part.amount() ? "partly " : "") + "returned");
        }
        return String.join(", ", clauses);
    }

    private static String describeCorrection(EntryEvent event) {
        if (event.number() != 0) {
            return "Payment " + event.number() + " exceeded the recorded balance; the pool covers the difference";
        }
        return event.reference().isEmpty()
                ? "Correction by the operator"
                : "Offset against an earlier payment that exceeded the recorded balance";
    }

    /**
     * Parses the start or end of a period: a UTC date such as {@code 2026-01-31}, an ISO 8601 time with a zone, or
     * milliseconds since 1970.
     *
     * @param isEnd whether a date means the end of that day, so that the period includes it
     * @throws IllegalArgumentException for any other text, and for a number that looks like another unit
     */
    public static long parseTime(String text, boolean isEnd) {
        String time = text.strip();
        try {
            if (time.matches("\\d{1,18}")) {
                return EpochMillis.requirePlausible(Long.parseLong(time), isEnd);
            }
            Instant instant = time.contains("T")
                    ? OffsetDateTime.parse(time).toInstant()
                    : LocalDate.parse(time)
                            .plusDays(isEnd ? 1 : 0)
                            .atStartOfDay(ZoneOffset.UTC)
                            .toInstant();
            return instant.toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException(
                    "'" + text
                            + "' is not a date such as 2026-01-31, a time such as 2026-01-31T12:00:00Z, or milliseconds since 1970",
                    e);
        }
    }
}

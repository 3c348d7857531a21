package io.otedama.gateway.view;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.otedama.ledger.HistoryGap;
import io.otedama.spi.AccountSums;
import io.otedama.spi.EntryKind;
import io.otedama.spi.PaidDays;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.Statement;
import io.otedama.spi.StatementLine;
import io.otedama.spi.StoredUptime;
import io.otedama.spi.StoredWork;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * An account's hashrate, uptime and earnings by UTC day. An earning counts on the day on which it was credited, as in the
 * statement and the report. Amounts are base units.
 *
 * @param today the date by the pool's clock
 * @param complete false if the pool lacks a part of the period's history
 * @param items newest first, back to the period's first day with any figure
 * @param average null without earnings
 */
public record DaysView(
        String today,
        boolean complete,
        List<Day> items,
        Figures total,
        @Nullable Average average) {
    private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);
    private static final int RECENT_DAYS = 30;
    private static final int AVERAGE_DAYS = 7;

    /**
     * The sums of a day or of the period.
     *
     * @param net the earnings after the fee
     * @param fee null if it is unknown
     */
    public record Figures(
            long net, @Nullable Long fee, @Nullable Long uptimeBasisPoints) {
        private static Figures of(AccountSums sums) {
            return new Figures(sums.net, sums.unknownFees > 0 ? null : sums.commission, sums.uptimeBasisPoints());
        }
    }

    /** @param paidDays the work that this day's payments from upstream pools were for */
    public record Day(
            String date, double hashrate, @JsonUnwrapped Figures figures, List<Span> paidDays) {}

    /** Two dates, both included. */
    public record Span(String first, String last) {
        private static Span of(PaidDays days) {
            return new Span(date(days.first()), date(days.last()));
        }
    }

    /** What one day's work earned in the latest week that has been paid for. */
    public record Average(long net, Span days) {}

    private static final class Tally {
        private final AccountSums sums = new AccountSums();
        private final Set<PaidDays> paidDays = new LinkedHashSet<>();
        private double hashes;

        Day toDay(long day, long nowMillis) {
            long elapsed = Math.max(Math.min(DAY_MILLIS, nowMillis - day * DAY_MILLIS), HistoryViews.MIN_BUCKET_MILLIS);
            return new Day(
                    date(day),
                    hashes * 1_000 / elapsed,
                    Figures.of(sums),
                    paidDays.stream().map(Span::of).toList());
        }
    }

    /** Returns the last 30 days, including today. */
    public static ReportPeriod recent(long nowMillis) {
        long end = dayOf(nowMillis) + 1;
        return new ReportPeriod((end - RECENT_DAYS) * DAY_MILLIS, end * DAY_MILLIS);
    }

    /**
     * @param period whole days, at most 31
     * @param gaps all periods that the ledger lacks
     */
    public static DaysView read(
            PoolQuery store, String account, ReportPeriod period, List<HistoryGap> gaps, long nowMillis) {
        Optional<Statement> statement = store.statementWithPaidDays(account, period.from(), period.to());
        List<StatementLine> earnings = statement.map(Statement::lines).orElse(List.of()).stream()
                .filter(line -> line.event().kind().isEarning())
                .toList();
        AccountSums total = statement.map(AccountSums::of).orElseGet(AccountSums::new);
        NavigableMap<Long, Tally> days = new TreeMap<>();
        LongFunction<Tally> tally = day -> days.computeIfAbsent(day, key -> new Tally());
        for (StatementLine line : earnings) {
            Tally day = tally.apply(dayOf(line.event().epochMillis()));
            day.sums.add(line.event().kind(), line.amount(), line.fee());
            PaidDays.of(line.event()).ifPresent(day.paidDays::add);
        }
        for (StoredUptime uptime : store.uptime(account, dayOf(period.from()), dayOf(period.to()))) {
            tally.apply(uptime.day()).sums.add(uptime);
            total.add(uptime);
        }
        for (StoredWork work : store.work(account, period.from(), period.to())) {
            tally.apply(dayOf(work.bucketMillis())).hashes +=
                    work.work().toBigInteger().doubleValue();
        }
        long today = dayOf(nowMillis);
        long lastDay = dayOf(period.to()) - 1;
        if (!days.isEmpty()) {
            LongStream.rangeClosed(days.firstKey(), Math.min(today, lastDay))
                    .forEach(day -> days.putIfAbsent(day, new Tally()));
        }
        boolean beganWithin = !days.isEmpty() && days.firstKey() > dayOf(period.from());
        // A store that has the account but no statement keeps none.
        boolean hasAllLines = statement
                .map(Statement::complete)
                .orElseGet(() -> store.account(account).isEmpty());
        return new DaysView(
                date(today),
                hasAllLines
                        && StatementView.Gap.within(gaps, period.from(), period.to())
                                .isEmpty(),
                days.descendingMap().entrySet().stream()
                        .map(day -> day.getValue().toDay(day.getKey(), nowMillis))
                        .toList(),
                Figures.of(total),
                average(
                        earnings,
                        dayOf(period.from()),
                        beganWithin ? days.firstKey() : Long.MIN_VALUE,
                        Math.min(today - 1, lastDay)));
    }

    /**
     * Spreads each earning evenly over its days of work, so that the result does not depend on how often an upstream pays. The
     * days since its last payment would count as zero, and are left out.
     *
     * @param firstDay when the account began to mine; {@link Long#MIN_VALUE} if that was before the period
     */
    static @Nullable Average average(List<StatementLine> earnings, long periodStart, long firstDay, long lastWholeDay) {
        if (earnings.isEmpty()) {
            return null;
        }
        LongSummaryStatistics paidUntil =
                earnings.stream().mapToLong(line -> workOf(line).last()).summaryStatistics();
        boolean endsWithReceipt = earnings.get(earnings.size() - 1).event().kind() == EntryKind.RECEIPT;
        long end = endsWithReceipt ? Math.min(paidUntil.getMax(), lastWholeDay) : lastWholeDay;
        // Today counts only while there is nothing earlier.
        long last = Math.max(end, paidUntil.getMin());
        long oldest = earnings.stream().mapToLong(line -> workOf(line).first()).reduce(periodStart, Math::min);
        long first = Math.max(Math.min(Math.max(firstDay, oldest), last), last - AVERAGE_DAYS + 1);
        long sum = 0;
        for (StatementLine line : earnings) {
            PaidDays work = workOf(line);
            // A customer who began later than the upstream's period earned the whole part since then.
            long begin = work.last() >= firstDay ? Math.max(work.first(), firstDay) : work.first();
            long counted = Math.max(0, Math.min(work.last(), last) - Math.max(begin, first) + 1);
            sum += BigInteger.valueOf(line.amount())
                    .multiply(BigInteger.valueOf(counted))
                    .divide(BigInteger.valueOf(Math.max(1, work.last() - begin + 1)))
                    .longValueExact();
        }
        return new Average(sum / (last - first + 1), new Span(date(first), date(last)));
    }

    private static PaidDays workOf(StatementLine line) {
        long credited = dayOf(line.event().epochMillis());
        return PaidDays.of(line.event()).orElseGet(() -> new PaidDays(credited, credited));
    }

    private static long dayOf(long epochMillis) {
        return Math.floorDiv(epochMillis, DAY_MILLIS);
    }

    private static String date(long day) {
        return LocalDate.ofEpochDay(day).toString();
    }
}

package io.otedama.accounting;

import io.otedama.payout.BlockWeights;
import io.otedama.payout.EarningsRule;
import io.otedama.spi.WalletReceipt;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The work that a payment from an upstream pool (a receipt) pays for, and the rules for matching a receipt to work. All
 * methods take the recorded periods of work for one receiving address, oldest first, and return empty if no work
 * matches.
 *
 * @param weights the expected value of that work by ledger account, in the fixed-point unit of {@link EarningsPeriod}
 * @param fromHour the start of the oldest period that counts
 * @param toHour the end of the newest period that counts
 * @param settles the periods that are marked as paid by the receipt
 */
record EarningsMatch(BlockWeights weights, long fromHour, long toHour, List<EarningsPeriod> settles) {
    private static final BigInteger HUNDRED = BigInteger.valueOf(100);

    /** How far a block's timestamp may lag behind the pool's clock. */
    private static final int TIMESTAMP_SLACK_HOURS = 2;

    static Optional<EarningsMatch> find(List<EarningsPeriod> periods, EarningsRule rule, WalletReceipt receipt) {
        return rule instanceof EarningsRule.Daily daily
                ? oldestDays(periods, daily, receipt.amount(), receipt.blockMillis())
                : window(periods, (EarningsRule.Blocks) rule, receipt);
    }

    /**
     * Finds the longest run of oldest unsettled days that ended before the block and whose value matches the amount.
     */
    static Optional<EarningsMatch> oldestDays(
            List<EarningsPeriod> periods, EarningsRule.Daily rule, long amount, long blockMillis) {
        int cutoff = rule.cutoffHour();
        long blockHour = EarningsPeriod.hourOf(blockMillis);
        List<EarningsPeriod> unsettled = periods.stream()
                .filter(period -> !period.settled() && period.endOfDay(cutoff) <= blockHour)
                .toList();
        BigInteger paid = EarningsPeriod.toValue(amount);
        BigInteger tolerance = BigInteger.valueOf(rule.tolerancePercent());
        BigInteger expected = BigInteger.ZERO;
        int matched = 0;
        for (int i = 0; i < unsettled.size(); i++) {
            expected = expected.add(unsettled.get(i).total());
            boolean endsDay = i + 1 == unsettled.size()
                    || unsettled.get(i + 1).day(cutoff) != unsettled.get(i).day(cutoff);
            BigInteger difference = paid.subtract(expected).abs();
            if (endsDay && difference.multiply(HUNDRED).compareTo(expected.multiply(tolerance)) <= 0) {
                matched = i + 1;
            }
        }
        return matchAll(unsettled.subList(0, matched));
    }

    /**
     * Finds this pool's part of the upstream's payout window: the newest work that is worth the window size times the
     * amount. Only a coinbase qualifies, because a miner could predict or send any other payment.
     */
    private static Optional<EarningsMatch> window(
            List<EarningsPeriod> periods, EarningsRule.Blocks rule, WalletReceipt receipt) {
        List<EarningsPeriod> ended =
                periods.stream().filter(period -> precedes(period, receipt)).toList();
        if (!receipt.coinbase() || ended.isEmpty()) {
            return Optional.empty();
        }
        BigInteger missing = EarningsPeriod.toValue(receipt.amount()).multiply(BigInteger.valueOf(rule.window()));
        Map<Integer, BigInteger> weights = new TreeMap<>();
        int oldest = ended.size();
        while (oldest > 0 && missing.signum() > 0) {
            EarningsPeriod period = ended.get(--oldest);
            BigInteger counted = missing.min(period.total());
            add(weights, period, counted);
            missing = missing.subtract(counted);
        }
        return Optional.of(of(weights, ended.subList(oldest, ended.size()), ended));
    }

    /**
     * Returns whether a period precedes the receipt's block. The time is checked too, because the height does not
     * advance while the pool's own node is down.
     */
    private static boolean precedes(EarningsPeriod period, WalletReceipt receipt) {
        long blockHour = EarningsPeriod.hourOf(receipt.blockMillis());
        return period.height() == 0
                ? period.endHour() <= blockHour
                : period.height() <= receipt.height() && period.startHour() <= blockHour + TIMESTAMP_SLACK_HOURS;
    }

    /** Matches all the work in a range of days, settled or not. */
    static Optional<EarningsMatch> days(List<EarningsPeriod> periods, int cutoff, long firstDay, long lastDay) {
        return matchAll(periods.stream()
                .filter(period -> period.isWithin(cutoff, firstDay, lastDay))
                .toList());
    }

    private static Optional<EarningsMatch> matchAll(List<EarningsPeriod> counted) {
        Map<Integer, BigInteger> weights = new TreeMap<>();
        counted.forEach(period -> add(weights, period, period.total()));
        return counted.isEmpty() ? Optional.empty() : Optional.of(of(weights, counted, counted));
    }

    /** Adds a period's values, scaled down so that they total {@code counted}. */
    private static void add(Map<Integer, BigInteger> weights, EarningsPeriod period, BigInteger counted) {
        BigInteger total = period.total();
        period.values()
                .forEach((value, account) ->
                        weights.merge(account, value.multiply(counted).divide(total), BigInteger::add));
    }

    private static EarningsMatch of(
            Map<Integer, BigInteger> weights, List<EarningsPeriod> counted, List<EarningsPeriod> settles) {
        return new EarningsMatch(
                BlockWeights.of(weights, BigInteger.ZERO),
                counted.get(0).startHour(),
                counted.get(counted.size() - 1).endHour(),
                settles);
    }

    /** Returns the same work for another receipt, after this match has settled it. */
    EarningsMatch withoutSettlement() {
        return new EarningsMatch(weights, fromHour, toHour, List.of());
    }

    /** Returns the end of the time that a receipt with this match pays for, whether or not it has recorded work. */
    long endMillis(EarningsRule rule, WalletReceipt receipt) {
        long hoursLeftInDay = Math.floorMod(rule.cutoffHour() - toHour, EarningsPeriod.HOURS_PER_DAY);
        return rule instanceof EarningsRule.Daily
                ? (toHour + hoursLeftInDay) * EarningsPeriod.HOUR_MILLIS
                : receipt.blockMillis();
    }
}

package io.otedama.accounting;

import io.otedama.ledger.AccountTable;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.WalletReceipt;
import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;

/**
 * How one payment from an upstream pool (a receipt) is divided among accounts. Amounts are in base units; fee, donation
 * and parts add up to the receipt.
 *
 * @param fromMillis the start of the work that it pays for
 * @param toMillis the end of that work
 * @param fee the pool's fee, after the parts of accounts with their own fees were {@linkplain FeeRates converted}
 * @param expected the expected value of that work by ledger account, rounded down
 * @param alreadyPaid how much of each account's credit was offset against {@link RestoreOffsets}
 */
public record ReceiptShares(
        WalletReceipt receipt,
        long fromMillis,
        long toMillis,
        long fee,
        long donation,
        AccountAmounts parts,
        AccountAmounts expected,
        AccountAmounts alreadyPaid) {

    static ReceiptShares of(
            WalletReceipt receipt, EarningsMatch match, PayoutTerms terms, OwnFees ownFees, AccountTable accounts) {
        Map<Integer, Long> expected = new TreeMap<>();
        match.weights().forEach((value, account) -> expected.put(account, EarningsPeriod.toBaseUnits(value)));
        RewardDivision division = RewardDivision.of(receipt.amount(), match.weights(), terms, ownFees, accounts);
        return new ReceiptShares(
                receipt,
                match.fromHour() * EarningsPeriod.HOUR_MILLIS,
                match.toHour() * EarningsPeriod.HOUR_MILLIS,
                division.fee(),
                division.donation(),
                division.parts(),
                AccountAmounts.of(expected),
                AccountAmounts.NONE);
    }

    /** Returns what these credits would be if the receipt were no larger than the expected value of its work. */
    Map<Integer, Long> limitedToExpectedValue(Map<Integer, Long> credits) {
        BigInteger paid = BigInteger.valueOf(receipt.amount());
        BigInteger value = expected.accounts()
                .mapToObj(account -> BigInteger.valueOf(expected.get(account)))
                .reduce(BigInteger.ZERO, BigInteger::add)
                .min(paid);
        Map<Integer, Long> limited = new TreeMap<>(credits);
        limited.replaceAll((account, credit) ->
                BigInteger.valueOf(credit).multiply(value).divide(paid).longValueExact());
        return limited;
    }

    ReceiptShares withAlreadyPaid(AccountAmounts amounts) {
        return new ReceiptShares(receipt, fromMillis, toMillis, fee, donation, parts, expected, amounts);
    }
}

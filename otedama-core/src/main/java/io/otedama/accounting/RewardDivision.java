package io.otedama.accounting;

import io.otedama.ledger.AccountTable;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.PayoutTerms;
import java.math.BigInteger;
import java.util.List;
import java.util.function.LongFunction;

/**
 * How income that did not come with a block record is divided by weight. Amounts are in base units, and add up to that
 * income.
 *
 * @param fee the pool's fee, after the parts of accounts with their own fees were {@linkplain FeeRates converted}
 */
record RewardDivision(long fee, long donation, AccountAmounts parts) {
    static RewardDivision of(
            long amount, BlockWeights weights, PayoutTerms terms, OwnFees ownFees, AccountTable accounts) {
        long fee = PayoutTerms.part(amount, terms.feeBasisPoints());
        long rest = terms.minersPart(amount);
        LongFunction<AccountAmounts> divide =
                total -> AccountAmounts.divide(total, weights, AccountAmounts.NONE, accounts);
        AccountAmounts parts = divide.apply(rest);
        AccountAmounts converted = FeeRates.of(terms)
                .apply(parts, ownFees.ofWeighed(List.of(weights)), fee, () -> divide.apply(rest + fee));
        return new RewardDivision(
                fee + parts.total() - converted.total(),
                PayoutTerms.part(amount, terms.donationBasisPoints()),
                converted);
    }

    /** Under a per-share scheme the reserve has paid for the shares, and the pool's fee stays in it. */
    static RewardDivision toReserve(long amount, PayoutTerms terms) {
        long donation = PayoutTerms.part(amount, terms.donationBasisPoints());
        return new RewardDivision(0, donation, AccountAmounts.NONE.plus(AccountTable.RESERVE, amount - donation));
    }

    /** Returns the fee on the reserve's part to the reserve. A hybrid has withheld it from the price of each share. */
    RewardDivision withoutFeeOnReserve(long amount, BlockWeights weights, PayoutTerms terms) {
        long retained = BigInteger.valueOf(amount)
                .multiply(weights.retained())
                .divide(weights.total())
                .longValueExact();
        long refund = Math.min(fee, PayoutTerms.part(retained, terms.feeBasisPoints()));
        return new RewardDivision(fee - refund, donation, parts.plus(AccountTable.RESERVE, refund));
    }
}

package io.otedama.accounting;

import static io.otedama.payout.PayoutTerms.ALL_BASIS_POINTS;

import io.otedama.payout.PayoutTerms;
import java.util.function.Supplier;

/**
 * Converts an amount from which the pool's fee was deducted into what an account with its own fee receives: {@code
 * floor(amount * (1 - own fee - donation) / (1 - pool fee - donation))}. Every payout scheme therefore works without
 * knowing of own fees, and no other miner's amount changes. All rates are in basis points.
 *
 * <p>If the pool's fee and the donation take everything, there is nothing to convert. The conversion then starts from
 * the amount that the account would receive if the pool's fee were 0.
 */
record FeeRates(int poolFee, int donation) {
    static FeeRates of(PayoutTerms terms) {
        return new FeeRates(terms.feeBasisPoints(), terms.donationBasisPoints());
    }

    /** Returns whether miners who pay the pool's fee receive nothing. */
    boolean takesAll() {
        return kept(poolFee) == 0;
    }

    /** Returns the part of a reward that remains with this fee. */
    int kept(int fee) {
        return Math.max(0, ALL_BASIS_POINTS - fee - donation);
    }

    /** Returns the part of a reward that the amounts to be converted represent. It is at least 1. */
    int basis() {
        return Math.max(1, kept(takesAll() ? 0 : poolFee));
    }

    /** Converts an amount for an account with this fee, rounding down. */
    long convert(long amount, int fee) {
        return Math.addExact(Math.multiplyExact(amount / basis(), kept(fee)), amount % basis() * kept(fee) / basis());
    }

    /** Returns what {@link #convert} rounds off, in units of {@code 1 / basis()}. */
    int remainder(long amount, int fee) {
        return (int) (amount % basis() * kept(fee) % basis());
    }

    /**
     * Applies own fees to the parts of a block or an upstream payment. The caller moves the difference between the two
     * totals to or from the pool's fee.
     *
     * <p>Rounding can make the increases exceed the pool's fee by a unit or so. The accounts with the highest numbers
     * then forgo the excess, so that a reward never costs the pool more than it brings.
     *
     * @param ownFees the fees by account
     * @param poolsPart the pool's fee before the conversion, in base units
     * @param withoutFee supplies the parts for a pool fee of 0; called only if the pool {@linkplain #takesAll takes all}
     */
    AccountAmounts apply(
            AccountAmounts parts, AccountAmounts ownFees, long poolsPart, Supplier<AccountAmounts> withoutFee) {
        if (ownFees.isEmpty()) {
            return parts;
        }
        AccountAmounts.Builder builder = new AccountAmounts.Builder();
        (takesAll() ? withoutFee.get() : parts).forEach((account, amount) -> {
            if (ownFees.contains(account)) {
                builder.add(account, convert(amount, (int) ownFees.get(account)) - parts.get(account));
            }
        });
        AccountAmounts changes = builder.build();
        return parts.plus(changes.reducedBy(Math.max(0, changes.total() - poolsPart)));
    }
}

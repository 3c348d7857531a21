package io.otedama.accounting;

import io.otedama.chain.Amount;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.PayoutTerms;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The division of one block's reward among accounts, in base units. The amounts add up to the reward exactly.
 *
 * <p>The fee is {@code floor(reward * basis points / 10000)}, and the donation is computed in the same way. Of the
 * rest, the coinbase may pay some accounts directly. What remains is owed to the other accounts, and is divided by
 * their weights with the largest remainder method. The parts of accounts with their own fees are then {@linkplain
 * FeeRates converted}, against the pool's fee.
 *
 * <p>Unpaid balances from earlier blocks that the coinbase also pays ({@link CarriedDebts}) are not included, because
 * they were credited with those blocks.
 *
 * @param owed the amount credited to each account, to be paid later
 * @param direct the amount of this block's reward that the coinbase pays to each account directly
 */
public record BlockShares(AccountAmounts owed, AccountAmounts direct) {
    public static final BlockShares NONE = new BlockShares(AccountAmounts.NONE, AccountAmounts.NONE);

    /** @param weightsWithoutFee supplies the weights before the pool's fee was deducted from them */
    static BlockShares of(
            UnsettledBlock block,
            BlockWeights weights,
            Supplier<BlockWeights> weightsWithoutFee,
            AccountTable accounts) {
        if (block.value < 0 || block.value > Amount.MAX_UNITS) {
            throw new IllegalArgumentException("a block of " + block.value + " base units");
        }
        if (block.terms.toReserve()) {
            return new BlockShares(AccountAmounts.NONE.plus(AccountTable.RESERVE, block.value), AccountAmounts.NONE);
        }
        long fee = PayoutTerms.part(block.value, block.terms.feeBasisPoints());
        long donation = PayoutTerms.part(block.value, block.terms.donationBasisPoints());
        long rest = block.value - fee - donation;
        AccountAmounts direct = block.restToFinder ? AccountAmounts.NONE.plus(block.finder, rest) : block.direct;
        rest = Math.subtractExact(rest, direct.total());
        AccountAmounts parts = rest > 0 ? AccountAmounts.divide(rest, weights, direct, accounts) : AccountAmounts.NONE;
        AccountAmounts owed = parts.isEmpty() ? AccountAmounts.NONE.plus(AccountTable.ROUNDING, rest) : parts;
        long restWithoutFee = Math.max(0, rest + fee);
        AccountAmounts converted = block.rates()
                .apply(
                        owed,
                        block.ownFees,
                        fee + owed.get(AccountTable.POOL),
                        () -> AccountAmounts.divide(restWithoutFee, weightsWithoutFee.get(), direct, accounts));
        fee += owed.total() - converted.total();
        return new BlockShares(
                converted.plus(AccountTable.POOL, fee).plus(block.terms.donationAccount(), donation), direct);
    }

    /** Returns the block reward. */
    long total() {
        return Math.addExact(owed.total(), direct.total());
    }

    /** Returns whether any of these accounts has been merged into another account. */
    public boolean hasJoined(Ledger ledger) {
        return ledger.joins() > 0
                && IntStream.concat(owed.accounts(), direct.accounts())
                        .anyMatch(account -> ledger.owner(account) != account);
    }

    void write(StateWriter out) {
        owed.write(out);
        direct.write(out);
    }

    static BlockShares read(StateReader in) {
        return new BlockShares(AccountAmounts.read(in), AccountAmounts.read(in));
    }
}

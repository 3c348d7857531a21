package io.otedama.funds;

import io.otedama.accounting.AccountAmounts;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.BlockShares;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.Ledger;
import io.otedama.spi.BlockRecord;
import java.util.stream.IntStream;

/**
 * What the ledger says that the wallet must hold, in base units. Payments that are under way have left both. Immutable.
 *
 * @param balances the miners' mature balances, and {@code pool:unassigned}
 * @param reserve the mature reserve, less what the pool's other accounts are overdrawn by, as they are by the transaction
 *     fees of a per-share pool. It is negative only as far as the pool's immature income or
 *     unassigned money can repay it
 * @param maturing the rewards that the ledger regards as mature, but that the wallet cannot spend yet
 * @param early the wallet's part of the rewards that it can spend, but that the ledger still regards as immature
 * @param total the mature balances of all accounts, including the pool's fee
 * @param settled what the application has settled, and the operator has not withdrawn
 * @param withdrawn the total booked as withdrawn from the pool's own accounts
 */
public record Liabilities(
        long balances, long reserve, long maturing, long early, long total, long settled, long withdrawn) {
    /**
     * Reads the ledger on its thread, in one pass over the accounts.
     *
     * @param spendableHeight the height of the newest block whose reward the wallet can spend
     */
    static Liabilities of(Accounting accounting, int spendableHeight) {
        Ledger ledger = accounting.ledger();
        long balances =
                sum(ledger, AccountTable.FIRST_MINER, accounting.accounts().size(), Bucket.PAYABLE);
        // The ledger books a transaction fee at confirmation, but the wallet has spent it since the broadcast.
        long pendingFees = accounting.payments().open().stream()
                .mapToLong(payment -> payment.poolFee(payment.newest()))
                .sum();
        long own = sum(ledger, AccountTable.POOL, AccountTable.CHAIN, Bucket.PAYABLE) - pendingFees;
        long ownImmature = sum(ledger, AccountTable.POOL, AccountTable.CHAIN, Bucket.IMMATURE);
        long reserve = Math.min(own, ledger.balance(AccountTable.RESERVE, Bucket.PAYABLE));
        long maturing = accounting.blocks().list().stream()
                .filter(block -> block.status() == BlockRecord.Status.MATURE && block.height() > spendableHeight)
                .mapToLong(BlockBook.Entry::coinbaseValue)
                .sum();
        long early = accounting.blocks().list().stream()
                .filter(block -> block.status() == BlockRecord.Status.IN_CHAIN && block.height() <= spendableHeight)
                .mapToLong(block -> walletPart(accounting, block))
                .sum();
        // Sharing a recovered reward or an upstream payment returns to the pool what the wallet has already paid out of
        // it.
        long repayable = Math.max(0, ownImmature)
                + accounting.recoveredRewards().unassigned()
                + accounting.earnings().unassigned();
        return new Liabilities(
                balances,
                Math.max(reserve, -repayable),
                maturing,
                early,
                balances + own,
                accounting.transfers().settledInWallet(),
                sum(ledger, AccountTable.POOL, AccountTable.CHAIN, Bucket.PAID));
    }

    /** Returns what the coinbase of an immature block pays to the pool, and not directly to miners. */
    static long walletPart(Accounting accounting, BlockBook.Entry block) {
        BlockShares shares = accounting.shares(block.hash());
        return shares == null
                ? 0
                : Math.max(0, sum(shares.owed()) - sum(accounting.carries().amounts(block.hash())));
    }

    private static long sum(AccountAmounts amounts) {
        return amounts.accounts().mapToLong(amounts::get).sum();
    }

    private static long sum(Ledger ledger, int firstAccount, int endAccount, Bucket bucket) {
        return IntStream.range(firstAccount, endAccount)
                .mapToLong(account -> ledger.balance(account, bucket))
                .reduce(0, Math::addExact);
    }

    /** Returns by how much the pool's own accounts together are below zero; 0 if they are not. */
    public long overdraft() {
        return Math.max(0, balances - total);
    }

    /** Returns how much a wallet with these funds lacks; 0 if it covers the balances and the reserve. */
    public long uncoveredBy(long funds) {
        return Math.max(0, balances + reserve - maturing - funds);
    }

    /** Returns how much of these funds the ledger does not account for. */
    public long surplusIn(long funds) {
        return Math.max(0, funds + maturing - early - total - settled);
    }

    /** Like {@link #uncoveredBy}, but also expects the pool's fees and the settled coins. */
    public long missingFrom(long funds) {
        return Math.max(0, total + settled - maturing - funds);
    }
}

package io.otedama.funds;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.EarningsAccount;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.ledger.BlockBook;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.WalletFunds;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a wallet and the declared cold storage hold beyond the ledger, in base units; negative if they hold less. Income that
 * the ledger has yet to credit is left out, because it belongs to miners. Immutable.
 *
 * @param unexplained the coins that belong to no account
 * @param spare those, and the coins of the pool's own accounts
 * @param hasSigner whether a signer limits what the pool can pay from them
 */
public record Surplus(long unexplained, long spare, boolean hasSigner) {
    /** Reads the wallet of a stopped pool, and changes nothing in it. */
    public static Surplus ofStoppedPool(Network chain, BooksGate ledger, Wallet wallet, PaymentPolicy policy) {
        wallet.lag(null, 0).ifPresent(reason -> {
            throw new PoolException(reason);
        });
        AuditedCoin coin = AuditedCoin.stopped(chain, ledger, policy);
        return read(coin, wallet, WalletFunds.ofStoppedPool(wallet, coin.openPayments()));
    }

    /** @param funds read before this call, so that a block which arrives meanwhile can only lower the result */
    static Surplus read(AuditedCoin coin, Wallet wallet, long funds) {
        if (WalletFunds.hasConflict(wallet, coin.openPayments())) {
            throw new PoolException(
                    "another transaction has spent an input of a pending payment. Resolve what the payout status reports");
        }
        int tip = coin.tipHeight().getAsInt();
        int checked =
                coin.ledger().ask(accounting -> accounting.recoveredRewards().checkedHeight());
        int depth = tip == 0 ? Integer.MAX_VALUE : RewardScan.depth(tip, checked);
        Optional<List<WalletReceipt>> rewards = wallet.rewards(depth).map(all -> ownRewards(coin, wallet, all));
        Set<String> earningsAddresses = coin.ledger()
                .ask(accounting -> accounting.earnings().accounts().stream()
                        .map(EarningsAccount::address)
                        .collect(Collectors.toSet()));
        List<WalletReceipt> earnings =
                earningsAddresses.isEmpty() ? List.of() : wallet.receipts(earningsAddresses, depth);
        boolean hasSigner = wallet.signer().isPresent();
        return coin.ledger().ask(accounting -> {
            Liabilities owed = Liabilities.of(accounting, coin.spendableHeight());
            long uncredited =
                    rewards.map(own -> uncreditedRewards(coin, accounting, own)).orElse(owed.early())
                            + uncreditedEarnings(coin, accounting, earnings);
            // These balances are owed again if the immature coinbase that pays them is orphaned.
            long carried = IntStream.range(0, accounting.accounts().size())
                    .mapToLong(accounting.carries()::held)
                    .sum();
            long free = funds + coin.policy().coldStorage() - uncredited - carried - owed.settled();
            return new Surplus(free - owed.total(), free - owed.balances(), hasSigner);
        });
    }

    /** Returns the rewards that the ledger has, and those that it is going to recover. */
    private static List<WalletReceipt> ownRewards(AuditedCoin coin, Wallet wallet, List<WalletReceipt> rewards) {
        long firstBoot = coin.ledger().ask(accounting -> accounting.origin().firstBoot());
        long currentBoot = coin.ledger().ask(Accounting::bootNumber);
        List<WalletReceipt> known = coin.ledger()
                .ask(accounting -> rewards.stream()
                        .filter(reward -> accounting.blocks().find(reward.block()) != null)
                        .toList());
        Set<WalletReceipt> counted = Set.copyOf(known);
        List<WalletReceipt> unknown = coin.ledger()
                .ask(accounting -> rewards.stream()
                        .filter(reward -> !counted.contains(reward)
                                && reward.height()
                                        >= accounting.recoveredRewards().checkedHeight()
                                && !RewardScan.isEarningsAccount(accounting, reward.address()))
                        .toList());
        return Stream.concat(
                        known.stream(),
                        unknown.stream()
                                .filter(reward -> BootNumbers.find(coin, wallet, reward, currentBoot)
                                                .orElse(-1)
                                        >= firstBoot))
                .toList();
    }

    /** Returns the rewards that only the wallet treats as mature, less those that only the ledger does. */
    private static long uncreditedRewards(AuditedCoin coin, Accounting accounting, List<WalletReceipt> rewards) {
        long sum = 0;
        for (WalletReceipt reward : rewards) {
            BlockBook.Entry block = accounting.blocks().find(reward.block());
            boolean isCredited = block == null
                    ? accounting.recoveredRewards().isKnown(reward.block())
                    : block.status() == BlockRecord.Status.MATURE;
            sum += (isInFunds(coin, reward) ? reward.amount() : 0) - (isCredited ? reward.amount() : 0);
        }
        return sum;
    }

    private static long uncreditedEarnings(AuditedCoin coin, Accounting accounting, List<WalletReceipt> receipts) {
        return receipts.stream()
                .filter(receipt -> isInFunds(coin, receipt) && WalletFunds.isUnbookedEarning(accounting, receipt))
                .mapToLong(WalletReceipt::amount)
                .sum();
    }

    private static boolean isInFunds(AuditedCoin coin, WalletReceipt receipt) {
        return !receipt.coinbase() || receipt.confirmations() >= coin.walletMaturity();
    }
}

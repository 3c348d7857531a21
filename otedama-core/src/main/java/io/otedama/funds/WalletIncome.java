package io.otedama.funds;

import io.otedama.accounting.Accounting;
import io.otedama.error.PoolException;
import io.otedama.ledger.BlockBook;
import io.otedama.payment.WalletFunds;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.TransactionState;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The pool's recent income as its wallet lists it. The wallet and the ledger each count a receipt from a different moment on.
 * Immutable.
 *
 * @param rewards the block rewards that the ledger has or is going to recover; empty if the wallet cannot list rewards
 * @param earnings what upstream pools have paid
 * @param walletMaturity the confirmations from which a coinbase is part of the wallet's funds
 * @param spendableHeight see {@link AuditedCoin#spendableHeight}
 * @param receivesRewards false if the pool mines to an address outside this wallet
 */
record WalletIncome(
        Optional<List<WalletReceipt>> rewards,
        List<WalletReceipt> earnings,
        int walletMaturity,
        int spendableHeight,
        boolean receivesRewards) {
    /** What identifies this ledger's receipts. It is copied, because the ledger's thread must not wait for a wallet. */
    private record Scope(int checkedHeight, long firstBoot, long currentBoot, Set<String> earningsAddresses) {
        static Scope of(Accounting accounting) {
            return new Scope(
                    accounting.recoveredRewards().checkedHeight(),
                    accounting.origin().firstBoot(),
                    accounting.bootNumber(),
                    accounting.earnings().addresses());
        }

        /** Returns whether a reward whose block the ledger lacks is one for {@link RewardScan} to recover. */
        boolean isRecoverable(WalletReceipt reward, AuditedCoin coin, Wallet wallet) {
            return reward.height() >= checkedHeight
                    && !earningsAddresses.contains(reward.address())
                    && BootNumbers.find(coin, wallet, reward, currentBoot).orElse(-1) >= firstBoot;
        }
    }

    static WalletIncome read(AuditedCoin coin, Wallet wallet) {
        int tip = coin.tipHeight().getAsInt();
        Scope scope = coin.ledger().ask(Scope::of);
        int depth = tip == 0 ? depthByWallet(wallet, scope) : RewardScan.depth(tip, scope.checkedHeight);
        Optional<List<WalletReceipt>> rewards = wallet.rewards(depth).map(all -> ownRewards(all, scope, coin, wallet));
        return new WalletIncome(
                rewards,
                scope.earningsAddresses.isEmpty() ? List.of() : wallet.receipts(scope.earningsAddresses, depth),
                coin.walletMaturity(),
                tip == 0 && rewards.isEmpty() ? spendableHeightByWallet(coin, wallet) : coin.spendableHeight(),
                !coin.policy().externalAddress());
    }

    /** The whole history of a large pool's wallet takes minutes to read. */
    private static int depthByWallet(Wallet wallet, Scope scope) {
        OptionalInt tip = scope.checkedHeight > RewardScan.FIRST_CHECKPOINT
                ? PaymentContext.heightOf(wallet)
                : OptionalInt.empty();
        return tip.isPresent() ? RewardScan.depth(tip.getAsInt(), scope.checkedHeight) : Integer.MAX_VALUE;
    }

    /** The journal's last tip will not do: rewards that have matured since then would count as a surplus. */
    private static int spendableHeightByWallet(AuditedCoin coin, Wallet wallet) {
        OptionalInt height = PaymentContext.heightOf(wallet);
        OptionalInt tip = height.isPresent() ? height : tipByLastPayment(coin, wallet);
        if (tip.isPresent()) {
            return tip.getAsInt() + 1 - coin.walletMaturity();
        }
        if (coin.ledger()
                        .ask(accounting ->
                                Liabilities.of(accounting, Integer.MAX_VALUE).early())
                > 0) {
            throw new PoolException(
                    "this wallet cannot tell which of the pool's rewards have matured. Repeat this while the pool is running");
        }
        return Integer.MAX_VALUE;
    }

    private static OptionalInt tipByLastPayment(AuditedCoin coin, Wallet wallet) {
        return coin.ledger().ask(accounting -> accounting.payments().lastConfirmed()).entrySet().stream()
                .filter(paid -> !paid.getValue().get(0).isByHand())
                .reduce((older, newer) -> newer)
                .stream()
                .map(paid -> wallet.state(paid.getKey(), PaymentTransactions.inputs(paid.getValue(), paid.getKey())))
                .filter(state -> state.status() == TransactionState.Status.CONFIRMED && state.height() > 0)
                .mapToInt(state -> state.height() + state.confirmations() - 1)
                .findFirst();
    }

    private static List<WalletReceipt> ownRewards(
            List<WalletReceipt> all, Scope scope, AuditedCoin coin, Wallet wallet) {
        Set<WalletReceipt> inLedger = coin.ledger()
                .ask(accounting -> all.stream()
                        .filter(reward -> accounting.blocks().find(reward.block()) != null)
                        .collect(Collectors.toSet()));
        return all.stream()
                .filter(reward -> inLedger.contains(reward) || scope.isRecoverable(reward, coin, wallet))
                .toList();
    }

    /**
     * Returns the base units that are in the wallet's funds but in no mature balance, less the rewards of which the reverse is
     * true. Without a list of rewards, it relies on the heights of the blocks. Call on the ledger's thread.
     */
    long uncredited(Accounting accounting, Liabilities owed) {
        long ofRewards = rewards.map(
                        own -> sum(own, this::isInFunds) - sum(own, reward -> isCredited(reward, accounting)))
                .orElseGet(() -> owed.early() - (receivesRewards ? creditedBeforeSpendable(accounting) : 0));
        long ofEarnings = sum(earnings, paid -> isInFunds(paid) && WalletFunds.isUnbookedEarning(accounting, paid));
        return ofRewards + ofEarnings;
    }

    /**
     * Unlike {@link Liabilities#maturing}, it leaves out the coinbases that also pay miners. The ledger does not keep the wallet's
     * part of those, and too high a surplus would let the operator book the miners' coins.
     */
    private long creditedBeforeSpendable(Accounting accounting) {
        return accounting.blocks().list().stream()
                .filter(block -> block.status() == BlockRecord.Status.MATURE && block.height() > spendableHeight)
                .filter(block -> block.splitId() == CoinbaseSplitSource.POOL_SPLIT)
                .mapToLong(BlockBook.Entry::coinbaseValue)
                .sum();
    }

    private boolean isInFunds(WalletReceipt receipt) {
        return !receipt.coinbase() || receipt.confirmations() >= walletMaturity;
    }

    private static boolean isCredited(WalletReceipt reward, Accounting accounting) {
        BlockBook.Entry block = accounting.blocks().find(reward.block());
        return block == null
                ? accounting.recoveredRewards().isKnown(reward.block())
                : block.status() == BlockRecord.Status.MATURE;
    }

    private static long sum(List<WalletReceipt> receipts, Predicate<WalletReceipt> filter) {
        return receipts.stream().filter(filter).mapToLong(WalletReceipt::amount).sum();
    }
}

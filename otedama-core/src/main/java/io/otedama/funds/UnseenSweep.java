package io.otedama.funds;

import io.otedama.accounting.OutsideSend;
import io.otedama.chain.Hash256;
import io.otedama.payment.WalletAccess;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the fee of a change of wallet whose sweep no running pool has seen. The new wallet does not know that fee, but lacks exactly
 * that much. Nothing can have left a wallet that has made only the pool's payments, and the limits of a transfer apply. Confined to the
 * payment thread.
 */
final class UnseenSweep {
    private final AuditedCoin coin;
    private @Nullable Start start;
    private long lastGap;

    /** The wallet's history is read only once for a gap that lasts. */
    private long judgedGap;

    /**
     * @param mayEndMove whether the pool is in a state in which a change of wallet can leave it
     * @param closedPayments how many payments a former wallet would have made
     */
    private record Start(boolean mayEndMove, boolean isPaused, long closedPayments) {}

    UnseenSweep(AuditedCoin coin) {
        this.coin = coin;
    }

    /** Only the first call counts, because the operator ends the pause right after the start. */
    void noteStart(WalletAccess access) {
        if (start == null) {
            boolean isPaused = access.isPausedByOperator();
            start = coin.ledger().ask(accounting -> {
                long closedPayments = accounting.payments().lastId()
                        - accounting.payments().open().size();
                // Before the pool's first payment, only the pause tells a new wallet from its first.
                boolean mayEndMove = (isPaused || closedPayments > 0)
                        && !coin.policy().externalAddress()
                        && accounting.tracksRoutine()
                        && !accounting.restore().isUnreconciled();
                return new Start(mayEndMove, isPaused, closedPayments);
            });
        }
    }

    /** Returns whether it has charged the fee. */
    boolean update(WalletAccess access, long funds, Liabilities owed) {
        if (start == null || !start.mayEndMove) {
            return false;
        }
        long gap = owed.missingFrom(funds - owed.early()) - coin.policy().coldStorage();
        boolean isSeenTwice = gap == lastGap;
        lastGap = gap;
        if (gap == judgedGap || gap <= 0 || gap > coin.policy().maxFee()) {
            return false;
        }
        // A restart would forget the pause, so after one only a doubtful gap waits for a second reading.
        if (!isSeenTwice && (!start.isPaused || mayBeReward(access.wallet(), gap))) {
            return false;
        }
        Optional<WalletReceipt> sweep = isNew(access, start) ? findSweep(access.wallet()) : Optional.empty();
        boolean isCharged = sweep.isPresent() && access.classifySweep(sweep.get(), gap);
        judgedGap = gap;
        return isCharged;
    }

    /** Ledger and wallet learn at different moments that a reward has matured. */
    private static boolean mayBeReward(Wallet wallet, long gap) {
        return wallet.rewards(Integer.MAX_VALUE).orElse(List.of()).stream().anyMatch(reward -> reward.amount() <= gap);
    }

    /** Whether the wallet has sent nothing but the payments that were open at the start, and later ones. */
    private boolean isNew(WalletAccess access, Start since) {
        long payments = coin.ledger().ask(accounting -> accounting.payments().lastId()) - since.closedPayments;
        return access.anyUnbookedTransaction().isEmpty()
                && coin.ledger()
                        .ask(accounting ->
                                accounting.outsideSends().unexplained().isEmpty())
                && access.wallet().sentSince(txid -> false).size() <= payments;
    }

    /** Returns the largest payment to the pool's address that the ledger does not know. */
    private Optional<WalletReceipt> findSweep(Wallet wallet) {
        String address = coin.rewardAddress();
        if (address == null || wallet.rewards(0).isEmpty()) {
            return Optional.empty();
        }
        List<Hash256> known = coin
                .ledger()
                .ask(accounting -> accounting.outsideSends().sends())
                .stream()
                .map(OutsideSend::txid)
                .toList();
        return wallet.receipts(Set.of(address), Integer.MAX_VALUE).stream()
                .filter(receipt -> !receipt.coinbase() && !known.contains(receipt.txid()))
                .max(Comparator.comparingLong(WalletReceipt::amount));
    }
}

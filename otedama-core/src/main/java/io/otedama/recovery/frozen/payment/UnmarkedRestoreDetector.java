package io.otedama.recovery.frozen.payment;

import io.otedama.chain.Hash256;
import io.otedama.spi.Wallet.Origin;
import io.otedama.spi.WalletSend;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Recognises this pool's own payments in a journal that was restored by copying files, and so is not marked as restored.
 * Such a payment was built by a pool, at a time when this journal shows no pool running. The first condition excludes the
 * operator's withdrawals, and the second the payments of another pool that shares the wallet.
 *
 * <p>Once named accounts have payout addresses, a lost payment may have paid the journal's balances to any address, and
 * the pool would pay them again by itself. Every transaction that the wallet lists at startup is then suspect, unless
 * it is a {@linkplain BookedWithdrawals booked withdrawal}. Confined to the payment thread.
 */
public final class UnmarkedRestoreDetector {
    private final PayoutAccess payouts;
    private final long maxFee;
    private final Predicate<WalletSend> isMisdated;
    private final Map<Hash256, Boolean> isLostByTxid = new HashMap<>();

    private long startMillis;

    /** The suspect transactions that the wallet listed at startup, oldest first; null before that. */
    private @Nullable Map<Hash256, WalletSend> fromBeforeStartup;

    /** Those of them that the operator has booked as withdrawals; null until it is needed. */
    private @Nullable Set<Hash256> bookedWithdrawals;

    /**
     * @param maxFee the highest fee that the payout policy allows, in base units
     * @param isMisdated matches a send that a starting pool found in the wallet, although its timestamp is later
     */
    public UnmarkedRestoreDetector(PayoutAccess payouts, long maxFee, Predicate<WalletSend> isMisdated) {
        this.payouts = payouts;
        this.maxFee = maxFee;
        this.isMisdated = isMisdated;
        this.startMillis = payouts.clock().epochMillis();
    }

    /** Takes over what another instance has known since its startup. */
    public void continueFrom(UnmarkedRestoreDetector other) {
        startMillis = other.startMillis;
        fromBeforeStartup = other.fromBeforeStartup;
        isLostByTxid.putAll(other.isLostByTxid);
    }

    /** Receives each listing of the wallet's history. Only the first one counts. */
    public void onListed(List<WalletSend> sends) {
        if (fromBeforeStartup == null) {
            fromBeforeStartup = sends.isEmpty() || !payouts.hasHadPayoutAddresses()
                    ? Map.of()
                    : sends.stream()
                            .filter(send -> !send.outputs().isEmpty())
                            .collect(Collectors.toMap(
                                    WalletSend::txid, send -> send, (first, repeat) -> first, LinkedHashMap::new));
        }
    }

    /** Whether this send is suspect because it is older than this process. */
    public boolean isFromBeforeStartup(WalletSend send) {
        return fromBeforeStartup != null && fromBeforeStartup.containsKey(send.txid());
    }

    /** Returns the sends that are not lost payments, and so may be withdrawals. */
    public List<WalletSend> excludeLost(List<WalletSend> sends) {
        if (sends.isEmpty()) {
            return sends;
        }
        Predicate<WalletSend> isKnownNotLost = payouts.isKnownNotLost();
        return sends.stream()
                .filter(send ->
                        isKnownNotLost.test(send) || !isLostByTxid.computeIfAbsent(send.txid(), txid -> isLost(send)))
                .toList();
    }

    private boolean isLost(WalletSend send) {
        return (isFromBeforeStartup(send) && !isBookedWithdrawal(send))
                || (payouts.origin(send.txid()) == Origin.POOL
                        && (payouts.wasDown(send, startMillis) || isMisdated.test(send)));
    }

    private boolean isBookedWithdrawal(WalletSend send) {
        if (bookedWithdrawals == null) {
            bookedWithdrawals = BookedWithdrawals.among(
                    Objects.requireNonNull(fromBeforeStartup).values(), payouts, maxFee);
        }
        return bookedWithdrawals.contains(send.txid());
    }

    /** Evicts the cached results for all transactions but these. */
    public void retain(Set<Hash256> txids) {
        isLostByTxid.keySet().retainAll(txids);
    }
}

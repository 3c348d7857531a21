package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.spi.Wallet.Origin;
import io.otedama.spi.WalletSend;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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
final class LostPayments {
    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final Map<Hash256, Boolean> isLostByTxid = new HashMap<>();

    private long startMillis;

    /** The suspect transactions that the wallet listed at startup, oldest first; null before that. */
    private @Nullable Map<Hash256, WalletSend> fromBeforeStartup;

    /** Those of them that the operator has booked as withdrawals; null until it is needed. */
    private @Nullable Set<Hash256> bookedWithdrawals;

    LostPayments(PaymentContext context) {
        this.context = context;
        this.ledger = context.ledger();
        this.startMillis = context.clock().epochMillis();
    }

    /** Takes over what another instance has known since its startup. */
    void continueFrom(LostPayments other) {
        startMillis = other.startMillis;
        fromBeforeStartup = other.fromBeforeStartup;
        isLostByTxid.putAll(other.isLostByTxid);
    }

    /** Receives each listing of the wallet's history. Only the first one counts. */
    void onListed(List<WalletSend> sends) {
        if (fromBeforeStartup == null) {
            fromBeforeStartup = sends.isEmpty() || !ledger.hasHadPayoutAddresses()
                    ? Map.of()
                    : sends.stream()
                            .filter(send -> !send.outputs().isEmpty())
                            .collect(Collectors.toMap(
                                    WalletSend::txid, send -> send, (first, repeat) -> first, LinkedHashMap::new));
        }
    }

    /** Whether this send is suspect because it is older than this process. */
    boolean isFromBeforeStartup(WalletSend send) {
        return fromBeforeStartup != null && fromBeforeStartup.containsKey(send.txid());
    }

    /** Returns the sends that are not lost payments, and so may be withdrawals. */
    List<WalletSend> excludeLost(List<WalletSend> sends) {
        if (sends.isEmpty()) {
            return sends;
        }
        Set<Hash256> explainedIds = ledger.explainedIds();
        long journalStartMillis = ledger.history().journalStartMillis();
        return sends.stream()
                .filter(send -> send.epochMillis() < journalStartMillis
                        || explainedIds.contains(Withdrawals.noteId(send.txid()))
                        || !isLostByTxid.computeIfAbsent(send.txid(), txid -> isLost(send)))
                .toList();
    }

    private boolean isLost(WalletSend send) {
        return (isFromBeforeStartup(send) && !isBookedWithdrawal(send))
                || (context.wallet().origin(send.txid()) == Origin.POOL
                        && ledger.history().wasDown(send, startMillis));
    }

    private boolean isBookedWithdrawal(WalletSend send) {
        if (bookedWithdrawals == null) {
            bookedWithdrawals = BookedWithdrawals.among(
                    Objects.requireNonNull(fromBeforeStartup).values(), context);
        }
        return bookedWithdrawals.contains(send.txid());
    }

    /** Evicts the cached results for all transactions but these. */
    void retain(Set<Hash256> txids) {
        isLostByTxid.keySet().retainAll(txids);
    }
}

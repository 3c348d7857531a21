package io.otedama.payment.repair;

import io.otedama.accounting.OutsideSend;
import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.spi.TransactionState;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletSendRecord.Kind;
import io.otedama.spi.WalletTransaction;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Follows the classified transactions through fee bumps, conflicts and reorganisations, so that only those count which have
 * taken coins from the wallet. Confined to the payment thread.
 */
final class OutsideSendTracker {
    /** How many of the latest transactions are followed, beside the unexplained ones. Each can take several wallet calls. */
    private static final int MAX_FOLLOWED = 64;

    /** No reorganisation is that deep. */
    private static final int FINAL_DEPTH = 100;

    private final Wallet wallet;
    private final OutsideSendRecorder recorder;
    private final Set<Hash256> finalTxids = RecentMap.set(MAX_FOLLOWED);

    OutsideSendTracker(Wallet wallet, OutsideSendRecorder recorder) {
        this.wallet = wallet;
        this.recorder = recorder;
    }

    /** @param listed the transactions in the recent part of the wallet's history */
    void update(Set<Hash256> listed) {
        List<OutsideSend> sends = recorder.sends();
        for (int i = 0; i < sends.size(); i++) {
            OutsideSend send = sends.get(i);
            if ((send.isUnexplained() || i >= sends.size() - MAX_FOLLOWED) && !finalTxids.contains(send.txid())) {
                follow(send, listed.contains(send.txid()));
            }
        }
    }

    private void follow(OutsideSend send, boolean isListed) {
        Hash256 txid = send.txid();
        Optional<WalletTransaction> found = wallet.find(txid);
        if (!isListed
                && found.filter(own -> own.fee() > 0).isEmpty()
                && wallet.sentBy(txid).isEmpty()) {
            // Another wallet sent it, usually to this one, and the totals show whether the coins arrived.
            // It counts again if that wallet returns, or this one learns of it.
            if (send.isUnexplained()) {
                recorder.record(Kind.REMOVED, txid);
            }
            return;
        }
        TransactionState state =
                wallet.state(txid, found.map(WalletTransaction::inputs).orElse(List.of()));
        boolean isRemoved = switch (state.status()) {
            case CONFIRMED, IN_MEMPOOL -> false;
            case CONFLICTED -> true;
            // A wallet that still lists it treats its inputs as spent.
            case UNKNOWN -> !isListed;
        };
        if (isRemoved && !send.isRemoved()) {
            recorder.record(Kind.REMOVED, txid);
        } else if (!isRemoved && send.isRemoved()) {
            recorder.onReturned(send);
        }
        if (state.confirmations() >= FINAL_DEPTH) {
            finalTxids.add(txid);
        }
    }
}

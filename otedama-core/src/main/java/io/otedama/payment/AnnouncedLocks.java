package io.otedama.payment;

import io.otedama.accounting.Accounting;
import io.otedama.internal.Log;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.TxOutPoint;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Journals which UTXOs the wallet is about to lock. The daemon keeps those locks if the pool is killed before it has
 * journaled their payment, and a cluster's next leader or a restored pool could not otherwise tell them from the operator's.
 *
 * <p>The notes count until a payment or an empty note follows them. Confined to the payment thread.
 */
final class AnnouncedLocks {
    private static final Log LOG = Log.of(AnnouncedLocks.class);

    /** Enough to tell apart the UTXOs that one wallet has locked. */
    private static final int TXID_DIGITS = 12;

    /** As many as fit into {@link PaymentNoteRecord#MAX_TEXT_CHARS}, whatever their indexes. */
    private static final int UTXOS_PER_NOTE = 20;

    private final PaymentContext context;
    private boolean isStarted;
    private boolean hasOpenNotes;

    AnnouncedLocks(PaymentContext context) {
        this.context = context;
    }

    /**
     * Ends the notes of attempts that made no payment. The first call also unlocks what an earlier process left locked.
     * Call it between attempts.
     */
    void release() {
        if (!isStarted) {
            if (context.wallet().announceLocks(this::announce) && isSupported()) {
                unlockInherited(context.ledger().history().announcedLocks());
            }
            isStarted = true;
        }
        if (hasOpenNotes) {
            context.wallet().unlock(List.of()); // The wallet first completes any unlocking that has failed.
            write("");
            hasOpenNotes = false;
        }
    }

    /** Call when a payment is durable, which ends the notes before it. */
    void onJournaled() {
        hasOpenNotes = false;
    }

    private void unlockInherited(List<String> notes) {
        if (notes.isEmpty()) {
            return;
        }
        Set<String> announced =
                notes.stream().flatMap(text -> Arrays.stream(text.split(" "))).collect(Collectors.toSet());
        Set<TxOutPoint> inUse = PaymentTransactions.inputs(context.ledger().open());
        List<TxOutPoint> inherited = context.wallet().lockedByOthers().stream()
                .filter(utxo -> announced.contains(shortId(utxo)) && !inUse.contains(utxo))
                .toList();
        if (!inherited.isEmpty()) {
            context.wallet().unlock(inherited);
            LOG.info(
                    "Unlocked {} UTXO(s) of a payment that an earlier process did not finish signing",
                    inherited.size());
        }
        hasOpenNotes = true;
    }

    private void announce(List<TxOutPoint> utxos) {
        if (isSupported()) {
            hasOpenNotes = true;
            for (int start = 0; start < utxos.size(); start += UTXOS_PER_NOTE) {
                write(utxos.stream()
                        .skip(start)
                        .limit(UTXOS_PER_NOTE)
                        .map(AnnouncedLocks::shortId)
                        .collect(Collectors.joining(" ")));
            }
            WriteAhead.awaitJournal(context.ledger().journal());
        }
    }

    private boolean isSupported() {
        return context.ledger().query(Accounting::tracksFunds);
    }

    private void write(String text) {
        context.ledger()
                .writeDurably(
                        PaymentNoteRecord.utxoLocks(context.clock().epochMillis(), text), "a payment's UTXO locks");
    }

    private static String shortId(TxOutPoint utxo) {
        return utxo.txid().toString().substring(0, TXID_DIGITS) + ":" + Integer.toUnsignedString(utxo.index());
    }
}

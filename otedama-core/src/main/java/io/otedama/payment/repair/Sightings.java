package io.otedama.payment.repair;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.JournalScan;
import io.otedama.chain.Hash256;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentJournal.KnownBlock;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.recovery.frozen.payment.Sighting;
import io.otedama.spi.ChainView;
import io.otedama.spi.RecordType;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletListingRecord;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletTransaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records when the pool first saw each wallet transaction that has no verdict, and whether it <em>witnessed</em> it: this
 * process's first read of a synced wallet lacked the transaction, and it is not confirmed at or below that read's height. The
 * sighting of a transaction that holds payouts is journaled, so that a restart does not change how it is booked. Confined to the
 * payment thread.
 */
final class Sightings {
    private final PaymentContext context;
    private final PaymentLedger ledger;

    /** The sighting of each transaction that has held payouts. */
    private final Map<Hash256, Sighting> held = new HashMap<>();

    private boolean isJournalRead;
    private boolean hasStartedEmpty;
    private @Nullable FirstRead firstRead;

    /** @param abandoned the transactions that the history omits although they may still confirm */
    private record FirstRead(int height, Set<Hash256> abandoned) {}

    Sightings(PaymentContext context) {
        this.context = context;
        this.ledger = context.ledger();
    }

    void continueFrom(Sightings other) {
        held.putAll(other.held);
        isJournalRead = other.isJournalRead;
        firstRead = other.firstRead;
        hasStartedEmpty = other.hasStartedEmpty;
    }

    /** Notes that the first read is put off because the ledger has no miners, and so no balance that it could pay again. */
    void onEmptyLedger() {
        hasStartedEmpty = true;
    }

    boolean awaitsFirstRead() {
        return firstRead == null;
    }

    /** Call it when every listed transaction has a verdict or is {@linkplain #onHeld held}. */
    void onRead() {
        if (firstRead == null) {
            firstRead = new FirstRead(
                    newestHeight(),
                    context.wallet().abandoned().stream()
                            .map(WalletTransaction::txid)
                            .collect(Collectors.toSet()));
        }
    }

    /** Whether the wallet's heights show that the transaction is later than the first read, or it is still unconfirmed. */
    boolean followsFirstRead(WalletSend send) {
        return firstRead != null && (send.height() == WalletSend.WAITS || send.height() > firstRead.height);
    }

    boolean isWitnessed(WalletSend send) {
        Optional<Sighting> earlier = find(send.txid());
        if (earlier.isPresent()) {
            return earlier.get().isWitnessed();
        }
        FirstRead first = firstRead;
        if (first == null) {
            return hasStartedEmpty && (isFirstRun() || context.wallet().origin(send.txid()) != Wallet.Origin.POOL);
        }
        if (first.abandoned.contains(send.txid()) || isConfirmedBy(send, first.height)) {
            return false;
        }
        // A fee bump must not make an old transaction look new.
        return held.isEmpty()
                || context.wallet().conflicts(send.txid()).stream()
                        .map(held::get)
                        .filter(Objects::nonNull)
                        .allMatch(Sighting::isWitnessed);
    }

    /** A ledger in its first run is no old copy, so another pool on this wallet has built what it lacks. */
    private boolean isFirstRun() {
        return ledger.query(
                accounting -> accounting.bootNumber() == accounting.origin().firstBoot());
    }

    static boolean isConfirmedBy(WalletSend send, int height) {
        return send.height() > 0 && send.height() <= height;
    }

    /**
     * Notes the transactions that hold payouts.
     *
     * @param cancelled those that the journal has as cancelled payments, and so cannot have lost
     */
    void onHeld(List<WalletSend> sends, Set<Hash256> cancelled) {
        List<WalletSend> unseen =
                sends.stream().filter(send -> find(send.txid()).isEmpty()).toList();
        if (unseen.isEmpty()) {
            return;
        }
        long sequence = ledger.lastSequence();
        int height = newestHeight();
        for (WalletSend send : unseen) {
            record(send.txid(), new Sighting(sequence, height, cancelled.contains(send.txid()) || isWitnessed(send)));
        }
    }

    /** Takes the operator's word that no restore has lost a transaction that holds payouts. */
    void markWitnessed(Hash256 txid) {
        find(txid)
                .filter(first -> !first.isWitnessed())
                .ifPresent(first -> record(txid, new Sighting(first.sequence(), first.height(), true)));
    }

    private void record(Hash256 txid, Sighting sighting) {
        if (ledger.query(Accounting::supportsListings)) {
            ledger.writeDurably(
                    WalletListingRecord.sighting(
                            context.clock().epochMillis(), sighting.height(), txid, sighting.isWitnessed()),
                    "the sighting of transaction " + txid);
        }
        held.put(txid, sighting);
    }

    /** Returns the sighting of a transaction that holds payouts. */
    Sighting of(WalletSend send) {
        return find(send.txid()).orElseThrow();
    }

    private Optional<Sighting> find(Hash256 txid) {
        if (!isJournalRead) {
            JournalScan.withoutShares(ledger.journal(), ledger.journal().firstSequence(), record -> {
                if (record.type() == RecordType.WALLET_LISTING) {
                    WalletListingRecord listing = WalletListingRecord.of(record);
                    Sighting sighting = new Sighting(listing.sequence(), listing.height(), listing.isWitnessed());
                    listing.txids()
                            .forEach(listed -> held.merge(
                                    listed,
                                    sighting,
                                    (first, next) -> new Sighting(
                                            first.sequence(),
                                            first.height(),
                                            first.isWitnessed() || next.isWitnessed())));
                }
            });
            isJournalRead = true;
        }
        return Optional.ofNullable(held.get(txid));
    }

    /**
     * Returns an upper bound on the height of every block found so far, including one that is not journaled yet. It must
     * not cover a block that has yet to be mined, whose reward would be offset as if it had been paid.
     */
    private int newestHeight() {
        KnownBlock newestBlock = ledger.history().newestBlock();
        ChainView chain = context.chain();
        int confirmations = chain == null || newestBlock.hash() == null
                ? 0
                : chain.find(newestBlock.hash()).confirmations();
        int height = newestBlock.height();
        if (confirmations > 0) {
            height += confirmations - 1;
        }
        if (confirmations == 0
                || ledger.query(accounting -> accounting.regions().hasServers())) {
            // The journal's last job, or a regional server, may have found blocks that the node does not show.
            height = context.walletHeightFrom(height);
        }
        return Math.max(ledger.history().highestFoundHeight(), height);
    }
}

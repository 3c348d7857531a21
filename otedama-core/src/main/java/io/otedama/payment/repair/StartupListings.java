package io.otedama.payment.repair;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.RestoreGap;
import io.otedama.chain.Hash256;
import io.otedama.error.JournalException;
import io.otedama.error.NodeException;
import io.otedama.internal.Log;
import io.otedama.internal.RecentMap;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.recovery.frozen.payment.Sighting;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletListingRecord;
import io.otedama.spi.WalletSend;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether an unrecorded transaction was made before or after a start of the pool. The wallet dates the one and the pool
 * the other, and either clock may be wrong, so each start journals a {@link WalletListing}. Timestamps decide only what the
 * listings and the chain leave open. Confined to the payment thread.
 */
final class StartupListings {
    private static final Log LOG = Log.of(StartupListings.class);

    /** By how much two clocks that are right may differ. */
    private static final long CLOCK_TOLERANCE_MS = 30_000;

    /** How long Monero's mempool keeps a transaction. */
    private static final long MEMPOOL_EXPIRY_MS = TimeUnit.DAYS.toMillis(3);

    private final PaymentContext context;
    private final PaymentLedger ledger;

    /** The journal's last clock setback when each send was first judged. A later one cannot have affected its timestamp. */
    private final Map<Hash256, Long> setbacks = RecentMap.byUse(WalletListingRecord.MAX_TXIDS);

    private boolean isEnabled;
    private LongSupplier nodeMillis = () -> 0;

    /** This process's listing, which the journal lacks if it is pruned or has an older format, or if the listing is too long. */
    private @Nullable WalletListing own;

    /** Null until a transaction needs them. */
    private @Nullable List<WalletListing> journaled;

    StartupListings(PaymentContext context) {
        this.context = context;
        this.ledger = context.ledger();
    }

    /** Commands on a stopped pool and dry runs only read the listings. */
    void enableRecording(LongSupplier nodeTime) {
        nodeMillis = nodeTime;
        isEnabled = true;
    }

    void continueFrom(StartupListings other) {
        own = other.own;
        journaled = other.journaled;
        setbacks.putAll(other.setbacks);
    }

    /** Whether to {@link #record} the next reading of the wallet. A running pool can open a restore too. */
    boolean isDue() {
        return isEnabled
                && (own == null || own.restore() != restore())
                && ledger.query(accounting ->
                        accounting.bootNumber() != accounting.origin().firstBoot())
                && context.lag().isEmpty();
    }

    void record(List<WalletSend> unrecorded, IntSupplier chainHeight) {
        try {
            WalletListing listing = new WalletListing(
                    ledger.lastSequence(),
                    context.clock().epochMillis(),
                    nodeMillis.getAsLong(),
                    restore(),
                    chainHeight.getAsInt(),
                    withDormant(unrecorded));
            // A shortened listing would make the omitted transactions look new.
            if (listing.txids().size() <= WalletListingRecord.MAX_TXIDS && ledger.query(Accounting::supportsListings)) {
                ledger.writeDurably(listing.toRecord(), "the wallet's listing");
            }
            own = listing;
            journaled = null;
        } catch (NodeException | JournalException e) { // Health reports both.
            LOG.debug("The next comparison will journal the wallet's listing: {}", e.getMessage());
        }
    }

    /** Adds the abandoned and replaced transactions, which the history omits although they may still confirm. */
    private Set<Hash256> withDormant(List<WalletSend> unrecorded) {
        Set<Hash256> txids = new HashSet<>();
        context.wallet().abandoned().forEach(transaction -> txids.add(transaction.txid()));
        for (WalletSend send : unrecorded) {
            txids.add(send.txid());
            if (send.height() == WalletSend.WAITS) {
                txids.addAll(context.wallet().conflicts(send.txid()));
            }
        }
        return txids;
    }

    private long restore() {
        return ledger.query(accounting -> accounting
                .reconciliations()
                .gap()
                .map(RestoreGap::boundaryMillis)
                .orElse(0L));
    }

    /** Whether the send was made before the boundary of the latest restore; empty if there was none. */
    Optional<Boolean> isBeforeRestore(WalletSend send) {
        record Boundary(long millis, int height) {}
        return ledger.query(accounting ->
                        accounting.reconciliations().gap().map(gap -> new Boundary(gap.boundaryMillis(), gap.height())))
                .map(boundary -> isBeforeRestore(send, boundary.millis(), boundary.height()));
    }

    private boolean isBeforeRestore(WalletSend send, long boundaryMillis, int height) {
        if (send.epochMillis() >= boundaryMillis) {
            return firstWith(send)
                    .filter(listing ->
                            isConfirmedBy(send, height) || (listing.height() <= height && isDatedAfter(send, listing)))
                    .isPresent();
        }
        return isConfirmedBy(send, height) || before(send).noneMatch(listing -> listing.restore() == boundaryMillis);
    }

    /** Whether a listing of the latest restore lacks the send, and nothing shows that the wallet found it late. */
    boolean mayBeAfterRestore(WalletSend send) {
        long restore = restore();
        return without(send).anyMatch(listing -> listing.restore() == restore && !isFoundLate(send, listing));
    }

    /**
     * Whether the send may have been unconfirmed at the latest restore, although it is dated later. A Monero wallet dates a mined
     * transaction by its block, so only a listing that lacks it shows that it is new.
     */
    boolean mayHaveBeenPendingAtRestore(WalletSend send) {
        long restore = restore();
        long delay = send.epochMillis() - restore;
        return restore != 0 && delay >= 0 && delay < MEMPOOL_EXPIRY_MS && !mayBeAfterRestore(send);
    }

    /** Whether a start has found the send, or is finding it now, although the clocks claim that the send is later. */
    boolean isMisdated(WalletSend send) {
        return (send.epochMillis() > context.clock().epochMillis() && isDue())
                || misdatedAt(send).isPresent();
    }

    /** Whether no pool was running when the wallet made a send that {@link #mayBeFromLostHost}. Scans the journal. */
    boolean wasDown(WalletSend send) {
        return misdatedAt(send).isPresent() || ledger.history().wasDown(send, Long.MAX_VALUE);
    }

    /** Adds what the listings show to this process's first sight of a send. */
    Sighting refine(WalletSend send, Sighting seen) {
        long absentAt = before(send).mapToLong(WalletListing::sequence).max().orElse(0);
        return misdatedAt(send)
                .map(listing -> new Sighting(listing.sequence(), listing.height(), absentAt, true))
                .orElseGet(() -> new Sighting(seen.sequence(), seen.height(), absentAt, false));
    }

    /** Returns the first listing with the send, if the clocks claim that the send is later. */
    private Optional<WalletListing> misdatedAt(WalletSend send) {
        return firstWith(send).filter(listing -> isDatedAfter(send, listing));
    }

    private Optional<WalletListing> firstWith(WalletSend send) {
        return all().filter(listing -> listing.txids().contains(send.txid()))
                .min(Comparator.comparingLong(WalletListing::sequence));
    }

    /**
     * Returns the listings that precede a send. A wallet that was restored too may find an old transaction late, after a rescan or
     * once its node has caught up, so a listing that lacks one does not always precede it.
     */
    private Stream<WalletListing> before(WalletSend send) {
        if (mayBeFromLostHost(send)) {
            return Stream.empty();
        }
        return without(send).filter(listing -> !mayHaveMissed(listing, send));
    }

    /** Returns the listings before the first that has the send. */
    private Stream<WalletListing> without(WalletSend send) {
        long listedAt = firstWith(send).map(WalletListing::sequence).orElse(Long.MAX_VALUE);
        return all().filter(listing -> listing.sequence() < listedAt);
    }

    /** A pool journals its payments before it sends them, and a wallet knows the payees of whatever it has sent since its own restore. */
    boolean mayBeFromLostHost(WalletSend send) {
        return send.payeesUnknown() || context.wallet().origin(send.txid()) != Wallet.Origin.OTHER;
    }

    private boolean mayHaveMissed(WalletListing listing, WalletSend send) {
        return (send.height() == WalletSend.UNTOLD && listing.restore() != 0) || isFoundLate(send, listing);
    }

    /**
     * Whether a send is older than a listing that lacks it. A lagging node lacked its block too, and then only the node's clock shows
     * that. The node may share the pool's clock, so its time does not count once that has been set back.
     */
    private boolean isFoundLate(WalletSend send, WalletListing listing) {
        return isConfirmedBy(send, listing.height())
                || (send.height() != WalletSend.WAITS
                        && send.epochMillis() < listing.nodeMillis() - CLOCK_TOLERANCE_MS
                        && lastSetback(send) <= listing.sequence());
    }

    private long lastSetback(WalletSend send) {
        return setbacks.computeIfAbsent(send.txid(), txid -> ledger.history().lastClockSetback(CLOCK_TOLERANCE_MS));
    }

    private Stream<WalletListing> all() {
        if (journaled == null) {
            journaled = WalletListing.readAll(ledger.journal());
        }
        return Stream.concat(journaled.stream(), Stream.ofNullable(own));
    }

    private static boolean isDatedAfter(WalletSend send, WalletListing listing) {
        return send.epochMillis() > listing.epochMillis();
    }

    private static boolean isConfirmedBy(WalletSend send, int height) {
        return send.height() > 0 && send.height() <= height;
    }
}

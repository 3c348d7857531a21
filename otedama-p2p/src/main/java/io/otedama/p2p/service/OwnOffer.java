package io.otedama.p2p.service;

import io.otedama.chain.Hash256;
import io.otedama.internal.Calls;
import io.otedama.internal.Log;
import io.otedama.p2p.link.Signer;
import io.otedama.p2p.wire.ServiceOffer;
import io.otedama.p2p.wire.SignedRecord;
import io.otedama.spi.RelayHost;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Builds and signs this pool's offer to serve as a fallback for other pools' miners. Not thread-safe. */
public final class OwnOffer {
    /** How long an offer is valid. The clocks of two pools must differ by less than this. */
    static final long VALIDITY_MS = 600_000;

    /** The interval at which the offer is renewed with the current load. */
    static final long RENEW_INTERVAL_MS = 120_000;

    private static final int PERCENT = 100;
    private static final Log LOG = Log.of(OwnOffer.class);

    private final Signer signer;
    private final Hash256 scope;
    private final RelayHost pool;
    private final Supplier<List<String>> addresses;
    private final int capacity;
    private final LongSupplier epochMillis;
    private @Nullable ServiceOffer lastOffer;
    private @Nullable SignedRecord signed;
    private long highestNumber; // The highest offer number that any pool is known to hold.
    private boolean draining;

    /**
     * @param addresses supplies the current Stratum URLs; if there are none, nothing is offered
     * @param capacity the number of connections that the pool can accept
     */
    public OwnOffer(
            Signer signer,
            Hash256 scope,
            RelayHost pool,
            Supplier<List<String>> addresses,
            int capacity,
            LongSupplier epochMillis) {
        this.signer = signer;
        this.scope = scope;
        this.pool = pool;
        this.addresses = addresses;
        this.capacity = capacity;
        this.epochMillis = epochMillis;
    }

    /** Marks this pool as no longer accepting miners. */
    public void drain() {
        draining = true;
    }

    /**
     * Inspects a received record. If it is this pool's own offer from before a restart, the next offer gets a higher
     * number even if the clock was set back. Otherwise peers would ignore new offers until the old one expires.
     */
    public void onRecord(SignedRecord record) {
        if (record.kind() != SignedRecord.SERVICE
                || !record.key().equals(signer.key().text())
                || !record.hasValidSignature()) {
            return;
        }
        Calls.parsed(() -> ServiceOffer.of(record.body())) // Ignores an offer in another version's format.
                .filter(offer -> offer.scope().equals(scope))
                .ifPresent(offer -> highestNumber = Math.max(highestNumber, offer.number()));
    }

    /** Returns a new offer if the last one has changed or is due for renewal, otherwise null. */
    public @Nullable SignedRecord next() {
        if (pool.payout().isEmpty()) {
            return null; // Without a payout scheme, miners who failed over would not be paid.
        }
        List<String> urls = addresses.get().stream()
                .filter(ServiceOffer::isAddress)
                .limit(ServiceOffer.MAX_ADDRESSES)
                .toList();
        long now = epochMillis.getAsLong();
        boolean ready = !draining && !urls.isEmpty() && pool.takesMiners();
        ServiceOffer previous = lastOffer;
        if (previous == null ? !ready : previous.number() >= highestNumber && isUpToDate(previous, ready, urls, now)) {
            return null;
        }
        ServiceOffer offer = new ServiceOffer(
                Math.max(now, highestNumber + 1),
                now + VALIDITY_MS,
                scope,
                ready,
                loadPercent(),
                pool.feeBasisPoints(),
                pool.payout(),
                urls.isEmpty() && previous != null ? previous.addresses() : urls);
        if (previous == null) {
            LOG.info("Advertising {} to peer pools as a fallback for their miners", offer.addresses());
        }
        lastOffer = offer;
        highestNumber = offer.number();
        signed = signer.sign(SignedRecord.SERVICE, offer.toBody());
        return signed;
    }

    /** Returns the latest offer, or null if none has been made. */
    public @Nullable SignedRecord current() {
        return signed;
    }

    private static boolean isUpToDate(ServiceOffer offer, boolean ready, List<String> urls, long now) {
        return offer.ready() == ready
                && (urls.isEmpty() || offer.addresses().equals(urls))
                && offer.untilMillis() - now > VALIDITY_MS - RENEW_INTERVAL_MS
                // A longer remaining time means that the clock was set back.
                && offer.untilMillis() - now <= VALIDITY_MS;
    }

    private int loadPercent() {
        return (int) Math.min(PERCENT, (long) PERCENT * pool.miners() / Math.max(1, capacity));
    }
}

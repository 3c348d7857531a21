package io.otedama.p2p.service;

import io.otedama.chain.Hash256;
import io.otedama.internal.Calls;
import io.otedama.p2p.link.Signer;
import io.otedama.p2p.wire.ServiceOffer;
import io.otedama.p2p.wire.SignedRecord;
import io.otedama.spi.RelayHost;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds and signs this pool's offer to serve as a fallback for other pools' miners. Not thread-safe. */
public final class OwnOffer {
    /** So long an offer holds; clocks of two pools may differ by less. */
    static final long HOLDS_MS = 600_000;

    /** It is made anew so often, with the load of that moment. */
    static final long RENEWED_MS = 120_000;

    private static final int PERCENT = 100;
    private static final Logger LOG = LoggerFactory.getLogger(OwnOffer.class);

    private final Signer signer;
    private final Hash256 scope;
    private final RelayHost pool;
    private final Supplier<List<String>> addresses;
    private final int capacity;
    private final LongSupplier epochMillis;
    private @Nullable ServiceOffer last;
    private @Nullable SignedRecord signed;
    private long known; // highest number that anybody has
    private boolean draining;

    /**
     * @param addresses where miners connect now, as URLs; none: nothing is offered
     * @param capacity connections that the pool can take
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

    /** From now on no miner should come. */
    public void drain() {
        draining = true;
    }

    /**
     * Somebody has this record. If it is an offer of this pool's from before a restart, the next one has a higher number, even if the
     * clock was put back: else it would count for nothing until the old one ends.
     */
    public void heard(SignedRecord record) {
        if (record.kind() != SignedRecord.SERVICE
                || !record.key().equals(signer.key().text())
                || !record.isSigned()) {
            return;
        }
        Calls.parsed(() -> ServiceOffer.of(record.body())) // one of another version is of no use to this one
                .filter(offer -> offer.scope().equals(scope))
                .ifPresent(offer -> known = Math.max(known, offer.number()));
    }

    /** The offer when there is something new to say, else null. */
    public @Nullable SignedRecord next() {
        if (pool.payout().isEmpty()) {
            return null; // whoever came would work for nothing
        }
        List<String> doors = addresses.get().stream()
                .filter(ServiceOffer::isAddress)
                .limit(ServiceOffer.MAX_ADDRESSES)
                .toList();
        long now = epochMillis.getAsLong();
        boolean ready = !draining && !doors.isEmpty() && pool.takesMiners();
        ServiceOffer before = last;
        if (before == null ? !ready : before.number() >= known && isStillTrue(before, ready, doors, now)) {
            return null;
        }
        ServiceOffer offer = new ServiceOffer(
                Math.max(now, known + 1),
                now + HOLDS_MS,
                scope,
                ready,
                load(),
                pool.feeBasisPoints(),
                pool.payout(),
                doors.isEmpty() && before != null ? before.addresses() : doors);
        if (before == null) {
            LOG.info("Advertising {} to peer pools as a fallback for their miners", offer.addresses());
        }
        last = offer;
        known = offer.number();
        signed = signer.sign(SignedRecord.SERVICE, offer.toBody());
        return signed;
    }

    /** The last one, or null when nothing was ever offered. */
    public @Nullable SignedRecord current() {
        return signed;
    }

    private static boolean isStillTrue(ServiceOffer offer, boolean ready, List<String> doors, long now) {
        return offer.ready() == ready
                && (doors.isEmpty() || offer.addresses().equals(doors))
                && offer.untilMillis() - now > HOLDS_MS - RENEWED_MS
                && offer.untilMillis() - now <= HOLDS_MS; // else the clock was set back
    }

    private int load() {
        return (int) Math.min(PERCENT, (long) PERCENT * pool.miners() / Math.max(1, capacity));
    }
}

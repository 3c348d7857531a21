package io.otedama.p2p.dht;

import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.Signer;
import io.otedama.p2p.wire.LookupMessage;
import io.otedama.p2p.wire.SignedRecord;
import io.otedama.security.TokenBucket;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The address records that this pool knows, including its own. It decides which records to accept and which to return
 * to others.
 */
final class Addresses {
    /** The rate limit on verifying the signatures of unsolicited records: burst size, and records per second. */
    static final int RECORD_BURST = 256;

    static final int RECORDS_PER_SECOND = 32;

    /**
     * The maximum number of records stored in addition to the peer pools'. A pool is looked up at the twenty pools
     * closest to it.
     */
    private static final int MAX_NEAREST = 128;

    private final LongSupplier wallClock;
    private final LongSupplier clock;
    private final PeerKey self;
    private final NodeId selfId;
    final OwnAddress ownAddress;
    final RoutingTable table;
    private final Set<PeerKey> members;

    /** The records that this pool serves to others: those of its peer pools, and of the pools closest to it. */
    private final Map<NodeId, AddressRecord> peerRecords = new HashMap<>();

    private final TreeMap<NodeId, AddressRecord> nearestRecords;
    private final TokenBucket verificationLimit;

    /**
     * @param wallClock the wall clock, in epoch milliseconds
     * @param clock a monotonic clock, in milliseconds
     */
    Addresses(Signer signer, LongSupplier wallClock, LongSupplier clock, int port, Set<PeerKey> members) {
        this.wallClock = wallClock;
        this.clock = clock;
        this.self = signer.key();
        this.selfId = NodeId.of(self);
        this.ownAddress = new OwnAddress(signer, wallClock, port);
        this.table = new RoutingTable(selfId);
        this.members = members;
        this.nearestRecords = new TreeMap<>(selfId.byDistance());
        this.verificationLimit = new TokenBucket(RECORD_BURST, RECORDS_PER_SECOND, nowNs());
    }

    private long nowNs() {
        return TimeUnit.MILLISECONDS.toNanos(clock.getAsLong());
    }

    /** Restores the records saved before a restart. Expired records are still tried, but never served to others. */
    void restore(Collection<SignedRecord> saved) {
        for (SignedRecord signed : saved) {
            AddressRecord record = AddressRecord.of(signed);
            if (record != null && !record.key().equals(self) && signed.hasValidSignature()) {
                table.restore(record);
                store(record);
            }
        }
    }

    /** Returns the pools to query first in a lookup. */
    List<AddressRecord> nearest(NodeId target) {
        List<AddressRecord> nearest = table.nearest(target, RoutingTable.BUCKET_SIZE);
        if (nearest.size() < Lookup.PATHS) {
            nearest = table.nearestIncludingUnresponsive(target, RoutingTable.BUCKET_SIZE);
        }
        AddressRecord exact = stored(target);
        if (exact != null) {
            nearest = new ArrayList<>(nearest);
            nearest.add(0, exact);
        }
        return nearest;
    }

    /**
     * Handles the address record that a requester sent about itself.
     *
     * @return the record if it should be pinged, because the routing table has room for it; otherwise null
     */
    @Nullable
    AddressRecord onRequesterRecord(PeerKey from, SignedRecord signed) {
        AddressRecord record = from.text().equals(signed.key()) ? parseIfUsable(signed) : null;
        if (record == null
                || !isNewer(record)
                || !verificationLimit.tryTake(1, nowNs())
                || !signed.hasValidSignature()) {
            return null;
        }
        store(record);
        table.renew(record);
        return table.find(record.key()) == null && table.hasRoom(record.id()) ? record : null;
    }

    private boolean isNewer(AddressRecord record) {
        AddressRecord previous = stored(record.id());
        return previous == null || previous.number() < record.number();
    }

    /**
     * Handles the address record that a responder sent about itself.
     *
     * @return a routing table entry that should be pinged to see whether it is still alive, or null
     */
    @Nullable
    AddressRecord onResponderRecord(AddressRecord record) {
        AddressRecord existing = table.find(record.key());
        if ((existing == null || !existing.proof().equals(record.proof()))
                && !record.proof().hasValidSignature()) {
            return null;
        }
        store(record);
        return table.onResponse(record, clock.getAsLong());
    }

    /**
     * Returns the records for a response: this pool's own, then the requested one, then those closest to the target.
     */
    List<SignedRecord> responseRecords(NodeId target, PeerKey requester) {
        Map<PeerKey, SignedRecord> response = new LinkedHashMap<>();
        SignedRecord ownRecord = ownAddress.record();
        if (ownRecord != null) {
            response.put(self, ownRecord);
        }
        AddressRecord exact = stored(target);
        if (exact != null && exact.isCurrent(wallClock.getAsLong())) {
            response.put(exact.key(), exact.proof());
        }
        for (AddressRecord near : table.nearest(target, RoutingTable.BUCKET_SIZE)) {
            if (response.size() < LookupMessage.MAX_RECORDS && near.isCurrent(wallClock.getAsLong())) {
                response.putIfAbsent(near.key(), near.proof());
            }
        }
        response.remove(requester);
        return List.copyOf(response.values());
    }

    /**
     * Parses a record without verifying its signature, which is checked later. Returns null if it is not an address,
     * has expired, is this pool's own, or has an address that this pool must not connect to.
     */
    @Nullable
    AddressRecord parseIfUsable(SignedRecord signed) {
        AddressRecord record = AddressRecord.of(signed);
        if (record == null
                || !record.isCurrent(wallClock.getAsLong())
                || !ownAddress.reach().mayDial(record.reach())) {
            return null;
        }
        if (record.key().equals(self)) {
            if (signed.hasValidSignature()) {
                ownAddress.advanceNumberTo(record.number());
            }
            return null;
        }
        return record;
    }

    /** Returns the records to save for a restart: those of peer pools and of responsive pools. */
    List<SignedRecord> recordsToSave() {
        Map<PeerKey, SignedRecord> toSave = new LinkedHashMap<>();
        peerRecords.values().forEach(record -> toSave.put(record.key(), record.proof()));
        table.nearest(selfId, AddressBook.MAX_RECORDS).forEach(record -> toSave.put(record.key(), record.proof()));
        return List.copyOf(toSave.values());
    }

    void expire() {
        long nowMs = wallClock.getAsLong();
        nearestRecords.values().removeIf(record -> !record.isCurrent(nowMs));
    }

    /** Returns the total number of records held. */
    int size() {
        return table.size() + peerRecords.size() + nearestRecords.size();
    }

    /** Stores a record to serve to others, replacing any older one. */
    private void store(AddressRecord record) {
        if (!isNewer(record)) {
            return;
        }
        if (members.contains(record.key())) {
            peerRecords.put(record.id(), record);
            return;
        }
        peerRecords.remove(record.id()); // The pool may have been removed from the member list.
        nearestRecords.put(record.id(), record);
        if (nearestRecords.size() > MAX_NEAREST) {
            nearestRecords.pollLastEntry();
        }
    }

    /** Returns the record of the pool with exactly this ID, or null. */
    private @Nullable AddressRecord stored(NodeId id) {
        return peerRecords.getOrDefault(id, nearestRecords.get(id));
    }
}

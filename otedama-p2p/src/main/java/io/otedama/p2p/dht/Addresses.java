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

    private final LongSupplier calendar;
    private final LongSupplier clock;
    private final PeerKey self;
    private final NodeId place;
    final OwnAddress own;
    final RoutingTable table;
    private final Set<PeerKey> members;

    /** The records that this pool serves to others: those of its peer pools, and of the pools closest to it. */
    private final Map<NodeId, AddressRecord> ofMembers = new HashMap<>();

    private final TreeMap<NodeId, AddressRecord> ofNearest;
    private final TokenBucket records;

    /**
     * @param calendar the wall clock, in epoch milliseconds
     * @param clock a monotonic clock, in milliseconds
     */
    Addresses(Signer signer, LongSupplier calendar, LongSupplier clock, int port, Set<PeerKey> members) {
        this.calendar = calendar;
        this.clock = clock;
        this.self = signer.key();
        this.place = NodeId.of(self);
        this.own = new OwnAddress(signer, calendar, port);
        this.table = new RoutingTable(place);
        this.members = members;
        this.ofNearest = new TreeMap<>(place.byDistance());
        this.records = new TokenBucket(RECORD_BURST, RECORDS_PER_SECOND, nowNs());
    }

    private long nowNs() {
        return TimeUnit.MILLISECONDS.toNanos(clock.getAsLong());
    }

    /** Restores the records saved before a restart. Expired records are still tried, but never served to others. */
    void remember(Collection<SignedRecord> remembered) {
        for (SignedRecord signed : remembered) {
            AddressRecord record = AddressRecord.of(signed);
            if (record != null && !record.key().equals(self) && signed.isSigned()) {
                table.remember(record);
                store(record);
            }
        }
    }

    /** Returns the pools to query first in a lookup. */
    List<AddressRecord> nearest(NodeId target) {
        List<AddressRecord> nearest = table.nearest(target, RoutingTable.BUCKET_POOLS);
        if (nearest.size() < Lookup.PATHS) {
            nearest = table.nearestEver(target, RoutingTable.BUCKET_POOLS);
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
    AddressRecord heard(PeerKey from, SignedRecord said) {
        AddressRecord record = from.text().equals(said.key()) ? usable(said) : null;
        if (record == null || !isNews(record) || !records.tryTake(1, nowNs()) || !said.isSigned()) {
            return null;
        }
        store(record);
        table.renew(record);
        return table.find(record.key()) == null && table.hasRoom(record.id()) ? record : null;
    }

    private boolean isNews(AddressRecord record) {
        AddressRecord before = stored(record.id());
        return before == null || before.number() < record.number();
    }

    /**
     * Handles the address record that a responder sent about itself.
     *
     * @return a routing table entry that should be pinged to see whether it is still alive, or null
     */
    @Nullable
    AddressRecord answered(AddressRecord record) {
        AddressRecord known = table.find(record.key());
        if ((known == null || !known.proof().equals(record.proof()))
                && !record.proof().isSigned()) {
            return null;
        }
        store(record);
        return table.answered(record, clock.getAsLong());
    }

    /**
     * Returns the records for a response: this pool's own, then the requested one, then those closest to the target.
     */
    List<SignedRecord> answer(NodeId target, PeerKey asker) {
        Map<PeerKey, SignedRecord> answer = new LinkedHashMap<>();
        SignedRecord mine = own.record();
        if (mine != null) {
            answer.put(self, mine);
        }
        AddressRecord exact = stored(target);
        if (exact != null && exact.isCurrent(calendar.getAsLong())) {
            answer.put(exact.key(), exact.proof());
        }
        for (AddressRecord near : table.nearest(target, RoutingTable.BUCKET_POOLS)) {
            if (answer.size() < LookupMessage.MAX_RECORDS && near.isCurrent(calendar.getAsLong())) {
                answer.putIfAbsent(near.key(), near.proof());
            }
        }
        answer.remove(asker);
        return List.copyOf(answer.values());
    }

    /**
     * Parses a record without verifying its signature, which is checked later. Returns null if it is not an address,
     * has expired, is this pool's own, or has an address that this pool must not connect to.
     */
    @Nullable
    AddressRecord usable(SignedRecord signed) {
        AddressRecord record = AddressRecord.of(signed);
        if (record == null
                || !record.isCurrent(calendar.getAsLong())
                || !own.reach().mayDial(record.reach())) {
            return null;
        }
        if (record.key().equals(self)) {
            if (signed.isSigned()) {
                own.atLeast(record.number());
            }
            return null;
        }
        return record;
    }

    /** Returns the records to save for a restart: those of peer pools and of responsive pools. */
    List<SignedRecord> known() {
        Map<PeerKey, SignedRecord> known = new LinkedHashMap<>();
        ofMembers.values().forEach(record -> known.put(record.key(), record.proof()));
        table.nearest(place, AddressBook.MAX_RECORDS).forEach(record -> known.put(record.key(), record.proof()));
        return List.copyOf(known.values());
    }

    void expire() {
        long nowMs = calendar.getAsLong();
        ofNearest.values().removeIf(record -> !record.isCurrent(nowMs));
    }

    /** Returns the total number of records held. */
    int size() {
        return table.size() + ofMembers.size() + ofNearest.size();
    }

    /** Stores a record to serve to others, replacing any older one. */
    private void store(AddressRecord record) {
        if (!isNews(record)) {
            return;
        }
        if (members.contains(record.key())) {
            ofMembers.put(record.id(), record);
            return;
        }
        ofMembers.remove(record.id()); // The pool may have been removed from the member list.
        ofNearest.put(record.id(), record);
        if (ofNearest.size() > MAX_NEAREST) {
            ofNearest.pollLastEntry();
        }
    }

    /** Returns the record of the pool with exactly this ID, or null. */
    private @Nullable AddressRecord stored(NodeId id) {
        return ofMembers.getOrDefault(id, ofNearest.get(id));
    }
}

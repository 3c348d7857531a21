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
    /** Unasked-for signatures that are verified: at once, and in a second. */
    static final int RECORD_BURST = 256;

    static final int RECORDS_PER_SECOND = 32;

    /** Stored beside the members'; a pool is looked for at the twenty nearest to it. */
    private static final int MAX_NEAREST = 128;

    private final LongSupplier calendar;
    private final LongSupplier clock;
    private final PeerKey self;
    private final NodeId place;
    final OwnAddress own;
    final RoutingTable table;
    private final Set<PeerKey> members;

    /** What others may ask this pool for: the addresses of its members, and of the pools nearest to it. */
    private final Map<NodeId, AddressRecord> ofMembers = new HashMap<>();

    private final TreeMap<NodeId, AddressRecord> ofNearest;
    private final TokenBucket records;

    /**
     * @param calendar ms since 1970
     * @param clock ms that only go forward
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

    /** What this pool knew before a restart. Expired records are good for a try, and are told to nobody. */
    void remember(Collection<SignedRecord> remembered) {
        for (SignedRecord signed : remembered) {
            AddressRecord record = AddressRecord.of(signed);
            if (record != null && !record.key().equals(self) && signed.isSigned()) {
                table.remember(record);
                store(record);
            }
        }
    }

    /** Whom to ask first. */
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
     * Somebody who asks says where it can be reached.
     *
     * @return what should be tried, as there is a place for it in the table; or null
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
     * Somebody who has answered shows its own record.
     *
     * @return one that should be asked whether it is still there; or null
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

    /** First this pool's own address, then the one asked for, then those nearest to it. */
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

    /** Null when it is no address, an old one, or one that this pool must not connect to. Whether it is signed, is asked later. */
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

    /** What a restart should begin with: pools that answer, and members. */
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

    /** All records. */
    int size() {
        return table.size() + ofMembers.size() + ofNearest.size();
    }

    /** Keeps it for those that ask, instead of an older one. */
    private void store(AddressRecord record) {
        if (!isNews(record)) {
            return;
        }
        if (members.contains(record.key())) {
            ofMembers.put(record.id(), record);
            return;
        }
        ofMembers.remove(record.id()); // it may have been a member
        ofNearest.put(record.id(), record);
        if (ofNearest.size() > MAX_NEAREST) {
            ofNearest.pollLastEntry();
        }
    }

    /** The record of the pool at exactly this place, or null. */
    private @Nullable AddressRecord stored(NodeId id) {
        return ofMembers.getOrDefault(id, ofNearest.get(id));
    }
}

package io.otedama.p2p.dht;

import io.otedama.p2p.dht.Lookup.Candidate;
import io.otedama.p2p.link.Contact;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.ProtocolContext;
import io.otedama.p2p.link.Signer;
import io.otedama.p2p.wire.LookupMessage;
import io.otedama.p2p.wire.LookupMessage.Find;
import io.otedama.p2p.wire.LookupMessage.Found;
import io.otedama.p2p.wire.SignedRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A Kademlia node that finds pools by their public keys and makes this pool findable. Confined to the thread of its
 * {@code ProtocolContext}.
 */
public final class Dht {
    /** The response timeout, including the time to open a connection. */
    static final long RESPONSE_TIMEOUT_MS = 5_000;

    /** The interval at which a request is resent until it times out. */
    static final long RESEND_INTERVAL_MS = 1_500;

    /** The interval between announcements of this pool's address. */
    static final long ANNOUNCE_INTERVAL_MS = 3_600_000;

    /** The interval between lookups that refresh the routing table, one bucket each. */
    static final long REFRESH_INTERVAL_MS = 900_000;

    /** The maximum number of concurrent lookups. Further ones complete immediately without a result. */
    static final int MAX_SEARCHES = 128;

    private static final long FIRST_RETRY_MS = 10_000;
    private static final long ANNOUNCE_DELAY_MS = 500;

    /**
     * The result of a lookup.
     *
     * @param contact the address at which the pool responded, or null if it was not found
     * @param hops length of the chain of requests, including the one to the pool itself
     * @param requests total number of requests sent
     */
    public record LookupResult(@Nullable Contact contact, int hops, int requests) {}

    private record Search(Lookup lookup, @Nullable PeerKey wantedKey, Consumer<LookupResult> callback) {}

    /**
     * A DHT request that awaits its response. One that belongs to no lookup only checks that the other pool is alive.
     *
     * @param lastAttempt whether this is the last attempt; otherwise it is sent once more after a time-out
     */
    private record Request(
            Contact to, @Nullable Search search, @Nullable Candidate candidate, boolean lastAttempt) {}

    private final ProtocolContext context;
    private final NodeId selfId;
    private final Addresses addresses;
    private final Map<PeerKey, Contact> peers = new LinkedHashMap<>();
    private final Map<Long, Request> requests = new HashMap<>();

    /** The lookups in progress. */
    private final Set<Search> searches = new HashSet<>();

    private int refreshedBucket;
    private boolean announceScheduled;
    private long announcedMs = Long.MIN_VALUE;

    /**
     * @param wallClock the wall clock in epoch milliseconds, used for record expiry
     * @param port the port on which this pool listens, or 0 if it only sends requests and cannot be found
     * @param peerKeys the pools whose addresses are always kept and served to any requester
     */
    public Dht(Signer signer, ProtocolContext context, LongSupplier wallClock, int port, Set<PeerKey> peerKeys) {
        this.context = context;
        this.selfId = NodeId.of(signer.key());
        this.addresses = new Addresses(signer, wallClock, context::nowMs, port, peerKeys);
    }

    /**
     * Starts the periodic announcements and table refreshes.
     *
     * @param saved the records that {@link #recordsToSave} returned before a restart
     */
    public void start(Collection<SignedRecord> saved) {
        addresses.restore(saved);
        announceSoon();
        context.scheduleAfter(
                REFRESH_INTERVAL_MS / 2 + context.random().nextLong(REFRESH_INTERVAL_MS / 2), this::refresh);
    }

    /** Handles a newly connected peer pool. */
    public void onOpen(Contact peer) {
        peers.put(peer.key(), peer);
        ping(peer); // The response also reveals this pool's public address before it is announced.
        announceSoon();
    }

    /** Handles a disconnected peer pool. */
    public void onClosed(PeerKey peer) {
        peers.remove(peer);
        if (addresses.ownAddress.removeVote(peer)) {
            announceSoon();
        }
    }

    /**
     * Looks up a pool. It counts as found only when it has responded itself, authenticated by its key, at the address
     * that others supplied.
     */
    public void find(PeerKey key, Consumer<LookupResult> callback) {
        search(NodeId.of(key), key, callback);
    }

    private void search(NodeId target, @Nullable PeerKey wantedKey, Consumer<LookupResult> callback) {
        if (searches.size() >= MAX_SEARCHES) {
            callback.accept(new LookupResult(null, 0, 0));
            return;
        }
        Search search = new Search(new Lookup(target), wantedKey, callback);
        searches.add(search);
        advance(search, search.lookup.start(List.copyOf(peers.values()), addresses.nearest(target)));
    }

    private void advance(Search search, List<Candidate> next) {
        for (Candidate candidate : next) {
            boolean lastAttempt = !candidate.contact.key().equals(search.wantedKey);
            sendRequest(search.lookup.target, new Request(candidate.contact, search, candidate, lastAttempt));
        }
        if (next.isEmpty() && search.lookup.isFinished()) {
            complete(search, new LookupResult(null, 0, search.lookup.requestCount()));
        }
    }

    private void complete(Search search, LookupResult result) {
        searches.remove(search);
        search.callback.accept(result);
    }

    private void sendRequest(NodeId target, Request request) {
        long id = context.random().nextLong();
        requests.put(id, request);
        context.scheduleAfter(RESPONSE_TIMEOUT_MS, () -> onTimeout(id));
        transmit(id, target, request.to());
    }

    private void transmit(long id, NodeId target, Contact to) {
        if (requests.containsKey(id)) {
            context.send(to, new Find(id, target.toHash(), addresses.ownAddress.record()));
            context.scheduleAfter(RESEND_INTERVAL_MS, () -> transmit(id, target, to));
        }
    }

    /** Checks whether a pool is alive. */
    private void ping(Contact pool) {
        sendRequest(selfId, new Request(pool, null, null, true));
    }

    private void onTimeout(long id) {
        Request request = requests.remove(id);
        if (request == null) {
            return;
        }
        addresses.table.onTimeout(request.to().key(), context.nowMs());
        Search search = request.search();
        if (search == null || request.candidate() == null || !searches.contains(search)) {
            return;
        }
        if (request.lastAttempt()) {
            advance(search, search.lookup.onTimeout(request.candidate()));
        } else {
            sendRequest(search.lookup.target, new Request(request.to(), search, request.candidate(), true));
        }
    }

    /** Handles a message from any pool that has authenticated with the given key. */
    public void onMessage(Contact from, LookupMessage message) {
        if (message instanceof Find find) {
            onFind(from, find);
        } else if (message instanceof Found found) {
            onFound(from, found);
        }
    }

    private void onFind(Contact from, Find find) {
        List<SignedRecord> records = addresses.responseRecords(NodeId.of(find.target()), from.key());
        context.send(from, new Found(find.id(), from.host(), records));
        AddressRecord newcomer =
                find.senderRecord() == null ? null : addresses.onRequesterRecord(from.key(), find.senderRecord());
        if (newcomer != null) {
            ping(newcomer.contact());
        }
    }

    private void onFound(Contact from, Found found) {
        Request request = requests.get(found.id());
        if (request == null || !request.to().key().equals(from.key())) {
            return;
        }
        requests.remove(found.id());
        if (addresses.ownAddress.addVote(from.key(), peers.containsKey(from.key()), found.observedHost())) {
            announceSoon();
        }
        List<AddressRecord> returned = new ArrayList<>();
        // Only the responder's record and this pool's own are verified here, so one for each key bounds that work.
        Set<String> keys = new HashSet<>();
        for (SignedRecord signed : found.records()) {
            AddressRecord record = keys.add(signed.key()) ? addresses.parseIfUsable(signed) : null;
            if (record != null && record.key().equals(from.key())) {
                onResponderRecord(record);
            } else if (record != null) {
                returned.add(record);
            }
        }
        Search search = request.search();
        if (search == null || request.candidate() == null || !searches.contains(search)) {
            return;
        }
        if (from.key().equals(search.wantedKey)) {
            complete(search, new LookupResult(request.to(), request.candidate().hop, search.lookup.requestCount()));
        } else {
            advance(search, search.lookup.onResponse(request.candidate(), returned));
        }
    }

    private void onResponderRecord(AddressRecord record) {
        AddressRecord evictionCandidate = addresses.onResponderRecord(record);
        if (evictionCandidate != null
                && !addresses.table.isFresh(evictionCandidate.key(), context.nowMs() - REFRESH_INTERVAL_MS)) {
            ping(evictionCandidate.contact());
        }
    }

    /** Schedules an announcement after a short delay, because peers often connect at about the same time. */
    private void announceSoon() {
        if (!announceScheduled) {
            announceScheduled = true;
            context.scheduleAfter(ANNOUNCE_DELAY_MS, () -> announce(FIRST_RETRY_MS));
        }
    }

    /**
     * Announces this pool by looking up its own ID. Every request carries its address, which the closest pools store.
     */
    private void announce(long retryMs) {
        announceScheduled = false;
        long started = context.nowMs();
        announcedMs = started;
        search(selfId, null, result -> {
            boolean alone = addresses.table.nearest(selfId, 1).isEmpty() && peers.isEmpty();
            long pauseMs = alone ? retryMs : ANNOUNCE_INTERVAL_MS;
            context.scheduleAfter(pauseMs, () -> {
                if (announcedMs == started && !announceScheduled) {
                    announce(Math.min(2 * retryMs, ANNOUNCE_INTERVAL_MS));
                }
            });
        });
    }

    private void refresh() {
        addresses.expire();
        refreshedBucket = (refreshedBucket + 1) % (addresses.table.depth() + 1);
        search(selfId.randomWithSharedBits(refreshedBucket, context.random()), null, result -> {});
        context.scheduleAfter(REFRESH_INTERVAL_MS, this::refresh);
    }

    /** Returns the records to save for a restart: those of peer pools and of responsive pools. */
    public List<SignedRecord> recordsToSave() {
        return addresses.recordsToSave();
    }

    /** Returns the total number of stored records, routing table entries and pending requests. */
    int size() {
        return addresses.size() + requests.size();
    }
}

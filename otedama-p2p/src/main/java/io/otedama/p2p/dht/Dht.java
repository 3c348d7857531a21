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
    static final long ANSWER_MS = 5_000;

    /** The interval at which a request is resent until it times out. */
    static final long REPEAT_MS = 1_500;

    /** The interval between announcements of this pool's address. */
    static final long ANNOUNCE_MS = 3_600_000;

    /** The interval between lookups that refresh the routing table, one bucket each. */
    static final long REFRESH_MS = 900_000;

    /** The maximum number of concurrent lookups. Further ones complete immediately without a result. */
    static final int MAX_SEARCHES = 128;

    private static final long FIRST_RETRY_MS = 10_000;
    private static final long SETTLE_MS = 500;

    /**
     * The result of a lookup.
     *
     * @param contact the address at which the pool responded, or null if it was not found
     * @param hops length of the chain of requests, including the one to the pool itself
     * @param questions total number of requests sent
     */
    public record LookupResult(@Nullable Contact contact, int hops, int questions) {}

    private record Search(Lookup lookup, @Nullable PeerKey wanted, Consumer<LookupResult> then) {}

    /**
     * A DHT request that awaits its response. One that belongs to no lookup only checks that the other pool is alive.
     *
     * @param last whether this is the last attempt; otherwise it is sent once more after a time-out
     */
    private record Question(
            Contact to, @Nullable Search search, @Nullable Candidate candidate, boolean last) {}

    private final ProtocolContext world;
    private final NodeId place;
    private final Addresses addresses;
    private final Map<PeerKey, Contact> members = new LinkedHashMap<>();
    private final Map<Long, Question> questions = new HashMap<>();

    /** The lookups in progress. */
    private final Set<Search> searches = new HashSet<>();

    private int refreshed;
    private boolean announcing;
    private long announcedMs = Long.MIN_VALUE;

    /**
     * @param calendar the wall clock in epoch milliseconds, used for record expiry
     * @param port the port on which this pool listens, or 0 if it only sends requests and cannot be found
     * @param known the pools whose addresses are always kept and served to any requester
     */
    public Dht(Signer signer, ProtocolContext world, LongSupplier calendar, int port, Set<PeerKey> known) {
        this.world = world;
        this.place = NodeId.of(signer.key());
        this.addresses = new Addresses(signer, calendar, world::nowMs, port, known);
    }

    /**
     * Starts the periodic announcements and table refreshes.
     *
     * @param remembered the records that {@link #known} returned before a restart
     */
    public void start(Collection<SignedRecord> remembered) {
        addresses.remember(remembered);
        announceSoon();
        world.after(REFRESH_MS / 2 + world.random().nextLong(REFRESH_MS / 2), this::refresh);
    }

    /** Handles a newly connected peer pool. */
    public void onOpen(Contact member) {
        members.put(member.key(), member);
        check(member); // The response also reveals this pool's public address before it is announced.
        announceSoon();
    }

    /** Handles a disconnected peer pool. */
    public void onClosed(PeerKey member) {
        members.remove(member);
        if (addresses.own.forget(member)) {
            announceSoon();
        }
    }

    /**
     * Looks up a pool. It counts as found only when it has responded itself, authenticated by its key, at the address
     * that others supplied.
     */
    public void find(PeerKey key, Consumer<LookupResult> then) {
        search(NodeId.of(key), key, then);
    }

    private void search(NodeId target, @Nullable PeerKey wanted, Consumer<LookupResult> then) {
        if (searches.size() >= MAX_SEARCHES) {
            then.accept(new LookupResult(null, 0, 0));
            return;
        }
        Search search = new Search(new Lookup(target), wanted, then);
        searches.add(search);
        go(search, search.lookup.begin(List.copyOf(members.values()), addresses.nearest(target)));
    }

    private void go(Search search, List<Candidate> next) {
        for (Candidate candidate : next) {
            boolean last = !candidate.contact.key().equals(search.wanted);
            ask(search.lookup.target, new Question(candidate.contact, search, candidate, last));
        }
        if (next.isEmpty() && search.lookup.isOver()) {
            end(search, new LookupResult(null, 0, search.lookup.questions()));
        }
    }

    private void end(Search search, LookupResult finding) {
        searches.remove(search);
        search.then.accept(finding);
    }

    private void ask(NodeId target, Question question) {
        long id = world.random().nextLong();
        questions.put(id, question);
        world.after(ANSWER_MS, () -> onSilence(id));
        say(id, target, question.to());
    }

    private void say(long id, NodeId target, Contact to) {
        if (questions.containsKey(id)) {
            world.send(to, new Find(id, target.toHash(), addresses.own.record()));
            world.after(REPEAT_MS, () -> say(id, target, to));
        }
    }

    /** Checks whether a pool is alive. */
    private void check(Contact pool) {
        ask(place, new Question(pool, null, null, true));
    }

    private void onSilence(long id) {
        Question question = questions.remove(id);
        if (question == null) {
            return;
        }
        addresses.table.silent(question.to().key(), world.nowMs());
        Search search = question.search();
        if (search == null || question.candidate() == null || !searches.contains(search)) {
            return;
        }
        if (question.last()) {
            go(search, search.lookup.silent(question.candidate()));
        } else {
            ask(search.lookup.target, new Question(question.to(), search, question.candidate(), true));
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
        List<SignedRecord> answer = addresses.answer(NodeId.of(find.target()), from.key());
        world.send(from, new Found(find.id(), from.host(), answer));
        AddressRecord fresh = find.own() == null ? null : addresses.heard(from.key(), find.own());
        if (fresh != null) {
            check(fresh.contact());
        }
    }

    private void onFound(Contact from, Found found) {
        Question question = questions.get(found.id());
        if (question == null || !question.to().key().equals(from.key())) {
            return;
        }
        questions.remove(found.id());
        if (addresses.own.seen(from.key(), members.containsKey(from.key()), found.seen())) {
            announceSoon();
        }
        List<AddressRecord> named = new ArrayList<>();
        for (SignedRecord signed : found.records()) {
            AddressRecord record = addresses.usable(signed);
            if (record != null && record.key().equals(from.key())) {
                onAnswerOf(record);
            } else if (record != null) {
                named.add(record);
            }
        }
        Search search = question.search();
        if (search == null || question.candidate() == null || !searches.contains(search)) {
            return;
        }
        if (from.key().equals(search.wanted)) {
            end(search, new LookupResult(question.to(), question.candidate().hop, search.lookup.questions()));
        } else {
            go(search, search.lookup.answered(question.candidate(), named));
        }
    }

    private void onAnswerOf(AddressRecord record) {
        AddressRecord doubtful = addresses.answered(record);
        if (doubtful != null && !addresses.table.isFresh(doubtful.key(), world.nowMs() - REFRESH_MS)) {
            check(doubtful.contact());
        }
    }

    /** Schedules an announcement after a short delay, because peers often connect at about the same time. */
    private void announceSoon() {
        if (!announcing) {
            announcing = true;
            world.after(SETTLE_MS, () -> announce(FIRST_RETRY_MS));
        }
    }

    /**
     * Announces this pool by looking up its own ID. Every request carries its address, which the closest pools store.
     */
    private void announce(long retryMs) {
        announcing = false;
        long started = world.nowMs();
        announcedMs = started;
        search(place, null, finding -> {
            boolean alone = addresses.table.nearest(place, 1).isEmpty() && members.isEmpty();
            long pauseMs = alone ? retryMs : ANNOUNCE_MS;
            world.after(pauseMs, () -> {
                if (announcedMs == started && !announcing) {
                    announce(Math.min(2 * retryMs, ANNOUNCE_MS));
                }
            });
        });
    }

    private void refresh() {
        addresses.expire();
        refreshed = (refreshed + 1) % (addresses.table.depth() + 1);
        search(place.neighbour(refreshed, world.random()), null, finding -> {});
        world.after(REFRESH_MS, this::refresh);
    }

    /** Returns the records to save for a restart: those of peer pools and of responsive pools. */
    public List<SignedRecord> known() {
        return addresses.known();
    }

    /** Returns the total number of stored records, routing table entries and pending requests. */
    int size() {
        return addresses.size() + questions.size();
    }
}

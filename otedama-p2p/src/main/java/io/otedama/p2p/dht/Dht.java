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
    /** For an answer, a new connection included. */
    static final long ANSWER_MS = 5_000;

    /** After which a question is asked again, as long as there is time. */
    static final long REPEAT_MS = 1_500;

    /** Between two announcements of this pool. */
    static final long ANNOUNCE_MS = 3_600_000;

    /** Between two searches that keep the table fresh, one bucket each. */
    static final long REFRESH_MS = 900_000;

    /** Searches at one time; further ones find nothing. */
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

    /** Those that are not over. */
    private final Set<Search> searches = new HashSet<>();

    private int refreshed;
    private boolean announcing;
    private long announcedMs = Long.MIN_VALUE;

    /**
     * @param calendar ms since 1970, for what expires
     * @param port where this pool listens, or 0: it asks, and is found by nobody
     * @param known pools whose addresses are always kept, and given to whoever asks
     */
    public Dht(Signer signer, ProtocolContext world, LongSupplier calendar, int port, Set<PeerKey> known) {
        this.world = world;
        this.place = NodeId.of(signer.key());
        this.addresses = new Addresses(signer, calendar, world::nowMs, port, known);
    }

    /**
     * Begins its upkeep.
     *
     * @param remembered what {@link #known} gave before a restart
     */
    public void start(Collection<SignedRecord> remembered) {
        addresses.remember(remembered);
        announceSoon();
        world.after(REFRESH_MS / 2 + world.random().nextLong(REFRESH_MS / 2), this::refresh);
    }

    /** A member can be talked to. */
    public void onOpen(Contact member) {
        members.put(member.key(), member);
        check(member); // and learns where this pool is seen, before it announces that
        announceSoon();
    }

    /** It cannot any more. */
    public void onClosed(PeerKey member) {
        members.remove(member);
        if (addresses.own.forget(member)) {
            announceSoon();
        }
    }

    /** Looks for a pool. It is found when it has answered itself, by its own key, at the address that others have named. */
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

    /** Is it there? */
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

    /** From anybody who has proved this key. */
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

    /** After a moment, as members often come together. */
    private void announceSoon() {
        if (!announcing) {
            announcing = true;
            world.after(SETTLE_MS, () -> announce(FIRST_RETRY_MS));
        }
    }

    /** Looks for its own place: those that are nearest to it keep the address that each question carries. */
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

    /** What a restart should begin with: pools that answer, and members. */
    public List<SignedRecord> known() {
        return addresses.known();
    }

    /** All that is kept: records, places in the table, questions under way. */
    int size() {
        return addresses.size() + questions.size();
    }
}

package io.otedama.p2p.gossip;

import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.p2p.link.Contact;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.ProtocolContext;
import io.otedama.p2p.wire.GossipMessage;
import io.otedama.p2p.wire.GossipMessage.Have;
import io.otedama.p2p.wire.GossipMessage.Want;
import io.otedama.p2p.wire.LinkMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A push-pull gossip protocol for items identified by hash. It validates nothing; the caller decides which items to
 * {@link #spread}.
 *
 * <p>An item that this pool accepts is sent to all connected pools if there are at most {@value #PUSHED_TO_ALL}.
 * Otherwise it is sent to {@value #PUSHES} of them, and only its hash is announced to the rest. When another pool
 * announces an unknown item, this pool waits briefly for it to arrive and then requests it from one announcer after
 * another. Because messages can be lost and links can break, each item is announced again to a few pools for several
 * rounds.
 *
 * <p>Confined to the thread of its {@code ProtocolContext}.
 */
public final class Gossip {
    /** With at most this many neighbours, every item is pushed to all of them. */
    public static final int PUSHED_TO_ALL = 30;

    /** With more neighbours, the number to which an item is pushed. */
    static final int PUSHES = 6;

    /** The maximum number of neighbours. */
    static final int MAX_CONTACTS = 256;

    /** The number of item hashes remembered for deduplication. */
    static final int MAX_SEEN = 4_096;

    /** The maximum number of pending fetches that one pool can start by being the first to announce an item. */
    static final int MAX_SEARCHES_EACH = 64;

    /** The maximum number of cached items. */
    static final int MAX_ITEMS = 256;

    /** The maximum total size of the cached items. The newest is always kept. */
    static final long MAX_BYTES = 16L * 1024 * 1024;

    static final long KEPT_MS = 120_000;

    /**
     * How often an item is sent to a pool that requests it repeatedly. More than once, because messages can be lost.
     */
    private static final int MAX_GIVEN = 3;

    /** The maximum number of announcers remembered per item, which are queried one after another. */
    private static final int MAX_ANNOUNCERS = 8;

    private static final long GRACE_MS = 300;
    private static final long PATIENCE_MS = 2_000;
    private static final long ROUND_MS = 1_000;
    private static final int ROUNDS = 5;
    private static final int ANNOUNCED_TO = 3;

    private final ProtocolContext world;
    private final Map<PeerKey, Neighbour> neighbours = new LinkedHashMap<>();
    private final Set<Hash256> seen = RecentMap.set(MAX_SEEN);
    private final Map<Hash256, Item> kept = RecentMap.byAge(MAX_ITEMS);
    private final Map<Hash256, Search> searches = new HashMap<>();
    private long round;

    public Gossip(ProtocolContext world) {
        this.world = world;
    }

    private static final class Neighbour {
        private final Contact contact;
        private int searches;
        private int failures;

        private Neighbour(Contact contact) {
            this.contact = contact;
        }
    }

    /**
     * An item kept for peers that request it.
     *
     * @param lastRound the last round in which it is announced again
     * @param given how often it was sent to each peer
     */
    private record Item(LinkMessage content, long sinceMs, long lastRound, Map<PeerKey, Integer> given) {}

    /** An item that peers have announced but not yet delivered. */
    private static final class Search {
        /** The pool whose announcement started this fetch, and against whose limit it counts. */
        private final PeerKey first;

        /** The announcers that have not been queried yet. */
        private final Set<PeerKey> announcers = new LinkedHashSet<>();

        private Search(PeerKey first) {
            this.first = first;
            announcers.add(first);
        }
    }

    /** Adds a connected pool as a neighbour, and announces the cached items to it. */
    public void join(Contact pool) {
        if (neighbours.size() < MAX_CONTACTS) {
            neighbours.put(pool.key(), new Neighbour(pool));
            if (!kept.isEmpty()) {
                world.send(pool, new Have(List.copyOf(kept.keySet())));
            }
        }
    }

    public void leave(PeerKey pool) {
        neighbours.remove(pool);
    }

    /**
     * Records that an item has arrived.
     *
     * @return false if it has been processed before
     */
    public boolean receive(PeerKey from, Hash256 id) {
        Neighbour giver = neighbours.get(from);
        if (giver != null) {
            giver.failures = 0;
        }
        end(id);
        return !seen.contains(id);
    }

    /** Marks an item as processed without forwarding it. */
    public void drop(Hash256 id) {
        end(id);
        seen.add(id);
    }

    /**
     * Sends or announces an item that this pool created or accepted to its neighbours, unless it has been processed
     * before.
     *
     * @param from the pool that sent it, or null
     */
    public void spread(Hash256 id, LinkMessage content, @Nullable PeerKey from) {
        if (seen.contains(id)) {
            return;
        }
        keep(id, content);
        List<Neighbour> others = shuffledBut(from);
        int pushes = others.size() <= PUSHED_TO_ALL ? others.size() : PUSHES;
        for (int i = 0; i < others.size(); i++) {
            world.send(others.get(i).contact, i < pushes ? content : new Have(List.of(id)));
        }
    }

    /**
     * Like {@link #spread}, for an item that has already been sent to all neighbours. It is only cached for those that
     * it did not reach.
     */
    public void sent(Hash256 id, LinkMessage content) {
        if (!seen.contains(id)) {
            keep(id, content);
        }
    }

    private void keep(Hash256 id, LinkMessage content) {
        drop(id);
        if (kept.isEmpty()) {
            world.after(ROUND_MS, this::round);
        }
        kept.put(id, new Item(content, world.nowMs(), round + ROUNDS, new HashMap<>()));
        RecentMap.trimBytes(kept.values(), item -> item.content().sizeBytes(), MAX_BYTES);
    }

    private List<Neighbour> shuffledBut(@Nullable PeerKey left) {
        List<Neighbour> others = new ArrayList<>(neighbours.values());
        others.removeIf(other -> other.contact.key().equals(left));
        Collections.shuffle(others, new Random(world.random().nextLong()));
        return others;
    }

    /** Evicts expired items and announces recent ones again. Reschedules itself while any item is cached. */
    private void round() {
        round++;
        kept.values().removeIf(item -> world.nowMs() - item.sinceMs() >= KEPT_MS);
        List<Hash256> again = kept.entrySet().stream()
                .filter(entry -> round <= entry.getValue().lastRound())
                .map(Map.Entry::getKey)
                .toList();
        if (!again.isEmpty()) {
            shuffledBut(null).stream().limit(ANNOUNCED_TO).forEach(other -> world.send(other.contact, new Have(again)));
        }
        if (!kept.isEmpty()) {
            world.after(ROUND_MS, this::round);
        }
    }

    /** Handles a neighbour's announcement of items, or its request for them. */
    public void onMessage(PeerKey from, GossipMessage message) {
        Neighbour neighbour = neighbours.get(from);
        if (neighbour == null) {
            return;
        }
        if (message instanceof Have have) {
            have.ids().forEach(id -> onHave(neighbour, id));
        } else if (message instanceof Want want) {
            want.ids().forEach(id -> onWant(neighbour, id));
        }
    }

    private void onHave(Neighbour from, Hash256 id) {
        PeerKey key = from.contact.key();
        if (seen.contains(id)) {
            return;
        }
        Search search = searches.get(id);
        if (search != null && search.announcers.size() < MAX_ANNOUNCERS) {
            search.announcers.add(key);
        } else if (search == null && from.searches < MAX_SEARCHES_EACH) {
            Search begun = new Search(key);
            from.searches++;
            searches.put(id, begun);
            world.after(GRACE_MS, () -> ask(id, begun));
        }
    }

    private void ask(Hash256 id, Search search) {
        if (searches.get(id) != search) {
            return;
        }
        PeerKey next = search.announcers.stream()
                .min(Comparator.comparingInt(this::failures))
                .orElse(null);
        if (next == null) {
            end(id);
            return;
        }
        search.announcers.remove(next);
        Neighbour giver = neighbours.get(next);
        if (giver != null) {
            giver.failures++;
            world.send(giver.contact, new Want(List.of(id)));
        }
        world.after(giver == null ? 0 : PATIENCE_MS, () -> ask(id, search));
    }

    private int failures(PeerKey pool) {
        Neighbour neighbour = neighbours.get(pool);
        return neighbour == null ? Integer.MAX_VALUE : neighbour.failures;
    }

    private void end(Hash256 id) {
        Search search = searches.remove(id);
        Neighbour first = search == null ? null : neighbours.get(search.first);
        if (first != null) {
            first.searches = Math.max(0, first.searches - 1); // The count may have been reset by a reconnection.
        }
    }

    private void onWant(Neighbour from, Hash256 id) {
        Item item = kept.get(id);
        if (item != null && item.given().merge(from.contact.key(), 1, Integer::sum) <= MAX_GIVEN) {
            world.send(from.contact, item.content());
        }
    }

    /** Returns the total size of all collections, so that tests can check that it is bounded. */
    int remembered() {
        return neighbours.size() + seen.size() + kept.size() + searches.size();
    }
}

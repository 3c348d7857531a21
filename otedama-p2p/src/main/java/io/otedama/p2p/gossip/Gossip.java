package io.otedama.p2p.gossip;

import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.p2p.link.Contact;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.PeerMemory;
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
    static final int MAX_NEIGHBOURS = 256;

    /** The number of item hashes remembered for deduplication. */
    static final int MAX_SEEN = 4_096;

    /** The maximum number of pending fetches that one pool can start by being the first to announce an item. */
    static final int MAX_FETCHES_PER_NEIGHBOUR = 64;

    /** The maximum number of cached items. */
    static final int MAX_ITEMS = 256;

    /** The maximum total size of the cached items. The newest is always kept. */
    static final long MAX_BYTES = 16L * 1024 * 1024;

    /** The cache takes at most one part in this many of the peers' memory, which must keep room for new blocks. */
    private static final int MEMORY_PARTS = 6;

    static final long ITEM_TTL_MS = 120_000;

    /**
     * How often an item is sent to a pool that requests it repeatedly. More than once, because messages can be lost.
     */
    private static final int MAX_SENDS_PER_NEIGHBOUR = 3;

    /** The maximum number of announcers remembered per item, which are queried one after another. */
    private static final int MAX_ANNOUNCERS = 8;

    private static final long GRACE_MS = 300;
    private static final long REQUEST_TIMEOUT_MS = 2_000;
    private static final long ROUND_MS = 1_000;
    private static final int ROUNDS = 5;
    private static final int ANNOUNCE_FANOUT = 3;

    private final ProtocolContext context;
    private final PeerMemory memory;
    private final Map<PeerKey, Neighbour> neighbours = new LinkedHashMap<>();
    private final Set<Hash256> seen = RecentMap.set(MAX_SEEN);
    private final Map<Hash256, Item> cache = RecentMap.byAge(MAX_ITEMS);
    private final Map<Hash256, PendingFetch> pendingFetches = new HashMap<>();
    private long round;
    private long chargedBytes;

    public Gossip(ProtocolContext context, PeerMemory memory) {
        this.memory = memory;
        this.context = context;
    }

    private static final class Neighbour {
        private final Contact contact;
        private int pendingFetches;
        private int failures;

        private Neighbour(Contact contact) {
            this.contact = contact;
        }
    }

    /**
     * An item kept for peers that request it.
     *
     * @param lastRound the last round in which it is announced again
     * @param sendCounts how often it was sent to each peer
     */
    private record Item(LinkMessage content, long cachedAtMs, long lastRound, Map<PeerKey, Integer> sendCounts) {}

    /** An item that peers have announced but not yet delivered. */
    private static final class PendingFetch {
        /** The pool whose announcement started this fetch, and against whose limit it counts. */
        private final PeerKey initiator;

        /** The announcers that have not been queried yet. */
        private final Set<PeerKey> announcers = new LinkedHashSet<>();

        private PendingFetch(PeerKey initiator) {
            this.initiator = initiator;
            announcers.add(initiator);
        }
    }

    /** Adds a connected pool as a neighbour, and announces the cached items to it. */
    public void join(Contact pool) {
        if (neighbours.size() < MAX_NEIGHBOURS) {
            neighbours.put(pool.key(), new Neighbour(pool));
            if (!cache.isEmpty()) {
                context.send(pool, new Have(List.copyOf(cache.keySet())));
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
        Neighbour sender = neighbours.get(from);
        if (sender != null) {
            sender.failures = 0;
        }
        finishFetch(id);
        return !seen.contains(id);
    }

    /** Marks an item as processed without forwarding it. */
    public void drop(Hash256 id) {
        finishFetch(id);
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
        cacheItem(id, content);
        List<Neighbour> others = shuffledExcept(from);
        int pushes = others.size() <= PUSHED_TO_ALL ? others.size() : PUSHES;
        for (int i = 0; i < others.size(); i++) {
            context.send(others.get(i).contact, i < pushes ? content : new Have(List.of(id)));
        }
    }

    /**
     * Like {@link #spread}, for an item that has already been sent to all neighbours. It is only cached for those that
     * it did not reach.
     */
    public void markSent(Hash256 id, LinkMessage content) {
        if (!seen.contains(id)) {
            cacheItem(id, content);
        }
    }

    private void cacheItem(Hash256 id, LinkMessage content) {
        drop(id);
        if (cache.isEmpty()) {
            context.scheduleAfter(ROUND_MS, this::runRound);
        }
        cache.put(id, new Item(content, context.nowMs(), round + ROUNDS, new HashMap<>()));
        RecentMap.trimBytes(
                cache.values(),
                item -> item.content().sizeBytes(),
                Math.min(MAX_BYTES, memory.limitBytes() / MEMORY_PARTS));
        chargeCache();
    }

    private void chargeCache() {
        long bytes = cache.values().stream()
                .mapToLong(item -> item.content().sizeBytes())
                .sum();
        memory.add(bytes - chargedBytes);
        chargedBytes = bytes;
    }

    private List<Neighbour> shuffledExcept(@Nullable PeerKey excluded) {
        List<Neighbour> others = new ArrayList<>(neighbours.values());
        others.removeIf(other -> other.contact.key().equals(excluded));
        Collections.shuffle(others, new Random(context.random().nextLong()));
        return others;
    }

    /** Evicts expired items and announces recent ones again. Reschedules itself while any item is cached. */
    private void runRound() {
        round++;
        cache.values().removeIf(item -> context.nowMs() - item.cachedAtMs() >= ITEM_TTL_MS);
        chargeCache();
        List<Hash256> recent = cache.entrySet().stream()
                .filter(entry -> round <= entry.getValue().lastRound())
                .map(Map.Entry::getKey)
                .toList();
        if (!recent.isEmpty()) {
            shuffledExcept(null).stream()
                    .limit(ANNOUNCE_FANOUT)
                    .forEach(other -> context.send(other.contact, new Have(recent)));
        }
        if (!cache.isEmpty()) {
            context.scheduleAfter(ROUND_MS, this::runRound);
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
        PendingFetch fetch = pendingFetches.get(id);
        if (fetch != null && fetch.announcers.size() < MAX_ANNOUNCERS) {
            fetch.announcers.add(key);
        } else if (fetch == null && from.pendingFetches < MAX_FETCHES_PER_NEIGHBOUR) {
            PendingFetch newFetch = new PendingFetch(key);
            from.pendingFetches++;
            pendingFetches.put(id, newFetch);
            context.scheduleAfter(GRACE_MS, () -> requestFromNext(id, newFetch));
        }
    }

    private void requestFromNext(Hash256 id, PendingFetch fetch) {
        if (pendingFetches.get(id) != fetch) {
            return;
        }
        PeerKey next = fetch.announcers.stream()
                .min(Comparator.comparingInt(this::failures))
                .orElse(null);
        if (next == null) {
            finishFetch(id);
            return;
        }
        fetch.announcers.remove(next);
        Neighbour sender = neighbours.get(next);
        if (sender != null) {
            sender.failures++;
            context.send(sender.contact, new Want(List.of(id)));
        }
        context.scheduleAfter(sender == null ? 0 : REQUEST_TIMEOUT_MS, () -> requestFromNext(id, fetch));
    }

    private int failures(PeerKey pool) {
        Neighbour neighbour = neighbours.get(pool);
        return neighbour == null ? Integer.MAX_VALUE : neighbour.failures;
    }

    private void finishFetch(Hash256 id) {
        PendingFetch fetch = pendingFetches.remove(id);
        Neighbour initiator = fetch == null ? null : neighbours.get(fetch.initiator);
        if (initiator != null) {
            // The count may have been reset by a reconnection.
            initiator.pendingFetches = Math.max(0, initiator.pendingFetches - 1);
        }
    }

    private void onWant(Neighbour from, Hash256 id) {
        Item item = cache.get(id);
        if (item != null && item.sendCounts().merge(from.contact.key(), 1, Integer::sum) <= MAX_SENDS_PER_NEIGHBOUR) {
            context.send(from.contact, item.content());
        }
    }

    /** Returns the total size of all collections, so that tests can check that it is bounded. */
    int stateSize() {
        return neighbours.size() + seen.size() + cache.size() + pendingFetches.size();
    }
}

package io.otedama.p2p.gossip;

import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.p2p.link.MemberKey;
import io.otedama.p2p.wire.LinkMessage;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The latest contents, for two minutes and within bounds. One thread. */
final class RecentMessages {
    /** Contents at one time. */
    static final int MAX_ITEMS = 256;

    /** The same in bytes; the newest stays in any case. */
    static final long MAX_BYTES = 16L * 1024 * 1024;

    static final long KEPT_MS = 120_000;

    /** A pool that asks for the same again and again gets it so often: messages can be lost. */
    private static final int MAX_GIVEN = 3;

    private final Map<Hash256, Item> items = RecentMap.byAge(MAX_ITEMS);

    /** One content. */
    static final class Item {
        final LinkMessage content;
        private final int size;
        private final long sinceMs;
        private final Map<MemberKey, Integer> given = new HashMap<>();
        private int rounds;

        private Item(LinkMessage content, int size, long nowMs, int rounds) {
            this.content = content;
            this.size = size;
            this.sinceMs = nowMs;
            this.rounds = rounds;
        }

        boolean mayGiveTo(MemberKey pool) {
            return given.merge(pool, 1, Integer::sum) <= MAX_GIVEN;
        }
    }

    /**
     * @param rounds how often it is announced again
     */
    void add(Hash256 id, LinkMessage content, int size, long nowMs, int rounds) {
        items.put(id, new Item(content, size, nowMs, rounds));
        long bytes = items.values().stream().mapToLong(item -> item.size).sum();
        Iterator<Item> oldest = items.values().iterator();
        while (items.size() > 1 && bytes > MAX_BYTES) {
            bytes -= oldest.next().size;
            oldest.remove();
        }
    }

    @Nullable
    Item get(Hash256 id) {
        return items.get(id);
    }

    boolean isEmpty() {
        return items.isEmpty();
    }

    List<Hash256> ids() {
        return List.copyOf(items.keySet());
    }

    /** Forgets what is old, and gives what is to be announced once more. */
    List<Hash256> nextRound(long nowMs) {
        items.values().removeIf(item -> nowMs - item.sinceMs >= KEPT_MS);
        return items.entrySet().stream()
                .filter(entry -> entry.getValue().rounds-- > 0)
                .map(Map.Entry::getKey)
                .toList();
    }
}

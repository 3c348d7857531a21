package io.otedama.stratum.v2;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The open channels of one connection, and their groups. Channels and groups share one id space, and ids are never
 * reused on a connection. Confined to the event loop.
 */
final class ChannelTable {
    /** The group of nearly all channels. */
    static final long GROUP = 1;

    /** The group of those with a longer extranonce. */
    static final long WIDE_GROUP = 2;

    private final Long2ObjectHashMap<MiningChannel> byId = new Long2ObjectHashMap<>();
    private final int max;
    private long nextId = WIDE_GROUP + 1;

    /**
     * @param max channels at one time
     */
    ChannelTable(int max) {
        this.max = max;
    }

    boolean isFull() {
        return byId.size() >= max || nextId > 0xffffffffL;
    }

    long nextId() {
        return nextId++;
    }

    void add(MiningChannel channel) {
        byId.put(channel.id, channel);
    }

    @Nullable
    MiningChannel find(long id) {
        return byId.get(id);
    }

    /** The channel with that number, or the channels of the group with it. A copy. */
    List<MiningChannel> named(long id) {
        MiningChannel channel = find(id);
        if (channel != null) {
            return List.of(channel);
        }
        return id > WIDE_GROUP
                ? List.of()
                : all().stream().filter(member -> member.group() == id).toList();
    }

    void remove(MiningChannel channel) {
        byId.remove(channel.id);
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }

    int size() {
        return byId.size();
    }

    /** All channels; not to be changed meanwhile. */
    Collection<MiningChannel> all() {
        return byId.values();
    }

    /** Any of them, where there is one. */
    MiningChannel first() {
        return all().iterator().next();
    }

    /** A copy, for those who remove. */
    List<MiningChannel> copy() {
        return new ArrayList<>(byId.values());
    }
}

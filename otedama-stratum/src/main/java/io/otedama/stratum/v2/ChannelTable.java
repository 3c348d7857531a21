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
    /** The ID of the default group, which holds nearly all channels. */
    static final long GROUP = 1;

    /** The ID of the group for channels with a longer extranonce. */
    static final long WIDE_GROUP = 2;

    private static final int SPARSE_FACTOR = 16;

    private final Long2ObjectHashMap<MiningChannel> byId = new Long2ObjectHashMap<>();
    private final int maxChannels;
    private long nextId = WIDE_GROUP + 1;

    /** @param maxChannels the maximum number of open channels */
    ChannelTable(int maxChannels) {
        this.maxChannels = maxChannels;
    }

    boolean isFull() {
        return byId.size() >= maxChannels || nextId > 0xffffffffL;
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

    /** Returns the channel with this ID, or the channels of the group with this ID, as a copy. */
    List<MiningChannel> resolve(long id) {
        MiningChannel channel = find(id);
        if (channel != null) {
            return List.of(channel);
        }
        return isGroup(id)
                ? all().stream().filter(member -> member.group() == id).toList()
                : List.of();
    }

    static boolean isGroup(long id) {
        return id == GROUP || id == WIDE_GROUP;
    }

    void remove(MiningChannel channel) {
        byId.remove(channel.id);
        // A table that stayed large would hold memory that no channel pays for, and slow every iteration.
        if (byId.capacity() > SPARSE_FACTOR * (byId.size() + 1)) {
            byId.compact();
        }
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }

    int size() {
        return byId.size();
    }

    /** Returns a live view of all channels. Do not add or remove channels while iterating. */
    Collection<MiningChannel> all() {
        return byId.values();
    }

    /** Returns an arbitrary channel. The table must not be empty. */
    MiningChannel first() {
        return all().iterator().next();
    }

    /** Returns a copy of all channels, for callers that remove channels while iterating. */
    List<MiningChannel> copy() {
        return new ArrayList<>(byId.values());
    }
}

package io.otedama.p2p.dht;

import io.otedama.p2p.link.PeerKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Kademlia routing table of pools that have responded. It has one bucket per length of the ID prefix shared with
 * this pool, so it knows all nearby pools and a sample of distant ones. A responsive entry is kept; a newcomer replaces
 * only an unresponsive one.
 */
final class RoutingTable {
    /**
     * The number of buckets. Pools of a federation do not share longer ID prefixes in practice; any that do go into the
     * last bucket.
     */
    static final int BUCKETS = 64;

    /** The maximum number of pools in a bucket (Kademlia's k). */
    static final int BUCKET_SIZE = 20;

    /** The size of a full bucket's replacement cache. */
    static final int MAX_REPLACEMENTS = 8;

    /**
     * The maximum number of pools from one subnet in a bucket, so that an attacker who controls a subnet cannot fill
     * it.
     */
    static final int MAX_PER_SUBNET_IN_BUCKET = 2;

    /** The maximum number of pools from one subnet in the whole table. */
    static final int MAX_PER_SUBNET_IN_TABLE = 10;

    /** The number of unanswered requests after which a pool counts as unresponsive. */
    private static final int UNRESPONSIVE_AFTER = 2;

    private static final class Entry {
        private AddressRecord record;
        private long lastSeenMs;
        private int unanswered;

        private Entry(AddressRecord record, long lastSeenMs, int unanswered) {
            this.record = record;
            this.lastSeenMs = lastSeenMs;
            this.unanswered = unanswered;
        }
    }

    /** A k-bucket, least recently seen first. */
    private static final class Bucket {
        private final List<Entry> entries = new ArrayList<>();
        private final List<AddressRecord> replacements = new ArrayList<>();
    }

    private final NodeId selfId;
    private final List<Bucket> buckets =
            Stream.generate(Bucket::new).limit(BUCKETS).toList();

    RoutingTable(NodeId selfId) {
        this.selfId = selfId;
    }

    private Bucket bucket(NodeId id) {
        return buckets.get(Math.min(selfId.sharedBits(id), BUCKETS - 1));
    }

    private static @Nullable Entry find(Bucket bucket, PeerKey key) {
        for (Entry entry : bucket.entries) {
            if (entry.record.key().equals(key)) {
                return entry;
            }
        }
        return null;
    }

    /** Returns the pool's latest record, or null if it is not in the table. */
    @Nullable
    AddressRecord find(PeerKey key) {
        Entry entry = find(bucket(NodeId.of(key)), key);
        return entry == null ? null : entry.record;
    }

    /**
     * Records that a pool has responded at this address.
     *
     * @return the least recently seen entry, which should be pinged, if there is no room for the pool; otherwise null
     */
    @Nullable
    AddressRecord onResponse(AddressRecord record, long nowMs) {
        Bucket bucket = bucket(record.id());
        Entry existing = find(bucket, record.key());
        if (existing != null) {
            bucket.entries.remove(existing);
            AddressRecord newest = existing.record.number() > record.number() ? existing.record : record;
            bucket.entries.add(new Entry(newest, nowMs, 0));
            return null;
        }
        if (tryInsert(bucket, record, nowMs, 0)) {
            return null;
        }
        bucket.replacements.removeIf(replacement -> replacement.key().equals(record.key()));
        bucket.replacements.add(record);
        if (bucket.replacements.size() > MAX_REPLACEMENTS) {
            bucket.replacements.remove(0);
        }
        return bucket.entries.isEmpty() ? null : bucket.entries.get(0).record;
    }

    /**
     * Adds a pool that responded before a restart. It counts as unresponsive, so it is queried only if no better pool
     * is known.
     */
    void restore(AddressRecord record) {
        Bucket bucket = bucket(record.id());
        if (find(bucket, record.key()) == null) {
            tryInsert(bucket, record, 0, UNRESPONSIVE_AFTER);
        }
    }

    /** Replaces a pool's record if the given one is newer. */
    void renew(AddressRecord record) {
        Entry entry = find(bucket(record.id()), record.key());
        if (entry != null && entry.record.number() < record.number()) {
            entry.record = record;
        }
    }

    private boolean tryInsert(Bucket bucket, AddressRecord record, long nowMs, int unanswered) {
        Entry unresponsive = null;
        if (bucket.entries.size() >= BUCKET_SIZE) {
            unresponsive = bucket.entries.stream()
                    .filter(entry -> entry.unanswered >= UNRESPONSIVE_AFTER)
                    .findFirst()
                    .orElse(null);
            if (unresponsive == null || unanswered > 0) {
                return false;
            }
        }
        if (isSubnetFull(bucket, record)) {
            return false;
        }
        bucket.entries.remove(unresponsive);
        bucket.entries.add(new Entry(record, nowMs, unanswered));
        return true;
    }

    /**
     * Returns whether the record's subnet has reached its quota. Private networks have no quota, because all their
     * pools share a subnet.
     */
    private boolean isSubnetFull(Bucket bucket, AddressRecord record) {
        if (record.reach() != AddressReach.PUBLIC) {
            return false;
        }
        long subnet = record.subnet();
        int inTable = buckets.stream().mapToInt(each -> count(each, subnet)).sum();
        return inTable >= MAX_PER_SUBNET_IN_TABLE || count(bucket, subnet) >= MAX_PER_SUBNET_IN_BUCKET;
    }

    private static int count(Bucket bucket, long subnet) {
        int count = 0;
        for (Entry entry : bucket.entries) {
            count += entry.record.subnet() == subnet ? 1 : 0;
        }
        return count;
    }

    /**
     * Records an unanswered request. An unresponsive pool keeps its entry until there is a replacement, because the
     * fault may be local.
     */
    void onTimeout(PeerKey key, long nowMs) {
        Bucket bucket = bucket(NodeId.of(key));
        Entry entry = find(bucket, key);
        if (entry == null) {
            bucket.replacements.removeIf(replacement -> replacement.key().equals(key));
            return;
        }
        entry.unanswered++;
        if (entry.unanswered >= UNRESPONSIVE_AFTER && !bucket.replacements.isEmpty()) {
            tryInsert(bucket, bucket.replacements.remove(bucket.replacements.size() - 1), nowMs, 0);
        }
    }

    /** Returns whether the pool has responded since the given time and has not missed a request since. */
    boolean isFresh(PeerKey key, long sinceMs) {
        Entry entry = find(bucket(NodeId.of(key)), key);
        return entry != null && entry.unanswered == 0 && entry.lastSeenMs >= sinceMs;
    }

    /** Returns whether the bucket for this ID has a free slot. */
    boolean hasRoom(NodeId id) {
        return bucket(id).entries.size() < BUCKET_SIZE;
    }

    /** Returns the responsive pools, closest to the target first. */
    List<AddressRecord> nearest(NodeId target, int limit) {
        return nearest(target, limit, UNRESPONSIVE_AFTER);
    }

    /** Like {@link #nearest(NodeId, int)}, but includes unresponsive pools, for use when there are too few others. */
    List<AddressRecord> nearestIncludingUnresponsive(NodeId target, int limit) {
        return nearest(target, limit, Integer.MAX_VALUE);
    }

    private List<AddressRecord> nearest(NodeId target, int limit, int unanswered) {
        return buckets.stream()
                .flatMap(bucket -> bucket.entries.stream())
                .filter(entry -> entry.unanswered < unanswered)
                .map(entry -> entry.record)
                .sorted(Comparator.comparing(AddressRecord::id, target.byDistance()))
                .limit(limit)
                .toList();
    }

    /** Returns the index of the last non-empty bucket. */
    int depth() {
        int depth = buckets.size() - 1;
        while (depth > 0 && buckets.get(depth).entries.isEmpty()) {
            depth--;
        }
        return depth;
    }

    /** Returns the total number of entries and replacements. */
    int size() {
        return buckets.stream()
                .mapToInt(bucket -> bucket.entries.size() + bucket.replacements.size())
                .sum();
    }
}

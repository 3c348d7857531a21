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
    /** No two pools of a federation have more bits in common; all who would are in the last one. */
    static final int BUCKETS = 64;

    /** In a bucket. */
    static final int BUCKET_POOLS = 20;

    /** Newcomers that wait for a place in a full bucket. */
    static final int BUCKET_SPARES = 8;

    /** Of one subnet in a bucket, so that whoever rents a network does not get all places. */
    static final int BUCKET_SUBNET = 2;

    /** Of one subnet in the table. */
    static final int TABLE_SUBNET = 10;

    /** Questions without answer after which a pool is silent. */
    private static final int SILENT = 2;

    private static final class Entry {
        private AddressRecord record;
        private long heardMs;
        private int unanswered;

        private Entry(AddressRecord record, long heardMs, int unanswered) {
            this.record = record;
            this.heardMs = heardMs;
            this.unanswered = unanswered;
        }
    }

    /** A k-bucket, least recently seen first. */
    private static final class Bucket {
        private final List<Entry> entries = new ArrayList<>();
        private final List<AddressRecord> spares = new ArrayList<>();
    }

    private final NodeId own;
    private final List<Bucket> buckets =
            Stream.generate(Bucket::new).limit(BUCKETS).toList();

    RoutingTable(NodeId own) {
        this.own = own;
    }

    private Bucket bucket(NodeId id) {
        return buckets.get(Math.min(own.sharedBits(id), BUCKETS - 1));
    }

    private static @Nullable Entry find(Bucket bucket, PeerKey key) {
        for (Entry entry : bucket.entries) {
            if (entry.record.key().equals(key)) {
                return entry;
            }
        }
        return null;
    }

    /** The pool's latest record, or null when it has no place here. */
    @Nullable
    AddressRecord find(PeerKey key) {
        Entry entry = find(bucket(NodeId.of(key)), key);
        return entry == null ? null : entry.record;
    }

    /**
     * A pool has answered from there.
     *
     * @return one that should be asked whether it is still there, because the bucket is full; or null
     */
    @Nullable
    AddressRecord answered(AddressRecord record, long nowMs) {
        Bucket bucket = bucket(record.id());
        Entry known = find(bucket, record.key());
        if (known != null) {
            bucket.entries.remove(known);
            AddressRecord newest = known.record.number() > record.number() ? known.record : record;
            bucket.entries.add(new Entry(newest, nowMs, 0));
            return null;
        }
        if (place(bucket, record, nowMs, 0)) {
            return null;
        }
        bucket.spares.removeIf(spare -> spare.key().equals(record.key()));
        bucket.spares.add(record);
        if (bucket.spares.size() > BUCKET_SPARES) {
            bucket.spares.remove(0);
        }
        return bucket.entries.isEmpty() ? null : bucket.entries.get(0).record;
    }

    /** A pool that answered before a restart: asked when nobody better is known. */
    void remember(AddressRecord record) {
        Bucket bucket = bucket(record.id());
        if (find(bucket, record.key()) == null) {
            place(bucket, record, 0, SILENT);
        }
    }

    /** A pool has a newer record than the one that it is known by. */
    void renew(AddressRecord record) {
        Entry entry = find(bucket(record.id()), record.key());
        if (entry != null && entry.record.number() < record.number()) {
            entry.record = record;
        }
    }

    private boolean place(Bucket bucket, AddressRecord record, long nowMs, int unanswered) {
        Entry silent = null;
        if (bucket.entries.size() >= BUCKET_POOLS) {
            silent = bucket.entries.stream()
                    .filter(entry -> entry.unanswered >= SILENT)
                    .findFirst()
                    .orElse(null);
            if (silent == null || unanswered > 0) {
                return false;
            }
        }
        if (isCrowded(bucket, record)) {
            return false;
        }
        bucket.entries.remove(silent);
        bucket.entries.add(new Entry(record, nowMs, unanswered));
        return true;
    }

    /** Whether the subnet has its share already. On private networks, where everybody is a neighbour, there are no shares. */
    private boolean isCrowded(Bucket bucket, AddressRecord record) {
        if (record.reach() != AddressReach.PUBLIC) {
            return false;
        }
        long subnet = record.subnet();
        int all = buckets.stream().mapToInt(each -> count(each, subnet)).sum();
        return all >= TABLE_SUBNET || count(bucket, subnet) >= BUCKET_SUBNET;
    }

    private static int count(Bucket bucket, long subnet) {
        int count = 0;
        for (Entry entry : bucket.entries) {
            count += entry.record.subnet() == subnet ? 1 : 0;
        }
        return count;
    }

    /** A question was not answered. Who is silent keeps its place until there is another for it: the fault may be on this side. */
    void silent(PeerKey key, long nowMs) {
        Bucket bucket = bucket(NodeId.of(key));
        Entry entry = find(bucket, key);
        if (entry == null) {
            bucket.spares.removeIf(spare -> spare.key().equals(key));
            return;
        }
        entry.unanswered++;
        if (entry.unanswered >= SILENT && !bucket.spares.isEmpty()) {
            place(bucket, bucket.spares.remove(bucket.spares.size() - 1), nowMs, 0);
        }
    }

    /** Whether this pool has heard of it lately. */
    boolean isFresh(PeerKey key, long sinceMs) {
        Entry entry = find(bucket(NodeId.of(key)), key);
        return entry != null && entry.unanswered == 0 && entry.heardMs >= sinceMs;
    }

    /** Whether a pool at this place would find room. */
    boolean hasRoom(NodeId id) {
        return bucket(id).entries.size() < BUCKET_POOLS;
    }

    /** Those that answer, the nearest to a place first. */
    List<AddressRecord> nearest(NodeId target, int most) {
        return nearest(target, most, SILENT);
    }

    /** Those that do not answer too, for when there are no others. */
    List<AddressRecord> nearestEver(NodeId target, int most) {
        return nearest(target, most, Integer.MAX_VALUE);
    }

    private List<AddressRecord> nearest(NodeId target, int most, int unanswered) {
        return buckets.stream()
                .flatMap(bucket -> bucket.entries.stream())
                .filter(entry -> entry.unanswered < unanswered)
                .map(entry -> entry.record)
                .sorted(Comparator.comparing(AddressRecord::id, target.byDistance()))
                .limit(most)
                .toList();
    }

    /** Number of the last bucket that has somebody in it. */
    int depth() {
        int depth = buckets.size() - 1;
        while (depth > 0 && buckets.get(depth).entries.isEmpty()) {
            depth--;
        }
        return depth;
    }

    /** All places and spares that are taken. */
    int size() {
        return buckets.stream()
                .mapToInt(bucket -> bucket.entries.size() + bucket.spares.size())
                .sum();
    }
}

package io.otedama.region;

import io.otedama.account.Account;
import io.otedama.account.AccountDirectory;
import io.otedama.account.RegisteredAccount;
import io.otedama.internal.Sha256;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.RegionTransport;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The names of the customer accounts and whether each is closed, which is all that a regional server needs of them. The
 * names are divided into buckets, and only the buckets whose digests differ are transferred. That also repairs a copy
 * after either side was restored. One thread updates it, and any thread may read it.
 */
final class AccountNames implements AccountDirectory {
    private static final int BUCKETS = 1_024;

    /** An update ends with the bucket that exceeds this size. */
    private static final int UPDATE_BYTES = RegionTransport.MAX_MESSAGE_BYTES / 2;

    private volatile List<Bucket> buckets = Collections.nCopies(BUCKETS, Bucket.of(Map.of()));
    private final AtomicLong revision = new AtomicLong();

    /**
     * @param digest of all names, once every differing bucket has been transferred
     * @param buckets by index
     */
    record Update(long digest, Map<Integer, Bucket> buckets) {
        void write(StateWriter out) {
            out.putLong(digest)
                    .putAll(buckets, (index, bucket) -> Bucket.write(out.putInt(index), bucket.closedByName));
        }

        static Update read(StateReader in) {
            return new Update(
                    in.getLong(),
                    in.getMap(
                            () -> Objects.checkIndex(in.getInt(), BUCKETS),
                            () -> Bucket.of(in.getMap(in::getText, in::getBoolean))));
        }
    }

    record Bucket(Map<String, Boolean> closedByName, long digest, int sizeBytes) {
        static Bucket of(Map<String, Boolean> closedByName) {
            StateWriter out = new StateWriter();
            write(out, new TreeMap<>(closedByName));
            byte[] bytes = out.toBytes();
            return new Bucket(closedByName, ByteBuffer.wrap(Sha256.of(bytes)).getLong(), bytes.length);
        }

        private static void write(StateWriter out, Map<String, Boolean> closedByName) {
            out.putAll(closedByName, (name, isClosed) -> out.putText(name).putBoolean(isClosed));
        }
    }

    /** Replaces the names with those of the main pool's accounts, if these have changed since the last call. */
    void copyFrom(AccountDirectory accounts) {
        long latest = accounts.revision();
        if (revision.getAndSet(latest) != latest) {
            Map<Integer, Map<String, Boolean>> names = accounts.all().stream()
                    .filter(account -> !account.isAddress())
                    .collect(Collectors.groupingBy(
                            account -> indexOf(account.name()),
                            Collectors.toMap(
                                    RegisteredAccount::name,
                                    account -> account.settings().closed())));
            buckets = IntStream.range(0, BUCKETS)
                    .mapToObj(index -> Bucket.of(names.getOrDefault(index, Map.of())))
                    .toList();
        }
    }

    /** Returns the buckets that differ from a server's, as many as fit a message; none unless it sent its digests. */
    Update updateFor(List<Long> digests) {
        Map<Integer, Bucket> differing = new HashMap<>();
        int sizeBytes = 0;
        for (int index = 0; index < Math.min(digests.size(), BUCKETS) && sizeBytes < UPDATE_BYTES; index++) {
            Bucket bucket = buckets.get(index);
            if (bucket.digest != digests.get(index)) {
                differing.put(index, bucket);
                sizeBytes += bucket.sizeBytes;
            }
        }
        return new Update(digest(), differing);
    }

    /** Returns all buckets. */
    Update whole() {
        return new Update(
                digest(), IntStream.range(0, BUCKETS).boxed().collect(Collectors.toMap(index -> index, buckets::get)));
    }

    void apply(Update update) {
        if (!update.buckets.isEmpty()) {
            List<Bucket> updated = new ArrayList<>(buckets);
            update.buckets.forEach(updated::set);
            buckets = updated;
            revision.incrementAndGet();
        }
    }

    List<Long> digests() {
        return buckets.stream().map(Bucket::digest).toList();
    }

    long digest() {
        return buckets.stream().mapToLong(Bucket::digest).sum();
    }

    private static int indexOf(String name) {
        return Math.floorMod(name.hashCode(), BUCKETS);
    }

    @Override
    public @Nullable RegisteredAccount find(String name) {
        Boolean isClosed = buckets.get(indexOf(name)).closedByName.get(name);
        return isClosed == null ? null : account(name, isClosed);
    }

    @Override
    public @Nullable RegisteredAccount findByWatcher(String watcherHash) {
        return null;
    }

    @Override
    public Collection<RegisteredAccount> all() {
        return buckets.stream()
                .flatMap(bucket -> bucket.closedByName.entrySet().stream())
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> account(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static RegisteredAccount account(String name, boolean isClosed) {
        return new RegisteredAccount(Account.named(name).withClosed(isClosed), false, Map.of(), "");
    }

    @Override
    public long revision() {
        return revision.get();
    }
}

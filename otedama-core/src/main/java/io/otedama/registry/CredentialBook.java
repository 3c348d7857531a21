package io.otedama.registry;

import io.otedama.internal.RecentMap;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.CredentialRecord;
import io.otedama.spi.SharedCredentials.Entry;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A cluster's API credentials. They are part of the ledger's state so that they outlast their journal records. Revocations
 * are kept too, because a node that was down still has the credential in its own file. Thread-safe.
 */
public final class CredentialBook {
    /** Beyond this, the oldest are forgotten. The gateway limits the valid credentials. */
    static final int MAX_REVOCATIONS = 50_000;

    private final Map<String, Entry> valid = new LinkedHashMap<>();
    private final Map<String, Entry> revoked = RecentMap.byAge(MAX_REVOCATIONS);
    private @Nullable Map<String, Entry> view;

    /** No entry expires earlier, so most records need no pass over all of them. */
    private long nextExpiryMillis = Long.MAX_VALUE;

    public CredentialBook() {}

    public synchronized void apply(CredentialRecord record) {
        if (nextExpiryMillis <= record.epochMillis()) {
            dropExpired(record.epochMillis());
        }
        add(record.entry());
    }

    private void dropExpired(long nowMillis) {
        nextExpiryMillis = Long.MAX_VALUE;
        for (Map<String, Entry> entries : List.of(valid, revoked)) {
            entries.values().removeIf(entry -> entry.untilMillis() <= nowMillis);
            entries.values().forEach(this::noteExpiry);
        }
    }

    private void noteExpiry(Entry entry) {
        nextExpiryMillis = Math.min(nextExpiryMillis, entry.untilMillis());
    }

    private void add(Entry entry) {
        if (entry.isRevoked()) {
            valid.remove(entry.id());
            revoked.putIfAbsent(entry.id(), entry);
        } else if (!revoked.containsKey(entry.id())) {
            valid.put(entry.id(), entry);
        }
        noteExpiry(entry);
        view = null;
    }

    /** See {@link io.otedama.spi.SharedCredentials#entries}. */
    public synchronized Map<String, Entry> entries() {
        if (view == null) {
            Map<String, Entry> all = new LinkedHashMap<>(valid);
            all.putAll(revoked);
            view = Collections.unmodifiableMap(all);
        }
        return view;
    }

    public void write(StateWriter out) {
        out.putAll(
                entries().values(),
                entry -> out.putBytes(entry.id().getBytes(StandardCharsets.UTF_8))
                        .putBytes(entry.content().getBytes(StandardCharsets.UTF_8))
                        .putLong(entry.untilMillis()));
    }

    public synchronized void read(StateReader in) {
        in.getList(() -> new Entry(
                        new String(in.getBytes(), StandardCharsets.UTF_8),
                        new String(in.getBytes(), StandardCharsets.UTF_8),
                        in.getLong()))
                .forEach(this::add);
    }
}

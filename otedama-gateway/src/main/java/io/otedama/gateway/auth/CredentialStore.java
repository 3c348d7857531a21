package io.otedama.gateway.auth;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.spi.PoolClock;
import io.otedama.spi.SharedCredentials.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The persistent list of all issued keys and tokens, each with the credential that created it. Only listed credentials
 * are valid, so deleting one can also invalidate all those that were created with it. Thread-safe; changes block on
 * disk I/O.
 */
final class CredentialStore {
    private static final Log LOG = Log.of(CredentialStore.class);
    static final ObjectMapper JSON = new ObjectMapper().setVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE);
    private static final long SAVE_INTERVAL_MILLIS = 60_000;

    private final PoolClock clock;
    private final PrivateFile file;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private volatile boolean dirty;
    private long savedMillis;
    private volatile ClusterCredentials cluster = new ClusterCredentials(Optional::empty, "");

    /** Set while the file lacks more than last-used times. */
    private boolean isBehindJournal;

    /** When the deletion of the previous file was noticed; null once that needs nothing more of a cluster's journal. */
    private @Nullable Long resetAt;

    /** Set when the file was deleted while in use. All credentials are then invalid, and the file is not written again. */
    private boolean deleted;

    /**
     * @param path the key file; null to keep credentials in memory only
     * @throws PoolException if the file exists and is unusable
     */
    CredentialStore(@Nullable Path path, PoolClock clock) {
        this.clock = clock;
        this.file = new PrivateFile(path);
        file.read().ifPresent(this::read);
        this.savedMillis = clock.epochMillis();
    }

    /**
     * A stored credential.
     *
     * @param hash the hash of a key's secret; null for a token, which is verified by its signature
     * @param signer the public key of the cluster node that signed a token, as a JWK; null until the token is shared
     * @param shared whether a cluster's journal has it
     */
    @SuppressWarnings("ArrayRecordComponent") // Comparing hashes by identity costs one more save at most.
    @JsonDeserialize(using = EntryReader.class)
    record Entry(
            @JsonUnwrapped ApiKey key,
            @JsonProperty("sha256") byte @Nullable [] hash,
            @JsonInclude(Include.NON_NULL) @Nullable String signer,
            @JsonInclude(Include.NON_DEFAULT) boolean shared) {
        Entry(ApiKey key, byte @Nullable [] hash) {
            this(key, hash, null, false);
        }

        Entry withKey(ApiKey changed) {
            return new Entry(changed, hash, signer, shared);
        }

        Entry withShared(boolean isShared) {
            return new Entry(key, hash, signer, isShared);
        }

        boolean isToken() {
            return hash == null;
        }
    }

    /** Older versions of Jackson can write an unwrapped record component, but not read one. */
    static final class EntryReader extends JsonDeserializer<Entry> {
        @Override
        public Entry deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            JsonNode fields = context.readTree(parser);
            ObjectReader reader = JSON.reader().without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
            OwnFields own = reader.treeToValue(fields, OwnFields.class);
            return new Entry(reader.treeToValue(fields, ApiKey.class), own.sha256, own.signer, own.shared);
        }

        @SuppressWarnings("ArrayRecordComponent") // never compared
        private record OwnFields(
                byte @Nullable [] sha256, @Nullable String signer, boolean shared) {}
    }

    private record Content(
            int format,
            Collection<Entry> keys,
            @JsonInclude(Include.NON_NULL) @Nullable Long resetAt) {}

    /** Returns a read-only copy of the credentials that a pool on another host has published. */
    static CredentialStore of(byte[] published, PoolClock clock) {
        CredentialStore store = new CredentialStore(null, clock);
        store.read(published);
        return store;
    }

    private void read(byte[] bytes) {
        try {
            Content content = JSON.readValue(bytes, Content.class);
            resetAt = content.resetAt;
            for (Entry entry : content.keys) {
                entries.put(entry.key.id(), entry);
            }
        } catch (IOException | RuntimeException e) {
            throw new PoolException(
                    "The API key file gateway-keys.json is damaged. Restore it, or delete it to get a new admin key",
                    e);
        }
    }

    /** @param isReset whether the operator has deleted an earlier file, to invalidate all credentials */
    synchronized void createFile(boolean isReset) {
        resetAt = isReset ? clock.epochMillis() : null;
        save();
    }

    void shareThrough(ClusterCredentials credentials) {
        cluster = credentials;
    }

    /** Call before verifying a credential. Writes nothing, and takes the lock only on a new leader. */
    void completeTakeover() {
        if (cluster.isTakeoverPending()) {
            merge();
        }
    }

    private synchronized void merge() {
        isBehindJournal |=
                cluster.mergeInto(entries, deleted ? Long.valueOf(Long.MAX_VALUE) : resetAt, clock.epochMillis());
    }

    /**
     * Exchanges changes with the cluster's journal, if there is one. Blocks on I/O.
     *
     * @throws PoolException if the journal or the file cannot be written
     */
    synchronized void sync() {
        boolean isRunning = cluster.is(Role.LEADER) || cluster.is(Role.ALONE);
        merge();
        if (!deleted) { // Only the next start can tell the operator's reset from the loss of the whole directory.
            cluster.publish(entries, clock.epochMillis());
        }
        merge();
        if (isRunning && resetAt != null) {
            resetAt = null;
            isBehindJournal = true;
        }
        if (isBehindJournal && !isDeleted()) {
            save();
        }
    }

    /**
     * Adds and saves a credential.
     *
     * @param limit the maximum number of unexpired credentials of its kind
     * @throws PoolException if the limit is reached or the change cannot be saved; nothing is added then
     */
    synchronized void add(Entry entry, int limit) {
        // A host's first admin key must not depend on the cluster. The next sync of a leader shares it.
        boolean isRequested = entry.key.maker() != null;
        if (isRequested) {
            sync();
            cluster.requireWritable(entries.values());
        }
        long now = clock.epochMillis();
        // Expired keys are kept while there is room, so that their users get an "expired" error.
        boolean full = count(entry.isToken()) >= limit;
        entries.values().removeIf(old -> (full || old.isToken()) && !old.key.isValidAt(now));
        if (count(entry.isToken()) >= limit) {
            throw new PoolException("the limit of " + limit + (entry.isToken() ? " tokens" : " keys")
                    + " is reached: delete some, or let them expire sooner");
        }
        if (isRequested) {
            cluster.put(entry);
        }
        entries.put(entry.key.id(), entry);
        try {
            save();
        } catch (PoolException e) {
            entries.remove(entry.key.id());
            throw e;
        }
    }

    private long count(boolean tokens) {
        return entries.values().stream()
                .filter(entry -> entry.isToken() == tokens)
                .count();
    }

    /** Lists a valid token that was issued by a version that did not list tokens. */
    synchronized boolean adopt(ApiKey token) {
        if (cluster.isRevoked(token.id())) {
            return false;
        }
        if (!deleted && entries.putIfAbsent(token.id(), new Entry(token, null)) == null) {
            dirty = true;
        }
        return !deleted;
    }

    /** Looks up a credential by ID. Never blocks on disk I/O. */
    Optional<Entry> find(String id) {
        return Optional.ofNullable(entries.get(id));
    }

    /** Returns whether the credential exists and has not expired. */
    boolean isValid(String id) {
        return find(id).filter(entry -> entry.key.isValidAt(clock.epochMillis()))
                .isPresent();
    }

    /** Returns the keys or the unexpired tokens, newest first. */
    synchronized List<ApiKey> list(boolean tokens) {
        long now = clock.epochMillis();
        return entries.values().stream()
                .filter(entry -> entry.isToken() == tokens && (!tokens || entry.key.isValidAt(now)))
                .map(Entry::key)
                .sorted(Comparator.comparingLong(ApiKey::createdAt).reversed().thenComparing(ApiKey::id))
                .toList();
    }

    /** Returns whether any valid key has the admin write scope. */
    synchronized boolean hasAdmin() {
        return hasAdmin(id -> true);
    }

    private boolean hasAdmin(Predicate<String> idFilter) {
        long now = clock.epochMillis();
        return entries.values().stream()
                .filter(entry -> !entry.isToken() && idFilter.test(entry.key.id()))
                .map(Entry::key)
                .anyMatch(key -> key.isValidAt(now) && key.scopes().contains(Scope.ADMIN_WRITE));
    }

    /**
     * Deletes a credential and every credential created with it. A key that deletes its own creator stays, and takes the
     * creator's place.
     *
     * @param requesterId the ID of the credential that requests the deletion; empty if none is to be spared
     * @return the deleted IDs; empty if there was no such credential
     * @throws PoolException if the last admin key would be deleted, or the change cannot be saved;
     *     nothing is deleted then
     */
    synchronized Set<String> delete(String id, String requesterId) {
        sync();
        Entry target = entries.get(id);
        if (target == null) {
            return Set.of();
        }
        Set<String> toDelete = withDescendants(id);
        Entry successor = requesterId.equals(id) || !toDelete.contains(requesterId) ? null : entries.get(requesterId);
        if (successor != null && !successor.isToken()) {
            toDelete.removeAll(withDescendants(requesterId));
        }
        if (hasAdmin(toDelete::contains) && !hasAdmin(remaining -> !toDelete.contains(remaining))) {
            throw new PoolException(
                    "Without " + id
                            + " and the keys created with it, no admin key would remain. Create another admin key if there is none, and send this request with the key that should stay");
        }
        if (target.shared) {
            cluster.requireWritable(entries.values());
        }
        Entry promoted = successor == null || successor.isToken()
                ? null
                : successor.withKey(successor.key.withMaker(target.key.maker()));
        if (promoted != null) {
            cluster.put(promoted);
        }
        cluster.revoke(id, target.key.untilMillis());
        Map<String, Entry> backup = new HashMap<>(entries);
        entries.keySet().removeAll(toDelete);
        if (promoted != null) {
            entries.put(requesterId, promoted);
        }
        try {
            save();
        } catch (PoolException e) {
            entries.putAll(backup);
            throw e;
        }
        return toDelete;
    }

    /** Revokes a token that this host does not list, in case another cluster node does. */
    synchronized void revokeElsewhere(String id, long untilMillis) {
        sync();
        cluster.requireWritable(entries.values());
        cluster.revoke(id, untilMillis);
    }

    private Set<String> withDescendants(String id) {
        return withDescendants(Set.of(id), entries.values());
    }

    static Set<String> withDescendants(Set<String> ids, Collection<Entry> all) {
        Set<String> found = new HashSet<>(ids);
        Set<String> frontier = found;
        while (!frontier.isEmpty()) {
            Set<String> creators = frontier;
            frontier = all.stream()
                    .map(Entry::key)
                    .filter(key -> key.maker() != null && creators.contains(key.maker()) && !found.contains(key.id()))
                    .map(ApiKey::id)
                    .collect(Collectors.toSet());
            found.addAll(frontier);
        }
        return found;
    }

    /** Updates a credential's last-used time. Never blocks on disk I/O. */
    void markUsed(String id) {
        long now = clock.epochMillis();
        if (entries.computeIfPresent(id, (i, e) -> e.withKey(e.key.withLastUsedAt(now))) != null) {
            dirty = true;
        }
    }

    /** Saves the last-used times, at most once a minute. Blocks on disk I/O. */
    synchronized void saveLastUsed() {
        if (!isDeleted() && dirty && clock.epochMillis() - savedMillis >= SAVE_INTERVAL_MILLIS) {
            save();
        }
    }

    /** Saves any unsaved changes. */
    synchronized void close() {
        merge();
        if (!isDeleted() && (dirty || isBehindJournal)) {
            save();
        }
    }

    /** Returns whether the key file has been deleted, which is how an operator invalidates every credential in it. */
    private boolean isDeleted() {
        if (!deleted && file.wasDeleted()) {
            deleted = true;
            entries.clear();
            LOG.warn(
                    "The API key file was deleted, so all keys and tokens are invalid. Restart the pool to get a new admin key");
        }
        return deleted;
    }

    private void save() {
        if (isDeleted()) {
            throw new PoolException("The API key file was deleted; restart the pool to get a new admin key");
        }
        file.write(content());
        dirty = false;
        isBehindJournal = false;
        savedMillis = clock.epochMillis();
    }

    /**
     * Serializes the credentials in the file format, which {@link #of} also reads. It contains hashes but no secrets.
     */
    synchronized byte[] content() {
        try {
            return JSON.writeValueAsBytes(new Content(1, entries.values(), resetAt));
        } catch (JsonProcessingException e) {
            throw new PoolException("Failed to serialize the API keys", e);
        }
    }
}

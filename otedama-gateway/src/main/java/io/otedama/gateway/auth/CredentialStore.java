package io.otedama.gateway.auth;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.error.PoolException;
import io.otedama.spi.PoolClock;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The persistent list of all issued keys and tokens, each with the credential that created it. Only listed credentials
 * are valid, so deleting one can also invalidate all those that were created with it. Thread-safe; changes block on
 * disk I/O.
 */
final class CredentialStore {
    private static final Logger LOG = LoggerFactory.getLogger(CredentialStore.class);
    private static final ObjectMapper JSON =
            new ObjectMapper().setVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE);
    private static final long SAVE_INTERVAL_MILLIS = 60_000;

    private final PoolClock clock;
    private final PrivateFile file;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private volatile boolean dirty;
    private long savedMillis;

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
     */
    @SuppressWarnings("ArrayRecordComponent") // Entries are never compared with equals.
    record Entry(
            @JsonUnwrapped ApiKey key,
            @JsonProperty("sha256") byte @Nullable [] hash) {
        boolean isToken() {
            return hash == null;
        }
    }

    private record Content(int format, Collection<Entry> keys) {}

    /** Returns a read-only copy of the credentials that a pool on another host has published. */
    static CredentialStore of(byte[] published, PoolClock clock) {
        CredentialStore store = new CredentialStore(null, clock);
        store.read(published);
        return store;
    }

    private void read(byte[] bytes) {
        try {
            for (Entry entry : JSON.readValue(bytes, Content.class).keys) {
                entries.put(entry.key.id(), entry);
            }
        } catch (IOException | RuntimeException e) {
            throw new PoolException(
                    "The API key file gateway-keys.json is damaged. Restore it, or delete it to get a new admin key",
                    e);
        }
    }

    /**
     * Adds and saves a credential.
     *
     * @param limit the maximum number of unexpired credentials of its kind
     * @throws PoolException if the limit is reached or the change cannot be saved; nothing is added then
     */
    synchronized void add(Entry entry, int limit) {
        long now = clock.epochMillis();
        // Expired keys are kept while there is room, so that their users get an "expired" error.
        boolean full = count(entry.isToken()) >= limit;
        entries.values().removeIf(old -> (full || old.isToken()) && !old.key.isValidAt(now));
        if (count(entry.isToken()) >= limit) {
            throw new PoolException("the limit of " + limit + (entry.isToken() ? " tokens" : " keys")
                    + " is reached: delete some, or let them expire sooner");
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
        Map<String, Entry> backup = new HashMap<>(entries);
        entries.keySet().removeAll(toDelete);
        if (successor != null && !successor.isToken()) {
            entries.put(requesterId, new Entry(successor.key.withMaker(target.key.maker()), successor.hash));
        }
        try {
            save();
        } catch (PoolException e) {
            entries.putAll(backup);
            throw e;
        }
        return toDelete;
    }

    private Set<String> withDescendants(String id) {
        Set<String> found = new HashSet<>(Set.of(id));
        Set<String> frontier = found;
        while (!frontier.isEmpty()) {
            Set<String> creators = frontier;
            frontier = entries.values().stream()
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
        if (entries.computeIfPresent(id, (i, e) -> new Entry(e.key.withLastUsedAt(now), e.hash)) != null) {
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
        if (!isDeleted() && dirty) {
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
        savedMillis = clock.epochMillis();
    }

    /**
     * Serializes the credentials in the file format, which {@link #of} also reads. It contains hashes but no secrets.
     */
    synchronized byte[] content() {
        try {
            return JSON.writeValueAsBytes(new Content(1, entries.values()));
        } catch (JsonProcessingException e) {
            throw new PoolException("Failed to serialize the API keys", e);
        }
    }
}

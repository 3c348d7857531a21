package io.otedama.gateway.auth;

import io.otedama.error.PoolException;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.Sha256;
import io.otedama.spi.PoolClock;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Creates, checks and deletes API keys of the form {@code otk_ID_SECRET}. The secret is 256 random bits, of which only the
 * SHA-256 hash is stored; a slow password hash would add nothing. Thread-safe; creating and deleting block on disk I/O.
 */
public final class ApiKeys {
    /** The prefix of every key. */
    public static final String PREFIX = "otk_";

    /** The maximum number of keys. */
    public static final int MAX_KEYS = 1_000;

    private static final int ID_BYTES = 6;
    private static final int SECRET_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final byte[] dummyHash = hash("nobody has this");
    private final PoolClock clock;
    private final CredentialStore store;
    private final int maxKeys;

    ApiKeys(CredentialStore store, PoolClock clock, int maxKeys) {
        this.store = store;
        this.clock = clock;
        this.maxKeys = maxKeys;
    }

    /**
     * A newly created key.
     *
     * @param key the complete key with its secret, which is available only this once
     */
    public record CreatedKey(String id, String key) {
        @Override
        public String toString() {
            return "a new key " + id;
        }
    }

    /**
     * Creates and stores a key.
     *
     * @param expiresAt epoch milliseconds, or null for no expiry
     * @param creatorId the ID of the creating credential, whose deletion also deletes this key; may be null
     * @throws PoolException if the key limit is reached or the key cannot be saved; no key is created then
     */
    public CreatedKey create(
            String name,
            Set<Scope> scopes,
            @Nullable String subject,
            @Nullable Long expiresAt,
            @Nullable String creatorId) {
        byte[] idBytes = ByteArrays.random(random, ID_BYTES);
        byte[] secretBytes = ByteArrays.random(random, SECRET_BYTES);
        String id = HexFormat.of().formatHex(idBytes);
        String secret = Base64.getUrlEncoder().withoutPadding().encodeToString(secretBytes);
        ApiKey key = new ApiKey(id, name, scopes, subject, clock.epochMillis(), expiresAt, null, creatorId);
        store.add(new CredentialStore.Entry(key, hash(secret)), maxKeys);
        return new CreatedKey(id, PREFIX + id + "_" + secret);
    }

    /** Returns all keys, newest first. */
    public List<ApiKey> list() {
        return store.list(false);
    }

    /**
     * Deletes a key and every credential created with it. A key that deletes its own creator stays, and takes the creator's
     * place.
     *
     * @param requesterId the ID of the credential that requests the deletion; empty if there is none
     * @return the IDs of the deleted keys and tokens; empty if there was no such key
     * @throws PoolException if the last admin key would be deleted, or the change cannot be saved;
     *     nothing is deleted then
     */
    public Set<String> delete(String id, String requesterId) {
        return store.find(id).filter(entry -> !entry.isToken()).isPresent() ? store.delete(id, requesterId) : Set.of();
    }

    /**
     * Verifies a key.
     *
     * @param text the complete key, as in {@link CreatedKey#key}
     * @throws InvalidCredentialException if it is not a valid key
     */
    public Caller verify(String text) {
        String id = idOf(text);
        byte[] presentedHash = hash(id.isEmpty() ? "" : text.substring(PREFIX.length() + id.length() + 1));
        Optional<CredentialStore.Entry> found = store.find(id).filter(entry -> !entry.isToken());
        boolean matches = MessageDigest.isEqual(
                presentedHash, found.map(CredentialStore.Entry::hash).orElse(dummyHash));
        if (found.isEmpty() || !matches) {
            throw new InvalidCredentialException("Unknown API key");
        }
        ApiKey key = found.get().key();
        if (!key.isValidAt(clock.epochMillis())) {
            throw InvalidCredentialException.outdated("The API key has expired");
        }
        store.markUsed(id);
        return new Caller(id, key.subject(), key.scopes(), key.untilMillis());
    }

    /** Returns the unverified ID in a key, or an empty string if the text is not a key. */
    static String idOf(String text) {
        int end = text.indexOf('_', PREFIX.length());
        return end < 0 ? "" : text.substring(PREFIX.length(), end);
    }

    /** Saves the last-used times of keys and tokens, at most once a minute. Blocks on disk I/O. */
    public void saveLastUsed() {
        store.saveLastUsed();
    }

    /** Saves any unsaved changes. */
    public void close() {
        store.close();
    }

    private static byte[] hash(String secret) {
        return Sha256.digest().digest(secret.getBytes(StandardCharsets.UTF_8));
    }
}

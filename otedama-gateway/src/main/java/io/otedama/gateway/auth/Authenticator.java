package io.otedama.gateway.auth;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.activity.Actor;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.spi.PoolClock;
import io.otedama.spi.SharedCredentials;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Verifies a bearer credential, whether it is an API key or a token. Thread-safe. */
public final class Authenticator {
    private static final Log LOG = Log.of(Authenticator.class);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final PoolClock clock;

    /** Whether the file had an admin key, so that what a first start prints does not depend on a cluster's timing. */
    private boolean hadAdmin;

    private volatile Credentials credentials;
    private String lastImported = "";

    private record Credentials(CredentialStore store, ApiKeys keys, Tokens tokens) {}

    /**
     * The data that a pool publishes so that gateways running in other processes can verify its API keys and tokens.
     */
    private record Published(String keys, Tokens.Published tokens) {}

    /**
     * @param directory where credentials are stored; null to keep them in memory only
     * @param poolName the issuer and audience of tokens
     * @throws io.otedama.error.PoolException if the files in the directory are unusable
     */
    public Authenticator(@Nullable Path directory, PoolClock clock, String poolName) {
        Path file = keyFile(directory);
        CredentialStore store = new CredentialStore(file, clock);
        if (directory != null && file != null && Files.notExists(file)) {
            boolean isReset = Files.exists(directory.resolve(Tokens.KEY_FILE));
            // Deleting the key file must also invalidate the tokens that those keys created.
            Tokens.invalidateAll(directory);
            store.createFile(isReset);
        }
        this.clock = clock;
        this.hadAdmin = store.hasAdmin();
        this.credentials = new Credentials(
                store,
                new ApiKeys(store, clock, ApiKeys.MAX_KEYS),
                Tokens.open(store, directory, clock, "otedama:" + poolName, "otedama-gateway:" + poolName));
    }

    /**
     * Reads the same files as at startup, without creating or deleting anything.
     *
     * @throws PoolException if the files in the directory are unusable
     */
    public static void requireReadable(Path directory) {
        CredentialStore store = new CredentialStore(keyFile(directory), PoolClock.system());
        if (Files.exists(directory.resolve(Tokens.KEY_FILE))) {
            var unused = Tokens.open(store, directory, PoolClock.system(), "", "");
        }
    }

    /** Serializes all valid credentials, without secrets, for {@link #importCredentials} on other hosts. */
    public String published() {
        try {
            return JSON.writeValueAsString(new Published(
                    new String(credentials.store.content(), StandardCharsets.UTF_8), credentials.tokens.published()));
        } catch (JsonProcessingException e) {
            throw new PoolException("Failed to serialize the API credentials", e);
        }
    }

    /**
     * Replaces the valid credentials with those of the pool on another host.
     *
     * @param published the result of {@link #published} on that host
     * @throws PoolException if it cannot be parsed; the previous credentials then stay valid
     */
    public synchronized void importCredentials(String published) {
        if (published.equals(lastImported)) {
            return;
        }
        try {
            Published parsed = JSON.readValue(published, Published.class);
            CredentialStore store = CredentialStore.of(parsed.keys.getBytes(StandardCharsets.UTF_8), clock);
            credentials = new Credentials(
                    store, new ApiKeys(store, clock, ApiKeys.MAX_KEYS), Tokens.of(store, parsed.tokens, clock));
            lastImported = published;
        } catch (JsonProcessingException e) {
            throw new PoolException(
                    "Failed to parse the API credentials published by the pool: " + e.getOriginalMessage());
        }
    }

    static @Nullable Path keyFile(@Nullable Path directory) {
        return directory == null ? null : directory.resolve("gateway-keys.json");
    }

    /** Makes the credentials follow a cluster's failover. Call before the first request. */
    public void shareThrough(Supplier<Optional<SharedCredentials>> journal) {
        credentials.store.shareThrough(
                new ClusterCredentials(journal, credentials.tokens.published().key()));
        credentials.store.completeTakeover();
    }

    /** Exchanges changes with the cluster's journal, if there is one. Blocks on I/O. */
    public void sync() {
        credentials.store.sync();
    }

    public ApiKeys keys() {
        return credentials.keys;
    }

    public Tokens tokens() {
        return credentials.tokens;
    }

    /** Creates an admin key if there is none, and passes it to the callback, which is the only time it is revealed. */
    public synchronized void ensureAdmin(Consumer<String> oneTimeKey) {
        if (!hadAdmin || !credentials.store.hasAdmin()) {
            Set<Scope> all = Set.of(Scope.READ, Scope.ADMIN_READ, Scope.ADMIN_WRITE);
            ApiKeys.CreatedKey created = credentials.keys.create("first admin key", all, null, null, null);
            hadAdmin = true;
            LOG.info("Created the first admin key {}", created.id());
            oneTimeKey.accept(created.key());
        }
    }

    /**
     * @param credential an API key or a token
     * @throws InvalidCredentialException if it is invalid
     */
    public Caller verify(String credential) {
        credentials.store.completeTakeover();
        return credential.startsWith(ApiKeys.PREFIX)
                ? credentials.keys.verify(credential)
                : credentials.tokens.verify(credential);
    }

    /** Describes a caller for the activity log. A token has no name, so it goes by that of the key from which it descends. */
    public Actor actorOf(Caller caller) {
        CredentialStore store = credentials.store;
        Optional<CredentialStore.Entry> own = store.find(caller.id());
        String name = Stream.iterate(
                        own,
                        Optional::isPresent,
                        entry -> entry.map(found -> found.key().maker()).flatMap(store::find))
                .flatMap(Optional::stream)
                .filter(entry -> !entry.isToken())
                .map(entry -> entry.key().name())
                .findFirst()
                .orElse("");
        boolean isToken = own.filter(CredentialStore.Entry::isToken).isPresent();
        return new Actor(isToken ? Actor.Kind.TOKEN : Actor.Kind.KEY, caller.id(), name);
    }

    /** Returns whether a credential with this ID exists. It is cheap and does not verify the secret. */
    public boolean isListed(String credential) {
        return credentials
                .store
                .find(credential.startsWith(ApiKeys.PREFIX) ? ApiKeys.idOf(credential) : Tokens.idOf(credential))
                .isPresent();
    }

    /**
     * Returns false once a caller's credential has been deleted, revoked or has expired, which long-lived connections must
     * notice. It is cheap and uses no cryptography.
     */
    public boolean isStillValid(Caller caller) {
        return caller.isAnonymous() || credentials.store.isValid(caller.id());
    }
}

package io.otedama.gateway.auth;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.error.PoolException;
import io.otedama.spi.PoolClock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keys and tokens together. Any thread. */
public final class Authenticator {
    private static final Logger LOG = LoggerFactory.getLogger(Authenticator.class);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final PoolClock clock;
    private volatile Credentials good;
    private String learned = "";

    private record Credentials(CredentialStore store, ApiKeys keys, Tokens tokens) {}

    /** Of both kinds. */
    private record Published(String keys, Tokens.Published tokens) {}

    /**
     * @param directory null: nothing outlives the process
     * @param poolName issuer and audience of tokens
     * @throws io.otedama.error.PoolException when what is in the directory cannot be used
     */
    public Authenticator(@Nullable Path directory, PoolClock clock, String poolName) {
        Path file = keyFile(directory);
        if (directory != null && file != null && Files.notExists(file)) {
            Tokens.forgetAll(directory); // who deletes the keys wants to be rid of what they made as well
        }
        this.clock = clock;
        CredentialStore store = new CredentialStore(file, clock);
        this.good = new Credentials(
                store,
                new ApiKeys(store, clock, ApiKeys.MAX_KEYS),
                Tokens.open(store, directory, clock, "otedama:" + poolName, "otedama-gateway:" + poolName));
    }

    /**
     * Reads what a start reads, and makes or deletes nothing.
     *
     * @throws PoolException when what is in the directory cannot be used
     */
    public static void requireReadable(Path directory) {
        CredentialStore store = new CredentialStore(keyFile(directory), PoolClock.system());
        if (Files.exists(directory.resolve(Tokens.KEY_FILE))) {
            var unused = Tokens.open(store, directory, PoolClock.system(), "", "");
        }
    }

    /** All that is good, for {@link #learn} on other machines. There is no secret in it. */
    public String published() {
        try {
            return JSON.writeValueAsString(
                    new Published(new String(good.store.content(), StandardCharsets.UTF_8), good.tokens.published()));
        } catch (JsonProcessingException e) {
            throw new PoolException("credentials cannot be told", e);
        }
    }

    /**
     * From now on what is good on another machine is good here, and nothing else.
     *
     * @param published as {@link #published} of that machine
     * @throws PoolException when it cannot be read; what was good before stays so
     */
    public synchronized void learn(String published) {
        if (published.equals(learned)) {
            return;
        }
        try {
            Published theirs = JSON.readValue(published, Published.class);
            CredentialStore store = CredentialStore.of(theirs.keys.getBytes(StandardCharsets.UTF_8), clock);
            good = new Credentials(
                    store, new ApiKeys(store, clock, ApiKeys.MAX_KEYS), Tokens.of(store, theirs.tokens, clock));
            learned = published;
        } catch (JsonProcessingException e) {
            throw new PoolException("the pool's credentials cannot be read: " + e.getOriginalMessage());
        }
    }

    static @Nullable Path keyFile(@Nullable Path directory) {
        return directory == null ? null : directory.resolve("gateway-keys.json");
    }

    public ApiKeys keys() {
        return good.keys;
    }

    public Tokens tokens() {
        return good.tokens;
    }

    /** Makes a key for the operator when there is none, and shows it this once. */
    public void ensureAdmin(Consumer<String> oneTimeKey) {
        if (!good.store.hasAdmin()) {
            Set<Scope> all = Set.of(Scope.READ, Scope.ADMIN_READ, Scope.ADMIN_WRITE);
            ApiKeys.Made made = good.keys.make("first admin key", all, null, null, null);
            LOG.info("Made the first admin key {}", made.id());
            oneTimeKey.accept(made.key());
        }
    }

    /**
     * @param credential a key or a token
     * @throws RefusedException when it is not good
     */
    public Caller check(String credential) {
        return credential.startsWith(ApiKeys.PREFIX) ? good.keys.check(credential) : good.tokens.check(credential);
    }

    /** Whether there is a credential of the id that this one names: cheap, and no proof. */
    public boolean isListed(String credential) {
        return good.store
                .find(credential.startsWith(ApiKeys.PREFIX) ? ApiKeys.idOf(credential) : Tokens.idOf(credential))
                .isPresent();
    }

    /**
     * False once the credential that somebody showed before was deleted, revoked or has expired: a connection outlives the moment in
     * which it was checked. Cheap, no cryptography.
     */
    public boolean isStillGood(Caller caller) {
        return caller.isAnybody() || good.store.isGood(caller.id());
    }
}

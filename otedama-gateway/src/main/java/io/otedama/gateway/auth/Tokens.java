package io.otedama.gateway.auth;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.otedama.error.PoolException;
import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Issues and verifies this pool's access tokens (JWT). Verification always uses ES256 and the key of the host that issued the token,
 * whatever its header claims. Thread-safe; issuing and revoking block on disk I/O.
 */
@SuppressWarnings("JavaUtilDate") // The JWT library represents times as Date.
public final class Tokens {
    /** How far ahead the issuer's clock may be. Expiry has no such tolerance. */
    public static final Duration CLOCK_SKEW = Duration.ofSeconds(60);

    /** The maximum lifetime of a token. */
    public static final Duration MAX_LIFETIME = Duration.ofDays(30);

    /** The maximum token length; longer ones are rejected without being parsed. */
    public static final int MAX_CHARS = 4_096;

    /** The maximum number of valid tokens. */
    public static final int MAX_TOKENS = 10_000;

    static final String KEY_FILE = "gateway-token-key.json";
    private static final String REVOKED_FILE = "gateway-revoked.json";
    private static final String SCOPE_CLAIM = "scope";

    /** The claim that names the creating credential. Tokens from versions that kept no token list lack it. */
    private static final String CREATOR_CLAIM = "maker";

    private final ECKey key;

    /** Null on a separate gateway, which only verifies. */
    private final @Nullable JWSSigner signer;

    private final JWSVerifier verifier;
    private final CredentialStore store;
    private final RevokedTokens revoked;
    private final PoolClock clock;
    private final String issuer;
    private final String audience;

    private Tokens(
            CredentialStore store, ECKey key, RevokedTokens revoked, PoolClock clock, String issuer, String audience) {
        this.store = store;
        this.key = key;
        this.revoked = revoked;
        this.clock = clock;
        this.issuer = issuer;
        this.audience = audience;
        try {
            signer = key.isPrivate() ? new ECDSASigner(key) : null;
            verifier = new ECDSAVerifier(key.toPublicJWK());
        } catch (JOSEException e) {
            throw new PoolException(
                    "The token signing key is unusable; delete gateway-token-key.json to generate a new one", e);
        }
    }

    /**
     * Loads or creates the signing key and the revocation list.
     *
     * @param directory where they are stored; null to keep them in memory only
     * @throws PoolException if the existing files are unusable
     */
    static Tokens open(
            CredentialStore store, @Nullable Path directory, PoolClock clock, String issuer, String audience) {
        ECKey key = loadOrCreateKey(directory == null ? null : directory.resolve(KEY_FILE));
        Path revoked = directory == null ? null : directory.resolve(REVOKED_FILE);
        return new Tokens(
                store, key, new RevokedTokens(revoked, clock, RevokedTokens.MAX_TOKENS), clock, issuer, audience);
    }

    /**
     * The data that a gateway running in another process needs in order to verify the pool's access tokens.
     *
     * @param key the public key, as a JWK
     * @param revoked the expiry time of each revoked token, by ID
     */
    record Published(String key, Map<String, Long> revoked, String issuer, String audience) {}

    Published published() {
        return new Published(key.toPublicJWK().toJSONString(), revoked.published(), issuer, audience);
    }

    /** Returns a verifier for the tokens of a pool on another host. It cannot issue any. */
    static Tokens of(CredentialStore store, Published published, PoolClock clock) {
        RevokedTokens revoked = new RevokedTokens(null, clock, RevokedTokens.MAX_TOKENS);
        revoked.importAll(published.revoked);
        try {
            return new Tokens(
                    store,
                    ECKey.parse(published.key).toPublicJWK(),
                    revoked,
                    clock,
                    published.issuer,
                    published.audience);
        } catch (ParseException e) {
            throw new PoolException("The token verification key published by the pool is unusable", e);
        }
    }

    /**
     * A newly issued token.
     *
     * @param token the signed token, which is available only this once
     * @param expiresAt epoch milliseconds
     */
    public record IssuedToken(String id, String token, long expiresAt) {
        @Override
        public String toString() {
            return "a new token " + id;
        }
    }

    /**
     * Issues a token.
     *
     * @param lifetime its lifetime, up to {@link #MAX_LIFETIME}
     * @param creatorId the ID of the creating credential, whose deletion also revokes this token
     * @throws IllegalArgumentException if the lifetime is under a second or too long
     * @throws PoolException if the token limit is reached or the token cannot be saved; no token is issued then
     */
    public IssuedToken issue(Set<Scope> scopes, @Nullable String subject, Duration lifetime, String creatorId) {
        if (lifetime.toSeconds() < 1 || lifetime.compareTo(MAX_LIFETIME) > 0) {
            throw new IllegalArgumentException(
                    "A token's lifetime must be 1 to " + MAX_LIFETIME.toSeconds() + " seconds");
        }
        if (signer == null) {
            throw new PoolException("Tokens can be issued only by the pool's own gateway");
        }
        long now = clock.epochMillis() / 1_000 * 1_000;
        String id = UUID.randomUUID().toString();
        JWTClaimsSet claims = new JWTClaimsSet.Builder()
                .jwtID(id)
                .issuer(issuer)
                .audience(audience)
                .subject(subject)
                .issueTime(new Date(now))
                .notBeforeTime(new Date(now))
                .expirationTime(new Date(now + lifetime.toMillis()))
                .claim(SCOPE_CLAIM, String.join(" ", Scope.wireNames(scopes)))
                .claim(CREATOR_CLAIM, creatorId)
                .build();
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(), claims);
        try {
            token.sign(signer);
        } catch (JOSEException e) {
            throw new PoolException("Failed to sign the token", e);
        }
        long until = now + lifetime.toMillis();
        ApiKey listed = new ApiKey(id, "", scopes, subject, now, until, null, creatorId);
        store.add(new CredentialStore.Entry(listed, null), MAX_TOKENS);
        return new IssuedToken(id, token.serialize(), until);
    }

    /** Invalidates every token that was ever issued from this directory. Call it before {@link #open}. */
    static void invalidateAll(Path directory) {
        for (String name : List.of(KEY_FILE, REVOKED_FILE)) {
            try {
                Files.deleteIfExists(directory.resolve(name));
            } catch (IOException e) {
                throw new PoolException(name + " cannot be deleted", e);
            }
        }
    }

    /** Returns the tokens that are neither expired nor revoked, newest first. */
    public List<ApiKey> list() {
        return store.list(true);
    }

    /**
     * Revokes a token and every credential created with it.
     *
     * @return the IDs of the deleted keys and tokens, as far as they are known
     * @throws PoolException if the change cannot be saved
     */
    public Set<String> revoke(String id) {
        Optional<CredentialStore.Entry> existing = store.find(id);
        if (existing.filter(entry -> !entry.isToken()).isPresent()) {
            return Set.of();
        }
        long untilMillis = clock.epochMillis() + MAX_LIFETIME.plus(CLOCK_SKEW).toMillis();
        if (existing.isEmpty()) {
            store.revokeElsewhere(id, untilMillis);
        }
        // A token that predates the token list would be adopted again on its next use.
        if (existing.map(entry -> entry.key().maker()).isEmpty()) {
            revoked.add(id, untilMillis);
        }
        return store.delete(id, "");
    }

    /**
     * Verifies a token.
     *
     * @throws InvalidCredentialException if this pool did not issue it, or it is not currently valid
     */
    public Caller verify(String text) {
        if (text.length() > MAX_CHARS) {
            throw new InvalidCredentialException("the token is too long");
        }
        try {
            SignedJWT token = parse(text);
            boolean pinned = JWSAlgorithm.ES256.equals(token.getHeader().getAlgorithm())
                    && (token.getHeader().getCriticalParams() == null);
            if (!pinned || !token.verify(verifierOf(idOf(text)))) {
                throw new InvalidCredentialException("the token is not signed by this pool");
            }
            return caller(token.getJWTClaimsSet());
        } catch (ParseException | JOSEException | IllegalArgumentException | IllegalStateException e) {
            // The cause is omitted because it may quote the token.
            throw new InvalidCredentialException("the token cannot be read");
        }
    }

    private static SignedJWT parse(String text) throws ParseException {
        try {
            return SignedJWT.parse(text);
        } catch (RuntimeException e) { // Older versions of Nimbus fail this way on a header that is JSON's null.
            throw new ParseException("invalid header", 0);
        }
    }

    private JWSVerifier verifierOf(String id) throws ParseException, JOSEException {
        Optional<String> publicKey = store.find(id).map(CredentialStore.Entry::signer);
        return publicKey.isPresent() ? new ECDSAVerifier(ECKey.parse(publicKey.get())) : verifier;
    }

    /** Returns the unverified ID in a token, or an empty string if the text is not a token. */
    static String idOf(String text) {
        try {
            String id = text.length() > MAX_CHARS
                    ? null
                    : parse(text).getJWTClaimsSet().getJWTID();
            return id == null ? "" : id;
        } catch (ParseException | IllegalArgumentException | IllegalStateException e) {
            return "";
        }
    }

    private Caller caller(JWTClaimsSet claims) throws ParseException {
        long now = clock.epochMillis();
        Date expires = claims.getExpirationTime();
        String id = claims.getJWTID();
        if (!issuer.equals(claims.getIssuer()) || !claims.getAudience().contains(audience)) {
            throw new InvalidCredentialException("the token has the wrong issuer or audience");
        }
        if (expires == null || now >= expires.getTime()) {
            throw InvalidCredentialException.outdated("the token has expired");
        }
        if (isInFuture(claims.getNotBeforeTime(), now) || isInFuture(claims.getIssueTime(), now)) {
            throw InvalidCredentialException.outdated("the token is not valid yet");
        }
        if (id == null || revoked.contains(id)) {
            throw InvalidCredentialException.outdated("the token has been revoked");
        }
        String scopeNames = claims.getStringClaim(SCOPE_CLAIM);
        Set<Scope> scopes = Scope.parse(
                scopeNames == null || scopeNames.isBlank() ? List.of() : List.of(scopeNames.split(" ", -1)));
        boolean listed = claims.getClaim(CREATOR_CLAIM) == null
                ? store.adopt(new ApiKey(id, "", scopes, claims.getSubject(), now, expires.getTime(), null, null))
                : store.find(id).isPresent();
        if (!listed) {
            throw InvalidCredentialException.outdated(
                    "the token has been revoked, or the credential that created it was deleted");
        }
        store.markUsed(id);
        return new Caller(id, claims.getSubject(), scopes, expires.getTime());
    }

    private static boolean isInFuture(@Nullable Date time, long now) {
        return time != null && time.getTime() > now + CLOCK_SKEW.toMillis();
    }

    @Override
    public String toString() {
        return "tokens of " + issuer;
    }

    /**
     * Loads the signing key, or creates it.
     *
     * @param path the key file; null for a new key that is kept in memory only
     * @throws PoolException if the file exists and does not hold a suitable key
     */
    private static ECKey loadOrCreateKey(@Nullable Path path) {
        PrivateFile file = new PrivateFile(path);
        Optional<byte[]> bytes = file.read();
        try {
            if (bytes.isPresent()) {
                ECKey key = ECKey.parse(new String(bytes.get(), StandardCharsets.UTF_8));
                if (!key.isPrivate() || !Curve.P_256.equals(key.getCurve())) {
                    throw new PoolException("the token key is not a private key of the curve P-256");
                }
                return key;
            }
            ECKey generated =
                    new ECKeyGenerator(Curve.P_256).keyIDFromThumbprint(true).generate();
            file.write(generated.toJSONString().getBytes(StandardCharsets.UTF_8));
            return generated;
        } catch (ParseException e) {
            throw new PoolException(
                    // The cause is omitted because it may quote the key.
                    "the token key cannot be read: delete gateway-token-key.json to generate a new one");
        } catch (JOSEException e) {
            throw new PoolException("Failed to generate a token signing key", e);
        }
    }

    /** The revocation list. An entry is dropped once its token would have expired anyway. Thread-safe. */
    static final class RevokedTokens {
        /** The capacity of the list. Beyond it, replace the signing key instead. */
        static final int MAX_TOKENS = 10_000;

        private static final ObjectMapper JSON = new ObjectMapper();

        private final PoolClock clock;
        private final PrivateFile file;

        private final int maxTokens;

        /** The time at which each revoked token would have expired, in epoch milliseconds, by ID. */
        private final Map<String, Long> expiryById;

        RevokedTokens(@Nullable Path path, PoolClock clock, int maxTokens) {
            this.maxTokens = maxTokens;
            this.clock = clock;
            this.file = new PrivateFile(path);
            this.expiryById = file.read().map(RevokedTokens::read).orElseGet(HashMap::new);
        }

        private static Map<String, Long> read(byte[] bytes) {
            try {
                return JSON.readValue(bytes, new TypeReference<HashMap<String, Long>>() {});
            } catch (IOException e) {
                throw new PoolException(
                        "the list of revoked tokens is damaged: restore it, or delete it together with the"
                                + " token key, which invalidates all existing tokens",
                        e);
            }
        }

        /** Imports the revocation list that a pool on another host has published. */
        synchronized void importAll(Map<String, Long> published) {
            expiryById.putAll(published);
        }

        synchronized Map<String, Long> published() {
            return Map.copyOf(expiryById);
        }

        synchronized boolean contains(String id) {
            return expiryById.containsKey(id);
        }

        /**
         * Adds a token ID and saves the list.
         *
         * @param untilMillis the time after which no token with that ID can be valid
         * @throws PoolException if the list is full or cannot be saved
         */
        synchronized void add(String id, long untilMillis) {
            long now = clock.epochMillis();
            expiryById.values().removeIf(until -> until < now);
            if (expiryById.size() >= maxTokens && !expiryById.containsKey(id)) {
                throw new PoolException(
                        maxTokens
                                + " tokens are revoked, which is the limit: delete the token key and restart, which invalidates all existing tokens");
            }
            Long previous = expiryById.put(id, untilMillis);
            try {
                file.write(JSON.writeValueAsBytes(expiryById));
            } catch (IOException | PoolException e) {
                if (previous == null) {
                    expiryById.remove(id);
                }
                throw new PoolException("the list of revoked tokens cannot be written", e);
            }
        }
    }
}

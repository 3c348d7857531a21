package io.otedama.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.otedama.error.PoolException;
import io.otedama.gateway.auth.Tokens.RevokedTokens;
import io.otedama.testkit.VirtualClock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.Date;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("JavaUtilDate") // The JWT library represents times as Date.
class TokensTest {
    private static final String ISSUER = "otedama:pool";
    private static final String AUDIENCE = "otedama-gateway:pool";

    @TempDir
    Path directory;

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private Tokens tokens;
    private ECKey key;

    @BeforeEach
    void open() throws Exception {
        tokens = openTokens();
        key = ECKey.parse(Files.readString(directory.resolve("gateway-token-key.json")));
    }

    private JWTClaimsSet.Builder claims() {
        return new JWTClaimsSet.Builder()
                .jwtID("an id")
                .issuer(ISSUER)
                .audience(AUDIENCE)
                .expirationTime(secondsFromNow(60))
                .claim("scope", "read admin:write");
    }

    private Date secondsFromNow(long seconds) {
        return new Date(clock.epochMillis() + seconds * 1_000);
    }

    private String sign(JWTClaimsSet claims) throws Exception {
        return sign(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()), claims, new ECDSASigner(key));
    }

    private static String sign(JWSHeader.Builder header, JWTClaimsSet claims, JWSSigner signer) throws Exception {
        SignedJWT token = new SignedJWT(header.build(), claims);
        token.sign(signer);
        return token.serialize();
    }

    private void assertRejected(String token, String expectedMessage) {
        assertThatThrownBy(() -> tokens.verify(token))
                .isInstanceOf(InvalidCredentialException.class)
                .hasMessageContaining(expectedMessage);
    }

    @Test
    void tokenIsValidAndSurvivesARestart() {
        String text = tokens.issue(Set.of(Scope.MINER), "alice", Duration.ofMinutes(5), "")
                .token();
        for (Tokens each : new Tokens[] {tokens, openTokens()}) {
            Caller caller = each.verify(text);
            assertThat(caller.owns("alice")).isTrue();
            assertThat(caller.scopes()).containsExactly(Scope.MINER);
        }
    }

    @Test
    void acceptsExternallyBuiltTokenSignedWithThePoolKey() throws Exception {
        assertThat(tokens.verify(sign(claims().build())).scopes())
                .containsExactlyInAnyOrder(Scope.READ, Scope.ADMIN_WRITE);
    }

    @Test
    void rejectsUnsignedToken() {
        assertRejected(new PlainJWT(claims().build()).serialize(), "cannot be read");
        String signed = tokens.issue(Set.of(Scope.READ), null, Duration.ofMinutes(1), "")
                .token();
        String none = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString("{\"alg\":\"none\"}".getBytes(StandardCharsets.UTF_8));
        String[] parts = signed.split("\\.", -1);
        assertRejected(none + "." + parts[1] + ".", "");
        assertRejected(none + "." + parts[1] + "." + parts[2], "");
        assertRejected(parts[0] + "." + parts[1] + ".", "");
    }

    @Test
    void rejectsHmacTokenSignedWithThePublicKey() throws Exception {
        byte[] publicJwk = key.toPublicJWK().toJSONString().getBytes(StandardCharsets.UTF_8);
        byte[] encoded = key.toECPublicKey().getEncoded();
        for (byte[] secret : new byte[][] {publicJwk, encoded}) {
            assertRejected(
                    sign(new JWSHeader.Builder(JWSAlgorithm.HS256), claims().build(), new MACSigner(secret)),
                    "not signed by this pool");
        }
    }

    @Test
    void rejectsTokenSignedWithAKeyEmbeddedInItsHeader() throws Exception {
        ECKey other = new ECKeyGenerator(Curve.P_256).generate();
        assertRejected(
                sign(
                        new JWSHeader.Builder(JWSAlgorithm.ES256)
                                .keyID(key.getKeyID())
                                .jwk(other.toPublicJWK()),
                        claims().build(),
                        new ECDSASigner(other)),
                "not signed by this pool");
    }

    @Test
    void rejectsTamperedToken() {
        String text = tokens.issue(Set.of(Scope.READ), null, Duration.ofMinutes(1), "")
                .token();
        String[] parts = text.split("\\.", -1);
        String payload = new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8);
        String escalated = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(payload.replace("read", "admin:write").getBytes(StandardCharsets.UTF_8));
        assertRejected(parts[0] + "." + escalated + "." + parts[2], "not signed by this pool");
        assertRejected("eyJ" + "A".repeat(Tokens.MAX_CHARS), "too long");
        assertRejected("", "cannot be read");
        assertRejected("a.b.c", "cannot be read");
    }

    @Test
    void rejectsWrongIssuerOrAudience() throws Exception {
        assertRejected(sign(claims().audience("otedama-gateway:other").build()), "issuer or audience");
        assertRejected(sign(claims().audience((String) null).build()), "issuer or audience");
        assertRejected(sign(claims().issuer("otedama:other").build()), "issuer or audience");
    }

    @Test
    void enforcesExpiryAndAllowsOneMinuteOfClockSkewAtStart() throws Exception {
        assertRejected(sign(claims().expirationTime(null).build()), "expired");
        assertThat(tokens.verify(sign(claims().expirationTime(secondsFromNow(1)).build()))
                        .id())
                .isEqualTo("an id");
        assertRejected(sign(claims().expirationTime(secondsFromNow(0)).build()), "expired");
        assertThat(tokens.verify(sign(claims().notBeforeTime(secondsFromNow(60)).build()))
                        .id())
                .isEqualTo("an id");
        assertRejected(sign(claims().notBeforeTime(secondsFromNow(61)).build()), "not valid yet");
        assertRejected(sign(claims().issueTime(secondsFromNow(61)).build()), "not valid yet");
    }

    @Test
    void aRevokedTokenStaysRevokedUntilItWouldHaveExpired() throws Exception {
        Tokens.IssuedToken created = tokens.issue(Set.of(Scope.READ), null, Duration.ofDays(1), "");
        tokens.revoke(created.id());
        assertRejected(created.token(), "revoked");
        Tokens again = openTokens();
        assertThatThrownBy(() -> again.verify(created.token())).isInstanceOf(InvalidCredentialException.class);
        assertRejected(sign(claims().jwtID(null).build()), "revoked");
        clock.advance(Tokens.MAX_LIFETIME.plus(Duration.ofMinutes(2)));
        again.revoke("another");
        assertThat(Files.readString(directory.resolve("gateway-revoked.json")))
                .contains("another")
                .doesNotContain(created.id());
    }

    /** Versions that kept no token list issued tokens without a {@code maker} claim. */
    @Test
    void legacyTokenIsValidUntilRevoked() throws Exception {
        String older = sign(claims().expirationTime(secondsFromNow(3_600)).build());
        tokens.verify(older);
        assertThat(tokens.list()).extracting(ApiKey::id).containsExactly("an id");
        tokens.revoke("an id");
        assertRejected(older, "revoked");
        assertRejected(
                sign(claims().jwtID("x").claim("maker", "a key that has ended").build()),
                "that created it was deleted");
        Tokens again = openTokens();
        assertThatThrownBy(() -> again.verify(older)).isInstanceOf(InvalidCredentialException.class);
    }

    @Test
    void tokenCountIsLimitedAndExcludesExpiredTokens() {
        CredentialStore store = new CredentialStore(null, clock);
        ApiKey shortLived =
                new ApiKey("1", "", Set.of(Scope.READ), null, 0, clock.epochMillis() + 1_000, null, "maker");
        store.add(new CredentialStore.Entry(shortLived, null), 1);
        ApiKey next = new ApiKey("2", "", Set.of(Scope.READ), null, 0, clock.epochMillis() + 90_000, null, "maker");
        assertThatThrownBy(() -> store.add(new CredentialStore.Entry(next, null), 1))
                .isInstanceOf(PoolException.class)
                .hasMessageContaining("1 tokens");
        clock.advance(Duration.ofSeconds(1));
        store.add(new CredentialStore.Entry(next, null), 1);
        assertThat(store.list(true)).containsExactly(next);
    }

    @Test
    void theListOfRevokedTokensHasALimit() {
        RevokedTokens revokedTokens = new RevokedTokens(null, clock, 2);
        revokedTokens.add("1", clock.epochMillis() + 1_000);
        revokedTokens.add("2", clock.epochMillis() + 5_000);
        revokedTokens.add("2", clock.epochMillis() + 5_000);
        assertThatThrownBy(() -> revokedTokens.add("3", clock.epochMillis() + 5_000))
                .isInstanceOf(PoolException.class);
        assertThat(revokedTokens.contains("3")).isFalse();
        clock.advance(Duration.ofSeconds(2));
        revokedTokens.add("3", clock.epochMillis() + 5_000);
        assertThat(revokedTokens.published()).hasSize(2);
    }

    private Tokens openTokens() {
        return Tokens.open(
                new CredentialStore(Authenticator.keyFile(directory), clock), directory, clock, ISSUER, AUDIENCE);
    }

    @Test
    void rejectsZeroOrExcessiveTokenLifetime() {
        assertThatThrownBy(() -> tokens.issue(Set.of(), null, Tokens.MAX_LIFETIME.plusSeconds(1), ""))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> tokens.issue(Set.of(), null, Duration.ZERO, ""))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void rule32_signingKeyIsOwnerOnlyAndNeverDisclosed() throws Exception {
        assertThat(PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(directory.resolve("gateway-token-key.json"))))
                .isEqualTo("rw-------");
        String secret = key.getD().toString();
        Tokens.IssuedToken created = tokens.issue(Set.of(Scope.READ), null, Duration.ofMinutes(1), "");
        assertThat(tokens.toString() + created).doesNotContain(secret).doesNotContain(created.token());
        Files.writeString(directory.resolve("gateway-token-key.json"), "{\"kty\":\"EC\",\"d\":\"" + secret + "\"}");
        assertThatThrownBy(() -> openTokens())
                .isInstanceOf(PoolException.class)
                .satisfies(e -> assertThat(String.valueOf(e.getMessage()) + e.getCause())
                        .doesNotContain(secret));
    }
}

package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.HttpLimits;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls every operation with every kind of credential, on a gateway with no public access. */
@Tag(Tags.SLOW)
class AccessTableTest {
    private static final HttpLimits LIMITS =
            GatewayRig.LIMITS.withTimeouts(Duration.ofMinutes(10), Duration.ofMinutes(10));

    /** The name field, which keys have and tokens do not. */
    private static final String NAME = ",\"name\":\"x\"";

    @TempDir
    static Path directory;

    private static final VirtualClock CLOCK = new VirtualClock(1_700_000_000);
    private static GatewayRig rig;
    private static final Map<String, String> VALID_CREDENTIALS = new LinkedHashMap<>();
    private static final Map<String, String> INVALID_CREDENTIALS = new LinkedHashMap<>();

    @BeforeAll
    static void open() {
        rig = GatewayRig.open(builder ->
                builder.access(PublicAccess.NONE).clock(CLOCK).limits(LIMITS).dataDirectory(directory));
        String expiredKey = key("read", "admin:read", "admin:write");
        String expiredToken = token(1, "read", "admin:read", "admin:write");
        CLOCK.advance(Duration.ofMinutes(3));
        for (String scope : new String[] {"read", "admin:read", "admin:write", "accounts:write", "miner"}) {
            VALID_CREDENTIALS.put(scope, key(scope));
            VALID_CREDENTIALS.put(scope + " token", token(600, scope));
        }
        INVALID_CREDENTIALS.put("an expired key", expiredKey);
        INVALID_CREDENTIALS.put("an expired token", expiredToken);
        String key = key("read", "admin:read", "admin:write");
        INVALID_CREDENTIALS.put("a tampered key", tampered(key));
        String token = token(600, "read", "admin:read", "admin:write");
        INVALID_CREDENTIALS.put("a tampered token", tampered(token));
        INVALID_CREDENTIALS.put("a token without its signature", token.substring(0, token.lastIndexOf('.') + 1));
        INVALID_CREDENTIALS.put("a revoked token", revokedToken());
        INVALID_CREDENTIALS.put("a deleted key", deletedKey());
        INVALID_CREDENTIALS.put("an unknown watcher secret", "otw_nonsense");
        INVALID_CREDENTIALS.put("nonsense", "nonsense");
    }

    @AfterAll
    static void close() {
        rig.close();
    }

    private static String body(String rest, String... scopes) {
        return "{\"subject\":\"" + RigPool.ALICE + "\",\"scopes\":[\"" + String.join("\",\"", scopes) + "\"]" + rest
                + "}";
    }

    private static String key(String... scopes) {
        String expires = NAME + ",\"expiresAt\":" + (CLOCK.epochMillis() + 60_000);
        return createCredential("keys", body(expires, scopes), "key");
    }

    private static String token(int seconds, String... scopes) {
        return createCredential("tokens", body(",\"seconds\":" + seconds, scopes), "token");
    }

    private static String createCredential(String collection, String body, String field) {
        HttpResponse<String> response = rig.admin("POST", "/api/v1/admin/" + collection, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        return GatewayRig.json(response).get(field).textValue();
    }

    /** Changes one character inside the signature, because its last characters may encode only padding bits. */
    private static String tampered(String credential) {
        int place = credential.length() - 20;
        char other = credential.charAt(place) == 'A' ? 'B' : 'A';
        return credential.substring(0, place) + other + credential.substring(place + 1);
    }

    private static String revokedToken() {
        HttpResponse<String> response =
                rig.admin("POST", "/api/v1/admin/tokens", body(",\"seconds\":600", "read", "admin:write"));
        String id = GatewayRig.json(response).get("id").textValue();
        assertThat(rig.admin("DELETE", "/api/v1/admin/tokens/" + id, null).statusCode())
                .isEqualTo(204);
        return GatewayRig.json(response).get("token").textValue();
    }

    private static String deletedKey() {
        HttpResponse<String> response = rig.admin("POST", "/api/v1/admin/keys", body(NAME, "read", "admin:write"));
        String id = GatewayRig.json(response).get("id").textValue();
        assertThat(rig.admin("DELETE", "/api/v1/admin/keys/" + id, null).statusCode())
                .isEqualTo(204);
        return GatewayRig.json(response).get("key").textValue();
    }

    private static HttpResponse<String> request(ApiRoute route, @Nullable String credential, String account) {
        String path = route.path()
                .replace("{hash}", rig.pool.mature.toString())
                .replace("{account}", account)
                .replace("{name}", account + ".rig")
                .replaceAll("\\{[a-z]+}", "nobody");
        return rig.send(route.method(), path, credential, route.takesBody() ? "{}" : null);
    }

    @Test
    void protectedRoutesRejectMissingAndInvalidCredentials() {
        for (ApiRoute route : rig.gateway.routes()) {
            int open = route.permission() == Permission.OPEN ? 200 : 401;
            assertThat(request(route, null, RigPool.ALICE).statusCode())
                    .as("no credential: " + route.path())
                    .isEqualTo(open);
            INVALID_CREDENTIALS.forEach((what, credential) -> {
                HttpResponse<String> response = request(route, credential, RigPool.ALICE);
                assertThat(response.statusCode())
                        .as("%s: %s %s %s", what, route.method(), route.path(), response.body())
                        .isEqualTo(open);
                assertThat(response.body()).doesNotContain(credential);
            });
        }
    }

    @Test
    void eachScopeGrantsOnlyItsOwnRoutes() {
        for (ApiRoute route : rig.gateway.routes()) {
            VALID_CREDENTIALS.forEach((what, credential) -> {
                String scope = what.replace(" token", "");
                boolean granted = grants(route.permission(), scope);
                int status = request(route, credential, RigPool.ALICE).statusCode();
                String as = what + ": " + route.method() + " " + route.path() + " answers " + status;
                if (granted) {
                    assertThat(status).as(as).isNotIn(401, 403);
                } else {
                    assertThat(status).as(as).isEqualTo(403);
                }
            });
        }
    }

    private static boolean grants(Permission permission, String scope) {
        return switch (permission) {
            case OPEN -> true;
            case POOL, POOL_OR_LINK, ACCOUNT, ACCOUNT_OF_WHAT_IS_FOUND -> scope.equals("read") || scope.equals("miner");
            case MINERS -> scope.equals("read");
            case OWNER -> false;
            case OWN_ACCOUNT -> scope.equals("miner");
            case ACCOUNTS_READ -> scope.startsWith("admin:") || scope.equals("accounts:write");
            case ACCOUNTS_WRITE -> scope.equals("admin:write") || scope.equals("accounts:write");
            case ADMIN_READ -> scope.equals("admin:read");
            case ADMIN_WRITE -> scope.equals("admin:write");
        };
    }

    @Test
    void minerCredentialGrantsAccessToItsOwnAccountOnly() {
        String miner = VALID_CREDENTIALS.get("miner");
        for (ApiRoute route : rig.gateway.routes()) {
            if (route.permission() == Permission.ACCOUNT || route.permission() == Permission.ACCOUNT_OF_WHAT_IS_FOUND) {
                assertThat(request(route, miner, RigPool.BOB).statusCode())
                        .as(route.path())
                        .isEqualTo(403);
            }
        }
        assertThat(rig.getAs(miner, "/api/v1/hashrate?account=" + RigPool.BOB).statusCode())
                .isEqualTo(403);
        assertThat(rig.getAs(miner, "/api/v1/hashrate?account=" + RigPool.ALICE).statusCode())
                .isEqualTo(200);
        assertThat(rig.getAs(miner, "/api/v1/workers/" + GatewayRig.encode(RigPool.HOSTILE_RIG))
                        .statusCode())
                .isEqualTo(403);
    }
}

package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import io.otedama.gateway.auth.FailureThrottle;
import io.otedama.gateway.http.HttpLimits;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import java.net.http.HttpResponse;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests the throttling of credential guessing, and that credentials do not leak. */
class CredentialSecurityTest {
    /** Behind a reverse proxy, all requests come from the proxy's address, including the operator's. */
    @Test
    @Tag(Tags.SLOW)
    void throttlesGuessingButNeverAValidCredential() {
        // The clock is frozen so that no failure expires during the test.
        VirtualClock clock = new VirtualClock(1_700_000_000);
        HttpLimits limits = HttpLimits.DEFAULT.withRate(1, 2 * FailureThrottle.MAX_FAILURES);
        try (GatewayRig rig =
                GatewayRig.open(builder -> builder.clock(clock).limits(limits).access(PublicAccess.NONE))) {
            String body = "{\"scopes\":[\"read\"],\"seconds\":60}";
            String token = GatewayRig.json(rig.admin("POST", "/api/v1/admin/tokens", body))
                    .get("token")
                    .textValue();
            for (int i = 0; i < FailureThrottle.MAX_FAILURES; i++) {
                assertThat(rig.getAs("otk_000000000000_guess" + i, "/api/v1/pool")
                                .statusCode())
                        .isEqualTo(401);
            }
            HttpResponse<String> response = rig.getAs("otk_000000000000_guess", "/api/v1/pool");
            assertThat(response.statusCode()).isEqualTo(429);
            assertThat(response.headers().firstValue("Retry-After")).contains("30");
            assertThat(rig.getAs(rig.adminKey + "x", "/api/v1/pool").statusCode())
                    .isEqualTo(429);
            // More requests than the anonymous rate limit allows.
            for (int i = 0; i < 2 * FailureThrottle.MAX_FAILURES; i++) {
                assertThat(rig.getAs(rig.adminKey, "/api/v1/pool").statusCode()).isEqualTo(200);
                assertThat(rig.getAs(token, "/api/v1/pool").statusCode()).isEqualTo(200);
            }
            assertThat(rig.get("/api/v1/pool").statusCode()).isEqualTo(429);
            assertThat(rig.getAs(rig.adminKey + "x", "/api/v1/pool").statusCode())
                    .isEqualTo(429);
        }
    }

    @Test
    void clientsBehindATrustedProxyAreRateLimitedIndividually() {
        VirtualClock clock = new VirtualClock(1_700_000_000);
        HttpLimits limits = HttpLimits.DEFAULT.withRate(1, 2);
        String[] first = {"X-Forwarded-For", "203.0.113.1, 198.51.100.7"};
        String[] second = {"X-Forwarded-For", "203.0.113.1, 198.51.100.8:4711, 127.0.0.1"};
        for (List<String> proxies : List.of(List.of("127.0.0.0/8"), List.<String>of())) {
            try (GatewayRig rig = GatewayRig.open(
                    builder -> builder.clock(clock).limits(limits).proxies(proxies))) {
                assertThat(rig.get("/api/v1/pool", first).statusCode()).isEqualTo(200);
                assertThat(rig.get("/api/v1/backups", first).statusCode()).isEqualTo(200);
                assertThat(rig.get("/api/v1/pool", first).statusCode()).isEqualTo(429);
                assertThat(rig.get("/api/v1/pool", second).statusCode())
                        .as("nobody else's word counts")
                        .isEqualTo(proxies.isEmpty() ? 429 : 200);
            }
        }
    }

    @Test
    void rule32_credentialsAppearOnlyInTheResponseThatCreatesThem() {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        Level before = root.getLevel();
        root.addAppender(log);
        root.setLevel(Level.DEBUG);
        try (GatewayRig rig = GatewayRig.open(PublicAccess.MINERS)) {
            String secret = rig.adminKey.substring(17);
            String keys = "/api/v1/admin/keys";
            HttpResponse<String> created = rig.admin("POST", keys, "{\"name\":\"x\",\"scopes\":[\"read\"]}");
            String second = GatewayRig.json(created).get("key").textValue().substring(17);
            String responses = rig.admin("GET", keys, null).body()
                    + rig.admin("POST", keys, "{\"name\":\"" + rig.adminKey + "\",\"scopes\":1}")
                            .body()
                    + rig.admin("POST", keys, "{\"name\":" + rig.adminKey).body()
                    + rig.getAs(rig.adminKey + "x", "/api/v1/pool").body()
                    + rig.get("/api/v1/pool", "Authorization", "Basic " + rig.adminKey)
                            .body();
            assertThat(responses).doesNotContain(secret).doesNotContain(second);
            List<ILoggingEvent> lines;
            synchronized (log) { // Other threads are still appending to the log.
                lines = List.copyOf(log.list);
            }
            String logged =
                    lines.stream().map(ILoggingEvent::getFormattedMessage).reduce("", String::concat);
            assertThat(logged)
                    .contains("POST /api/v1/admin/keys")
                    .doesNotContain(secret)
                    .doesNotContain(second);
            assertThat(rig.gateway.toString()).doesNotContain(secret);
        } finally {
            root.setLevel(before);
            root.detachAppender(log);
        }
    }

    @Test
    void crossOriginRequestsCannotChangeState() {
        try (GatewayRig rig = GatewayRig.open(builder -> builder.origins(List.of("https://stats.example.org")))) {
            String drain = "/api/v1/admin/drain";
            assertThat(rig.send("POST", drain, rig.adminKey, null, "Origin", "https://evil.example")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(rig.send("POST", drain, rig.adminKey, null, "Sec-Fetch-Site", "cross-site")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(rig.source.control.drained).isFalse();
            assertThat(rig.send("POST", drain, rig.adminKey, null, "Origin", "http://127.0.0.1:" + rig.port())
                            .statusCode())
                    .isEqualTo(202);
            assertThat(rig.send("POST", drain, rig.adminKey, null, "Origin", "https://stats.example.org")
                            .statusCode())
                    .isEqualTo(202);
            HttpResponse<String> read = rig.get("/api/v1/pool", "Origin", "https://stats.example.org");
            assertThat(read.headers().firstValue("Access-Control-Allow-Origin")).contains("https://stats.example.org");
            assertThat(rig.get("/api/v1/pool", "Origin", "https://evil.example")
                            .headers()
                            .firstValue("Access-Control-Allow-Origin"))
                    .isEmpty();
        }
    }

    @Test
    void everyResponseHasSecurityHeaders() {
        try (GatewayRig rig = GatewayRig.open(PublicAccess.MINERS)) {
            for (String path : new String[] {"/", "/api/v1/pool", "/api/v1/nothing", "/assets/uplot.min.js"}) {
                HttpResponse<String> response = rig.get(path);
                assertThat(response.headers()
                                .firstValue("Content-Security-Policy")
                                .orElse(""))
                        .as(path)
                        .contains("default-src 'self'", "frame-ancestors 'none'")
                        .doesNotContain("unsafe");
                assertThat(response.headers().firstValue("X-Content-Type-Options"))
                        .contains("nosniff");
                assertThat(response.headers().firstValue("X-Frame-Options")).contains("DENY");
                assertThat(response.headers().firstValue("Referrer-Policy")).contains("no-referrer");
                assertThat(response.headers().firstValue("Access-Control-Allow-Origin"))
                        .isEmpty();
            }
            assertThat(rig.admin("GET", "/api/v1/admin/keys", null).headers().firstValue("Cache-Control"))
                    .contains("no-store");
            assertThat(rig.admin("GET", "/api/v1/pool", null).headers().firstValue("Cache-Control"))
                    .contains("private, no-cache");
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void publicRoutesHidePrivateMinersAndAlarms() {
        try (GatewayRig rig = GatewayRig.open(PublicAccess.POOL)) {
            rig.source.publish(new PoolEvent.BlockFound(1, 9, Hash256.ZERO, RigPool.ALICE_RIG, 50));
            String admin = rig.admin("GET", "/api/v1/events?limit=500", null).body();
            Awaitility.await()
                    .until(() -> rig.admin("GET", "/api/v1/events?limit=500", null)
                            .body()
                            .contains("BLOCK_WITHHOLDING"));
            assertThat(admin).contains(RigPool.ALICE_RIG);
            for (String path :
                    new String[] {"events?limit=500", "blocks", "blocks/" + rig.pool.mature, "pool", "payments"}) {
                HttpResponse<String> response = rig.get("/api/v1/" + path);
                assertThat(response.statusCode()).isEqualTo(200);
                assertThat(response.body())
                        .as(path)
                        .doesNotContain(RigPool.ALICE)
                        .doesNotContain("BLOCK_WITHHOLDING");
            }
        }
    }
}

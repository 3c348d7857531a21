package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Deleting or revoking a credential also invalidates the credentials that it created. */
class CredentialOriginTest {
    private static final String KEYS = "/api/v1/admin/keys";
    private static final String TOKENS = "/api/v1/admin/tokens";
    private static final String ALL = "\"scopes\":[\"read\",\"admin:read\",\"admin:write\"]";

    @TempDir
    Path directory;

    private record Credential(String id, String text) {}

    private GatewayRig open() {
        return GatewayRig.open(builder -> builder.access(PublicAccess.NONE).dataDirectory(directory));
    }

    private static Credential key(GatewayRig rig, String creator, String extraFields) {
        return parseCredential(rig.send("POST", KEYS, creator, "{\"name\":\"x\"," + ALL + extraFields + "}"), "key");
    }

    private static Credential token(GatewayRig rig, String creator, int seconds) {
        return parseCredential(rig.send("POST", TOKENS, creator, "{\"seconds\":" + seconds + "," + ALL + "}"), "token");
    }

    private static Credential parseCredential(HttpResponse<String> response, String field) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        JsonNode json = GatewayRig.json(response);
        return new Credential(json.get("id").textValue(), json.get(field).textValue());
    }

    private static int status(GatewayRig rig, String credential) {
        return rig.getAs(credential, "/api/v1/admin/payout").statusCode();
    }

    private static String creatorOf(GatewayRig rig, String list, Credential credential) {
        for (JsonNode item : GatewayRig.json(rig.admin("GET", list, null)).get("items")) {
            if (item.get("id").textValue().equals(credential.id)) {
                return item.get("maker").asText();
            }
        }
        return "not listed";
    }

    @Test
    void keysAndTokensListTheirCreatorAndAreDeletedWithIt() {
        try (GatewayRig rig = open()) {
            Credential leaked = key(rig, rig.adminKey, "");
            Credential token = token(rig, leaked.text, 3_600);
            Credential child = key(rig, leaked.text, "");
            Credential grandchild = token(rig, child.text, 3_600);
            long soon = System.currentTimeMillis() + 600_000;
            Credential keyOfToken = key(rig, token.text, ",\"expiresAt\":" + soon);
            Credential other = token(rig, rig.adminKey, 3_600);
            assertThat(creatorOf(rig, TOKENS, token)).isEqualTo(leaked.id);
            assertThat(creatorOf(rig, KEYS, child)).isEqualTo(leaked.id);
            assertThat(creatorOf(rig, TOKENS, grandchild)).isEqualTo(child.id);
            assertThat(creatorOf(rig, KEYS, keyOfToken)).isEqualTo(token.id);
            List<Credential> all = List.of(leaked, token, child, grandchild, keyOfToken);
            all.forEach(each -> assertThat(status(rig, each.text)).isEqualTo(200));

            delete(rig, KEYS, leaked);

            all.forEach(each -> assertThat(status(rig, each.text)).isEqualTo(401));
            assertThat(status(rig, other.text)).isEqualTo(200);
            assertThat(creatorOf(rig, TOKENS, token)).isEqualTo("not listed");
        }
    }

    private static void delete(GatewayRig rig, String list, Credential credential) {
        assertThat(rig.admin("DELETE", list + "/" + credential.id, null).statusCode())
                .isEqualTo(204);
    }

    @Test
    void logsWhichCredentialMadeEachChange() {
        Logger log = (Logger) LoggerFactory.getLogger("io.otedama.gateway");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.addAppender(lines);
        Level before = log.getLevel();
        log.setLevel(Level.INFO);
        try (GatewayRig rig = open()) {
            Credential key = key(rig, rig.adminKey, "");
            Credential token = token(rig, key.text, 3_600);
            delete(rig, KEYS, key);
            rig.admin("POST", "/api/v1/admin/bans", "{\"network\":\"203.0.113.1\",\"seconds\":60}");
            List<String> messages = new ArrayList<>();
            synchronized (lines) {
                lines.list.forEach(line -> messages.add(line.getFormattedMessage()));
            }
            assertThat(messages)
                    .anyMatch(line -> line.endsWith("by key or token " + key.id + ": made token " + token.id))
                    .anyMatch(line -> line.startsWith("DELETE " + KEYS + "/" + key.id + " by key or token ")
                            && line.endsWith(": also deleted: " + token.id))
                    .anyMatch(line -> line.startsWith("POST /api/v1/admin/bans {\"network\":\"203.0.113.1\""));
        } finally {
            log.setLevel(before);
            log.detachAppender(lines);
        }
    }

    @Test
    void revokingATokenRevokesTheTokensItCreated() {
        try (GatewayRig rig = open()) {
            Credential token = token(rig, rig.adminKey, 3_600);
            Credential next = token(rig, token.text, 60);
            assertThat(rig.admin("DELETE", TOKENS + "/" + token.id, null).statusCode())
                    .isEqualTo(204);
            assertThat(status(rig, next.text)).isEqualTo(401);
        }
    }

    /** The manual recommends this procedure when the first key has ended up in a log. */
    @Test
    void firstKeyCanBeReplacedByAKeyThatItCreated() {
        try (GatewayRig rig = open()) {
            Credential own = key(rig, rig.adminKey, "");
            Credential strangers = key(rig, rig.adminKey, "");
            Credential kept = token(rig, own.text, 60);
            String first = rig.adminKey.substring(4, 16);

            HttpResponse<String> byItself = rig.admin("DELETE", KEYS + "/" + first, null);
            assertThat(byItself.statusCode()).isEqualTo(409);
            assertThat(byItself.body()).contains("no admin key would remain");
            assertThat(status(rig, rig.adminKey)).isEqualTo(200);

            assertThat(rig.send("DELETE", KEYS + "/" + first, own.text, null).statusCode())
                    .isEqualTo(204);
            assertThat(status(rig, rig.adminKey)).isEqualTo(401);
            assertThat(status(rig, strangers.text)).isEqualTo(401);
            assertThat(status(rig, own.text)).isEqualTo(200);
            assertThat(status(rig, kept.text)).isEqualTo(200);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void deletingTheKeyFileInvalidatesAllDerivedCredentials() throws IOException {
        Credential token;
        String first;
        try (GatewayRig rig = open()) {
            first = rig.adminKey;
            token = token(rig, first, 3_600);
        }
        Files.delete(directory.resolve("gateway-keys.json"));
        try (GatewayRig rig = open()) {
            assertThat(rig.adminKey).isNotEqualTo(first);
            assertThat(status(rig, first)).isEqualTo(401);
            assertThat(status(rig, token.text)).isEqualTo(401);
            Credential next = token(rig, rig.adminKey, 3_600);

            // The operator forgets to stop the pool before deleting the file.
            Files.delete(directory.resolve("gateway-keys.json"));
            Awaitility.await().until(() -> status(rig, next.text) == 401);
            assertThat(status(rig, rig.adminKey)).isEqualTo(401);
        }
        assertThat(directory.resolve("gateway-keys.json")).doesNotExist();
    }

    @Test
    void deletionCascadesWithoutADataDirectory() {
        try (GatewayRig rig = GatewayRig.open(UnaryOperator.identity())) {
            Credential leaked = key(rig, rig.adminKey, "");
            Credential token = token(rig, leaked.text, 60);
            assertThat(rig.admin("DELETE", KEYS + "/" + leaked.id, null).statusCode())
                    .isEqualTo(204);
            assertThat(status(rig, token.text)).isEqualTo(401);
        }
    }
}

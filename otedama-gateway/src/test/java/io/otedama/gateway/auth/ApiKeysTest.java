package io.otedama.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.PoolException;
import io.otedama.testkit.VirtualClock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiKeysTest {
    private static final Set<Scope> READ = Set.of(Scope.READ);

    @TempDir
    Path directory;

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private Path file;
    private ApiKeys keys;

    @BeforeEach
    void open() {
        file = directory.resolve("keys.json");
        keys = loadFromFile();
    }

    private ApiKeys loadFromFile() {
        return new ApiKeys(new CredentialStore(file, clock), clock, ApiKeys.MAX_KEYS);
    }

    @Test
    void keyIsValidAndSurvivesARestart() {
        ApiKeys.CreatedKey created = keys.create("stats", Set.of(Scope.MINER), "alice", null, null);
        assertThat(created.key()).matches("otk_[0-9a-f]{12}_[A-Za-z0-9_-]{43}");
        for (ApiKeys each : new ApiKeys[] {keys, loadFromFile()}) {
            Caller caller = each.verify(created.key());
            assertThat(caller.owns("alice")).isTrue();
            assertThat(caller.owns("bob")).isFalse();
            assertThat(caller.has(Scope.READ)).isFalse();
        }
    }

    @Test
    void rejectsAnythingButTheExactKey() {
        String text = keys.create("stats", READ, null, null, null).key();
        String other = keys.create("other", READ, null, null, null).key();
        String crossed = text.substring(0, 17) + other.substring(17);
        char last = text.charAt(text.length() - 1);
        for (String wrong : new String[] {
            text.substring(0, text.length() - 1) + (last == 'A' ? 'B' : 'A'),
            text.substring(0, text.length() - 1),
            text + "A",
            crossed,
            "otk_",
            "otk__",
            "otk_000000000000_" + text.substring(17)
        }) {
            assertThatThrownBy(() -> keys.verify(wrong))
                    .as(wrong)
                    .isInstanceOf(InvalidCredentialException.class)
                    .hasMessage("Unknown API key");
        }
    }

    @Test
    void rule32_keyFileHoldsOnlyHashesAndIsOwnerOnly() throws Exception {
        ApiKeys.CreatedKey created = keys.create("stats", READ, null, null, null);
        String secret = created.key().substring(17);
        assertThat(Files.readString(file)).contains("stats").doesNotContain(secret);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(created.toString()).doesNotContain(secret);
        assertThat(keys.list().toString()).doesNotContain(secret);
        assertThat(directory.toFile().list()).containsExactly("keys.json");
    }

    @Test
    void keysExpireAndAreDeleted() {
        String shortLived = keys.create("brief", READ, null, clock.epochMillis() + 1_000, null)
                .key();
        ApiKeys.CreatedKey permanent = keys.create("lasting", READ, null, null, null);
        assertThat(keys.verify(shortLived).untilMillis()).isEqualTo(clock.epochMillis() + 1_000);
        clock.advance(Duration.ofSeconds(1));
        assertThatThrownBy(() -> keys.verify(shortLived)).isInstanceOf(InvalidCredentialException.class);
        assertThat(keys.delete(permanent.id(), "")).containsExactly(permanent.id());
        assertThat(keys.delete(permanent.id(), "")).isEmpty();
        assertThatThrownBy(() -> keys.verify(permanent.key())).isInstanceOf(InvalidCredentialException.class);
    }

    @Test
    void lastUseIsPersistedWithinAMinute() {
        String text = keys.create("stats", READ, null, null, null).key();
        clock.advance(Duration.ofSeconds(59));
        keys.verify(text);
        keys.saveLastUsed();
        assertThat(loadFromFile().list().get(0).lastUsedAt()).isNull();
        clock.advance(Duration.ofSeconds(1));
        keys.saveLastUsed();
        assertThat(loadFromFile().list().get(0).lastUsedAt()).isEqualTo(clock.epochMillis() - 1_000);
        keys.verify(text);
        keys.close();
        assertThat(loadFromFile().list().get(0).lastUsedAt()).isEqualTo(clock.epochMillis());
    }

    @Test
    void keyCountIsLimitedAndExcludesExpiredKeys() {
        ApiKeys limitedKeys = new ApiKeys(new CredentialStore(null, clock), clock, 2);
        limitedKeys.create("1", READ, null, clock.epochMillis() + 1_000, null);
        limitedKeys.create("2", READ, null, null, null);
        assertThatThrownBy(() -> limitedKeys.create("3", READ, null, null, null))
                .isInstanceOf(PoolException.class)
                .hasMessageContaining("2 keys");
        clock.advance(Duration.ofSeconds(1));
        limitedKeys.create("3", READ, null, null, null);
        assertThat(limitedKeys.list()).extracting(ApiKey::name).containsExactlyInAnyOrder("2", "3");
    }

    @Test
    void keyIsNotCreatedIfItCannotBeSaved() throws Exception {
        Files.createDirectory(directory.resolve("keys.json.part"));
        Files.createFile(directory.resolve("keys.json.part").resolve("in the way"));
        assertThatThrownBy(() -> keys.create("x", READ, null, null, null)).isInstanceOf(PoolException.class);
        assertThat(keys.list()).isEmpty();
    }

    @Test
    void corruptKeyFileIsReportedAndNotOverwritten() throws Exception {
        Files.writeString(file, "{\"format\":1,\"keys\":[{]}");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertThatThrownBy(() -> loadFromFile())
                .isInstanceOf(PoolException.class)
                .hasMessageContaining("damaged");
        assertThat(file).hasContent("{\"format\":1,\"keys\":[{]}");
    }

    @Test
    void rejectsKeyFileReadableByOtherUsers() throws Exception {
        keys.create("x", READ, null, null, null);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(() -> loadFromFile())
                .isInstanceOf(PoolException.class)
                .hasMessageContaining("chmod 600");
    }

    @Test
    void firstAdminKeyIsCreatedOnlyWhenNoneExists() {
        Authenticator first = new Authenticator(directory, clock, "pool");
        StringBuilder shown = new StringBuilder();
        first.ensureAdmin(shown::append);
        assertThat(first.verify(shown.toString()).has(Scope.ADMIN_WRITE)).isTrue();
        StringBuilder again = new StringBuilder();
        new Authenticator(directory, clock, "pool").ensureAdmin(again::append);
        assertThat(again).isEmpty();
    }
}

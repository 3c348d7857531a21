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
        keys = inFile();
    }

    private ApiKeys inFile() {
        return new ApiKeys(new CredentialStore(file, clock), clock, ApiKeys.MAX_KEYS);
    }

    @Test
    void aKeyIsGoodAndStaysSoOverARestart() {
        ApiKeys.CreatedKey made = keys.create("stats", Set.of(Scope.MINER), "alice", null, null);
        assertThat(made.key()).matches("otk_[0-9a-f]{12}_[A-Za-z0-9_-]{43}");
        for (ApiKeys each : new ApiKeys[] {keys, inFile()}) {
            Caller caller = each.verify(made.key());
            assertThat(caller.owns("alice")).isTrue();
            assertThat(caller.owns("bob")).isFalse();
            assertThat(caller.has(Scope.READ)).isFalse();
        }
    }

    @Test
    void whatIsNotExactlyTheKeyIsRefused() {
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
    void rule32_theDiskHoldsHashesOnlyAndOnlyItsOwnerReadsThem() throws Exception {
        ApiKeys.CreatedKey made = keys.create("stats", READ, null, null, null);
        String secret = made.key().substring(17);
        assertThat(Files.readString(file)).contains("stats").doesNotContain(secret);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(made.toString()).doesNotContain(secret);
        assertThat(keys.list().toString()).doesNotContain(secret);
        assertThat(directory.toFile().list()).containsExactly("keys.json");
    }

    @Test
    void keysExpireAndAreDeleted() {
        String brief = keys.create("brief", READ, null, clock.epochMillis() + 1_000, null)
                .key();
        ApiKeys.CreatedKey lasting = keys.create("lasting", READ, null, null, null);
        assertThat(keys.verify(brief).untilMillis()).isEqualTo(clock.epochMillis() + 1_000);
        clock.advance(Duration.ofSeconds(1));
        assertThatThrownBy(() -> keys.verify(brief)).isInstanceOf(InvalidCredentialException.class);
        assertThat(keys.delete(lasting.id(), "")).containsExactly(lasting.id());
        assertThat(keys.delete(lasting.id(), "")).isEmpty();
        assertThatThrownBy(() -> keys.verify(lasting.key())).isInstanceOf(InvalidCredentialException.class);
    }

    @Test
    void theLastUseIsKeptAMinuteLaterAtTheLatest() {
        String text = keys.create("stats", READ, null, null, null).key();
        clock.advance(Duration.ofSeconds(59));
        keys.verify(text);
        keys.saveLastUsed();
        assertThat(inFile().list().get(0).lastUsedAt()).isNull();
        clock.advance(Duration.ofSeconds(1));
        keys.saveLastUsed();
        assertThat(inFile().list().get(0).lastUsedAt()).isEqualTo(clock.epochMillis() - 1_000);
        keys.verify(text);
        keys.close();
        assertThat(inFile().list().get(0).lastUsedAt()).isEqualTo(clock.epochMillis());
    }

    @Test
    void thereIsALimitAndTheExpiredDoNotCount() {
        ApiKeys few = new ApiKeys(new CredentialStore(null, clock), clock, 2);
        few.create("1", READ, null, clock.epochMillis() + 1_000, null);
        few.create("2", READ, null, null, null);
        assertThatThrownBy(() -> few.create("3", READ, null, null, null))
                .isInstanceOf(PoolException.class)
                .hasMessageContaining("2 keys");
        clock.advance(Duration.ofSeconds(1));
        few.create("3", READ, null, null, null);
        assertThat(few.list()).extracting(ApiKey::name).containsExactlyInAnyOrder("2", "3");
    }

    @Test
    void aKeyThatTheDiskDoesNotTakeDoesNotExist() throws Exception {
        Files.createDirectory(directory.resolve("keys.json.part"));
        Files.createFile(directory.resolve("keys.json.part").resolve("in the way"));
        assertThatThrownBy(() -> keys.create("x", READ, null, null, null)).isInstanceOf(PoolException.class);
        assertThat(keys.list()).isEmpty();
    }

    @Test
    void aDamagedFileIsToldAndNotOverwritten() throws Exception {
        Files.writeString(file, "{\"format\":1,\"keys\":[{]}");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertThatThrownBy(() -> inFile()).isInstanceOf(PoolException.class).hasMessageContaining("damaged");
        assertThat(file).hasContent("{\"format\":1,\"keys\":[{]}");
    }

    @Test
    void aFileThatOthersCanReadIsRefused() throws Exception {
        keys.create("x", READ, null, null, null);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(() -> inFile()).isInstanceOf(PoolException.class).hasMessageContaining("chmod 600");
    }

    @Test
    void theFirstAdminIsMadeOnceAndOnlyWhenThereIsNone() {
        Authenticator first = new Authenticator(directory, clock, "pool");
        StringBuilder shown = new StringBuilder();
        first.ensureAdmin(shown::append);
        assertThat(first.verify(shown.toString()).has(Scope.ADMIN_WRITE)).isTrue();
        StringBuilder again = new StringBuilder();
        new Authenticator(directory, clock, "pool").ensureAdmin(again::append);
        assertThat(again).isEmpty();
    }
}

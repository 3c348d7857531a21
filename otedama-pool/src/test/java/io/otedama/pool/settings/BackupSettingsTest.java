package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.pool.testkit.ReservedPort;
import io.otedama.spi.BackupTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The {@code backup} section as people write it. Nothing here connects. */
class BackupSettingsTest {
    private static final ReservedPort PORT = new ReservedPort();
    private static final String KEY = "c0ffee00".repeat(8);
    private static final String SECRET = "hunter2";
    private static final String NODE = "nodes: http://u:p@SERVER\n";
    private static final String IN_MEMORY = NODE + "address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080\n";
    private static final String POOL = IN_MEMORY + "data: pools/main\npayout: pplns\n";

    @TempDir
    private Path directory;

    @AfterAll
    static void releasePort() throws IOException {
        PORT.close();
    }

    private PoolSettings read(String yaml, Map<String, String> variables) throws IOException {
        String text = yaml.replace("BUCKET", "to: 's3://pool/main', endpoint: 'http://SERVER'")
                .replace("LOGIN", "accessKey: id, secretKey: " + SECRET)
                .replace("SERVER", PORT.address())
                .replace("KEY", KEY);
        Path file = Files.writeString(directory.resolve("pool.yaml"), text);
        return PoolOptions.ofHost(file, Map.of(), variables, PluginSettings.HostObjects.NONE)
                .load();
    }

    private PoolSettings withBackup(String section) throws IOException {
        return read(POOL + "backup: " + section, Map.of());
    }

    private void assertOnlyProblem(String yaml, String key, String text) {
        assertThatThrownBy(() -> read(yaml, Map.of()))
                .hasMessageContaining(text)
                .hasMessageNotContainingAny(SECRET, KEY)
                .isInstanceOfSatisfying(
                        ConfigurationException.class,
                        e -> assertThat(e.problems())
                                .extracting(ConfigProblem::key)
                                .containsExactly(key));
    }

    @Test
    void directoryNeedsNoOtherKey() throws IOException {
        PoolSettings settings = withBackup("{to: pools/main-backup}");

        assertThat(settings.lacksBackup()).isFalse();
        assertThat(settings.backup().directory()).isEqualTo(Path.of("pools/main-backup"));
        assertThat(settings.backup().keyBytes()).isNull();
        assertThat(settings.backup().interval()).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void bucketCanBeSetByVariablesAlone() throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), SECRET + "\n");
        BackupSettings backup = read(
                        POOL,
                        Map.of(
                                "OTEDAMA_BACKUP_TO",
                                "s3://pool/main",
                                "OTEDAMA_BACKUP_ENDPOINT",
                                "http://" + PORT.address(),
                                "OTEDAMA_BACKUP_ACCESSKEY",
                                "id",
                                "OTEDAMA_BACKUP_SECRET_KEY_FILE",
                                secret.toString(),
                                "OTEDAMA_BACKUP_KEY",
                                KEY))
                .backup();

        assertThat(backup.key()).isEqualTo(KEY);
        try (BackupTarget target = backup.openTarget()) {
            assertThat(target.location()).isEqualTo("s3://pool/main at " + PORT.address());
        }
    }

    /** That variable is also the key of the {@code backup} command, which a pool's environment may already have. */
    @ParameterizedTest
    @CsvSource({
        "OTEDAMA_BACKUP_KEY, 0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef",
        "OTEDAMA_BACKUP_KEY, not a key",
        "OTEDAMA_BACKUP_KEY_FILE, no-such-file"
    })
    void keyAloneEnablesNothingAndIsNotRead(String variable, String value) throws IOException {
        PoolSettings settings = read(POOL, Map.of(variable, value));

        assertThat(settings.backup()).isEqualTo(BackupSettings.UNSET);
        assertThat(settings.lacksBackup()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "off", "None"})
    void noneIsADecisionWithoutATarget(String word) throws IOException {
        PoolSettings settings = read(POOL + "backup: " + word, Map.of("OTEDAMA_BACKUP_KEY", KEY));

        assertThat(settings.backup().hasTarget()).isFalse();
        assertThat(settings.lacksBackup()).isFalse();
    }

    @Test
    void variableNoneOverridesTheTargetInTheFile() throws IOException {
        BackupSettings backup = read(POOL + "backup: {to: copy}", Map.of("OTEDAMA_BACKUP", "none"))
                .backup();

        assertThat(backup.isSet()).isTrue();
        assertThat(backup.hasTarget()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "60, 60", "1m, 60"})
    void intervalIsOneSecondToOneMinute(String written, int seconds) throws IOException {
        assertThat(withBackup("{to: copy, interval: " + written + "}").backup().interval())
                .hasSeconds(seconds);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            copy | backup | Write its keys below it
            {interval: 5} | backup.interval | has no effect without backup.to
            {secretKey: hunter2} | backup.secretKey | has no effect without backup.to
            {to: none} | backup.to | write backup: none
            {to: ''} | backup.to | names no target
            {to: pools/main} | backup.to | overlaps the data directory
            {to: pools/main/backup} | backup.to | overlaps the data directory
            {to: copy/../pools} | backup.to | overlaps the data directory
            {to: 'https://id:hunter2@SERVER/pool'} | backup.to | backup.endpoint
            {to: copy, secretKey: hunter2} | backup.secretKey | begins with s3://
            {to: copy, key: hunter2} | backup.key | 64 hex digits
            {to: copy, key: KEY00} | backup.key | 64 hex digits
            {to: copy, interval: 0} | backup.interval | 1 to 60
            {to: copy, interval: 61} | backup.interval | 1 to 60
            {to: copy, intervall: 5} | backup.intervall | is not a setting
            {BUCKET, LOGIN} | backup.key | always encrypted
            {BUCKET, key: KEY, secretKey: hunter2} | backup.accessKey | is missing
            {BUCKET, key: KEY, accessKey: id} | backup.secretKey | is missing
            {to: 's3://pool', key: KEY, LOGIN} | backup.region | is missing
            {to: 's3://id:hunter2@pool', endpoint: 'http://SERVER', key: KEY, LOGIN} | backup.to | not a valid S3 URL
            {to: 's3://pool', endpoint: 'http://id:hunter2@SERVER', key: KEY, LOGIN} | backup.endpoint | without credentials
            {to: 's3://pool', endpoint: 'http://SERVER/ hunter2', key: KEY, LOGIN} | backup.endpoint | is not a URL
            """)
    void mistakeIsReportedUnderItsKeyWithoutSecrets(String section, String key, String text) {
        assertOnlyProblem(POOL + "backup: " + section, key, text);
    }

    @Test
    void journalInMemoryCannotBeBackedUp() {
        assertOnlyProblem(IN_MEMORY + "backup: {to: copy}", "backup.to", "needs a journal on disk");
    }

    @Test
    void regionalServerNeedsNoBackupAndRejectsATarget() throws IOException {
        String server = NODE + "data: eu1\nregion: {name: eu1, kafka: 'SERVER', mainKey: " + "01".repeat(32) + "}\n";

        assertThat(read(server, Map.of("OTEDAMA_BACKUP_KEY", KEY)).lacksBackup())
                .isFalse();
        assertThat(read(server + "backup: none", Map.of()).backup().hasTarget()).isFalse();
        assertOnlyProblem(server + "backup: {to: copy}", "backup", "regional server");
    }

    @Test
    void secretsAreInNoStringForm() throws IOException {
        PoolSettings settings = withBackup("{BUCKET, LOGIN, key: KEY}");

        try (BackupTarget target = settings.backup().openTarget()) {
            assertThat(settings + " " + settings.backup() + " " + target + " " + target.location())
                    .doesNotContain(SECRET, KEY);
        }
    }
}

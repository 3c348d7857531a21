package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.account.Account;
import io.otedama.error.ConfigProblem;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code check} says about the continuous backup. */
@Tag(Tags.SLOW)
class BackupCheckTest {
    private static final String KEY = "a1".repeat(32);
    private static final String MISSING = "a failed disk would lose the miners' balances";

    private final RegtestServer node =
            RegtestServer.start(RegtestChain.builder().build());

    @TempDir
    private Path directory;

    private Path target;

    @BeforeEach
    void createTarget() throws IOException {
        target = Files.createDirectory(directory.resolve("backup"));
    }

    @AfterEach
    void stopTheNode() {
        node.close();
    }

    private Path settings(String data, String yaml) throws IOException {
        return Files.writeString(
                directory.resolve("pool.yaml"), """
                nodes: %s
                address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
                listen: 127.0.0.1:0
                http: off
                data: '%s'
                %s
                """.formatted(node.url(), directory.resolve(data), yaml));
    }

    private String backedUp(String key) {
        return "payout: pplns\nbackup: {to: '%s', key: %s}".formatted(target, key);
    }

    private CommandRun check(String data, String yaml) throws IOException {
        return CommandRun.of("check", "--config", settings(data, yaml).toString());
    }

    private static void assertRejected(CommandRun check, String... reasons) {
        assertThat(check.exitCode()).as(check.err()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(check.out()).contains("check: problems=1");
        assertThat(check.err()).contains(reasons).doesNotContain(KEY);
    }

    @Test
    void warnsOnlyAPoolThatKeepsBalancesAndHasNotDecided() throws IOException {
        CommandRun undecided = check("pool", "payout: pplns");

        assertThat(undecided.exitCode()).isZero();
        assertThat(undecided.err()).contains(MISSING, "backup: none");
        for (String yaml : new String[] {"payout: pplns\nbackup: none", "payout: solo", ""}) {
            assertThat(check("pool", yaml).err()).as(yaml).doesNotContain(MISSING);
        }
    }

    @Test
    void probesAnEmptyTargetAndLeavesNoObject() throws IOException {
        CommandRun check = check("pool", backedUp(KEY));

        assertThat(check.out()).contains("check: backup " + target + " records=0", "check: ok");
        assertThat(check.err())
                .contains("backup.to: is on the same file system")
                .doesNotContain(MISSING);
        try (Stream<Path> files = Files.walk(target)) {
            assertThat(files).noneMatch(Files::isRegularFile);
        }
    }

    @Test
    void reportsAMissingDirectoryAndDoesNotCreateIt() throws IOException {
        Files.delete(target);

        assertRejected(check("pool", backedUp(KEY)), "backup.to: cannot be used", "mount or create it");
        assertThat(target).doesNotExist();
    }

    @Test
    void comparesTheSettingsWithTheJournalAndTheBackupWithoutDisturbingThePool() throws IOException {
        try (Otedama pool = Otedama.builder(settings("pool", backedUp(KEY)))
                .environment(Map.of())
                .start()) {
            pool.accounts().put(Account.named("alice")).join();

            assertThat(check("pool", backedUp(KEY)).out())
                    .contains("check: ok")
                    .anyMatch(line -> line.matches("check: backup .* records=[1-9]\\d*"));
            assertRejected(check("empty", backedUp(KEY)), "data: is out of date", "`otedama restore`");
            assertRejected(check("pool", backedUp("b2".repeat(32))), "another key");

            pool.accounts().put(Account.named("bob")).join();
        }

        assertRejected(check("pool", "payout: pplns"), "this ledger is backed up to " + target);
        assertThat(check("pool", "payout: pplns\nbackup: none").out()).contains("check: ok");
    }

    @Test
    void reloadRejectsWhatCheckRejectsExceptForAnUnreachableTarget() throws IOException {
        try (Otedama pool = Otedama.builder(settings("pool", backedUp(KEY)))
                .environment(Map.of())
                .start()) {
            pool.accounts().put(Account.named("alice")).join();

            assertThat(reload("pool", backedUp(KEY))).isEmpty();
            assertThatThrownBy(() -> reload("other", backedUp(KEY))).hasMessageContaining("another pool's");
            assertThatThrownBy(() -> reload("pool", backedUp("b2".repeat(32)))).hasMessageContaining("another key");
            target = directory.resolve("unmounted");
            assertThat(reload("pool", backedUp(KEY))).singleElement().asString().contains("cannot be used");
        }
    }

    private List<ConfigProblem> reload(String data, String yaml) throws IOException {
        return StartCheck.requireForReload(
                PoolOptions.ofFile(settings(data, yaml)).load(), key -> key);
    }

    @Test
    void operatorCanAcceptTheSameDevice() throws IOException {
        CommandRun check = check("pool", "payout: pplns\nbackup: {to: '%s', sameDevice: yes}".formatted(target));

        assertThat(check.out()).contains("check: ok");
        assertThat(check.err()).doesNotContain("same file system");
    }
}

package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.PoolConfig;
import io.otedama.chain.Network;
import io.otedama.internal.Directories;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.PoolMain;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.SettingsReader;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.spi.BootRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EarlierDataCheckTest {
    private static final Path DATA = DataDirectory.DEFAULT_PATH;

    @TempDir
    Path root;

    private Path pool;
    private Path elsewhere;
    private Path home;

    @BeforeEach
    void createEarlierPoolData() throws IOException {
        pool = Files.createDirectories(root.resolve("srv/pool"));
        elsewhere = Files.createDirectories(root.resolve("etc"));
        home = Files.createDirectories(root.resolve("home"));
        createJournal(pool, true);
    }

    private static void createJournal(Path workingDirectory, boolean hasRecord) throws IOException {
        Path directory = Files.createDirectories(DataDirectory.JOURNAL.in(workingDirectory.resolve(DATA)));
        try (FileJournal journal = FileJournal.open(directory, JournalConfig.defaults())) {
            if (hasRecord) {
                ByteBuffer bytes = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
                journal.append(new BootRecord().encode(bytes, 1, 1, Network.BITCOIN_REGTEST.id(), "pool"));
                journal.flush();
            }
        }
    }

    @Test
    void journalOfFailedStartIsIgnored() throws IOException {
        createJournal(elsewhere, false);
        assertThat(EarlierDataCheck.findLedgers(DATA, home, elsewhere)).isEmpty();
    }

    @Test
    @Tag(Tags.PROCESS)
    void warnsWhenPayoutIsRemovedWithoutExplicitDataDirectory() throws Exception {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            List<String> command = new ArrayList<>(List.of("sh", "-c", "cd \"$0\" && exec \"$@\"", pool.toString()));
            command.addAll(PoolProcess.java());
            command.addAll(List.of(PoolMain.class.getName(), "check", "--node", node.url(), "--http", "off"));
            command.addAll(
                    List.of("--listen", "127.0.0.1:0", "--address", "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080"));

            try (PoolProcess check = PoolProcess.startProgram(command)) {
                assertThat(check.awaitExit()).as(check.err()).isZero();
                assertThat(check.err())
                        .contains("ignores the ledger in " + pool.toRealPath().resolve(DATA));
            }
        }
    }

    /** Only a relative path can match other directories, so both are below the module's directory. */
    @Test
    void checkReportsOtherDataDirectoriesEvenAfterFailedStart() throws IOException {
        Path own = Files.createTempDirectory(Path.of("target"), "books");
        Path other = Path.of("target").resolve(own);
        try {
            createJournal(own, false);
            createJournal(other, true);
            Map<String, Object> written = Map.of(
                    "nodes",
                    "http://u:p@127.0.0.1:1",
                    "address",
                    "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080",
                    "payout",
                    "pplns",
                    "data",
                    own.resolve(DATA).toString());
            Problems problems = new Problems(key -> key);
            Problems hints = new Problems(key -> key);
            PoolSettings settings = new SettingsReader(
                            new Section("", written, problems, new EnvironmentText(name -> null)), problems)
                    .read();
            assertThat(new JournalCheck(settings, problems, hints).check(null, hints))
                    .isEmpty();
            assertThat(problems.list()).isEmpty();
            assertThat(hints.list()).singleElement().asString().contains(other.toString());
        } finally {
            Directories.delete(own);
            Directories.delete(other);
        }
    }

    @Test
    void theLedgerOfAnotherChainIsNotSuggested() throws IOException {
        Path own = Files.createTempDirectory(Path.of("target"), "ledger");
        Path other = Path.of("target").resolve(own);
        try {
            createJournal(other, true);
            PoolSettings settings = PoolSettings.builder()
                    .engine(PoolConfig.defaults().withPayout(PayoutTerms.parse("pplns")))
                    .data(own.resolve(DATA))
                    .build();
            Problems hints = new Problems(key -> key);
            JournalCheck check = new JournalCheck(settings, hints, hints);

            assertThat(check.check(Network.LITECOIN_REGTEST, hints)).isEmpty();
            assertThat(hints.list()).isEmpty();
            assertThat(check.check(Network.BITCOIN_REGTEST, hints)).isEmpty();
            assertThat(hints.list()).singleElement().asString().contains(other.toString());
        } finally {
            Directories.delete(own);
            Directories.delete(other);
        }
    }

    @Test
    void findsEarlierDataFromNearbyDirectories() throws IOException {
        Path below = Files.createDirectories(pool.resolve("a/b"));
        Path ledger = pool.resolve(DATA).toAbsolutePath().normalize();
        assertThat(EarlierDataCheck.findLedgers(DATA, below, home)).containsExactly(ledger);
        assertThat(EarlierDataCheck.findLedgers(DATA, pool.getParent(), home)).containsExactly(ledger);
        assertThat(EarlierDataCheck.findLedgers(DATA, Files.createDirectories(root.resolve("srv/other")), home))
                .containsExactly(ledger);
        assertThat(EarlierDataCheck.findLedgers(DATA, elsewhere, pool)).containsExactly(ledger);
        assertThat(EarlierDataCheck.findLedgers(DATA, elsewhere, pool.getParent()))
                .containsExactly(ledger);
    }

    @Test
    void absolutePathAndOwnDirectoryYieldNoEarlierData() {
        assertThat(EarlierDataCheck.findLedgers(pool.resolve(DATA), elsewhere, home))
                .isEmpty();
        assertThat(EarlierDataCheck.findLedgers(DATA, pool, home)).isEmpty();
    }
}

package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.error.StoreException;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.QuickDemo;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.StoredAccount;
import io.otedama.spi.StoredRound;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The query store of a running pool, including when it is deleted, locked or corrupt. */
@Tag(Tags.SLOW)
class StoreIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @TempDir
    Path data;

    @Test
    void storeMatchesLedgerAfterDemo() throws Exception {
        try (CommandThread demo = start("--blocks", "3", "--maturity", "1", "--payout", "prop:fee=100")) {
            assertThat(demo.awaitExit()).as(demo.err()).isZero();
        }
        assertStoreMatchesJournal();
        CommandRun show = CommandRun.of("ledger", "show", "--json", "--data", data.toString());
        JsonNode ledger = JSON.readTree(show.out().get(0));
        try (SqliteStore store = SqliteStore.openSnapshot(store())) {
            assertThat(store.position().sequence())
                    .isEqualTo(ledger.path("sequence").asLong());
            for (JsonNode account : ledger.path("accounts")) {
                StoredAccount stored =
                        store.account(account.path("account").asText()).orElseThrow();
                assertThat(stored.immature()).isEqualTo(account.path("immature").asLong());
                assertThat(stored.payable() + stored.paying())
                        .isEqualTo(account.path("payable").asLong());
                assertThat(stored.paid()).isEqualTo(account.path("paid").asLong());
            }
            List<StoredRound> rounds = store.rounds(PoolQuery.NEWEST, 10);
            assertThat(rounds)
                    .hasSize(4)
                    .first()
                    .satisfies(round -> assertThat(round.block()).isNull());
            assertThat(rounds.subList(1, 4)).allSatisfy(round -> {
                assertThat(round.block()).isNotNull();
                assertThat(round.luckPpm()).isPositive();
            });
        }
    }

    @Test
    void storeDeletedWhilePoolRunsIsRebuilt() throws Exception {
        try (CommandThread demo = start()) {
            demo.awaitErr("found block 1 ");
            await().atMost(TIMEOUT).until(() -> position() > 0);
            // The pool recreates all the files once the last one is deleted.
            for (String suffix : List.of("-wal", "-shm", "")) {
                Files.delete(data.resolve(DataDirectory.STORE.in(data).getFileName() + suffix));
            }
            demo.awaitErr("store.db was removed");
            demo.awaitErr("found block 3 ");
            await().atMost(TIMEOUT).until(() -> position() > 0);
            demo.terminate();
            assertThat(demo.awaitExit()).as(demo.err()).isZero();
        }
        assertStoreMatchesJournal();
    }

    @Test
    void storeCatchesUpAfterExternalLockIsReleased() throws Exception {
        try (CommandThread demo = start()) {
            demo.awaitErr("found block 1 ");
            await().atMost(TIMEOUT).until(() -> position() > 0);
            try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + store());
                    Statement lock = other.createStatement()) {
                lock.execute("PRAGMA busy_timeout = 60000");
                lock.execute("BEGIN EXCLUSIVE");
                demo.awaitErr("store.db is locked by another program");
                demo.awaitErr("found block 3 ");
                lock.execute("ROLLBACK");
            }
            demo.awaitErr("query store has recovered");
            demo.terminate();
            assertThat(demo.awaitExit()).as(demo.err()).isZero();
        }
        assertStoreMatchesJournal();
    }

    @Test
    void corruptStoreFileDoesNotStopMining() throws Exception {
        Files.writeString(store(), "a letter".repeat(1_000));
        try (CommandThread demo = start("--blocks", "2")) {
            assertThat(demo.awaitExit()).as(demo.err()).isZero();
            assertThat(demo.err()).contains("store.db is not a SQLite database: delete it");
        }
        CommandRun verify = verify();
        assertThat(verify.exitCode()).isEqualTo(ExitCode.UNREADABLE);
        assertThat(verify.out()).isEmpty();
        assertThat(verify.err()).contains("store.db is not a SQLite database").doesNotContain("\tat ");

        Files.delete(store());
        assertThat(verify().exitCode()).isZero();
        CommandRun rebuild = CommandRun.of("store", "rebuild", "--data", data.toString());
        assertThat(rebuild.exitCode()).as(rebuild.err()).isZero();
        assertThat(rebuild.out()).hasSize(1).first().asString().startsWith("store: sequence=");
        assertStoreMatchesJournal();
    }

    /** Asserts that the store has reached the journal's last record and agrees with the journal. */
    private void assertStoreMatchesJournal() throws Exception {
        CommandRun verify = verify("--json");
        assertThat(verify.exitCode()).as(verify.err() + verify.out()).isZero();
        JsonNode json = JSON.readTree(verify.out().get(0));
        assertThat(json.path("store").asLong()).isEqualTo(json.path("sequence").asLong());
    }

    private CommandRun verify(String... options) {
        List<String> args = new ArrayList<>(List.of("ledger", "verify", "--data", data.toString()));
        args.addAll(Arrays.asList(options));
        return CommandRun.of(args.toArray(String[]::new));
    }

    private Path store() {
        return DataDirectory.STORE.in(data);
    }

    /** Returns the store's position as another process sees it, or 0 if the store cannot be read. */
    private long position() {
        try (SqliteStore store = SqliteStore.openSnapshot(store())) {
            return store.position().sequence();
        } catch (StoreException e) {
            return 0;
        }
    }

    private CommandThread start(String... options) {
        return QuickDemo.start(data, options);
    }
}

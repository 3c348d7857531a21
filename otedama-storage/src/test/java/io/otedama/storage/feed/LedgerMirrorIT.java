package io.otedama.storage.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.SeededRandom;
import io.otedama.ledger.LedgerPosition;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an application which is killed at random mirrors the ledger into its own database exactly once. */
@Timeout(600)
class LedgerMirrorIT {
    private static final int KILLS = SeededRandom.rounds(3, 40);

    /** A round has at least seven entries, of three statements each, so the mirror never runs out of work. */
    private static final int ROUNDS_PER_KILL = 2;

    private static final int MAX_STATEMENTS_BEFORE_KILL = 20;

    @TempDir
    Path directory;

    private final SeededRandom random = SeededRandom.forTest(getClass());

    @Test
    void mirrorEndsWithTheLedgersBalancesDespiteKillsAndARestore() throws Exception {
        createMirror();
        long seed = random.nextLong();
        Path data = directory.resolve("data");
        try (StoredPool pool = new StoredPool(data, seed, StoredPool.PPS)) {
            for (int kill = 0; kill < KILLS; kill++) {
                pool.run(ROUNDS_PER_KILL);
                pool.snapshot();
                runAndKill(data);
            }
            runToEnd(data);

            assertThat(mirroredBalances()).isEqualTo(pool.balances());
            assertThat(mirroredPositions())
                    .isEqualTo(pool.entriesAfter(LedgerPosition.START).stream()
                            .map(entry -> entry.position().toString())
                            .toList());
        }

        Path restoredData = directory.resolve("restored");
        try (StoredPool restored = new StoredPool(restoredData, seed, StoredPool.PPS)) {
            restored.run(1);
            restored.source.advanceClock(Duration.ofDays(1));
            restored.run(1);
            restored.snapshot();
            restored.run(ROUNDS_PER_KILL);
            runAndKill(restoredData);
            runToEnd(restoredData);

            assertThat(mirroredBalances()).isEqualTo(restored.balances());
        }
    }

    private String url() {
        return "jdbc:sqlite:" + directory.resolve("mirror.db") + "?journal_mode=WAL&synchronous=NORMAL";
    }

    private void createMirror() throws SQLException {
        try (Connection database = DriverManager.getConnection(url());
                Statement sql = database.createStatement()) {
            sql.executeUpdate("CREATE TABLE feed AS SELECT 'start' AS position");
            sql.executeUpdate("CREATE TABLE entry (position)");
            sql.executeUpdate("CREATE TABLE balance (account PRIMARY KEY, immature, payable, paying, paid)");
        }
    }

    private Process start(Path data) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Dorg.sqlite.tmpdir=" + directory, // A killed process leaves its native library behind.
                        "-cp",
                        System.getProperty("java.class.path"),
                        MirrorProcess.class.getName(),
                        data.toString(),
                        url())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Kills the mirror after a random statement, while it may be running the next two. */
    private void runAndKill(Path data) throws Exception {
        int statements = 1 + random.nextInt(MAX_STATEMENTS_BEFORE_KILL);
        Process mirror = start(data);
        try {
            mirror.getOutputStream().write(new byte[statements + random.nextInt(3)]);
            mirror.getOutputStream().flush();
            InputStream reports = mirror.getInputStream();
            for (int reported = 0; reported < statements; ) {
                int next = reports.read();
                assertThat(next).as("the mirror's output").isNotNegative();
                reported += next == MirrorProcess.STEP ? 1 : 0;
            }
        } finally {
            mirror.destroyForcibly().waitFor();
        }
    }

    private void runToEnd(Path data) throws Exception {
        Process mirror = start(data);
        try {
            mirror.getOutputStream().close();
            assertThat(mirror.waitFor()).isZero();
        } finally {
            mirror.destroyForcibly();
        }
    }

    private Map<String, List<Long>> mirroredBalances() throws SQLException {
        Map<String, List<Long>> balances = new TreeMap<>();
        try (Connection database = DriverManager.getConnection(url());
                Statement sql = database.createStatement();
                ResultSet row = sql.executeQuery("SELECT * FROM balance WHERE immature OR payable OR paying OR paid")) {
            while (row.next()) {
                balances.put(row.getString(1), List.of(row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5)));
            }
        }
        return balances;
    }

    private List<String> mirroredPositions() throws SQLException {
        List<String> positions = new ArrayList<>();
        try (Connection database = DriverManager.getConnection(url());
                Statement sql = database.createStatement();
                ResultSet row = sql.executeQuery("SELECT position FROM entry ORDER BY rowid")) {
            while (row.next()) {
                positions.add(row.getString(1));
            }
        }
        return positions;
    }
}

package io.otedama.storage.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.QuickJvm;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Starts and kills a {@link MirrorProcess}, and reads its database. */
public final class Mirror {
    private static final int MAX_STATEMENTS_BEFORE_KILL = 20;

    private final Path directory;
    private final Random random;

    public Mirror(Path directory, Random random) throws SQLException {
        this.directory = directory;
        this.random = random;
        try (Connection database = DriverManager.getConnection(url());
                Statement sql = database.createStatement()) {
            sql.executeUpdate("CREATE TABLE feed AS SELECT 'start' AS position");
            sql.executeUpdate("CREATE TABLE entry (position)");
            sql.executeUpdate("CREATE TABLE balance (account PRIMARY KEY, immature, payable, paying, paid)");
        }
    }

    private String url() {
        return "jdbc:sqlite:" + directory.resolve("mirror.db") + "?journal_mode=WAL&synchronous=NORMAL";
    }

    private Process start(Path data) throws IOException {
        return new ProcessBuilder(QuickJvm.onTestClassPath(
                        "-Dorg.sqlite.tmpdir=" + directory, // A killed process leaves its native library behind.
                        MirrorProcess.class.getName(),
                        data.toString(),
                        url()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Kills the mirror after a random statement, while it may be running the next two. */
    public void runAndKill(Path data) throws Exception {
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

    public void runToEnd(Path data) throws Exception {
        Process mirror = start(data);
        try {
            mirror.getOutputStream().close();
            assertThat(mirror.waitFor()).isZero();
        } finally {
            mirror.destroyForcibly();
        }
    }

    /** Returns the immature, payable, paying and paid balance of each account that has any. */
    public Map<String, List<Long>> balances() throws SQLException {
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

    List<String> positions() throws SQLException {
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

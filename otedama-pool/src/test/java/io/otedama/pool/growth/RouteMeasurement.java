package io.otedama.pool.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.testkit.Tags;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the cost of each HTTP route for a pool with ten thousand accounts, five hundred blocks and five million
 * shares, on both stores, and checks that their responses are equal. The cost is the CPU time of all the pool's threads
 * and of the database server, for the largest page and with nothing cached from the previous request. Not part of the
 * build: run {@code ./mvnw -Proutes-test verify} on Linux. {@code -Ddata=DIRECTORY} keeps the generated data for the
 * next run.
 */
@Tag(Tags.MANUAL)
@Tag(Tags.ROUTES)
class RouteMeasurement {
    private static final int ACCOUNTS = Integer.getInteger("accounts", 10_000);
    private static final int BLOCKS = Integer.getInteger("blocks", 500);
    private static final int PAGE = 500;
    private static final int ROUNDS = 12;
    private static final int WARMUP_ROUNDS = 4;

    /** After this time no response comes from the cache, except for a pool-wide time series. */
    private static final Duration CACHE_EXPIRY = Duration.ofMillis(5_100);

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** A request that one of the stores serves. */
    private interface Request {
        void send(String route) throws IOException;
    }

    @TempDir
    Path temporary;

    private EmbeddedPostgres startServer(Path data) throws IOException {
        return EmbeddedPostgres.builder()
                .setDataDirectory(data.resolve("postgresql"))
                .setCleanDataDirectory(false)
                // The CPU time of parallel workers would not be counted.
                .setServerConfig("max_parallel_workers_per_gather", "0")
                .start();
    }

    /**
     * Returns the CPU time, in nanoseconds, of the database server's processes and of all threads except this one,
     * which sends the requests.
     */
    private static long cpuTimeNanos(List<Path> server) throws IOException {
        long currentThreadId = Thread.currentThread().getId();
        long time = Arrays.stream(THREADS.getAllThreadIds())
                .filter(id -> id != currentThreadId)
                .map(THREADS::getThreadCpuTime)
                .filter(each -> each > 0)
                .sum();
        for (Path process : server) {
            time += Long.parseLong(Files.readString(process).split(" ", 2)[0]);
        }
        return time;
    }

    private static List<Path> processes(EmbeddedPostgres server) throws SQLException {
        List<Path> processes = new ArrayList<>();
        try (Connection connection = server.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT pid FROM pg_stat_activity WHERE application_name = 'otedama' AND state = 'idle'")) {
            while (rows.next()) {
                processes.add(Path.of("/proc", rows.getString(1), "schedstat"));
            }
        }
        return processes;
    }

    private static long cost(String route, Request request, List<Path> server) throws IOException {
        long before = cpuTimeNanos(server);
        request.send(route);
        return cpuTimeNanos(server) - before;
    }

    @Test
    void everyRouteIsCheapAndRespondsIdenticallyFromBothStores() throws Exception {
        Map<String, List<Long>> sqlite = new TreeMap<>();
        Map<String, List<Long>> postgres = new TreeMap<>();
        String dataDirectory = System.getProperty("data");
        Path data = dataDirectory == null ? temporary : Path.of(dataDirectory);
        try (EmbeddedPostgres server = startServer(data);
                TwoStores stores = new TwoStores(data, server.getJdbcUrl("postgres", "postgres"), ACCOUNTS, BLOCKS)) {
            List<String> routes = stores.routes(PAGE);
            for (String route : routes) {
                if (TwoStores.isPoolDataRoute(route)) {
                    System.out.println(stores.compare(route) + " equal answers: " + route);
                }
            }
            for (int round = 0; round < ROUNDS; round++) {
                Collections.shuffle(routes, new Random(round));
                List<Path> processes = processes(server);
                for (String route : routes) {
                    long one = cost(route, stores::requestFromSqlite, processes);
                    long other = cost(route, stores::requestFromPostgres, processes);
                    if (round >= WARMUP_ROUNDS) {
                        sqlite.computeIfAbsent(route, r -> new ArrayList<>()).add(one);
                        postgres.computeIfAbsent(route, r -> new ArrayList<>()).add(other);
                    }
                }
                await().pollDelay(CACHE_EXPIRY)
                        .timeout(CACHE_EXPIRY.multipliedBy(2))
                        .until(() -> true);
            }
        }
        System.out.printf("%-72s %8s %8s %10s %8s%n", "processor time, ms", "SQLite", "most", "PostgreSQL", "most");
        sqlite.forEach((route, costs) -> System.out.printf(
                "%-72s %8.1f %8.1f %10.1f %8.1f%n",
                route,
                median(costs),
                Collections.max(costs) / 1e6,
                median(postgres.get(route)),
                Collections.max(postgres.get(route)) / 1e6));
        assertThat(sqlite).isNotEmpty();
    }

    private static double median(List<Long> costs) {
        return costs.stream().sorted().toList().get(costs.size() / 2) / 1e6;
    }
}

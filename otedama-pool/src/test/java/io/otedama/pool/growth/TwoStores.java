package io.otedama.pool.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.Pool;
import io.otedama.StoreProjector;
import io.otedama.gateway.Gateway;
import io.otedama.gateway.http.HttpLimits;
import io.otedama.gateway.metrics.PrometheusExposition;
import io.otedama.gateway.view.PoolSource;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.QueryStore;
import io.otedama.spi.StoredWork;
import io.otedama.storage.jdbc.PostgresStore;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.storage.journal.Durability;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.snapshot.FileLedgerStore;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.PlainPool;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/**
 * A pool whose journal is projected into both a SQLite file and a PostgreSQL database, with a gateway in front of each
 * store.
 */
final class TwoStores implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern PROCESS_ROUTES = Pattern.compile(
            "/health/|/metrics|/api/v1/(components|nodes|events|openapi|admin/keys|admin/credential|workers/[^/]+/hashrate)");

    /** Routes that read no query store, and need a socket, a watcher link or data that this pool lacks. */
    private static final Pattern SKIPPED_ROUTES =
            Pattern.compile("/live$|\\{subject}|/watcher$|/owner|/admin/accounts/|/ledger/feed|/payout/preview/");

    private static final Pattern VOLATILE_FIELDS = Pattern.compile(
            "\"((?i:hashrate)\\w*|totalHashRate|uptime|startedAt|jobId|jobAt|blockSeconds|windowDays|dayEarnings|workAgeSeconds|runtime|lastupdate|SPS\\w+|difficultyExplanation|next)\":(\\{[^}]*}|\"[^\"]*\"|[^,}]*)");

    /** A gateway and its admin key. */
    private record Endpoint(Gateway gateway, String key) {}

    private final PrometheusExposition exposition = new PrometheusExposition("measured");
    private final Pool pool;
    private final PostgresStore postgresStore;
    private final Endpoint sqlite;
    private final Endpoint postgres;
    private final String block;

    /**
     * @param data the directory that keeps the journal and the store for the next run
     * @param url the URL of a PostgreSQL database
     * @param accounts the number of accounts in a newly written journal
     * @param blocks the number of blocks in a newly written journal
     */
    TwoStores(Path data, String url, int accounts, int blocks) {
        Path journalDirectory = data.resolve("journal");
        JournalConfig config = JournalConfig.defaults().withDurability(Durability.OPERATING_SYSTEM);
        SqliteStore sqliteStore = SqliteStore.at(data.resolve("store.db"));
        postgresStore = PostgresStore.at(url);
        FileJournal journal = FileJournal.open(journalDirectory, config);
        if (journal.durableSequence() == 0) {
            new LargeJournal(journal, accounts).write(blocks);
        }
        fill(sqliteStore, journalDirectory); // The pool itself would fill the store more slowly.
        fill(postgresStore, journalDirectory);
        pool = PlainPool.builder(new FakeNode(LargeJournal.BITS), new FakeFrontEnd())
                .payoutAddress(FakeAddresses.of(0))
                .payout(PayoutTerms.parse(LargeJournal.TERMS))
                .payments(
                        new FakeWallet(),
                        PaymentPolicy.defaults().withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofSeconds(1)))
                .journal(journal)
                .metrics(exposition.metrics())
                .ledgerStore(FileLedgerStore.open(data.resolve("snapshots")))
                .store(sqliteStore)
                .build();
        pool.start();
        await().atMost(Duration.ofMinutes(5))
                .until(() -> pool.query().orElseThrow().position().sequence() >= journal.durableSequence());
        fill(postgresStore, journalDirectory);
        block = pool.snapshot().blocks().get(blocks / 2).hash().toString();
        sqlite = open(PoolSource.of(pool));
        postgres = open(withPostgresStore(PoolSource.of(pool)));
    }

    private static void fill(QueryStore store, Path journalDirectory) {
        try (JournalReader journal = JournalReader.open(journalDirectory);
                StoreProjector projector = new StoreProjector(journal, store)) {
            projector.catchUp();
        }
    }

    private PoolSource withPostgresStore(PoolSource delegate) {
        return (PoolSource) Proxy.newProxyInstance(
                PoolSource.class.getClassLoader(),
                new Class<?>[] {PoolSource.class},
                (proxy, method, arguments) -> method.getName().equals("query") && arguments == null
                        ? Optional.of(postgresStore.query())
                        : method.invoke(delegate, arguments));
    }

    private Endpoint open(PoolSource source) {
        AtomicReference<String> key = new AtomicReference<>("");
        Gateway gateway = Gateway.builder()
                .pool(source)
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .metrics(exposition::scrape)
                .limits(HttpLimits.DEFAULT.withRate(10_000, 10_000))
                .oneTimeKey(key::set)
                .build();
        gateway.start();
        return new Endpoint(gateway, key.get());
    }

    /**
     * Returns every GET route, with the longest time series up to now. The routes are requested for one account, worker
     * and block.
     *
     * @param limit the page size
     */
    List<String> routes(int limit) throws IOException {
        // The newest bucket is excluded because it still grows.
        long now = StoredWork.bucketOf(System.currentTimeMillis()) - 1;
        List<String> routes = new ArrayList<>();
        JSON.readTree(request(sqlite, "/api/v1/openapi.json"))
                .get("paths")
                .properties()
                .forEach(path -> {
                    JsonNode get = path.getValue().get("get");
                    if (get != null && !SKIPPED_ROUTES.matcher(path.getKey()).find()) {
                        routes.add(
                                path.getKey() + queryString(path.getKey(), get.findValuesAsText("name"), limit, now));
                    }
                });
        return routes;
    }

    private static String queryString(String path, List<String> parameters, int limit, long now) {
        if (parameters.contains("limit")) {
            // The hashrate changes constantly, so it is no stable sort key.
            return "?limit=" + limit + (path.endsWith("/miners") ? "&sort=account" : "");
        }
        if (path.endsWith("{account}/hashrate")) {
            return "?from=" + (now - Duration.ofDays(30).toMillis()) + "&to=" + now;
        }
        return parameters.contains("to") ? "?to=" + now : "";
    }

    /** Returns whether the route reports pool data rather than the state of the process or the gateway's own keys. */
    static boolean isPoolDataRoute(String route) {
        return !PROCESS_ROUTES.matcher(route).lookingAt();
    }

    /**
     * Requests the route from both gateways, following every page of a list, and asserts that the responses are equal.
     *
     * @return the number of responses compared
     */
    int compare(String route) throws IOException {
        int compared = 0;
        String cursor = "";
        do {
            String page = cursor.isEmpty() ? route : route + "&cursor=" + cursor;
            String response = request(sqlite, page);
            assertThat(withoutVolatileFields(route, request(postgres, page)))
                    .as(page)
                    .isEqualTo(withoutVolatileFields(route, response));
            compared++;
            cursor = response.startsWith("{")
                    ? JSON.readTree(response).path("next").asText("")
                    : "";
        } while (!cursor.isEmpty() && !cursor.equals("null"));
        return compared;
    }

    /** Returns the response without the values that depend on the current time. */
    private static String withoutVolatileFields(String route, String response) {
        return route.contains("/hashrate")
                ? response
                : VOLATILE_FIELDS.matcher(response).replaceAll("");
    }

    void requestFromSqlite(String route) throws IOException {
        request(sqlite, route);
    }

    void requestFromPostgres(String route) throws IOException {
        request(postgres, route);
    }

    private String request(Endpoint endpoint, String route) throws IOException {
        String path = route.replace("{account}", FakeAddresses.of(7))
                .replace("{address}", FakeAddresses.of(7))
                .replace("{name}", FakeAddresses.of(7) + ".rig")
                .replace("{hash}", block);
        URI address =
                URI.create("http://127.0.0.1:" + endpoint.gateway.localAddress().getPort() + path);
        HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection();
        connection.setRequestProperty("Authorization", "Bearer " + endpoint.key);
        assertThat(connection.getResponseCode()).as(path).isEqualTo(200);
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        postgres.gateway.close();
        sqlite.gateway.close();
        postgresStore.close();
        pool.close();
        exposition.close();
    }
}

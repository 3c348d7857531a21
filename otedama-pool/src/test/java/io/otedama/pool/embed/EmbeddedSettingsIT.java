package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.PoolState;
import io.otedama.WorkerSnapshot;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.event.PoolEvent;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.node.CoreNode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.LoggedLines;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pool.testkit.TestPlugins;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.spi.Admission;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import io.otedama.storage.journal.FileJournal;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.ClosedPort;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An embedded pool that starts from a settings file, properties or a map. */
class EmbeddedSettingsIT {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    private final RegtestChain chain = RegtestChain.builder().bits(0x2000ffff).build();
    private final RegtestServer node = RegtestServer.start(chain);

    @TempDir
    Path directory;

    @AfterEach
    void closeNode() {
        node.close();
    }

    private Map<String, Object> settings(Map<String, ?> more) {
        Map<String, Object> all = new HashMap<>(Map.of(
                "nodes",
                node.url(),
                "address",
                ADDRESS,
                "listen",
                "127.0.0.1:0",
                "http",
                "off",
                "data",
                directory.resolve("data")));
        all.putAll(more);
        return all;
    }

    private static void mineOne(Otedama pool, String user) throws Exception {
        try (StepMiner miner = new StepMiner(pool.stratumAddress().getPort(), new Sha256dProofOfWork(), user, "test")) {
            miner.mine(1);
        }
    }

    @Test
    void applicationAddsItsListenerAuthenticatorAndMetrics() throws Exception {
        List<PoolEvent> events = new CopyOnWriteArrayList<>();
        InMemoryMetrics metrics = new InMemoryMetrics();
        Properties settings = new Properties();
        settings.putAll(settings(Map.of("difficulty", 0.00000001, "coinbase-tag", "/${TAG}/", "sv2", "")));
        Otedama pool = Otedama.builder(settings)
                .environment(Map.of("TAG", "mine"))
                .listener(events::add)
                .metrics(metrics)
                .authenticator((user, password) -> Admission.admitted(Owner.of("one-account")))
                .build();
        try (pool) {
            assertThat(pool.health().state()).isEqualTo(PoolState.NEW);
            pool.start();
            assertThat(pool.health().ready()).isTrue();
            assertThat(pool.dashboardUrl()).isEmpty();
            assertThatThrownBy(pool::start).isInstanceOf(IllegalStateException.class);
            mineOne(pool, "anybody");
            assertThat(pool.pool().snapshot().workers())
                    .extracting(WorkerSnapshot::account)
                    .containsExactly("one-account");
        }
        assertThat(pool.termination()).isCompletedWithValue(PoolState.STOPPED);
        assertThat(pool.health().live()).isFalse();
        assertThat(events).hasAtLeastOneElementOfType(PoolEvent.BlockFound.class);
        assertThat(metrics.snapshot().counters()).containsEntry("shares.accepted", 1L);
    }

    @Test
    void everyErrorIsListedByKey() {
        Map<String, Object> wrong = Map.of(
                "Limits.max_connections",
                "many",
                "limits.idle-milis",
                1,
                "guard.exempt",
                "10.0.0.0/8, nowhere",
                "zmq[1]",
                "tcp://127.0.0.1:1",
                "difficulty",
                8,
                "difficulty.start",
                4,
                "notify",
                List.of(Map.of("form", "pigeon", "to", "https://127.0.0.1:1")),
                "login",
                "customers:url=u");
        OtedamaBuilder builder = Otedama.builder(settings(wrong)).authenticator(MinerAuthenticator.everybody());
        ConfigurationException all = catchThrowableOfType(ConfigurationException.class, builder::build);
        assertThat(all.problems())
                .extracting(problem -> problem.key().replace("difficulty.start", "difficulty"))
                .containsExactlyInAnyOrder(
                        "limits.maxConnections",
                        "limits.idle-milis",
                        "guard.exempt",
                        "zmq[0]",
                        "difficulty",
                        "notify[0].form",
                        "login");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void unstartedPoolReleasesDataDirectory() {
        Otedama.builder(settings(Map.of())).build().close();
        Otedama ofAnotherChain = Otedama.builder(
                        settings(Map.of("address", "ltc1qw508d6qejxtdg4y5r3zarvary0c5xw7kgmn4n9")))
                .build();
        assertThat(catchThrowableOfType(ConfigurationException.class, ofAnotherChain::start)
                        .problems())
                .extracting(ConfigProblem::key)
                .containsExactly("address");
        assertThat(ofAnotherChain.termination()).isCompletedWithValue(PoolState.FAILED);

        Otedama waiting = Otedama.builder(settings(Map.of("nodes", "http://u:p@" + ClosedPort.address())))
                .build();
        CompletableFuture<Void> start = CompletableFuture.runAsync(waiting::start);
        await().until(() -> waiting.health().state() == PoolState.STARTING);
        waiting.close();
        assertThatThrownBy(start::join).hasMessageContaining("closed while it started");
        assertThat(FileJournal.isInUse(DataDirectory.JOURNAL.in(directory.resolve("data"))))
                .isFalse();
    }

    @Test
    @Tag(Tags.SLOW)
    void aClusterNodeThatDoesNotLeadReportsItsHealthToTheApplicationsSink() throws Exception {
        String data = directory.resolve("data").toString();
        assertThat(CommandRun.of("replica", "found", "--data", data).exitCode()).isZero();
        String members = "a@127.0.0.1:" + FreePort.find() + ",b@" + ClosedPort.address();
        InMemoryMetrics metrics = new InMemoryMetrics();
        try (Otedama pool = Otedama.builder(settings(Map.of("replica", Map.of("name", "a", "members", members))))
                .metrics(metrics)
                .start()) {
            await().untilAsserted(() -> assertThat(metrics.snapshot().gauges())
                    .containsEntry("pool.health.live", 1.0)
                    .containsEntry("pool.health.ready", 0.0));
            assertThatThrownBy(pool::pool).hasMessageContaining("not the leader");
        }
        assertThat(metrics.snapshot().gauges()).isEmpty();
    }

    @Test
    @Tag(Tags.SLOW)
    void clusterNodeOpensPluginsWhenItBecomesLeader() throws Exception {
        TestPlugins.CALLS.clear();
        assertThat(CommandRun.of(
                                "replica",
                                "found",
                                "--data",
                                directory.resolve("data").toString())
                        .exitCode())
                .isZero();
        Map<String, ?> group = Map.of("name", "a", "members", "a@127.0.0.1:" + FreePort.find(), "votes", false);
        try (Otedama pool = Otedama.builder(
                        settings(Map.of("replica", group, "login", "customers:url=u", "listeners", "block-table")))
                .build()) {
            assertThatThrownBy(pool::pool).hasMessageContaining("not the leader");
            assertThat(TestPlugins.CALLS).noneMatch(call -> call.contains("opens"));
            pool.start();
            assertThat(pool.health().live()).isTrue();
            await().until(() -> pool.health().ready());
            mineOne(pool, "alice");
        }
        assertThat(TestPlugins.CALLS)
                .containsSubsequence("block-table hears BlockFound", "customers closes", "block-table closes");
    }

    @Test
    @Tag(Tags.SLOW)
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void pluginThatHangsOnOpenTimesOutAndIsClosedLater() {
        TestPlugins.CALLS.clear();
        assertThatThrownBy(Otedama.builder(
                        settings(Map.of("listeners", "block-table:fail=hang-open", "startTimeout", 1)))::build)
                .hasMessageContainingAll(
                        "listeners.block-table: " + TestPlugins.Listener.class.getName(), "startTimeout");
        TestPlugins.RELEASE.release();
        await().until(() -> TestPlugins.CALLS.contains("block-table closes"));

        Otedama pool = Otedama.builder(
                        settings(Map.of("login", "customers:url=u,fail=hang-open", "startTimeout", 3600)))
                .build();
        CompletableFuture<Void> start = CompletableFuture.runAsync(pool::start);
        await().until(() -> TestPlugins.CALLS.contains("customers hangs"));
        pool.close();
        assertThatThrownBy(start::join).hasMessageContaining("closed while it started");
        TestPlugins.RELEASE.release();
        await().until(() -> TestPlugins.CALLS.contains("customers closes"));
    }

    /** Waits ten seconds. */
    @Test
    @Tag(Tags.LONG)
    void pluginThatHangsOnCloseIsReportedByName() {
        Otedama pool = Otedama.builder(settings(Map.of("listeners", "block-table:fail=hang-close")))
                .build();
        assertThat(LoggedLines.of(pool::close)).containsPattern("listeners.block-table .*TestPlugins.* did not close");
        TestPlugins.RELEASE.release();
    }

    @Test
    void pluginErrorRevealsNoSecretAndReleasesDataDirectory() {
        assertThatThrownBy(
                        Otedama.builder(settings(Map.of("listeners", "block-table:password=hunter2,fail=error")))
                                ::build)
                .isInstanceOf(PoolException.class)
                .hasMessageContaining("wrong password <password>");
        assertThat(FileJournal.isInUse(DataDirectory.JOURNAL.in(directory.resolve("data"))))
                .isFalse();
    }

    @Test
    void firstAdminKeyIsWrittenToOwnerOnlyFile() throws Exception {
        try (Otedama pool =
                Otedama.builder(settings(Map.of("http", "127.0.0.1:0"))).build()) {
            pool.start();
            Path file = directory.resolve("data/first-admin-key.txt");
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
            HttpURLConnection keys =
                    (HttpURLConnection) URI.create(pool.dashboardUrl().orElseThrow() + "api/v1/admin/keys")
                            .toURL()
                            .openConnection();
            keys.setRequestProperty(
                    "Authorization", "Bearer " + Files.readString(file).strip());
            assertThat(keys.getResponseCode()).isEqualTo(200);
        }
        Path backups = directory.resolve("backups");
        CommandRun.of(
                "backup",
                backups.toString(),
                "--data",
                directory.resolve("data").toString());
        assertThat(backups.resolve("backup-1/gateway-keys.json")).exists();
        assertThat(backups.resolve("backup-1/first-admin-key.txt")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,''", "UTF-8,'\uFEFF'", "UTF-8,'\uFEFF# my pool\r\n'", "ISO-8859-1,''"})
    void propertiesAreParsedIdenticallyHoweverTheyAreSavedAndLoaded(Charset charset, String head) throws Exception {
        Path file = Files.writeString(
                directory.resolve("pool.properties"),
                head
                        + "Nodes = %s\r\naddress=%s \r\nlogin=customers:url=u,password=pässwört\r\n"
                                .formatted(node.url(), ADDRESS),
                charset);
        Properties loaded = new Properties();
        loaded.load(new ByteArrayInputStream(Files.readAllBytes(file)));
        for (OtedamaBuilder builder : List.of(Otedama.builder(loaded), Otedama.builder(file))) {
            TestPlugins.CALLS.clear();
            builder.build().close();
            assertThat(TestPlugins.CALLS).containsExactly("customers has u pässwört 10");
        }
    }

    /** Without the libraries that the module calls optional. */
    @Test
    @Tag(Tags.PROCESS)
    void embeddedPoolNeedsNoLogbackPrintsNothingAndKeepsJvmAlive() throws Exception {
        Path file = Files.writeString(
                directory.resolve("pool.yaml"),
                "{nodes: '%s', address: %s, listen: '127.0.0.1:0', http: '127.0.0.1:0', data: '%s'}"
                        .formatted(node.url(), ADDRESS, directory.resolve("data")));
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.matches(".*(logback|ratis)-[^/]*"))
                .collect(Collectors.joining(File.pathSeparator));
        try (PoolProcess host = PoolProcess.startProgram(List.of(
                PoolProcess.JAVA,
                "-XX:TieredStopAtLevel=1",
                "-Dslf4j.internal.verbosity=error",
                "-cp",
                classPath,
                Host.class.getName(),
                file.toString()))) {
            int port = Integer.parseInt(host.awaitLine(line -> true));
            try (StepMiner miner = new StepMiner(port, new Sha256dProofOfWork())) {
                miner.mine(1);
            }
            assertThat(host.out()).hasSize(1);
            assertThat(host.err().lines()).allMatch(line -> line.startsWith("WARNING: "), "of a newer Java itself");
        }
    }

    static final class Host {
        public static void main(String[] args) {
            Otedama pool = Otedama.builder(Path.of(args[0])).build();
            pool.start();
            System.out.println(pool.stratumAddress().getPort());
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void aDashboardOnAnExemptNetworkIsNotRateLimited() throws Exception {
        try (Otedama pool =
                Otedama.builder(settings(Map.of("http", "127.0.0.1:0"))).build()) {
            pool.start();
            HttpClient client = HttpClient.newHttpClient();
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create(pool.dashboardUrl().orElseThrow() + "users/nobody"))
                    .build();
            for (int batch = 0; batch < 12; batch++) { // as ckstats requests its users
                List<CompletableFuture<HttpResponse<Void>>> responses = Stream.generate(
                                () -> client.sendAsync(request, HttpResponse.BodyHandlers.discarding()))
                        .limit(50)
                        .toList();
                assertThat(responses)
                        .extracting(response -> response.join().statusCode())
                        .containsOnly(404);
            }
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void visitorsBehindAnUnlistedLocalProxyAreNotExempt() throws Exception {
        Map<String, Object> limited = Map.of("http", "127.0.0.1:0", "guard.address.requests", "2/1");
        try (Otedama pool = Otedama.builder(settings(limited)).build()) {
            pool.start();
            HttpClient client = HttpClient.newHttpClient();
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(URI.create(pool.dashboardUrl().orElseThrow() + "users/nobody"));
            HttpRequest direct = request.build();
            HttpRequest forwarded =
                    request.header("X-Forwarded-For", "192.0.2.1").build();
            List<CompletableFuture<HttpResponse<Void>>> responses = Stream.generate(
                            () -> client.sendAsync(forwarded, HttpResponse.BodyHandlers.discarding()))
                    .limit(40)
                    .toList();
            assertThat(responses)
                    .extracting(response -> response.join().statusCode())
                    .contains(404, 429);
            assertThat(client.send(direct, HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(404);
        }
    }

    @Test
    void journalUsesTheConfiguredDurability() {
        try (Otedama pool = Otedama.builder(settings(Map.of("durability", "interval:250ms")))
                .build()) {
            pool.start();

            assertThat(pool.health().components())
                    .filteredOn(part -> part.component().equals("journal"))
                    .singleElement()
                    .satisfies(journal -> assertThat(journal.detail()).contains("interval:250ms"));
        }
    }

    @Test
    void reportsBalancesKeptOnlyInMemoryJournal() {
        try (Otedama durable = Otedama.builder(settings(Map.of("payout", "prop", "data", directory.toString())))
                        .build();
                Pool forgetful = Pool.builder()
                        .node(CoreNode.builder().endpoint(node.url()).build())
                        .payoutAddress(ADDRESS)
                        .payout(PayoutTerms.parse("prop"))
                        .frontEnd(new StratumServer(StratumConfig.builder()
                                .listen(new InetSocketAddress("127.0.0.1", 0))
                                .build()))
                        .build()) {
            durable.start();
            forgetful.start();

            assertThat(forgetful.health().components())
                    .anyMatch(part -> part.component().equals("durability"));
            assertThat(durable.health().components())
                    .noneMatch(part -> part.component().equals("durability"));
        }
    }
}

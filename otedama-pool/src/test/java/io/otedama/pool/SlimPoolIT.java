package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.kafka.testkit.KafkaBroker;
import io.otedama.monero.randomx.RandomX;
import io.otedama.monero.testkit.MoneroPrograms;
import io.otedama.monero.testkit.MoneroSamples;
import io.otedama.monero.testkit.Monerod;
import io.otedama.monero.testkit.RandomXMiner;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.regtest.TxOutput;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.pool.SlimProject.Running;
import io.otedama.pool.SlimProject.Variant;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.settings.FederationSettings;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.OutsideBuild;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.s3.testkit.SeaweedServer;
import io.otedama.storage.jdbc.PostgresServer;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.template.FakeTemplateProvider;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.test.TestMiner;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.HttpReceiver;
import io.otedama.testkit.Tags;
import io.otedama.testkit.TestCertificate;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/**
 * An application that depends on {@code otedama-pool-slim}, alone and with the coordinates that each error names. The
 * tests are in one class because they share one Maven run.
 */
@Tag(Tags.PROCESS)
class SlimPoolIT {
    private static final String MINER = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String FREE_PORT = "127.0.0.1:0";
    private static final String AUTHORITY = "9auqWEzQDVyd2oe1JVGFLMLHZtCo2FFqZwtKA5gd9xbuEu7PH72";
    private static final long REWARD_LESS_FEE = 4_950_000_000L;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Pattern COORDINATES = Pattern.compile("[a-z][\\w.-]+:[A-Za-z][\\w.-]+:\\d[\\w.-]*\\w");

    /** The top-level keys of which no value needs an optional library. */
    private static final String NEED_NOTHING = """
            accounts address algorithm authorityKey chains coinbaseTag difficulty durability emptyBlocks firmware guard
            jobDeclaration limits listen listeners login manualPayments memoryBudget metrics minerPassword nodes payments payout pipeline ports
            proxies size startTimeout tls trialBlocks upstreamChain upstreamExtranonce walletKey walletPassphrase workTimeout
            """;

    private static SlimProject project;

    private final RegtestChain chain =
            RegtestChain.builder().bits(0x2000ffff).transactionsPerBlock(0).build();
    private final RegtestServer node = RegtestServer.start(chain);

    @TempDir
    private Path directory;

    @BeforeAll
    static void buildProject(@TempDir Path outside) throws Exception {
        project = new SlimProject(outside);
        project.build();
    }

    @AfterAll
    static void closeProject() throws IOException {
        project.close();
    }

    @AfterEach
    void closeNode() {
        node.close();
        chain.close();
    }

    // ---- What Maven resolves

    @Test
    void manualStatesTheJarsAndTheirSize() throws IOException {
        List<Path> slim = project.jars(Variant.SLIM);
        List<Path> full = project.jars(Variant.FULL);
        String measured = "%d jars with %.1f MB instead of %d with %.1f MB"
                .formatted(slim.size(), megabytes(slim), full.size(), megabytes(full));
        System.out.println(measured + ": " + artifactIds(slim));
        MatchResult stated = Pattern.compile("(\\d+) jars with (\\d+) MB instead of (\\d+) with (\\d+) MB")
                .matcher(Files.readString(Path.of("../docs/library/dependencies.md"))
                        .replace('\n', ' '))
                .results()
                .findFirst()
                .orElseThrow();

        assertThat(manualColumn("purpose", 1)).containsExactlyInAnyOrderElementsOf(artifactIds(slim));
        assertThat(List.of(stated.group(1), stated.group(3)))
                .as(measured)
                .containsExactly("" + slim.size(), "" + full.size());
        assertThat(Double.parseDouble(stated.group(2))).as(measured).isCloseTo(megabytes(slim), within(1.0));
        assertThat(Double.parseDouble(stated.group(4))).as(measured).isCloseTo(megabytes(full), within(1.0));
        assertThat(megabytes(slim)).isLessThan(megabytes(full) / 3);
    }

    @Test
    void everyLibraryOfTheFullPoolIsSlimOrComesWithAFeatureInItsTestedVersion() throws IOException {
        List<Path> full = project.jars(Variant.FULL);
        Map<String, String> tested = new LinkedHashMap<>();
        Stream.concat(
                        full.stream(),
                        OutsideBuild.classPath().stream()
                                .filter(jar -> jar.toString().endsWith(".jar")
                                        && !jar.getParent().endsWith("target")))
                .forEach(jar -> tested.putIfAbsent(SlimProject.artifactId(jar), version(jar)));
        Set<String> offered = new TreeSet<>();
        for (Variant variant : Variant.values()) {
            List<Path> jars = variant == Variant.FULL ? List.of() : project.jars(variant);
            offered.addAll(artifactIds(jars));
            assertThat(jars)
                    .filteredOn(
                            jar -> !version(jar).equals(tested.getOrDefault(SlimProject.artifactId(jar), version(jar))))
                    .as("untested versions with %s", variant)
                    .isEmpty();
        }

        assertThat(artifactIds(full))
                .filteredOn(artifact -> !offered.contains(artifact))
                .as("what only the command line needs")
                .containsExactlyInAnyOrder("picocli", "otedama-regtest", "otedama-signer");
        assertThat(offered).doesNotContain("chronicle-analytics");
    }

    /** Maven gives the nearest copy of a module, with all its dependencies, the widest scope of any copy. */
    @Test
    void testKitAddsNothingToTheRuntimeClassPath() throws IOException {
        assertThat(artifactIds(project.jars(Variant.TEST_KIT))).isEqualTo(artifactIds(project.jars(Variant.SLIM)));
    }

    /** A new entry needs a setting in {@code RequiredLibraries} that keeps the slim pool from reaching that code. */
    @Test
    void onlyKnownClassesUseAnOptionalLibrary() throws IOException {
        List<String> known = Files.readAllLines(Path.of("src/test/resources/slim/optional-classes.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();

        // The engine names RunCommand only as a logger.
        Set<String> found = MissingClasses.referrers(project.jars(Variant.SLIM), Otedama.class, RunCommand.class);

        assertThat(found)
                .filteredOn(type -> known.stream().noneMatch(line -> covers(line, type)))
                .as("classes that are not in optional-classes.txt")
                .isEmpty();
        assertThat(known)
                .filteredOn(line -> found.stream().noneMatch(type -> covers(line, type)))
                .as("unused entries")
                .isEmpty();
    }

    private static boolean covers(String line, String type) {
        return line.endsWith("/") ? type.startsWith(line) : type.equals(line);
    }

    // ---- Without the libraries

    /** Settings that need libraries, and the key that the error names. */
    private record Need(String key, Variant variant, List<String> settings) {
        Need(String key, Variant variant, String... settings) {
            this(key, variant, List.of(settings));
        }
    }

    private List<Need> needs() throws IOException {
        String server = "127.0.0.1:" + node.port();
        Path yaml = Files.writeString(directory.resolve("pool.yaml"), "coinbaseTag: yaml\n");
        return List.of(
                new Need("http", Variant.HTTP, "http=" + FREE_PORT),
                new Need("httpAccess", Variant.HTTP, "httpAccess=none"),
                new Need("httpTls", Variant.HTTP, "httpTls=true"),
                new Need("httpOrigins", Variant.HTTP, "httpOrigins=http://" + server),
                new Need("httpProxies", Variant.HTTP, "httpProxies=127.0.0.1/32"),
                new Need("httpLinks", Variant.HTTP, "httpLinks[0].name=Node", "httpLinks[0].url=http://" + server),
                new Need("dashboard", Variant.HTTP, "dashboard.name=Slim"),
                new Need("sv2", Variant.STRATUM_V2, "sv2=" + FREE_PORT),
                new Need("templateProvider", Variant.STRATUM_V2, "templateProvider=" + server),
                new Need(
                        "upstreams[0].url",
                        Variant.STRATUM_V2,
                        "upstreams[0].name=big",
                        "upstreams[0].url=stratum2+tcp://" + server + "/" + AUTHORITY),
                new Need("wallet", Variant.SIGNER, "wallet=signer://" + server),
                new Need(
                        "merged[0].wallet",
                        Variant.SIGNER,
                        "merged[0].chain=namecoin",
                        "merged[0].wallet=signer://" + server),
                new Need("zmq", Variant.ZMQ, "zmq=tcp://" + server),
                new Need("family", Variant.MONERO, "family=Monero:mode=fast"),
                new Need("federation", Variant.FEDERATION, "federation.listen=" + FREE_PORT),
                new Need("replica", Variant.RAFT, "replica.name=a"),
                new Need("region.kafka", Variant.REGION, "region.kafka=" + server),
                new Need("regions.kafka", Variant.MAIN_POOL, "regions.kafka=" + server),
                new Need("backup.to", Variant.S3, "backup.to=s3://backups", "backup.endpoint=http://" + server),
                new Need("sessionStore", Variant.CHRONICLE, "sessionStore=chronicle"),
                new Need("store", Variant.POSTGRESQL, "store=jdbc:postgresql://" + server + "/pool"),
                new Need("journal.days", Variant.SQLITE, "journal.days=30"),
                new Need("notify[0].form", Variant.MAIL, "notify[0].form=email", "notify[0].server=smtp://" + server),
                new Need("notify[0].form", Variant.MAIL, "mailServer=smtp://" + server),
                new Need(yaml.toString(), Variant.YAML, "file=" + yaml),
                new Need("upstreams", Variant.YAML, "upstreams=[{name: own}]"));
    }

    @Test
    void everySettingIsKnownToNeedALibraryOrNone() throws IOException {
        Set<String> decided = Stream.of(
                        Stream.of(NEED_NOTHING.strip().split("\\s+")),
                        Stream.of("data"),
                        needs().stream().map(Need::key))
                .flatMap(keys -> keys)
                .map(SlimPoolIT::topLevel)
                .collect(Collectors.toSet());

        assertThat(new ManualTables("reference/settings.md")
                        .tables().stream()
                                .flatMap(table -> table.rows().stream())
                                .flatMap(row -> ManualTables.code(row.get(0)).stream())
                                .filter(key -> key.matches("[a-z][\\w.\\[\\]]*"))
                                .map(SlimPoolIT::topLevel)
                                .collect(Collectors.toSet()))
                .hasSizeGreaterThan(40)
                .as("a new setting belongs in needs() and RequiredLibraries, or in NEED_NOTHING")
                .isSubsetOf(decided);
    }

    private static String topLevel(String key) {
        return key.replaceFirst("[.\\[].*", "");
    }

    @Test
    void aMissingLibraryIsNamedBeforeAnythingIsWritten() throws IOException {
        List<String> inManual = manualColumn("feature", 2);
        try (Running application = project.start(Variant.SLIM, directory)) {
            for (Need need : needs()) {
                String error = application.ask(startCommand("pool", need.settings()));

                assertThat(error).contains("ConfigurationException", need.key() + ": needs ");
                assertThat(coordinatesIn(error))
                        .containsExactlyElementsOf(need.variant().coordinates());
                assertThat(directory.resolve("pool")).doesNotExist();
                assertThat(coordinatesIn(error))
                        .allSatisfy(named -> assertThat(inManual).contains(named.replaceFirst(":[^:]*$", "")));
            }

            List<String> several = List.of("sv2=" + FREE_PORT, "http=" + FREE_PORT, "sessionStore=chronicle");
            assertThat(application.ask(startCommand("pool", several)))
                    .contains("sv2: needs ", "http: needs ", "sessionStore: needs ")
                    .contains("chronicle-map", "--add-opens=java.base/sun.nio.ch=", "--add-exports=jdk.compiler/");
            assertThat(application.ask(startCommand("pool", List.of("payments.threshold=0.5", "cookie=x"))))
                    .contains("payments.threshold: '0.5' is not a whole number", "cookie: is not a setting");
            Path store = Files.createFile(
                    Files.createDirectory(directory.resolve("earlier")).resolve("store.db"));
            assertThat(application.ask(startCommand("earlier", List.of())))
                    .contains(
                            "data: has the query store " + store,
                            Variant.SQLITE.coordinates().get(0));
            assertThat(application.ask("reflect")).isEqualTo("reflected");
            assertThat(coordinatesIn(application.ask("zmq", node.url(), "tcp://127.0.0.1:" + node.port())))
                    .isEqualTo(Variant.ZMQ.coordinates());
            assertThat(coordinatesIn(application.ask("gateway")))
                    .containsExactly(Variant.HTTP.coordinates().get(0));
        }
    }

    @Test
    void slimPoolMinesRestartsAndPays() throws Exception {
        String[] settings = {"address=" + walletAddress(), "wallet=" + node.url()};
        try (Running application = project.start(Variant.SLIM, directory)) {
            start(application, "pool", settings);
            mineBlock(application);
            assertThat(application.ask("dashboard")).isEqualTo("none");
            assertThat(coordinatesIn(application.ask("blocks"))).isEqualTo(Variant.SQLITE.coordinates());
            assertThat(application.ask("close")).isEqualTo("STOPPED");

            chain.mineBlocks(101);
            start(application, "pool", settings);
            eventually().until(() -> {
                application.ask("pay");
                return paidInNextBlock() == REWARD_LESS_FEE;
            });
            awaitHealthy(application);
            assertThat(application.log())
                    .contains("Running without the dashboard")
                    .doesNotContain("ERROR");
        }
    }

    @Test
    void tlsWebhooksBackupToADiskMergedMiningAndV1UpstreamsNeedNoLibrary() throws Exception {
        TestCertificate certificate = TestCertificate.of("EC", "localhost", Duration.ofDays(90));
        certificate.write(directory);
        Network namecoin = Network.named("namecoin-regtest").orElseThrow();
        try (HttpReceiver webhook = new HttpReceiver();
                RegtestChain auxChain = RegtestChain.builder()
                        .network(namecoin)
                        .mergedChainId(1)
                        .build();
                RegtestServer auxNode = RegtestServer.start(auxChain);
                Running application = project.start(Variant.SLIM, directory)) {
            start(
                    application,
                    "pool",
                    "tls.certificate=" + directory.resolve("tls.crt"),
                    "tls.key=" + directory.resolve("tls.key"),
                    "notify=" + webhook.url(),
                    "backup.to=" + Files.createDirectory(directory.resolve("backup")),
                    "merged[0].chain=" + namecoin.name(),
                    "merged[0].nodes=" + auxNode.url(),
                    "merged[0].address=" + MINER);
            int port = port(application);
            try (StratumClient client = StratumClient.builder()
                    .server("localhost", port)
                    .tls(certificate.clientContext())
                    .user(MINER)
                    .build()) {
                assertThat(client.start()).succeedsWithin(PATIENCE);
            }
            mineBlock(application);
            eventually().until(() -> !webhook.posts().isEmpty() && auxChain.height() > 0);
            awaitHealthy(application);
            assertThat(directory.resolve("backup")).isNotEmptyDirectory();

            mineThroughUpstream(application, "stratum+tcp://127.0.0.1:" + port);
        }
    }

    @Test
    @Tag(Tags.DAEMON)
    void slimPoolPaysFromTheWalletOfBitcoind() throws Exception {
        Path bitcoind =
                RealNode.find("bitcoin", System.getenv(), directory).orElseGet(() -> RealNode.skipWithout("bitcoin"));
        try (RealDaemon daemon =
                        new RealDaemon(bitcoind, directory.resolve("node"), RealCoin.BITCOIN, "-fallbackfee=0.0001");
                Running application = project.start(Variant.SLIM, directory)) {
            daemon.start();
            daemon.call("generatetoaddress", 1, ADDRESS);
            String[] settings = {"node=" + daemon.url(), "wallet=" + daemon.url(), "address=" + daemon.newAddress()};
            start(application, "pool", settings);
            try (var miner =
                    new io.otedama.pool.testkit.TestMiner(port(application), new Sha256dProofOfWork(), MINER, "x")) {
                miner.start();
                eventually().until(() -> daemon.call("getblockcount").asInt() > 1);
            }
            assertThat(application.ask("close")).isEqualTo("STOPPED");

            daemon.call("generatetoaddress", 101, ADDRESS);
            start(application, "pool", settings);
            eventually().until(() -> {
                application.ask("pay");
                return !daemon.call("getrawmempool").isEmpty();
            });
            daemon.call("generatetoaddress", 1, ADDRESS);

            JsonNode paid = daemon.call("scantxoutset", "start", List.of("addr(" + MINER + ")"));
            assertThat(paid.path("total_amount").asDouble()).isGreaterThanOrEqualTo(49.5);
            awaitHealthy(application);
        }
    }

    // ---- With the libraries that the errors name

    @Test
    @Tag(Tags.GUIDE)
    void dashboardShowsBalances() throws Exception {
        try (Running application = project.start(Variant.HTTP, directory)) {
            start(application, "pool", "http=" + FREE_PORT);
            mineBlock(application);
            URI dashboard = URI.create(application.ask("dashboard"));
            eventually()
                    .untilAsserted(() -> assertThat(new ObjectMapper()
                                    .readTree(get(dashboard, "/api/v1/miners/" + MINER))
                                    .findPath("immature")
                                    .asLong())
                            .isEqualTo(REWARD_LESS_FEE));
            assertThat(get(dashboard, "/")).containsIgnoringCase("<!doctype html>");
            assertThat(get(dashboard, "/metrics")).contains("otedama_");
            assertThat(directory.resolve("pool/first-admin-key.txt")).isNotEmptyFile();
        }
    }

    @Test
    @Tag(Tags.LONG)
    void queryStoreIsNeverLeftBehindAndCatchesUpFromTheJournal() throws Exception {
        try (Running application = project.start(Variant.SQLITE, directory)) {
            start(application, "pool");
            mineBlock(application);
            eventually().until(() -> application.ask("blocks").equals("1"));
        }
        try (Running application = project.start(Variant.SLIM, directory)) {
            String error = application.ask(startCommand("pool", List.of()));
            assertThat(error).contains("data: has the query store");
            assertThat(coordinatesIn(error)).isEqualTo(Variant.SQLITE.coordinates());

            Files.move(directory.resolve("pool/store.db"), directory.resolve("store.db"));
            start(application, "pool");
            mineBlock(application);
        }
        try (Running application = project.start(Variant.SQLITE, directory)) {
            start(application, "pool", "journal.days=30");
            eventually().until(() -> application.ask("blocks").equals("2"));
        }
    }

    @Test
    @Tag(Tags.LONG)
    void stratumV2ServesMinersReachesUpstreamsAndTakesTemplates() throws Exception {
        AuthorityKeyPair authority = AuthorityKeyPair.generate(new SecureRandom());
        try (FakeTemplateProvider provider = FakeTemplateProvider.encrypted(authority);
                Running application = project.start(Variant.STRATUM_V2, directory)) {
            start(
                    application,
                    "provided",
                    "templateProvider=127.0.0.1:" + provider.port() + "/" + authority.publicKey());
            eventually().until(() -> !provider.constraints.isEmpty());
            application.ask("close");

            start(application, "pool", "sv2=" + FREE_PORT);
            mineThroughUpstream(application, "127.0.0.1:" + port(application) + "/" + application.ask("authority"));
        }
    }

    @Test
    @Tag(Tags.LONG)
    void yamlSettingsAreRead() throws Exception {
        Path yaml = Files.writeString(
                directory.resolve("pool.yaml"), "coinbaseTag: 'more than the forty characters that fit in it'\n");
        try (Running application = project.start(Variant.YAML, directory)) {
            assertThat(application.ask("start", "file=" + yaml)).contains("coinbaseTag: ");
            Files.writeString(yaml, "{size: small, backup: none}");
            assertThat(application.ask(
                            "start", "file=" + yaml, "node=" + node.url(), "address=" + ADDRESS, "listen=" + FREE_PORT))
                    .isEqualTo("started");
        }
    }

    @Test
    @Tag(Tags.LONG)
    void zmqSubscribesToBlocks() throws Exception {
        try (ZContext context = new ZContext();
                Running application = project.start(Variant.ZMQ, directory)) {
            ZMQ.Socket publisher = context.createSocket(SocketType.XPUB);
            publisher.setReceiveTimeOut((int) PATIENCE.toMillis());
            publisher.bind("tcp://127.0.0.1:*");

            start(application, "pool", "zmq=" + publisher.getLastEndpoint());

            assertThat(publisher.recvStr()).endsWith("hashblock");
        }
    }

    @Test
    @Tag(Tags.LONG)
    void mailIsDelivered() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
                Running application = project.start(Variant.MAIL, directory)) {
            server.setSoTimeout((int) PATIENCE.toMillis());
            start(application, "pool", "mailServer=smtp://127.0.0.1:" + server.getLocalPort());
            mineBlock(application);

            assertThat(receiveMail(server)).contains("To: operator@example.invalid");
        }
    }

    @Test
    @Tag(Tags.LONG)
    void federatedPoolsConnect() throws Exception {
        String first = FederationSettings.key(
                Files.createDirectory(directory.resolve("a")).resolve("federation.key"));
        String second = FederationSettings.key(
                Files.createDirectory(directory.resolve("b")).resolve("federation.key"));
        String address = "127.0.0.1:" + FreePort.find();
        try (Running application = project.start(Variant.FEDERATION, directory)) {
            start(application, "a", "federation.listen=" + address, "federation.members=" + second);
            start(application, "b", "federation.members=" + first + "@" + address);

            eventually().until(() -> application.log().contains("Linked with peer pool"));
            awaitHealthy(application);
        }
    }

    @Test
    @Tag(Tags.LONG)
    void clusterNodeBecomesTheLeader() throws Exception {
        assertThat(CommandRun.of(
                                "replica",
                                "found",
                                "--data",
                                directory.resolve("pool").toString())
                        .exitCode())
                .isZero();
        try (Running application = project.start(Variant.RAFT, directory)) {
            start(application, "pool", "replica.name=a", "replica.members=a@127.0.0.1:" + FreePort.find());
            eventually().until(() -> application.ask("health").startsWith("ready=true"));
            mineBlock(application);
        }
    }

    @Test
    @Tag(Tags.LONG)
    void chronicleMapKeepsSessions() throws Exception {
        String[] flags = Stream.of(
                        "--add-opens=java.base/java.lang",
                        "--add-opens=java.base/java.lang.reflect",
                        "--add-opens=java.base/sun.nio.ch",
                        "--add-exports=java.base/jdk.internal.ref",
                        "--add-exports=jdk.compiler/com.sun.tools.javac.file")
                .map(flag -> flag + "=ALL-UNNAMED")
                .toArray(String[]::new);
        assertThat(artifactIds(project.jars(Variant.CHRONICLE))).doesNotContain("chronicle-analytics");
        try (Running application = project.start(Variant.CHRONICLE, directory, flags)) {
            start(application, "pool", "sessionStore=chronicle");
            mineBlock(application);
            awaitHealthy(application);
            assertThat(directory.resolve("pool/sessions.map")).isNotEmptyFile();
        }
    }

    @Test
    @Tag(Tags.POSTGRES)
    void postgresqlAnswersQueries() throws Exception {
        try (EmbeddedPostgres server = PostgresServer.start();
                Running application = project.start(Variant.POSTGRESQL, directory)) {
            start(
                    application,
                    "pool",
                    "store=jdbc:postgresql://127.0.0.1:" + server.getPort() + "/postgres?user=postgres");
            mineBlock(application);
            eventually().until(() -> application.ask("blocks").equals("1"));
            awaitHealthy(application);
        }
    }

    @Test
    @Tag(Tags.KAFKA)
    void regionalServerSendsSharesThroughKafka() throws Exception {
        try (KafkaBroker broker = KafkaBroker.start(directory.resolve("kafka"));
                Running main = project.start(Variant.MAIN_POOL, directory);
                Running server = project.start(Variant.REGION, directory)) {
            String mainKey = Otedama.regionKey(directory.resolve("main/region.key"));
            start(
                    main,
                    "main",
                    "regions.kafka=" + broker.address(),
                    "regions.servers[0].name=eu1",
                    "regions.servers[0].key=" + Otedama.regionKey(directory.resolve("eu1/region.key")));
            start(
                    server,
                    "eu1",
                    "address=",
                    "payout=",
                    "manualPayments=",
                    "backup=",
                    "startTimeout=2m",
                    "region.name=eu1",
                    "region.kafka=" + broker.address(),
                    "region.mainKey=" + mainKey);
            mineBlock(server);

            eventually().until(() -> main.ask("balance", MINER).equals("" + REWARD_LESS_FEE));
        }
    }

    @Test
    @Tag(Tags.S3)
    void backupReachesS3() throws Exception {
        try (SeaweedServer server = SeaweedServer.start(Files.createDirectory(directory.resolve("s3")));
                Running application = project.start(Variant.S3, directory)) {
            server.createBucket("backups");
            start(
                    application,
                    "pool",
                    "address=" + walletAddress(),
                    "wallet=" + node.url(),
                    "backup.to=s3://backups/pool",
                    "backup.endpoint=" + server.endpoint(),
                    "backup.accessKey=" + SeaweedServer.ACCESS_KEY,
                    "backup.secretKey=" + SeaweedServer.SECRET_KEY,
                    "backup.key=" + "5a".repeat(32));
            mineBlock(application);
            chain.mineBlocks(101);

            // A payment is sent only once the backup has it.
            eventually().until(() -> {
                application.ask("pay");
                return paidInNextBlock() == REWARD_LESS_FEE;
            });
        }
    }

    @Test
    @Tag(Tags.DAEMON)
    void moneroIsMined() throws Exception {
        try (RandomX randomX = MoneroPrograms.randomX();
                Monerod daemon = new Monerod(directory.resolve("monerod"), 1, Map.of());
                Running application = project.start(Variant.MONERO, directory)) {
            daemon.generate(1, MoneroSamples.POOL);
            start(
                    application,
                    "pool",
                    "family=monero",
                    "node=" + daemon.url(),
                    "address=" + MoneroSamples.POOL,
                    "difficulty=1");
            try (RandomXMiner miner = new RandomXMiner(port(application), randomX)) {
                assertThat(miner.login(MoneroSamples.ALICE)).isEqualTo("OK");
                assertThat(miner.submit(miner.find(share -> share.solves(1)))).isEqualTo("OK");
                miner.awaitJob(3);
            }
        }
    }

    // ---- Steps

    /** Returns the command for a pool that shares its rewards. A setting replaces the default one; an empty value removes it. */
    private String[] startCommand(String data, List<String> settings) {
        Map<String, String> all = new LinkedHashMap<>(Map.of(
                "node",
                node.url(),
                "address",
                ADDRESS,
                "listen",
                FREE_PORT,
                "data",
                directory.resolve(data).toString(),
                "payout",
                "prop:fee=1%",
                "difficulty",
                "0.00000001",
                "manualPayments",
                "true",
                "backup",
                "none"));
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            all.remove(parts[0].equals("wallet") ? "manualPayments" : topLevel(parts[0]));
            all.put(parts[0], parts[1]);
        }
        all.values().removeIf(String::isEmpty);
        List<String> command = new ArrayList<>(List.of("start"));
        all.forEach((key, value) -> command.add(key + "=" + value));
        return command.toArray(String[]::new);
    }

    private void start(Running application, String data, String... settings) throws IOException {
        assertThat(application.ask(startCommand(data, List.of(settings)))).isEqualTo("started");
    }

    private static int port(Running application) throws IOException {
        return Integer.parseInt(application.ask("port"));
    }

    private void mineBlock(Running application) throws IOException {
        try (TestMiner miner =
                new TestMiner(chain, new InetSocketAddress("127.0.0.1", port(application)), MINER, "x")) {
            miner.mineBlock();
        }
    }

    /** Starts a second pool that has no node, and finds a block there. */
    private void mineThroughUpstream(Running application, String url) throws IOException {
        start(
                application,
                "downstream",
                "node=",
                "address=",
                "payout=",
                "manualPayments=",
                "upstreamChain=bitcoin-regtest",
                "upstreams[0].name=big",
                "upstreams[0].url=" + url,
                "upstreams[0].user=" + MINER);
        mineBlock(application);
    }

    private static void awaitHealthy(Running application) {
        eventually().untilAsserted(() -> assertThat(application.ask("health")).isEqualTo("ready=true issues=[]"));
    }

    private String walletAddress() {
        try (JsonRpcClient wallet = new JsonRpcClient(NodeEndpoint.parse(node.url()), RpcLimits.DEFAULT)) {
            return wallet.call("getnewaddress").textValue();
        }
    }

    private long paidInNextBlock() {
        byte[] script = Address.parse(MINER, chain.network()).script();
        return chain.mineBlock().transactions().stream()
                .flatMap(transaction -> transaction.outputs().stream())
                .filter(output -> Arrays.equals(output.script(), script))
                .mapToLong(TxOutput::value)
                .sum();
    }

    private static String receiveMail(ServerSocket server) throws IOException {
        try (Socket client = server.accept()) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
            PrintStream out = new PrintStream(client.getOutputStream(), true, StandardCharsets.UTF_8);
            out.print("220 ready\r\n");
            while (!in.readLine().equals("DATA")) {
                out.print("250 ok\r\n");
            }
            out.print("354 go ahead\r\n");
            String mail = in.lines().takeWhile(line -> !line.equals(".")).collect(Collectors.joining("\n"));
            out.print("250 ok\r\n");
            return mail;
        }
    }

    private static String get(URI dashboard, String path) throws IOException {
        try (InputStream in = dashboard.resolve(path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static ConditionFactory eventually() {
        return await().atMost(PATIENCE).pollInSameThread().pollInterval(Duration.ofMillis(200));
    }

    private static List<String> coordinatesIn(String error) {
        return COORDINATES.matcher(error).results().map(MatchResult::group).toList();
    }

    /** Returns the code spans in one column of the slim artifact's table with this first heading. */
    private static List<String> manualColumn(String heading, int column) {
        return new ManualTables("reference/library-versions.md")
                .tables().stream()
                        .filter(table -> table.header().get(0).equals(heading))
                        .flatMap(table -> table.rows().stream())
                        .flatMap(row -> ManualTables.code(row.get(column)).stream())
                        .toList();
    }

    private static Set<String> artifactIds(List<Path> jars) {
        return jars.stream().map(SlimProject::artifactId).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String version(Path jar) {
        return jar.getParent().getFileName().toString();
    }

    private static double megabytes(List<Path> jars) {
        return jars.stream().mapToLong(jar -> jar.toFile().length()).sum() / 1e6;
    }
}

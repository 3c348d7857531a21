package io.otedama.pool.settings;

import static io.otedama.pool.testkit.CoinOf.bitcoinOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pipeline.PipelineConfig.WaitMode;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.pool.input.YamlFile;
import io.otedama.security.AddressRange;
import io.otedama.security.GuardConfig;
import io.otedama.security.Misbehaviour;
import io.otedama.security.RateLimit;
import io.otedama.security.TlsFiles;
import io.otedama.storage.journal.Durability;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsTest {
    private static final String VALID_YAML =
            "nodes: http://user:pass@127.0.0.1:8332\naddress: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080\n";

    @TempDir
    Path directory;

    private PoolSettings read(String yaml) throws IOException {
        Path file = Files.writeString(directory.resolve("pool.yaml"), yaml);
        return read(file, Map.of("SECRET", "p@ss:w%rd/", "PORT", "3334", "LINES", "1024"));
    }

    private static PoolSettings read(Path file, Map<String, String> environment) {
        Problems problems = new Problems(key -> key);
        Section root = new Section("", YamlFile.read(file), problems, new EnvironmentText(environment::get));
        return new SettingsReader(root, problems).read();
    }

    private List<ConfigProblem> problems(String yaml) {
        return catchThrowableOfType(ConfigurationException.class, () -> read(yaml))
                .problems();
    }

    private List<String> problemKeys(String yaml) {
        return problems(yaml).stream().map(ConfigProblem::key).toList();
    }

    @Test
    void defaultsMatchDocumentation() throws IOException {
        PoolSettings settings = read(VALID_YAML);

        assertThat(settings.listen().getPort()).isEqualTo(3333);
        assertThat(settings.engine().algorithm()).isNull();
        assertThat(settings.difficulty()).isEqualTo(ShareDifficulty.DEFAULT);
        assertThat(settings.engine().coinbaseTag()).isEqualTo("/Otedama/");
        assertThat(settings.engine().startTimeout()).isEqualTo(Duration.ofSeconds(60));
        assertThat(settings.engine().workTimeout()).isEqualTo(Duration.ofMinutes(5));
        assertThat(settings.data()).isNull();
        assertThat(settings.durability()).isEqualTo(Durability.EVERY_BATCH);
        assertThat(settings.engine().maturity()).isNull();
    }

    @Test
    void payoutImpliesDefaultDataDirectory() throws IOException {
        PoolSettings settings = read(VALID_YAML + "payout: pplns\ndurability: os");
        assertThat(settings.data()).isEqualTo(DataDirectory.DEFAULT_PATH);
        assertThat(settings.durability()).isEqualTo(Durability.OPERATING_SYSTEM);
        assertThat(read(VALID_YAML + "payout: pplns\ndata: x").data()).isEqualTo(Path.of("x"));
    }

    @Test
    void durabilityRequiresOnDiskJournal() throws IOException {
        assertThat(read(VALID_YAML + "data: x\ndurability: interval:250ms").durability())
                .isEqualTo(Durability.every(Duration.ofMillis(250)));
        assertThat(problemKeys(VALID_YAML + "durability: os")).containsExactly("durability");
        assertThat(problemKeys(VALID_YAML + "data: x\ndurability: interval:9h")).hasSize(1);
    }

    @Test
    void httpListensUnlessItIsOff() throws IOException {
        assertThat(read(VALID_YAML).http())
                .isEqualTo(new HttpPort(
                        new InetSocketAddress("127.0.0.1", 8080),
                        false,
                        PublicAccess.MINERS,
                        null,
                        List.of(),
                        List.of(),
                        List.of()));
        assertThat(read(VALID_YAML + "http: off").http()).isNull();
        HttpPort own = Objects.requireNonNull(
                read(VALID_YAML + "http: 127.0.0.1:0\nhttpAccess: pool").http());
        assertThat(own.explicit()).isTrue();
        assertThat(own.access()).isEqualTo(PublicAccess.POOL);
        assertThat(problemKeys(VALID_YAML + "http: nowhere")).containsExactly("http");
        assertThat(problemKeys(VALID_YAML + "httpAccess: all")).containsExactly("httpAccess");
        assertThat(problemKeys(VALID_YAML + "http: off\nhttpAccess: pool")).containsExactly("httpAccess");
        assertThat(problemKeys(VALID_YAML + "http: off\nhttpTls: true")).containsExactly("httpTls");
        assertThat(problemKeys(VALID_YAML + "httpTls: true")).containsExactly("httpTls");
        assertThat(Objects.requireNonNull(read(VALID_YAML + "httpOrigins: [https://pool.example]")
                                .http())
                        .origins())
                .containsExactly("https://pool.example");
        assertThat(problemKeys(VALID_YAML + "httpTls: maybe")).containsExactly("httpTls");
        assertThat(Objects.requireNonNull(read(VALID_YAML + "httpTls: true\ntls: { certificate: a.pem, key: b.pem }")
                                .http())
                        .tls())
                .isEqualTo(new TlsFiles(Path.of("a.pem"), Path.of("b.pem")));
    }

    @Test
    void rejectsDuplicateFederationPeer() throws IOException {
        String peerKey = "ab".repeat(32);
        String start = VALID_YAML + "data: x\nfederation:\n  members: ";
        assertThat(Objects.requireNonNull(read(start + peerKey + "@b.example").federation())
                        .members())
                .hasSize(1);
        assertThat(problems(start + "[" + peerKey + "@b.example, " + peerKey.toUpperCase(Locale.ROOT) + "]"))
                .singleElement()
                .asString()
                .contains("federation.members", "twice", "List each pool once");
    }

    @Test
    void oneErrorProducesOneMessage() {
        String peerKey = "ab".repeat(32);
        assertThat(problemKeys(VALID_YAML + "federation: on")).containsExactly("federation");
        assertThat(problemKeys(VALID_YAML + "data: x\nfederation: { members: [" + peerKey + ": b.example] }"))
                .containsExactly("federation.members[0]");
        assertThat(problemKeys(VALID_YAML + "tls: a.pem")).containsExactly("tls");
        String doge = VALID_YAML + "merged: { chain: doge, address: DDogepartyxxxxxxxxxxxxxxxxxxw1dfzr";
        assertThat(problemKeys(doge + " }")).containsExactly("merged[0].nodes");
        String paid =
                ", nodes: 'http://u:p@127.0.0.1:1', wallet: 'http://u:p@127.0.0.1:1', payments: { threshold: 0 } }";
        assertThat(problemKeys(doge + paid)).containsExactly("merged[0].payments.threshold");
    }

    private Path ownChain() throws IOException {
        return Files.writeString(directory.resolve("own.txt"), """
            name: settingscoin
            genesis: 5e77000000000000000000000000000000000000000000000000000000000000
            algorithm: sha256d
            pubkeyAddress: 200
            scriptAddress: 201
            """);
    }

    @Test
    void chainsAreDescribedInAFile() throws IOException {
        String key = VALID_YAML + "chains: ";
        read(key + ownChain());
        read(key + ownChain());
        assertThat(Network.known()).extracting(Network::name).containsOnlyOnce("settingscoin");
        assertThat(problemKeys(key + "nowhere.txt")).containsExactly("nowhere.txt");
    }

    @Test
    void exampleFileIsValidAsIsAndFullyUncommented() throws IOException {
        Path example = Path.of("../examples/pool.yaml");
        Map<String, String> environment =
                Map.of("OTEDAMA_RPC_PASSWORD", "secret-one", "OTEDAMA_WALLET_PASSPHRASE", "y");
        assertThat(bitcoinOf(read(example, environment)).nodes()).hasSize(1);

        String everything = Files.readString(example)
                .replaceAll("(?m)^# (?=( *(- )?[A-Za-z0-9]+:( |$))| +- tcp:)", "")
                .replace("difficulty: 65536\n", "\n")
                .replace("mycoin.txt", ownChain().toString());
        Path file = Files.writeString(directory.resolve("all.yaml"), everything);
        PoolSettings all = read(file, environment);

        PoolSettings plain = read(example, environment);
        assertThat(bitcoinOf(all).nodes()).hasSize(2);
        assertThat(all.limits()).isEqualTo(plain.limits());
        assertThat(all.engine().guard()).isEqualTo(plain.engine().guard()).isEqualTo(GuardConfig.defaults());
        assertThat(bitcoinOf(all).zmq()).containsExactly("tcp://127.0.0.1:28332");
        assertThat(Objects.requireNonNull(bitcoinOf(all).templateProvider()).name())
                .isEqualTo("template-provider 127.0.0.1:8442");
        assertThat(Objects.requireNonNull(all.sv2()).listen().getPort()).isEqualTo(3336);
        assertThat(Objects.requireNonNull(all.sv2().keyFile()).toString()).endsWith("sv2-authority.key");
        assertThat(all.ports().additional()).hasSize(2);
        assertThat(all.ports().proxies()).containsExactly("10.0.0.0/24");
        assertThat(Objects.requireNonNull(all.ports().tls()).key()).hasToString("/etc/otedama/privkey.pem");
        assertThat(all.engine().algorithm()).isNotNull();
        assertThat(all.difficulty().vardiff()).isEqualTo(plain.difficulty().vardiff());
        assertThat(all.difficulty().max()).isEqualTo(Difficulty.of(1_000_000));
        assertThat(all.engine().pipeline().ringSize()).isEqualTo(8192);
        assertThat(Objects.requireNonNull(all.wallet()).policy()).isEqualTo(PaymentPolicy.defaults());
        assertThat(bitcoinOf(all).wallet().passphrase()).isNotNull();
        assertThat(all.toString()).doesNotContain(environment.get("OTEDAMA_RPC_PASSWORD"));
    }

    @Test
    void guardSettingsAreValidatedStrictly() throws IOException {
        GuardConfig guard = read(VALID_YAML
                        + "guard:\n  exempt: []\n  deny: 203.0.113.0/24\n  address: { connects: 5/2 }\n"
                        + "  ladder: { ban: 200 }\n  points: { staleShare: 0 }\n  firstBan: 60\n")
                .engine()
                .guard();
        assertThat(guard.exempt()).isEmpty();
        assertThat(guard.deny()).containsExactly(AddressRange.parse("203.0.113.0/24"));
        assertThat(guard.address().connects()).isEqualTo(new RateLimit(5, 2));
        assertThat(guard.address().bytes())
                .isEqualTo(GuardConfig.defaults().address().bytes());
        assertThat(guard.ladder().ban()).isEqualTo(200);
        assertThat(guard.pointsOf(Misbehaviour.STALE_SHARE)).isZero();
        assertThat(guard.firstBan()).isEqualTo(Duration.ofMinutes(1));
        assertThat(problemKeys(
                        VALID_YAML + "guard: { exempt: [nowhere], adress: { connects: 5/2 }, subnet: { shares: 5 } }"))
                .containsExactly("guard.subnet.shares", "guard.exempt", "guard.adress");
        assertThat(problems(VALID_YAML + "guard: { adress: {} }"))
                .singleElement()
                .extracting(ConfigProblem::remedy)
                .isEqualTo("Did you mean guard.address?");
        assertThat(problemKeys(
                        VALID_YAML + "guard: { firstBan: 0, points: { staleShare: -1 }, global: { bytes: 0/1 } }"))
                .containsExactly("guard.global.bytes", "guard.points.staleShare", "guard.firstBan");
    }

    @Test
    void paymentSettingsAreValidatedStrictly() {
        String wallet = VALID_YAML + "wallet: http://u:p@127.0.0.1:8332/wallet/w\n";
        assertThat(problemKeys(wallet + "payments: { fee: nobody, approval: later, threshold: 0, intervall: 5 }"))
                .containsExactlyInAnyOrder(
                        "payments.fee", "payments.approval", "payments.threshold", "payments.intervall");
        assertThat(problemKeys(VALID_YAML + "walletPassphrase: x\npayments: { fee: pool }"))
                .containsExactlyInAnyOrder("walletPassphrase", "payments");
    }

    @Test
    void rejectsAddressWithUndefinedWitnessVersion() {
        String pegIn = "rltc1fzyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zygsxdhr8t";
        assertThat(problems("nodes: http://u:p@127.0.0.1:8332\naddress: " + pegIn
                        + "\npayout: pplns:donation=5,donation-to=" + pegIn))
                .hasSize(2)
                .allSatisfy(p -> assertThat(p.problem()).contains("witness version 9 is not defined yet"))
                .extracting(ConfigProblem::key)
                .containsExactly("address", "payout.pplns.donation-to");
    }

    @Test
    void templateProviderIsValidatedStrictly() throws IOException {
        assertThat(bitcoinOf(read(VALID_YAML)).templateProvider()).isNull();
        assertThat(Objects.requireNonNull(bitcoinOf(read(VALID_YAML + "templateProvider: tp.test:8442"))
                                .templateProvider())
                        .host())
                .isEqualTo("tp.test");
        assertThat(problemKeys(VALID_YAML + "templateProvider: tp.test:8442/notAKey"))
                .containsExactly("templateProvider");
        assertThat(problemKeys(VALID_YAML + "templateProvider: 8442")).containsExactly("templateProvider");
    }

    @Test
    void everyErrorIsListedWithItsKey() {
        assertThat(problemKeys("""
            nodes:
              - url: ftp://127.0.0.1
                user: me
                password: x
              - user: me
              - 17
            adress: bc1q
            listen: 3333
            algorithm: md5
            difficulty: { start: none, min: 4, max: 2, interval: 999 }
            coinbaseTag: %s
            startTimeout: soon
            workTimeout: -1
            limits: { maxConnections: 0, maxWorker: 3 }
            pipeline: { ringSize: 1000, waitMode: waiting }
            """.formatted("x".repeat(200))))
                .containsExactlyInAnyOrder(
                        "nodes[0].url",
                        "nodes[1].url",
                        "nodes[1].password",
                        "nodes[2]",
                        "address",
                        "listen",
                        "algorithm",
                        "difficulty.start",
                        "difficulty.min",
                        "difficulty.interval",
                        "coinbaseTag",
                        "startTimeout",
                        "workTimeout",
                        "limits.maxConnections",
                        "limits.maxWorker",
                        "pipeline.ringSize",
                        "pipeline.waitMode",
                        "adress");
    }

    @Test
    void unknownKeySuggestsNearestKnownKey() {
        assertThat(problems(VALID_YAML + "coinbasetag: x\nlimits: { maxConections: 5 }\nzzzzzzzz: 1\n"))
                .extracting(ConfigProblem::remedy)
                .satisfiesExactlyInAnyOrder(
                        remedy -> assertThat(remedy).isEqualTo("Did you mean limits.maxConnections?"),
                        remedy -> assertThat(remedy).isEqualTo("Did you mean coinbaseTag?"),
                        remedy -> assertThat(remedy).contains("Known here: accounts, address, "));
    }

    @Test
    void difficultyIsFixedOrVardiff() throws IOException {
        assertThat(read(VALID_YAML + "difficulty: 0.000001").difficulty().fixed())
                .isEqualTo(Difficulty.of("0.000001"));
        assertThat(read(VALID_YAML + "difficulty: 1e-7").difficulty().fixed()).isEqualTo(Difficulty.of("0.0000001"));
        assertThat(read(VALID_YAML + "difficulty: { fixed: 65536 }")
                        .difficulty()
                        .fixed())
                .isEqualTo(Difficulty.of(65536));
        ShareDifficulty vardiff = read(VALID_YAML + "difficulty: { start: 8, min: 2, max: 64, interval: 10 }")
                .difficulty();
        assertThat(vardiff.fixed()).isNull();
        assertThat(vardiff.vardiff().interval()).isEqualTo(Duration.ofSeconds(10));
        assertThat(vardiff.vardiff().startDifficulty()).isEqualTo(Difficulty.of(8));
        assertThat(vardiff.min()).isEqualTo(Difficulty.of(2));
        assertThat(problemKeys(VALID_YAML + "difficulty: { fixed: 1, start: 8 }"))
                .containsExactly("difficulty.start");
        assertThat(problemKeys(VALID_YAML + "difficulty: [1]")).containsExactly("difficulty");
        assertThat(problemKeys(VALID_YAML + "difficulty: .inf")).containsExactly("difficulty");
    }

    @Test
    void stringsAndNumbersMayComeFromEnvironment() throws IOException {
        PoolSettings settings =
                read(VALID_YAML + "listen: 127.0.0.1:${PORT}\nlimits: { maxConnections: \"${LINES}\" }\n");
        assertThat(settings.listen().getPort()).isEqualTo(3334);
        assertThat(settings.limits().maxConnections()).isEqualTo(1024);
        assertThat(problems(VALID_YAML + "data: ${NOWHERE}/x"))
                .singleElement()
                .satisfies(p -> assertThat(p.toString()).contains("data: ", "${NOWHERE} is not set"));
    }

    @Test
    void urlAcceptsAnyPasswordFromEnvironment() throws IOException {
        String url = "http://me:${SECRET}@127.0.0.1:8332";
        PoolSettings settings =
                read(VALID_YAML.replace("http://user:pass@127.0.0.1:8332", url) + "wallet: " + url + "/wallet/w");
        assertThat(bitcoinOf(settings).nodes().get(0).name()).isEqualTo("127.0.0.1:8332");
        assertThat(Objects.requireNonNull(bitcoinOf(settings).wallet())
                        .endpoint()
                        .walletName())
                .isEqualTo("w");
    }

    @Test
    void zmqRequiresTcpAddressWithValidPort() throws IOException {
        assertThat(bitcoinOf(read(VALID_YAML + "zmq: ['tcp://[::1]:28332', tcp://my_node:28332]"))
                        .zmq())
                .hasSize(2);
        for (String invalid : List.of("tcp://127.0.0.1:83332", "tcp://[::1:28332", "http://me:geheim@127.0.0.1:8332")) {
            assertThat(problems(VALID_YAML + "zmq: '" + invalid + "'"))
                    .singleElement()
                    .asString()
                    .startsWith("zmq: ")
                    .doesNotContain("geheim");
        }
    }

    @Test
    void noSecretIsShown() throws IOException {
        String withLogin = """
            nodes:
              - url: http://127.0.0.1:8332
                user: me
                password: ${SECRET}
            address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
            """;
        assertThat(read(withLogin).toString()).doesNotContain("p@ss", "w%rd").contains("127.0.0.1:8332");
        assertThat(problems(withLogin.replace("http:", "gopher:")).toString()).doesNotContain("p@ss", "w%rd");
        assertThat(problems("nodes: http://me:geheim@:\n").toString()).doesNotContain("geheim");
        assertThat(problems("nodes: \"http://me:geheim@127.0.0.1:1\naddress: x: y")
                        .toString())
                .doesNotContain("geheim");
    }

    @Test
    void invalidYamlIsReportedWithItsLocation() {
        assertThat(problems(VALID_YAML + "data: a: b"))
                .singleElement()
                .satisfies(p -> assertThat(p.problem()).contains("line 3"));
        assertThat(problems(VALID_YAML + VALID_YAML))
                .singleElement()
                .satisfies(p -> assertThat(p.remedy()).contains("duplicate key"));
        assertThat(problems(VALID_YAML + "listen:0.0.0.0:3333\ndata: x"))
                .singleElement()
                .asString()
                .contains("line 3", "a space after the colon");
        assertThat(problems("- a\n- b"))
                .singleElement()
                .satisfies(p -> assertThat(p.problem()).contains("is a list"));
        assertThat(problems("x: !!java.io.File [a]")).hasSize(1);
        assertThat(problemKeys("")).containsExactly("nodes", "address");
    }

    @Test
    @Tag(Tags.SLOW)
    void settingsFileSizeIsLimited() throws IOException {
        assertThat(bitcoinOf(read(VALID_YAML + "#".repeat(YamlFile.MAX_BYTES - VALID_YAML.length())))
                        .nodes())
                .hasSize(1);
        assertThat(problems(VALID_YAML + "#".repeat(YamlFile.MAX_BYTES - VALID_YAML.length() + 1)))
                .singleElement()
                .satisfies(p -> assertThat(p.problem()).contains("larger"));
    }

    @Test
    void waitModesAreWrittenInLowerCase() throws IOException {
        assertThat(read(VALID_YAML + "pipeline: { waitMode: busy-spin }")
                        .engine()
                        .pipeline()
                        .waitMode())
                .isEqualTo(WaitMode.BUSY_SPIN);
    }
}

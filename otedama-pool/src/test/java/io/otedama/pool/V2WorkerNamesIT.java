package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.OfflineLedger;
import io.otedama.WorkerSnapshot;
import io.otedama.account.Account;
import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Target;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.embed.OtedamaBuilder;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.spi.InMemoryRegionTransport;
import io.otedama.spi.RegionTransport;
import io.otedama.testkit.Tags;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Stratum V2 extension 0x0002 against a whole pool, over sockets. */
class V2WorkerNamesIT {
    private static final String POOL_ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String LOGIN = "alice.proxy";
    private static final String UNKNOWN_FIELDS = "0300010200abcd" + "0200020000";

    private final RegtestChain chain = RegtestChain.builder().bits(0x2000ffff).build();
    private final RegtestServer node = RegtestServer.start(chain);

    @TempDir
    private Path directory;

    @AfterEach
    void stopNode() {
        node.close();
        chain.close();
    }

    @Test
    void namesAreEncodedAndSurviveARestart() throws Exception {
        try (Otedama pool = start(mainPool());
                V2StepMiner proxy = proxy(pool, V2StepMiner.Kind.EXTENDED)) {
            proxy.appending("0200010a00" + "576f726b65725f303031").mineShare();
            proxy.appending(UNKNOWN_FIELDS + name("row.7") + UNKNOWN_FIELDS).mineShare();
            proxy.appending(name("<b>küche</b>")).mineShare();
            proxy.appending("0200010400" + "ff000a7f").mineShare();
            proxy.appending(name("x".repeat(32))).mineShare();
        }
        try (Otedama pool = mainPool().start();
                V2StepMiner proxy = proxy(pool, V2StepMiner.Kind.EXTENDED)) {
            proxy.appending(name("row.7")).mineShare();

            awaitShares(
                    pool,
                    Map.of(
                            "alice.Worker_001",
                            1L,
                            "alice.row.7",
                            2L,
                            "alice.<b>k%C3%BCche</b>",
                            1L,
                            "alice.%FF%00%0A%7F",
                            1L,
                            "alice." + "x".repeat(32),
                            1L));
        }
    }

    @Test
    void sharesWithoutANegotiatedNameBelongToTheLogin() throws Exception {
        try (Otedama pool = start(mainPool());
                V2StepMiner proxy = connect(pool, V2StepMiner.Kind.EXTENDED)) {
            proxy.appending(name("early")).mineShare();
            proxy.appending("ff").mineShare();
            proxy.negotiate(2);
            for (String fields : List.of(name("rig"), "", name(""), UNKNOWN_FIELDS)) {
                proxy.appending(fields).mineShare();
            }

            awaitShares(pool, Map.of(LOGIN, 5L, "alice.rig", 1L));
        }
    }

    @Test
    void malformedFieldsRejectTheShareButItsBlockPaysTheAccount() throws Exception {
        try (Otedama pool = start(mainPool());
                V2StepMiner proxy = proxy(pool, V2StepMiner.Kind.EXTENDED)) {
            proxy.appending(name("rig")).mineShare();
            String bigEndian = "000201000a" + "576f726b65725f303031";
            for (String fields : List.of(
                    "020001",
                    "020001020061",
                    name("x".repeat(33)),
                    name("a") + name("b"),
                    name("") + name("b"),
                    name("a") + "0300010100",
                    bigEndian)) {
                assertThatThrownBy(proxy.appending(fields)::mineShare)
                        .as(fields)
                        .hasMessage("bad-worker-name");
            }
            assertThatThrownBy(() -> proxy.mine(1)).hasMessage("bad-worker-name");

            awaitWholeReward(pool);
            awaitShares(pool, Map.of("alice.rig", 1L, LOGIN, 0L));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"EXTENDED", "CUSTOM"})
    void aBlockPaysAnAccountThatHasNoAcceptedShare(V2StepMiner.Kind kind) throws Exception {
        try (Otedama pool = start(mainPool())) {
            try (V2StepMiner proxy = proxy(pool, kind)) {
                assertThatThrownBy(() -> proxy.appending("ff").mine(1)).hasMessage("bad-worker-name");
            }

            awaitWholeReward(pool);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"EXTENDED", "CUSTOM"})
    void aNameNeverSelectsAnAccount(V2StepMiner.Kind kind) throws Exception {
        try (Otedama pool = start(mainPool().payout("prop"));
                V2StepMiner proxy = proxy(pool, kind)) {
            proxy.appending(name("bob.rig")).mine(1);

            awaitWholeReward(pool);
            assertThat(pool.snapshot().workers())
                    .extracting(WorkerSnapshot::name)
                    .contains("alice.bob.rig");
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void namesReachTheMainPoolFromARegionalServer() throws Exception {
        RegionTransport transport = new InMemoryRegionTransport();
        try (Otedama main = start(mainPool().regionTransport(transport).regions(r -> r.server("eu", keyOf("eu"))));
                Otedama server = pool("eu")
                        .regionTransport(transport)
                        .region(r -> r.name("eu").mainKey(keyOf("main")))
                        .start();
                V2StepMiner proxy = proxy(server, V2StepMiner.Kind.EXTENDED)) {
            proxy.appending(name("bob")).mineShare();

            awaitShares(main, Map.of("alice.bob", 1L));
        }
    }

    private String keyOf(String name) {
        return Otedama.regionKey(directory.resolve(name).resolve("region.key"));
    }

    private OtedamaBuilder pool(String name) {
        return Otedama.builder()
                .node(node.url())
                .data(directory.resolve(name))
                .listen("127.0.0.1:0")
                .sv2("127.0.0.1:0")
                .noDashboard()
                .difficulty(Difficulty.powerOfTwoFor(Target.ofCompact(0x200fffff), 1));
    }

    private OtedamaBuilder mainPool() {
        return pool("main")
                .address(POOL_ADDRESS)
                .payout("solo:direct=no")
                .manualPayments(true)
                .accounts(AccountPolicy.defaults().withLogins(Logins.NAMES));
    }

    private static Otedama start(OtedamaBuilder builder) {
        Otedama pool = builder.start();
        pool.accounts().put(Account.named("alice")).join();
        pool.accounts().put(Account.named("bob")).join();
        return pool;
    }

    private static V2StepMiner connect(Otedama pool, V2StepMiner.Kind kind) throws Exception {
        return new V2StepMiner(pool.sv2Address().orElseThrow().getPort(), null, new Sha256dProofOfWork(), kind, LOGIN);
    }

    private static V2StepMiner proxy(Otedama pool, V2StepMiner.Kind kind) throws Exception {
        V2StepMiner proxy = connect(pool, kind);
        assertThat(proxy.negotiate(0x4001, 2)).containsExactly(2);
        return proxy;
    }

    private static String name(String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        return "020001%02x00%s".formatted(bytes.length, HexFormat.of().formatHex(bytes));
    }

    private static void awaitShares(Otedama pool, Map<String, Long> byWorker) {
        await().untilAsserted(() -> assertThat(pool.snapshot().workers())
                .allMatch(worker -> worker.account().equals("alice") && worker.registered())
                .map(worker -> Map.entry(worker.name(), worker.acceptedShares()))
                .containsExactlyInAnyOrderElementsOf(byWorker.entrySet()));
    }

    private static void awaitWholeReward(Otedama pool) {
        await().untilAsserted(() -> assertThat(pool.snapshot().blocks())
                .singleElement()
                .satisfies(block -> assertThat(pool.balance("alice").map(OfflineLedger.Balance::immature))
                        .contains(block.coinbaseValue())));
    }
}

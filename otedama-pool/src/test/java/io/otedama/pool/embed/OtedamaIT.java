package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.Pool;
import io.otedama.PoolState;
import io.otedama.ShareFeed;
import io.otedama.chain.Difficulty;
import io.otedama.event.PoolEvent;
import io.otedama.node.CoreNode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import io.otedama.payout.SlidingWindow;
import io.otedama.pool.testkit.LoggedLines;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.spi.StoredAccount;
import io.otedama.spi.TxOutPoint;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.SmppsScheme;
import io.otedama.testkit.Tags;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pool from the typed builders, over real sockets. */
class OtedamaIT {
    private static final String POOL = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String ALICE = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";
    private static final long ALICE_REWARD = 4_950_000_000L;
    private static final Difficulty EASY = Difficulty.of("0.00000001");

    private final RegtestChain chain =
            RegtestChain.builder().bits(0x2000ffff).transactionsPerBlock(0).build();
    private final RegtestServer node = RegtestServer.start(chain);
    private final List<PoolEvent> events = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void closeNode() {
        node.close();
    }

    /** A scheme that no service file lists. Each call returns a new object. */
    private PayoutScheme lastHour() {
        return new PayoutScheme() {
            @Override
            public String name() {
                return "last-hour";
            }

            @Override
            public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
                parameters.finish();
                return SlidingWindow.byTime(context, Duration.ofHours(1));
            }
        };
    }

    private OtedamaBuilder builder() {
        return Otedama.builder()
                .node(node.url())
                .address(POOL)
                .listen("127.0.0.1:0")
                .difficulty(EASY)
                .data(directory.resolve("data"))
                .payoutScheme(lastHour())
                .payout("last-hour:fee=1%")
                .listener(events::add);
    }

    private static void awaitUntil(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1)).until(condition);
    }

    private <E extends PoolEvent> E awaitEvent(Class<E> type) {
        awaitUntil(() -> events.stream().anyMatch(type::isInstance));
        return events.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    private static StoredAccount alice(Otedama pool) {
        return pool.query().account(ALICE).orElse(new StoredAccount(ALICE, true, 0, 0, 0, 0));
    }

    private static void mineBlock(int port) throws Exception {
        try (StepMiner miner = new StepMiner(port, new Sha256dProofOfWork(), ALICE + ".rig", "step/1.0")) {
            miner.mine(1);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void minesServesTheDashboardAndPaysAfterARestart() throws Exception {
        try (Otedama pool = builder().dashboard(0).start()) {
            mineBlock(pool.stratumAddress().getPort());
            awaitEvent(PoolEvent.BlockStatusChanged.class);
            chain.mineBlocks(101);
            awaitUntil(() -> alice(pool).payable() == ALICE_REWARD);

            try (InputStream page = pool.dashboardUrl().orElseThrow().toURL().openStream()) {
                assertThat(page).asString(StandardCharsets.UTF_8).contains("<html");
            }
            try (ShareFeed feed = pool.shareFeed(ShareFeed.Position.behind(0))) {
                assertThat(feed.poll().orElseThrow().account()).isEqualTo(ALICE);
            }
            assertThat(new ObjectMapper().findAndRegisterModules().writeValueAsString(pool.snapshot()))
                    .contains(awaitEvent(PoolEvent.BlockFound.class).hash().toString());
            assertThat(awaitEvent(PoolEvent.MinerLoggedIn.class))
                    .extracting("worker", "account", "address", "userAgent")
                    .containsExactly(ALICE + ".rig", ALICE, "127.0.0.1", "step/1.0");
            assertThat(awaitEvent(PoolEvent.MinerDisconnected.class).address()).isEqualTo("127.0.0.1");
            assertThat(pool.sv2PublicKey()).isEmpty();
            assertThatThrownBy(pool::payouts).hasMessageContaining("wallet");
        }
        assertThat(PayoutSchemes.all()).doesNotContainKey("last-hour");

        FakeWallet wallet = new FakeWallet();
        wallet.block = chain.tip().hash();
        wallet.fund(10_000_000_000L);
        Otedama restarted = builder()
                .noDashboard()
                .node(CoreNode.builder().endpoint(node.url()).build())
                .store(SqliteStore.at(directory.resolve("own.db")))
                .wallet(wallet)
                .payments(PaymentPolicy.defaults().withSchedule(Duration.ZERO, Duration.ofMillis(50)))
                .start();
        try (restarted) {
            long payment = awaitEvent(PoolEvent.PaymentBroadcast.class).paymentId();
            restarted.payouts().raise(payment).join();
            PoolEvent.PaymentReplaced replaced = awaitEvent(PoolEvent.PaymentReplaced.class);
            wallet.mine(6);

            PoolEvent.PaymentConfirmed confirmed = awaitEvent(PoolEvent.PaymentConfirmed.class);
            assertThat(confirmed.txid()).isEqualTo(replaced.txid());
            assertThat(confirmed.amounts())
                    .isEqualTo(Map.of(ALICE, ALICE_REWARD))
                    .isEqualTo(awaitEvent(PoolEvent.PaymentCreated.class).amounts());
            awaitUntil(() -> alice(restarted).paid() == ALICE_REWARD);

            doubleSpendAndCancel(restarted, wallet, confirmed);
        }
        assertThat(restarted.awaitTermination()).isEqualTo(PoolState.STOPPED);
        assertThat(directory.resolve("own.db")).exists();
    }

    /** A reorg removes the confirmed payment, and the new chain spends its inputs elsewhere. */
    private void doubleSpendAndCancel(Otedama pool, FakeWallet wallet, PoolEvent.PaymentConfirmed payment) {
        List<TxOutPoint> inputs = wallet.find(payment.txid()).orElseThrow().inputs();
        synchronized (wallet) {
            wallet.reorgOut(payment.txid(), false);
            wallet.spendElsewhere(inputs);
            wallet.mine(6);
        }
        assertThat(awaitEvent(PoolEvent.PaymentUndone.class))
                .extracting("paymentId", "txid")
                .containsExactly(payment.paymentId(), payment.txid());
        assertThat(awaitEvent(PoolEvent.PaymentConflicted.class).paymentId()).isEqualTo(payment.paymentId());

        pool.payouts().cancel(payment.paymentId()).join();

        assertThat(awaitEvent(PoolEvent.PaymentCancelled.class).paymentId()).isEqualTo(payment.paymentId());
    }

    @Test
    void failedBuildReleasesDataDirectoryAndLeavesCallersNodeOpen() throws Exception {
        OtedamaBuilder builder = Otedama.builder()
                .node(CoreNode.builder().endpoint(node.url()).build())
                .address(POOL)
                .listen("127.0.0.1:0")
                .noDashboard()
                .data(directory.resolve("data"))
                .wallet(node.url());
        assertThatThrownBy(builder::start).hasMessageContaining("payout");

        try (Otedama corrected = builder.payout("pplns").start()) {
            assertThat(corrected.health().state()).isEqualTo(PoolState.RUNNING);
        }
    }

    @Test
    void logsStratumV2KeyAndPassesHandlerFailureToErrorHandler() throws Exception {
        CompletableFuture<Throwable> error = new CompletableFuture<>();
        Otedama pool = builder()
                .noDashboard()
                .sv2("127.0.0.1:0")
                .on(PoolEvent.LoginRejected.class, rejected -> {
                    throw new IllegalStateException(rejected.user());
                })
                .errorHandler((where, thrown, fatal) -> error.complete(thrown))
                .build();
        String log = LoggedLines.of("otedama-pool", () -> {
            try (pool) {
                pool.start();
                logIn(pool.stratumAddress().getPort(), "no-address");
                awaitUntil(error::isDone);
            }
        });

        assertThat(log).contains(pool.sv2PublicKey().orElseThrow());
        assertThat(error.join()).hasMessage("no-address");
    }

    /** The listener races with the rest of the start, which still needs the engine. */
    @RepeatedTest(3)
    void listenerMayCloseTheEngineAsSoonAsItIsRunning() {
        try (Otedama pool = builder().dashboard(0).build()) {
            pool.pool().on(PoolEvent.StateChanged.class, changed -> {
                if (changed.state().equals("RUNNING")) {
                    pool.pool().close();
                }
            });

            assertThat(pool.start().awaitTermination()).isEqualTo(PoolState.STOPPED);
        }
    }

    private static void logIn(int port, String user) {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            String requests = """
                    {"id":1,"method":"mining.subscribe","params":[]}
                    {"id":2,"method":"mining.authorize","params":["%s",""]}
                    """.formatted(user);
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.UTF_8));
            assertThat(new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                            .lines()
                            .anyMatch(line -> line.contains("\"id\":2")))
                    .isTrue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void lowLevelBuilderHasShortcutsAndAcceptsSchemeObject() throws Exception {
        try (Pool pool = Pool.builder()
                .node(node.url())
                .payoutAddress(POOL)
                .listen(0)
                .fixedDifficulty(EASY)
                .payoutScheme(lastHour())
                .payout(PayoutTerms.of("last-hour"))
                .on(PoolEvent.BlockFound.class, events::add)
                .build()) {
            pool.start();
            mineBlock(((StratumServer) pool.frontEnds().get(0)).localAddress().getPort());

            assertThat(awaitEvent(PoolEvent.BlockFound.class).worker()).isEqualTo(ALICE + ".rig");
        }
        assertThat(events).hasSize(1);
        assertThat(PayoutSchemes.all()).doesNotContainKey("last-hour");
    }

    @Test
    @Tag(Tags.SLOW)
    void buildWarnsOfAChangeThatWouldDiscardDebtsAndDoesNotCarryItOut() throws Exception {
        Function<String, OtedamaBuilder> under =
                terms -> builder().noDashboard().payoutScheme(new SmppsScheme()).payout(terms);
        try (Otedama pool = under.apply("smpps").start()) {
            mineBlock(pool.stratumAddress().getPort());
        }
        Function<String, String> logOfBuild =
                terms -> LoggedLines.of(() -> under.apply(terms).build().close());

        assertThat(logOfBuild.apply("smpps:fee=2%")).doesNotContain("has changed");
        for (String other : List.of("prop", "pplns")) {
            assertThat(logOfBuild.apply(other)).contains("the state of smpps is discarded", "start()");
        }
    }
}

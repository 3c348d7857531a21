package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.internal.Directories;
import io.otedama.monero.testkit.MoneroSamples;
import io.otedama.monero.testkit.MoneroWalletRpc;
import io.otedama.monero.testkit.Monerod;
import io.otedama.monero.testkit.WalletTrap;
import io.otedama.monero.testkit.WalletTrap.Step;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The runnable Monero pool gets {@code kill -9} in the middle of a payment, alone and as the leader of a cluster. */
@Tag(Tags.LONG)
@Tag(Tags.DAEMON)
class MoneroKillIT {
    private static final long AMOUNT = 2_000_000_000_000L;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static Monerod daemon;
    private static MoneroWalletRpc wallet;
    private static MoneroWalletRpc miners;
    private static WalletTrap trap;

    @TempDir
    private Path directory;

    @BeforeAll
    static void startPrograms(@TempDir Path programs) throws IOException {
        daemon = new Monerod(programs.resolve("daemon"), 1, Map.of());
        wallet = new MoneroWalletRpc(programs.resolve("pool"), daemon);
        miners = new MoneroWalletRpc(programs.resolve("miners"), daemon);
        trap = new WalletTrap(wallet.url());
        daemon.generate(30, wallet.address());
        daemon.generate(60, MoneroSamples.ALICE);
    }

    @AfterAll
    static void stopPrograms() throws Exception {
        for (AutoCloseable part : new AutoCloseable[] {trap, miners, wallet, daemon}) {
            if (part != null) {
                part.close();
            }
        }
    }

    private String settings(String name, String extraSettings) throws IOException {
        String text = """
                family: monero
                nodes: %s
                wallet: %s
                address: %s
                payout: pps:reserve=%d
                payments: { interval: 0, maxFee: %d }
                listen: 127.0.0.1:0
                http: off
                data: %s
                %s
                """.formatted(
                        daemon.url(),
                        trap.url(),
                        wallet.address(),
                        100 * AMOUNT,
                        AMOUNT,
                        directory.resolve(name),
                        extraSettings);
        return Files.writeString(directory.resolve(name + ".yaml"), text).toString();
    }

    private static List<String> command(String... args) {
        CommandRun run = CommandRun.of(args);
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        return run.out();
    }

    /** Returns the settings of a stopped pool whose ledger has a reserve. */
    private String newPool() throws Exception {
        return newPool("");
    }

    private String newPool(String extraSettings) throws Exception {
        String config = settings("a", extraSettings);
        try (CommandThread pool = CommandThread.start("run", "--config", config)) {
            pool.awaitPort();
            pool.terminate();
            assertThat(pool.awaitExit()).as(pool.err()).isZero();
        }
        return config;
    }

    private static String owe(String config) {
        String payee = miners.newSubaddress();
        command(
                "ledger",
                "correct",
                "--config",
                config,
                "--from=pool:reserve",
                "--to=" + payee,
                "--amount=" + AMOUNT,
                "--reason=test");
        return payee;
    }

    private static void killAt(Step step, PoolProcess pool) {
        trap.arm(step, () -> {
            trap.cut(true);
            try {
                pool.kill();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
        trap.cut(false);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(trap.hasFired()).as(pool.err()).isTrue());
        trap.cut(false);
    }

    private static void assertPaidOnce(String config, String payee) {
        assertThat(miners.received(payee)).isEqualTo(AMOUNT);
        assertThat(String.join("", command("ledger", "show", payee, "--json", "--config", config)))
                .contains("\"payable\":0,", "\"paid\":" + AMOUNT + ",");
    }

    @Test
    void payoutRunCompletesThePaymentOfAPoolThatWasKilledAtAnyStep() throws Exception {
        String config = newPool();
        List<String> payees = new ArrayList<>();
        for (Step step : Step.values()) {
            payees.add(owe(config));
            trap.cut(true);
            try (PoolProcess pool = PoolProcess.start(PoolMain.class, "run", "--config", config)) {
                killAt(step, pool);
            }
            command("payout", "run", "--config", config);
            daemon.generate(1, MoneroSamples.ALICE);
        }
        daemon.generate(20, MoneroSamples.ALICE);

        assertThat(command("payout", "run", "--config", config))
                .anyMatch(line -> line.endsWith("payments=0 payees=0 amount=0 open=0"));
        payees.forEach(payee -> assertPaidOnce(config, payee));
        command("ledger", "verify", "--config", config);
        List<String> summary = command("ledger", "summary", "--config", config);
        long funds =
                wallet.call("get_balance", Map.of()).path("unlocked_balance").asLong();
        assertThat(summary)
                .anyMatch(row -> row.startsWith("wallet funds")
                        && row.endsWith(BigDecimal.valueOf(funds, 12).toPlainString()));
    }

    @ParameterizedTest
    @EnumSource(names = {"JOURNALED", "RELAYED"})
    void continuousBackupCompletesPaymentOfPoolThatLostItsDisk(Step step) throws Exception {
        String config = newPool(BackupHost.backupTo(directory.resolve("backup")));
        String payee = owe(config);
        trap.cut(true);
        try (PoolProcess pool = PoolProcess.start(PoolMain.class, "run", "--config", config)) {
            killAt(step, pool);
        }
        Directories.delete(directory.resolve("a"));

        command("restore", "--config", config);
        try (CommandThread pool = CommandThread.start("run", "--config", config)) {
            await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
                daemon.generate(5, MoneroSamples.ALICE);
                assertThat(pool.err()).contains("payment 1 is CONFIRMED");
            });
        }
        assertPaidOnce(config, payee);
    }

    @ParameterizedTest
    @EnumSource(names = {"JOURNALED", "RELAYED"})
    void nextLeaderCompletesPaymentOfKilledLeader(Step step) throws Exception {
        String payee = owe(newPool());
        String a = "a@127.0.0.1:" + FreePort.find();
        String clusterNodes = a + ", b@127.0.0.1:" + FreePort.find();
        String first = settings("a", "replica: { name: a, members: [" + clusterNodes + "] }");
        String second = settings("b", "replica: { name: b, members: [" + clusterNodes + "] }");
        String key =
                command("replica", "found", "--data", directory + "/a").get(0).replaceFirst(".* ", "");
        command("replica", "join", "--data", directory + "/b", key);
        command("replica", "join", "--data", directory + "/w", key);
        String self = "w@127.0.0.1:" + FreePort.find();
        trap.cut(true); // No payment starts until the cluster can survive the loss of its leader.

        try (PoolProcess leader = PoolProcess.start(PoolMain.class, "run", "--config", first);
                CommandThread follower = CommandThread.start("run", "--config", second);
                CommandThread witness =
                        CommandThread.start("replica", "witness", self, "--data", directory + "/w", "--ask", a)) {
            leader.awaitLine("replica: a leads"::equals);
            witness.awaitLine("replica: w votes");
            follower.awaitLine("replica: b follows");
            killAt(step, leader);

            follower.awaitLine("replica: b leads");
            await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
                daemon.generate(5, MoneroSamples.ALICE);
                assertThat(follower.err()).contains("payment 1 is CONFIRMED");
            });
            follower.terminate();
            assertThat(follower.awaitExit()).as(follower.err()).isZero();
        }
        assertPaidOnce(second, payee);
    }
}

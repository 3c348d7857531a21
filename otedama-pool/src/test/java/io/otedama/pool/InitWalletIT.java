package io.otedama.pool;

import static io.otedama.pool.testkit.CoinOf.bitcoinOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.error.NodeException;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code init} gives a shared pool a wallet on a real daemon with cookie authentication, and the service takes over. */
@Tag(Tags.DAEMON)
class InitWalletIT {
    /** Keeps the daemon on loopback, and its wallets small. */
    private static final String CONF = """
            regtest=1
            listen=0
            natpmp=0
            upnp=0
            dnsseed=0
            fixedseeds=0
            discover=0
            listenonion=0
            printtoconsole=0
            keypool=10
            [regtest]
            connect=0
            rpcport=%d
            """;

    @TempDir
    Path home;

    private final int rpcPort = FreePort.find();

    @ParameterizedTest
    @ValueSource(strings = {"litecoin", "bitcoin"})
    void theServiceHasTheNewWalletAfterTheDaemonRestarts(String coin) throws Throwable {
        Path executable = RealNode.find(coin, System.getenv(), home).orElseGet(() -> RealNode.skipWithout(coin));
        Path node = Files.createDirectory(home.resolve("node"));
        Path conf = Files.writeString(node.resolve(coin + ".conf"), CONF.formatted(rpcPort));
        Path file = home.resolve("pool.yaml");

        withDaemon(executable, node, () -> {
            CommandRun init = init(file, "--wallet", "my pool");
            assertThat(init.exitCode()).as(init.err()).isZero();
            assertThat(init.err()).contains("Created the wallet 'my pool'").doesNotContain("wallet=");

            String foreign = PoolOptions.ofFile(file).load().address();
            CommandRun second = init(home.resolve("second.yaml"), "--wallet", "second", "--address", foreign);
            assertThat(second.err()).contains("does not belong to the wallet");
        });

        Path serviceFile = Files.createDirectory(home.resolve("etc")).resolve("pool.yaml");
        Path serviceData = Files.createDirectory(home.resolve("var"));
        CommandRun moved = CommandRun.of(
                "service",
                "import",
                "--config",
                file.toString(),
                "--service-config",
                serviceFile.toString(),
                "--service-data",
                serviceData.toString());
        assertThat(moved.exitCode()).as(moved.err()).isZero();
        String rpcauth = moved.out().stream()
                .filter(line -> line.contains("rpcauth="))
                .findFirst()
                .orElseThrow();
        Files.writeString(conf, rpcauth + "\n" + Files.readString(conf));

        assertThat(serviceFile).content().doesNotContain("cookie");
        withDaemon(executable, node, () -> assertCanPay(serviceFile));
    }

    @ParameterizedTest
    @ValueSource(strings = {"litecoin", "bitcoin"})
    @Tag(Tags.LONG)
    void initPrintsTheWalletConfigLineWhenTheDaemonCannotSaveSettings(String coin) throws Throwable {
        Path executable = RealNode.find(coin, System.getenv(), home).orElseGet(() -> RealNode.skipWithout(coin));
        Path node = Files.createDirectory(home.resolve("node"));
        Files.writeString(node.resolve(coin + ".conf"), "nosettings=1\n" + CONF.formatted(rpcPort));

        for (String attempt : List.of("creates", "loads")) {
            withDaemon(executable, node, () -> {
                CommandRun init = init(home.resolve(attempt + ".yaml"), "--wallet", "pool");
                assertThat(init.exitCode()).as(init.err()).isZero();
                assertThat(init.err()).contains("will not load 'pool' again", "wallet=pool");
            });
        }
    }

    private CommandRun init(Path file, String... options) {
        List<String> args = new ArrayList<>(List.of("init", "--yes", "--mode", "shared", "--http", "off"));
        args.addAll(List.of(
                "--config", file.toString(), "--node-dir", home.resolve("node").toString()));
        args.addAll(List.of("--listen", "127.0.0.1:" + FreePort.find()));
        args.addAll(List.of(options));
        return CommandRun.of(args.toArray(String[]::new));
    }

    private static void assertCanPay(Path file) {
        CommandRun check = CommandRun.of("check", "--config", file.toString());
        assertThat(check.out()).as(check.err()).contains("check: ok");
        PoolSettings settings = PoolOptions.ofFile(file).load();
        try (JsonRpcClient wallet =
                new JsonRpcClient(bitcoinOf(settings).wallet().endpoint(), RpcLimits.DEFAULT)) {
            assertThat(wallet.call("listwallets")).singleElement().hasToString("\"my pool\"");
            assertThat(wallet.call("getaddressinfo", settings.address())
                            .path("ismine")
                            .asBoolean())
                    .isTrue();
        }
    }

    private void withDaemon(Path executable, Path node, ThrowingCallable action) throws Throwable {
        NodeEndpoint endpoint = NodeEndpoint.cookie("http://127.0.0.1:" + rpcPort, node.resolve("regtest/.cookie"));
        try (PoolProcess daemon = PoolProcess.startProgram(
                        List.of(executable.toString(), "-datadir=" + node), Map.of("HOME", home.toString()));
                JsonRpcClient rpc = new JsonRpcClient(endpoint, RpcLimits.DEFAULT)) {
            await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptionsInstanceOf(NodeException.class)
                    .until(() -> rpc.ask("getblockcount").isInt());
            action.call();
            rpc.callOnce("stop");
            assertThat(daemon.awaitExit()).as(daemon.err()).isZero();
        }
    }
}

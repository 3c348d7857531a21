package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.regtest.TxOutput;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.pool.backup.FileTree;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.DataCommands;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.storage.journal.NioDisk;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the recipes on the manual's backup page with its commands. Each starts with the same pool, which owes its
 * miners, and ends with every miner paid exactly once. {@code ReleasedDataIT} covers upgrades.
 */
@Timeout(300)
@Tag(Tags.SLOW)
class BackupRecipesIT {
    private static final Network NETWORK = Network.BITCOIN_REGTEST;
    private static final List<String> MINERS =
            List.of("bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9", "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080");
    private static final int MATURITY = 100;

    @TempDir
    static Path first;

    /** The address of the first host's wallet. */
    private static String firstAddress = "";

    @TempDir
    Path directory;

    /** A pool and its daemon. Both can stop while their directories remain. */
    private record Host(Path data, RegtestChain chain, RegtestServer node, String address) implements AutoCloseable {
        static Host at(Path directory, String address) {
            RegtestChain chain = RegtestChain.builder()
                    .network(NETWORK)
                    .directory(directory.resolve("daemon"))
                    .build();
            RegtestServer node = RegtestServer.start(chain);
            return new Host(directory.resolve("pool"), chain, node, address.isEmpty() ? newAddress(node) : address);
        }

        static String newAddress(RegtestServer node) {
            try (JsonRpcClient client = new JsonRpcClient(NodeEndpoint.parse(node.url()), RpcLimits.DEFAULT)) {
                return client.call("getnewaddress").asText();
            }
        }

        Host withData(Path otherData) {
            return new Host(otherData, chain, node, address);
        }

        private String[] arguments(String command) {
            return new String[] {
                command,
                "--listen",
                "127.0.0.1:0",
                "--http",
                "off",
                "--node",
                node.url(),
                "--address",
                address,
                "--payout",
                "prop:fee=100",
                "--wallet",
                node.url(),
                "--data",
                data.toString()
            };
        }

        /** Runs the pool until the blocks that its miners find are mature. */
        void mine() throws Exception {
            try (CommandThread pool = CommandThread.start(arguments("run"))) {
                int port = pool.awaitPort();
                int last = chain.height();
                for (String miner : MINERS) {
                    last++;
                    try (StepMiner rig = new StepMiner(port, new Sha256dProofOfWork(), miner + ".rig", "step/1.0")) {
                        rig.mine(1);
                        rig.awaitWorkOnLastBlock();
                    }
                    pool.awaitErr("block " + last + " is IN_CHAIN");
                }
                chain.mineBlocks(MATURITY);
                pool.awaitErr("block " + last + " is MATURE");
            }
        }

        void approveSheet() throws Exception {
            DataCommands commands = new DataCommands(data);
            try (CommandThread pool = CommandThread.start(arguments("run"))) {
                pool.awaitPort();
                String sheet = await().until(
                                () -> String.join(
                                        " ", commands.run("ledger", "reconcile").out()),
                                text -> text.contains("--approve"));
                CommandRun approval = commands.run(
                        "ledger", "reconcile", "--approve", sheet.replaceFirst(".*--approve (\\w+).*", "$1"));
                assertThat(approval.exitCode()).as(approval.err()).isZero();
            }
        }

        CommandRun payout(String... arguments) {
            List<String> all = new ArrayList<>(List.of("payout"));
            all.addAll(Arrays.asList(arguments));
            all.addAll(List.of("--wallet", node.url()));
            return new DataCommands(data).run(all.toArray(String[]::new));
        }

        void pay() {
            CommandRun run = payout("run");
            assertThat(run.exitCode()).as(run.err()).isZero();
            chain.mineBlock();
        }

        Map<String, Long> earned() throws IOException {
            return new DataCommands(data).earned();
        }

        long received(String miner) {
            byte[] script = Address.parse(miner, NETWORK).script();
            long sum = 0;
            for (int height = 1; height <= chain.height(); height++) {
                sum += chain.blockAt(height).orElseThrow().transactions().stream()
                        .flatMap(transaction -> transaction.outputs().stream())
                        .filter(output -> Arrays.equals(output.script(), script))
                        .mapToLong(TxOutput::value)
                        .sum();
            }
            return sum;
        }

        /** Continues mining and paying, then asserts that every miner has received exactly what it earned. */
        void resumeAndAssertPaidInFull() throws Exception {
            pay();
            mine();
            pay();
            for (String miner : MINERS) {
                assertThat(received(miner)).isEqualTo(earned().get(miner));
            }
        }

        @Override
        public void close() {
            node.close();
            chain.close();
        }
    }

    @BeforeAll
    static void mine() throws Exception {
        try (Host host = Host.at(first, "")) {
            firstAddress = host.address;
            host.mine();
        }
    }

    /** Returns a fresh copy of the first host in its initial state. */
    private Host copyFirstHost() throws IOException {
        Path copy = Files.createDirectory(directory.resolve("first"));
        new FileTree(new NioDisk(first), new NioDisk(copy), null).copy(file -> true);
        return Host.at(copy, firstAddress);
    }

    private void backup(Path data) {
        new DataCommands(data).copy("backup", directory);
    }

    private Path restore() {
        Path restored = directory.resolve("restored");
        new DataCommands(restored).copy("restore", directory);
        return restored;
    }

    @Test
    void poolMovesToAnotherHost() throws Exception {
        try (Host old = copyFirstHost()) {
            backup(old.data);
            Host moved = old.withData(restore());
            assertThat(moved.earned()).isEqualTo(old.earned());
            CommandRun check = CommandRun.of(moved.arguments("check"));
            assertThat(check.exitCode()).as(check.err()).isZero();
            moved.approveSheet();
            moved.resumeAndAssertPaidInFull();
        }
    }

    /** The new daemon has the same chain, but its own wallet, which does not know about a pending payment. */
    @Test
    void poolSwitchesToAnotherDaemonAndWallet() throws Exception {
        try (Host old = copyFirstHost();
                RegtestChain chain =
                        RegtestChain.builder().network(NETWORK).walletSeed(2).build();
                RegtestServer node = RegtestServer.start(chain)) {
            old.pay();
            String address = Host.newAddress(node);
            for (int height = 1; height <= old.chain.height(); height++) {
                chain.submit(old.chain.blockAt(height).orElseThrow());
            }
            assertThat(chain.tip()).isEqualTo(old.chain.tip());
            chain.mineBlock(Address.parse(address, NETWORK).script());
            chain.mineBlocks(MATURITY);
            new Host(old.data, chain, node, address).resumeAndAssertPaidInFull();
        }
    }

    /** The payments made since the backup are lost with the disk, but the wallet still has them. */
    @Test
    void poolRecoversFromDiskLoss() throws Exception {
        try (Host lost = copyFirstHost()) {
            backup(lost.data);
            lost.pay();
            Host restored = lost.withData(restore());
            for (int i = 0; i < 2; i++) {
                CommandRun held = restored.payout("run");
                assertThat(held.exitCode()).isEqualTo(ExitCode.FAILURE);
                assertThat(held.err()).contains("payout book");
            }
            CommandRun recorded = restored.payout("book", "all");
            assertThat(recorded.exitCode()).as(recorded.err()).isZero();
            assertThat(restored.earned()).isEqualTo(lost.earned());
            restored.resumeAndAssertPaidInFull();
        }
    }
}

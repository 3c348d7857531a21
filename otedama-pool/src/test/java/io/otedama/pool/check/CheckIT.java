package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Chains;
import io.otedama.chain.Network;
import io.otedama.node.FakeNode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.testkit.ClosedPort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckIT {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    private static final String LITECOIN = "ltc1qw508d6qejxtdg4y5r3zarvary0c5xw7kgmn4n9";

    @TempDir
    Path directory;

    @Test
    void reportsChainHeightAndStatusOfNode() throws Exception {
        RegtestChain chain = RegtestChain.builder().build();
        chain.mineBlocks(2);
        try (RegtestServer node = RegtestServer.start(chain)) {
            Path file = Files.writeString(
                    directory.resolve("pool.yaml"), "nodes: " + node.url() + "\naddress: " + ADDRESS + "\n");
            CommandRun check = CommandRun.of("check", "--config", file.toString());

            assertThat(check.exitCode()).as(check.err()).isZero();
            assertThat(check.out()).hasSize(2);
            assertThat(check.out().get(0))
                    .startsWith("check: node 127.0.0.1:" + node.port()
                            + " chain=bitcoin-regtest height=2 synced=true peers=1 algorithm=sha256d rules=")
                    .endsWith(" work=yes block=taken");
            assertThat(check.out().get(1)).isEqualTo("check: ok");
        }
    }

    @Test
    void nodeThatCanNeverProvideTemplateIsProblem() {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            // The probe for permitted RPC methods gets this error too.
            node.failCalls("getblocktemplate", 2, -10, "in initial sync");
            CommandRun soon = CommandRun.of("check", "--node", node.url(), "--address", ADDRESS);
            assertThat(soon.exitCode()).as(soon.err()).isZero();
            assertThat(soon.out().get(0)).endsWith(" work=no block=?");

            node.failCalls("getblocktemplate", 100, -8, "Support for 'blake2b' rule requires explicit client support");
            CommandRun check = CommandRun.of("check", "--node", node.url(), "--address", ADDRESS);

            assertThat(check.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(check.out()).hasSize(2).last().isEqualTo("check: problems=1");
            assertThat(check.out().get(0)).contains(" chain=bitcoin-regtest ").endsWith(" work=no block=?");
            assertThat(check.err()).contains("'blake2b' rule", "a daemon without it");
        }
    }

    /** Every block would be rejected, whatever the daemon calls the template field. */
    @Test
    void blockProposalDetectsUnsupportedMandatoryPayee() {
        try (FakeNode node = new FakeNode(Network.LITECOIN)) {
            node.chain().addTemplateField("treasury", "LTreasuryAddress");
            CommandRun taken = CommandRun.of("check", "--node", node.url(), "--address", LITECOIN);
            assertThat(taken.exitCode()).as(taken.err()).isZero();
            assertThat(taken.out().get(0)).endsWith(" work=yes block=taken");

            node.chain().respondToProposalsWith("bad-cb-treasury");
            CommandRun rejected = CommandRun.of("check", "--node", node.url(), "--address", LITECOIN);
            assertThat(rejected.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(rejected.out().get(0)).endsWith(" work=no block=refused");
            assertThat(rejected.err()).contains("bad-cb-treasury", "fields that this pool does not support: treasury");
        }
    }

    @Test
    void daemonTooOldForItsMainnetIsProblem() {
        try (FakeNode node = new FakeNode(Network.LITECOIN)) {
            node.chain().version("/LitecoinCore:0.21.2.1/");
            CommandRun check = CommandRun.of("check", "--node", node.url(), "--address", LITECOIN);

            assertThat(check.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(check.out().get(0)).endsWith(" work=yes block=taken");
            assertThat(check.err()).contains("is too old for litecoin", "0.21.5.7", "Install a newer version");
        }
        try (FakeNode node = new FakeNode(Network.LITECOIN);
                FakeNode other = new FakeNode(Network.LITECOIN)) {
            other.chain().version("/LitecoinCore:0.21.2.1/");
            CommandRun check = CommandRun.of(
                    "check",
                    "--node",
                    node.url(),
                    "--address",
                    LITECOIN,
                    "--wallet",
                    other.url() + "/wallet/w",
                    "--data=" + directory,
                    "--payout",
                    "pplns");
            assertThat(check.err()).contains("wallet: its node " + other.name() + " is too old for litecoin");
        }
    }

    @Test
    void newerChainFileNextToConfigRaisesRequiredDaemonVersion() throws Exception {
        String file = "name: nearbycoin\ngenesis: " + "be".repeat(32)
                + "\nalgorithm: sha256d\npubkeyAddress: 48\nscriptAddress: 50\nbech32: ltc\nrules: segwit\ndaemon: Beside:1\n";
        try (FakeNode node = new FakeNode(
                Chains.add("built in", file + "checked: 2020-01-01").get(0))) {
            node.chain().version("/Beside:1.5/");
            Path settings = Files.writeString(
                    directory.resolve("pool.yaml"),
                    "nodes: " + node.url() + "\naddress: " + LITECOIN + "\nlisten: 127.0.0.1:0\nhttp: off\n");
            Files.writeString(directory.resolve("bitcoin.txt"), "notes of the operator");
            CommandRun old = CommandRun.of("check", "--config", settings.toString());
            assertThat(old.exitCode()).as(old.err()).isZero();
            assertThat(old.err()).contains("2020-01-01", "io/otedama/chain/nearbycoin.txt", "beside pool.yaml");

            String newer = file + "checked: 2020-02-01\ncoming: 2020-03-01 Beside:2\n";
            Files.writeString(directory.resolve("nearbycoin.txt"), "\ufeff" + newer.replace("\n", "\r\n"));
            CommandRun check = CommandRun.of("check", "--config", settings.toString());
            assertThat(check.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(check.err()).contains("is too old for nearbycoin", "Beside:2");
        }
    }

    @Test
    void knotsOnItsOwnForkIsNotReportedAsUnknownCoin() {
        try (FakeNode node = new FakeNode(Network.BITCOIN)) {
            node.chain().version("/Satoshi:29.3.0/Knots:20260508/");
            node.fault(
                    "getblockhash",
                    request -> request.path("params").path(0).asInt() == 0
                            ? node.respond(request)
                            : FakeNode.reply(request, 200, "0a".repeat(32), null));
            CommandRun check = CommandRun.of("check", "--node", node.url(), "--address", LITECOIN);

            assertThat(check.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(check.err())
                    .contains("forked from bitcoin at block 961632", "Knots", "Bitcoin Core")
                    .doesNotContain("Describe it");
        }
    }

    @Test
    void knotsIsReportedBeforeItHasSynchronisedUpToItsFork() {
        try (FakeNode node = new FakeNode(Network.BITCOIN)) {
            String[] check = {"check", "--node", node.url(), "--address", "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"};
            node.chain().initialDownload(true);
            node.chain().version("/Satoshi:29.3.0/");
            assertThat(CommandRun.of(check).err()).doesNotContain("Knots");

            node.chain().version("/Satoshi:29.3.0/Knots:20260508/");
            assertThat(CommandRun.of(check).err()).contains("may fork from bitcoin at block 961632", "Bitcoin Core");
        }
    }

    @Test
    void firmwareTableErrorIsReportedWithLineNumber() throws Exception {
        Path rows = Files.writeString(
                directory.resolve("rows.txt"), "\n# mine\r\nacme | big | - | - | no | 4 | asked | x\r\n");
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            Path file = Files.writeString(
                    directory.resolve("pool.yaml"),
                    "nodes: " + node.url() + "\naddress: " + ADDRESS + "\nfirmware: " + rows + "\n");
            CommandRun check = CommandRun.of("check", "--config", file.toString());
            assertThat(check.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(check.out()).last().isEqualTo("check: problems=1");
            assertThat(check.err()).contains("firmware", rows + " line 3: coinbase is 'big'");
        }
    }

    @Test
    void reportsEveryUnusableNode() throws Exception {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            String unreachable = ClosedPort.address();
            CommandRun check = CommandRun.of(
                    "check",
                    "--node",
                    node.url(),
                    "--node",
                    "http://regtest:geheim@localhost:" + node.port(),
                    "--node",
                    "http://regtest:geheim@" + unreachable,
                    "--address",
                    "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4");

            assertThat(check.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(check.out()).last().isEqualTo("check: problems=3");
            assertThat(check.err())
                    .contains("rejects the user and password", unreachable, "--address: ", "bitcoin-regtest")
                    .doesNotContain("geheim", node.password());
        }
    }

    @Test
    void unknownCoinIsReportedWithGenesisHashFromDaemon() {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            String genesis = "5e78".repeat(16);
            node.fakeAnswers("getblockhash", 100, '"' + genesis + '"');
            CommandRun check = CommandRun.of("check", "--node", node.url(), "--address", "myc1qunknownhere");

            assertThat(check.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(check.out()).containsExactly("check: problems=2");
            assertThat(check.err()).contains("--address: ", "set chains", "genesis: " + genesis);
        }
    }

    @Test
    void reportsForbiddenRpcMethods() throws Exception {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            node.forbid(Set.of("getchaintips", "submitblock", "getnetworkinfo"));
            CommandRun check = CommandRun.of("check", "--node", node.url(), "--address", ADDRESS);

            assertThat(check.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(check.err())
                    .contains("may not call getchaintips, submitblock")
                    .contains("rpcwhitelist")
                    .contains(
                            "getblockhash,getbestblockhash,getblockheader,getblockchaininfo,getchaintips,getblocktemplate,submitblock");

            node.forbid(Set.of("getnetworkinfo", "waitfornewblock"));
            assertThat(CommandRun.of("check", "--node", node.url(), "--address", ADDRESS)
                            .exitCode())
                    .isZero();
        }
    }

    @Test
    void warnsAboutNodeOnDifferentBranch() throws Exception {
        RegtestChain longer = RegtestChain.builder().seed(1).build();
        RegtestChain shorter = RegtestChain.builder().seed(2).build();
        longer.mineBlocks(20);
        shorter.mineBlocks(15);
        try (RegtestServer first = RegtestServer.start(shorter);
                RegtestServer second = RegtestServer.start(longer)) {
            try (CommandThread check =
                    CommandThread.start("check", "--node", first.url(), "--node", second.url(), "--address", ADDRESS)) {
                check.awaitErr("is on a different branch from");
                assertThat(check.awaitExit()).isZero();
            }
        }
    }
}

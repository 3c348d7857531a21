package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.node.wallet.CoreWallet;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.PayingWallet;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.spi.FeeRate;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.testkit.TestCertificate;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code check} finds problems that {@code run} would hit only hours later, and suggests a remedy. */
class PoolCheckTest {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String TEST_ADDRESS = "tb1qw508d6qejxtdg4y5r3zarvary0c5xw7kxpjzsx";

    @TempDir
    private Path directory;

    /** Runs {@code check} with a wallet on the same daemon. The given options override the defaults. */
    private CommandRun check(RegtestServer node, String... overrides) {
        Map<String, String> options = new TreeMap<>(Map.of(
                "--node",
                node.url(),
                "--address",
                ADDRESS,
                "--payout",
                "pplns",
                "--data",
                directory.resolve("data").toString(),
                "--listen",
                "127.0.0.1:0",
                "--wallet",
                node.url() + "/wallet/poll"));
        for (int i = 0; i < overrides.length; i += 2) {
            options.put(overrides[i], overrides[i + 1]);
        }
        List<String> arguments = new ArrayList<>(List.of("check"));
        options.forEach((name, value) -> arguments.addAll(List.of(name, value)));
        return CommandRun.of(arguments.toArray(new String[0]));
    }

    @Test
    void detectsWalletThatCannotPay() {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            assertThat(check(node).exitCode()).isZero();

            node.failCalls("getwalletinfo", 1, -18, "Requested wallet does not exist or is not loaded");
            node.fakeAnswers("listwalletdir", 1, "{\"wallets\":[{\"name\":\"pool\"}]}");
            CommandRun missing = check(node);
            assertThat(missing.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(missing.err()).contains("--wallet: there is no wallet 'poll'", "Name one that exists: 'pool'");

            node.failCalls("getwalletinfo", 1, -18, "Requested wallet does not exist or is not loaded");
            node.fakeAnswers("listwalletdir", 1, "{\"wallets\":[{\"name\":\"poll\"}]}");
            assertThat(check(node).err()).contains("'poll' is not loaded", "loadwallet \"poll\" true");

            node.failCalls("getwalletinfo", 1, -19, "Wallet file not specified");
            node.fakeAnswers("listwallets", 1, "[\"a\",\"b\"]");
            assertThat(check(node).err()).contains("Add /wallet/NAME to the URL. Loaded wallets: 'a', 'b'");

            node.fakeAnswers("help", 1, "\"listunspent\\nsignrawtransaction\"");
            assertThat(check(node).err()).contains("lacks fundrawtransaction", "remove wallet");

            node.fakeAnswers("getaddressinfo", 1, "{\"ismine\":false}");
            CommandRun foreign = check(node);
            assertThat(foreign.exitCode()).as("it may be meant").isZero();
            assertThat(foreign.err()).contains("--address: does not belong to the payout wallet");
        }
    }

    @Test
    void warnsOfNewLedgerBesideWalletThatHasPaid() {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                CoreWallet wallet = CoreWallet.builder()
                        .endpoint(node.url())
                        .network(node.chain().network())
                        .build();
                JsonRpcClient rpc = new JsonRpcClient(NodeEndpoint.parse(node.url()), RpcLimits.DEFAULT)) {
            rpc.call("generatetoaddress", 101, rpc.call("getnewaddress").asText());
            String data = directory.resolve("unmounted").toString();
            assertThat(check(node, "--data", data).err()).doesNotContain("has no ledger yet");

            PaymentOutput payee = new PaymentOutput(
                    Address.parse(ADDRESS, node.chain().network()).script(), 1_000_000);
            PreparedTransaction payment = wallet.prepare(new TransactionPlan(
                    List.of(payee), FeeRate.fixed(2_000), TransactionPlan.FeePayer.WALLET, 100_000));
            wallet.broadcast(payment.raw(), payment.txid());

            assertThat(check(node, "--data", data).err())
                    .contains("--data: has no ledger yet", payment.txid().toString());
        }
    }

    @Test
    void warnsOfReserveThatWalletLacks() {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            CommandRun run = check(node, "--payout", "pps:fee=2%,reserve=300000000");

            assertThat(run.exitCode()).isZero();
            assertThat(run.err()).contains("--wallet: lacks 3 BTC of the 3 BTC");
        }
    }

    @Test
    void syncingWalletDaemonIsOnlyWarning() {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            node.fakeAnswers("getblockhash", 2, '"' + Network.BITCOIN.genesis().toString() + '"');
            node.failCalls("getblockhash", 1, -8, "Block height out of range");
            Problems problems = new Problems(key -> key);
            Problems hints = new Problems(key -> key);
            PayingWallet wallet = new PayingWallet(NodeEndpoint.parse(node.url()), PaymentPolicy.defaults());
            new WalletCheck(wallet, problems, hints).check(Network.BITCOIN, ADDRESS, List.of());
            assertThat(problems.list()).isEmpty();
            assertThat(hints.list()).singleElement().asString().contains("wallet: ", "the block chain");
        }
    }

    @Test
    void encryptedWalletRequiresItsPassphrase() throws Exception {
        RegtestChain chain =
                RegtestChain.builder().walletPassphrase("open sesame").build();
        try (RegtestServer node = RegtestServer.start(chain)) {
            assertThat(check(node).err()).contains("walletPassphrase: is missing, and the wallet is encrypted");
            Path file = directory.resolve("pool.yaml");
            Files.writeString(file, "walletPassphrase: geheim");
            assertThat(check(node, "--config", file.toString()).err())
                    .contains("walletPassphrase: does not unlock the wallet")
                    .doesNotContain("geheim");
            Files.writeString(file, "walletPassphrase: open sesame");
            assertThat(check(node, "--config", file.toString()).exitCode()).isZero();
        }
    }

    @Test
    void testNetworkIsIdentifiedByGenesisHashOfNode() {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            String genesis = '"' + Network.BITCOIN_TESTNET4.genesis().toString() + '"';
            node.fakeAnswers("getblockhash", 100, genesis);
            CommandRun check = check(node, "--address", TEST_ADDRESS);
            assertThat(check.err()).doesNotContain("--wallet", "--address");
            assertThat(check.out()).first().asString().contains("chain=bitcoin-testnet4");
            assertThat(check(node, "--address", TEST_ADDRESS, "--payout", "pplns:donation=100,donation-to=" + ADDRESS)
                            .err())
                    .contains("--payout donation-to: ", "Use a valid bitcoin-testnet4 address");
        }
    }

    @Test
    void warnsOfPaymentPerShareWhereDifficultyCanFallToItsMinimum() {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            assertThat(check(node, "--payout", "fpps").err()).doesNotContain("minimum difficulty");
            node.fakeAnswers(
                    "getblockhash",
                    100,
                    '"' + Network.BITCOIN_TESTNET4.genesis().toString() + '"');

            assertThat(check(node, "--address", TEST_ADDRESS, "--payout", "fpps")
                            .err())
                    .contains("minimum difficulty");
            assertThat(check(node, "--address", TEST_ADDRESS, "--payout", "pplns")
                            .err())
                    .doesNotContain("minimum difficulty", "underfull");
        }
    }

    @Test
    void warnsAboutInsufficientPpsReserve() {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            CommandRun check = check(node, "--payout", "pps:fee=2%");
            assertThat(check.exitCode()).as(check.err()).isZero();
            String enough = "pps:fee=2%,reserve=865000000000"; // 173 blocks
            assertThat(check.err()).contains("--payout: ", "every share is rejected", enough);
            assertThat(check(node, "--payout", "pps:fee=2%,reserve=80000000000").err())
                    .contains("--payout: ", "16.0 blocks", "52.7 %", enough);
            assertThat(check(node, "--payout", "pps:reserve=865000000000").err())
                    .contains("--payout: ", "without a fee", enough);
            assertThat(check(node, "--payout", enough).err()).doesNotContain("--payout: ");
        }
    }

    @Test
    void detectsWalletOnAnotherChain() {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                RegtestServer other = RegtestServer.start(RegtestChain.builder()
                        .network(Network.LITECOIN_REGTEST)
                        .proofOfWork(new ScryptProofOfWork())
                        .build())) {
            assertThat(check(node, "--wallet", other.url()).err())
                    .contains("is on litecoin-regtest, the pool mines bitcoin-regtest");
        }
    }

    @Test
    void reportsHostNamesAndExpiryOfCertificate() throws Exception {
        var files = TestCertificate.of("EC", "x", Duration.ofMinutes(20)).write(directory);
        Path file = Files.writeString(
                directory.resolve("pool.yaml"),
                "httpTls: true\nhttpOrigins: [https://pool.example.org/]\ntls: { certificate: " + files.certificates()
                        + ", key: " + files.key() + " }");
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            CommandRun check = check(node, "--config", file.toString());
            assertThat(check.exitCode()).as(check.err()).isZero();
            assertThat(check.err())
                    .contains("a certificate for localhost, 127.0.0.1, not for pool.example.org", "expires on ");
        }
    }

    @Test
    void detectsUnbindableFederationAddress() throws Exception {
        Path file = directory.resolve("pool.yaml");
        Files.writeString(
                file,
                "data: " + directory.resolve("data") + "\nfederation:\n  listen: 192.0.2.1:3340\n  members: "
                        + "a1".repeat(32));
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            assertThat(check(node, "--config", file.toString()).err())
                    .contains("federation.listen: 192.0.2.1:3340 cannot be bound");
        }
    }

    /** The process that holds the port must not receive an unexplained connection. */
    @Test
    void privilegedPortIsReportedInUseOrForbiddenWithoutConnecting() throws Exception {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                ServerSocketChannel other = ServerSocketChannel.open()) {
            other.configureBlocking(false);
            int port = bindPrivilegedPort(other);
            CommandRun check = check(node, "--listen", "127.0.0.1:" + port);

            assertThat(check.err()).contains("--listen: 127.0.0.1:" + port + " cannot be bound");
            if (other.socket().isBound()) {
                assertThat(check.out()).contains("check: ok portsTaken=1");
                assertThat(other.accept()).isNull();
            } else {
                assertThat(check.err()).contains("a port above 1023");
            }
        }
    }

    /**
     * Binds the channel to a privileged port and returns the port. Leaves the channel unbound if this user may not bind
     * one.
     */
    private static int bindPrivilegedPort(ServerSocketChannel channel) throws IOException {
        for (int port = 1_023; port > 1_000; port--) {
            try {
                channel.bind(new InetSocketAddress("127.0.0.1", port));
                return port;
            } catch (BindException e) {
                continue; // The port is in use or forbidden.
            }
        }
        return 1_023;
    }

    @Test
    void detectsUnwritableDataDirectory() throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "");
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            assertThat(check(node, "--data", file + "/pool").err()).contains("--data: " + file + " is not a directory");
        }
    }
}

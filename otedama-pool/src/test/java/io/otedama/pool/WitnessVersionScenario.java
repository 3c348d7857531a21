package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.node.CoreNode;
import io.otedama.node.CoreNodeBuilder;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.wallet.CoreWallet;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Logs in miners whose user names are witness programs of every version, on a chain where paying one of them (version
 * 9, the MWEB peg-in) makes a block invalid. Every accepted miner must be paid, and blocks and payments must continue.
 */
final class WitnessVersionScenario {
    private static final String PROGRAM = "zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zygs";

    /** Version and checksum of each; the program is the same. */
    private static final List<String> VERSIONS = List.of(
            "q zs6tp3",
            "p g86zed",
            "z q6rdhx",
            "r l3ng2c",
            "y sfcnts",
            "9 0zgkkw",
            "x 8l3ec9",
            "8 c5pu9m",
            "g ex8x64",
            "f xdhr8t",
            "2 wswvfq",
            "t 3m7f57",
            "v 7r4j4k",
            "d pg9hgg",
            "w f4ucxr",
            "0 k7vama",
            "s tcs93l");

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int MATURITY = 2;
    private static final PaymentPolicy POLICY = PaymentPolicy.defaults()
            .withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofMillis(200))
            .withConfirmations(1);

    private final LitecoinRegtest chain;
    private final String wallet;
    private final Path directory;
    private StratumServer stratum;

    /** @param wallet the wallet that receives the rewards and makes the payments */
    WitnessVersionScenario(LitecoinRegtest chain, String wallet, Path directory) {
        this.chain = chain;
        this.wallet = wallet;
        this.directory = directory;
    }

    void run() throws Exception {
        try (Pool pool = pool("tides")) { // With TIDES, the coinbases pay.
            pool.start();
            List<String> miners = logIn();
            for (String miner : miners) {
                mine(pool, miner, 2);
            }
            assertThat(paid(miners.get(0))).isPositive();
            assertThat(paid(miners.get(1))).isPositive();
        }
        try (Pool pool = pool("prop")) { // With PROP, the wallet pays.
            pool.start();
            List<String> miners = logIn();
            for (String miner : miners) {
                mine(pool, miner, 1);
            }
            mine(pool, miners.get(0), MATURITY);
            PayoutRun payouts = pool.payouts().orElseThrow();
            await().atMost(TIMEOUT).until(() -> payouts.plan().payees() == miners.size());
            assertThat(payouts.runNow().get().reason()).isEmpty();
            assertThat(payouts.lastMade().payees()).isEqualTo(miners.size());
            mine(pool, miners.get(0), 2); // The first block may come from a job that predates the payment.
            await().atMost(TIMEOUT).until(() -> payouts.status().openPayments() == 0);
        }
    }

    private Pool pool(String scheme) {
        stratum = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .build());
        CoreNodeBuilder nodes = CoreNode.builder();
        String login = "http://" + LitecoinNode.USER + ":" + LitecoinNode.PASSWORD + "@";
        chain.nodes().forEach(node -> nodes.endpoint(login + node.rpcUrl().getAuthority()));
        return Pool.builder()
                .node(nodes.build())
                .payoutAddress(chain.newAddress(0, wallet))
                .frontEnd(stratum)
                .maturity(MATURITY)
                .dataDirectory(directory.resolve(scheme))
                .payout(PayoutTerms.parse(scheme + ":fee=100"))
                .payments(
                        CoreWallet.builder()
                                .endpoint(NodeEndpoint.parse(
                                                login + chain.node(0).rpcUrl().getAuthority())
                                        .forWallet(wallet))
                                .network(Network.LITECOIN_REGTEST)
                                .build(),
                        POLICY)
                .build();
    }

    /** Tries to log in with every witness version. Returns the accepted names and one ordinary address. */
    private List<String> logIn() throws IOException {
        List<String> accepted = new ArrayList<>();
        for (String version : VERSIONS) {
            String name = "rltc1" + version.charAt(0) + PROGRAM + version.substring(2);
            if (isAuthorized(name)) {
                accepted.add(name);
            }
        }
        assertThat(accepted).hasSize(2).allMatch(name -> name.startsWith("rltc1q") || name.startsWith("rltc1p"));
        accepted.add(chain.newAddress(0, wallet));
        return accepted;
    }

    private boolean isAuthorized(String name) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", stratum.localAddress().getPort());
                BufferedReader in =
                        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
            String lines = "{\"id\":1,\"method\":\"mining.subscribe\",\"params\":[]}\n"
                    + "{\"id\":2,\"method\":\"mining.authorize\",\"params\":[\"" + name + ".rig\",\"x\"]}\n";
            socket.getOutputStream().write(lines.getBytes(StandardCharsets.UTF_8));
            String line = in.readLine();
            while (line != null && !line.contains("\"id\":2")) {
                line = in.readLine();
            }
            return line != null && line.contains("\"result\":true");
        }
    }

    private void mine(Pool pool, String miner, int blocks) throws Exception {
        int before = chain.node(0).height();
        StepMiner.awaitWorkOn(pool, Hash256.ofDisplay(chain.node(0).tip()));
        try (StepMiner rig =
                new StepMiner(stratum.localAddress().getPort(), new ScryptProofOfWork(), miner + ".rig", "step/1.0")) {
            rig.mine(blocks);
        }
        await().atMost(TIMEOUT).until(() -> chain.node(0).height() >= before + blocks);
        chain.awaitSameTip();
    }

    /** Returns what the latest coinbase pays the miner, in coins. */
    private double paid(String miner) {
        String script =
                Hex.encode(Address.parse(miner, Network.LITECOIN_REGTEST).script());
        double sum = 0;
        for (var output : chain.node(0)
                .call("getblock", chain.node(0).tip(), 2)
                .path("tx")
                .get(0)
                .path("vout")) {
            boolean paysMiner = output.path("scriptPubKey").path("hex").asText().equals(script);
            sum += paysMiner ? output.path("value").asDouble() : 0;
        }
        return sum;
    }
}

package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.OfflineLedger;
import io.otedama.Pool;
import io.otedama.chain.Address;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.regtest.RegtestTransaction;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.node.wallet.CoreWallet;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.testkit.RegtestPool;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Chains without segwit, each with its own address format, are detected from the node and mined over TCP, and their
 * miners are paid.
 */
@Timeout(300)
@Tag(Tags.SLOW)
class OtherChainsIT {
    private static final String KEY_HASH = "f5bf48b397dae70be82b3cca4793f8eb2b6cdac9";
    private static final int BLOCKS = 3;
    private static final int MATURITY = 4;
    private static final PaymentPolicy POLICY = PaymentPolicy.defaults()
            .withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofMillis(100))
            .withConfirmations(1);

    private final InMemoryJournal journal = new InMemoryJournal();

    @ParameterizedTest
    @CsvSource({"bitcoin-cash-regtest, q, 20000000", "dogecoin-regtest, n, 00620004", "dash-regtest, y, 20000000"})
    void minesAndPaysOnAChainWithoutSegwit(String name, String beginning, String version) throws Exception {
        Network network = Network.named(name).orElseThrow();
        ProofOfWork algorithm = ProofOfWorks.byName(network.algorithm());
        byte[] script = Hex.decode("76a914" + KEY_HASH + "88ac");
        String miner = Address.ofScript(script, network).orElseThrow().toString();
        assertThat(miner).startsWith(beginning);
        RegtestChain chain = RegtestChain.builder()
                .network(network)
                .proofOfWork(algorithm)
                .coinbaseMaturity(2)
                .build();
        try (RegtestServer node = RegtestServer.start(chain)) {
            StratumServer stratum = new StratumServer(StratumConfig.builder()
                    .listen(new InetSocketAddress("127.0.0.1", 0))
                    .build());
            try (Pool pool = pool(node, network, stratum)) {
                pool.start();
                assertThat(pool.snapshot().network()).isEqualTo(name);
                int port = stratum.localAddress().getPort();
                try (StepMiner stepMiner = new StepMiner(port, algorithm, miner + ".rig", "step/1.0")) {
                    stepMiner.mine(BLOCKS);
                }
                verifyBlocks(chain, version);
                chain.mineBlocks(MATURITY);
                long planned = pay(pool, chain);
                assertThat(received(chain, script)).isEqualTo(planned);
            }
        }
        OfflineLedger ledger = OfflineLedger.replay(journal, sequence -> {});
        assertThat(ledger.network()).contains(network);
        assertThat(ledger.balance(miner).orElseThrow().paid()).isPositive();
    }

    private Pool pool(RegtestServer node, Network network, StratumServer stratum) {
        CoreWallet wallet =
                CoreWallet.builder().endpoint(node.url()).network(network).build();
        return RegtestPool.builder(node.url(), walletAddress(node), stratum)
                .journal(journal)
                .maturity(MATURITY)
                .payout(PayoutTerms.of("prop"))
                .payments(wallet, POLICY)
                .build();
    }

    /** Runs a payout and returns the amount that the miner was owed. */
    private static long pay(Pool pool, RegtestChain chain) throws Exception {
        PayoutRun payouts = pool.payouts().orElseThrow();
        await().atMost(Duration.ofMinutes(5))
                .until(() -> payouts.plan().payees() == 1
                        && pool.snapshot().blocks().stream().allMatch(b -> b.status() == BlockRecord.Status.MATURE));
        long planned = payouts.plan().total();
        payouts.runNow().get(60, TimeUnit.SECONDS);
        chain.mineBlocks(1);
        await().atMost(Duration.ofMinutes(5)).until(() -> payouts.status().openPayments() == 0);
        return planned;
    }

    private static String walletAddress(RegtestServer node) {
        try (JsonRpcClient client = new JsonRpcClient(NodeEndpoint.parse(node.url()), RpcLimits.DEFAULT)) {
            return client.call("getnewaddress").asText();
        }
    }

    private static void verifyBlocks(RegtestChain chain, String version) throws InterruptedException {
        assertThat(chain.awaitHeight(BLOCKS, Duration.ofSeconds(60))).isTrue();
        for (int height = 1; height <= BLOCKS; height++) {
            RegtestBlock block = chain.blockAt(height).orElseThrow();
            assertThat(Hex.encode8(block.header().version())).isEqualTo(version);
            assertThat(block.transactions()).hasSizeGreaterThan(1).noneMatch(RegtestTransaction::hasWitness);
            assertThat(block.coinbase().outputs()).hasSize(1);
        }
    }

    private static long received(RegtestChain chain, byte[] script) {
        long sum = 0;
        for (int height = 1; height <= chain.height(); height++) {
            sum += chain.blockAt(height).orElseThrow().transactions().stream()
                    .flatMap(transaction -> transaction.outputs().stream())
                    .filter(output -> Arrays.equals(output.script(), script))
                    .mapToLong(output -> output.value())
                    .sum();
        }
        return sum;
    }
}

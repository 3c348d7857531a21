package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.OfflineLedger;
import io.otedama.OfflineLedger.Balance;
import io.otedama.Pool;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestListener;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.regtest.TxOutput;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.node.wallet.CoreWallet;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.testkit.RegtestPool;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.InMemoryJournal;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Miners find blocks over TCP, the blocks mature, and the pool's wallet pays them on the embedded chain. */
@Timeout(300)
@Tag(Tags.SLOW)
class PayoutChainIT {
    private static final List<String> MINERS =
            List.of("2MxFajLApXpYk4VodBSZSt7rw8y4ryABkfA", "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9");
    private static final int BLOCKS_EACH = 3;
    private static final int MATURITY = 4;
    private static final int DEPTH = 3;
    private static final PaymentPolicy POLICY = PaymentPolicy.defaults()
            .withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofMillis(100))
            .withConfirmations(DEPTH);

    private final InMemoryJournal journal = new InMemoryJournal();

    @Test
    void minersArePaidOnceWhenNodeResponsesAreLost() throws Exception {
        RegtestChain chain = RegtestChain.builder()
                .network(Network.BITCOIN_REGTEST)
                .coinbaseMaturity(2)
                .build();
        try (RegtestServer node = RegtestServer.start(chain)) {
            StratumServer stratum = stratum();
            try (Pool pool = pool(node, node, stratum)) {
                pool.start();
                mine(pool, stratum.localAddress().getPort(), MINERS, 0);
                chain.mineBlocks(MATURITY);
                PayoutRun payouts = pool.payouts().orElseThrow();
                await().atMost(Duration.ofMinutes(5))
                        .until(() -> payouts.plan().payees() == MINERS.size()
                                && pool.snapshot().blocks().stream()
                                        .allMatch(b -> b.status() == BlockRecord.Status.MATURE));
                long planned = payouts.plan().total();

                node.dropAnswers("sendrawtransaction", 2);
                payouts.runNow().get(60, TimeUnit.SECONDS);
                await().atMost(Duration.ofMinutes(5))
                        .until(() -> payouts.status().openPayments() == 1
                                && payouts.health().status() == ComponentHealth.Status.UP);
                assertThat(payouts.plan().isEmpty()).isTrue();
                chain.mineBlocks(DEPTH);
                await().atMost(Duration.ofMinutes(5))
                        .until(() -> payouts.status().openPayments() == 0);
                payouts.runNow().get(60, TimeUnit.SECONDS);
                chain.mineBlocks(1);
                assertThat(pool.snapshot().health())
                        .extracting(ComponentHealth::component)
                        .contains("payments");
                assertPaid(chain, planned);
            }
        }
    }

    /**
     * The wallet's daemon forks from the chain that the pool mines, confirms a payment on its own branch, and then
     * rejoins.
     */
    @Test
    void paymentConfirmedOnAnotherBranchDoesNotCountAsPaid() throws Exception {
        RegtestChain poolChain = RegtestChain.builder().coinbaseMaturity(2).build();
        RegtestChain walletChain = RegtestChain.builder().coinbaseMaturity(2).build();
        poolChain.submit(walletChain.mineBlock()); // The wallet needs more than the miners are owed, to cover fees.
        RegtestListener follow = (tip, height) -> walletChain.submit(tip);
        poolChain.addListener(follow);
        StratumServer stratum = stratum();
        try (RegtestServer node = RegtestServer.start(poolChain);
                RegtestServer payer = RegtestServer.start(walletChain);
                Pool pool = pool(node, payer, stratum)) {
            pool.start();
            PayoutRun payouts = pool.payouts().orElseThrow();
            mine(pool, stratum.localAddress().getPort(), MINERS.subList(0, 1), 1);
            poolChain.mineBlocks(2);
            awaitMature(pool, 2);
            assertThat(payouts.runNow().get(60, TimeUnit.SECONDS).openPayments())
                    .isEqualTo(1);

            poolChain.removeListener(follow);
            int fork = poolChain.height();
            poolChain.mineBlocks(9);
            walletChain.mineBlocks(7);
            awaitMature(pool, BLOCKS_EACH);
            PayoutStatus held = payouts.runNow().get(60, TimeUnit.SECONDS);
            assertThat(held.state()).isEqualTo(PayoutStatus.State.HELD);
            assertThat(held.openPayments()).isEqualTo(1);
            assertThat(payouts.health().detail()).contains("another branch");

            rejoin(walletChain, poolChain, fork);
            await().atMost(Duration.ofMinutes(5)).until(() -> {
                walletChain.mineBlock();
                return OfflineLedger.replay(journal, sequence -> {}).confirmedPayments() == 2;
            });
            Balance balance = OfflineLedger.replay(journal, sequence -> {})
                    .balance(MINERS.get(0))
                    .orElseThrow();
            assertThat(balance.payable() + balance.paying()).isZero();
            assertThat(received(poolChain, MINERS.get(0))).isEqualTo(balance.paid());
        }
    }

    private static void rejoin(RegtestChain walletChain, RegtestChain poolChain, int fork) {
        for (int height = fork + 1; height <= poolChain.height(); height++) {
            walletChain.submit(poolChain.blockAt(height).orElseThrow());
        }
        walletChain.addListener((tip, height) -> poolChain.submit(tip));
    }

    private static StratumServer stratum() {
        return new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .build());
    }

    private static void awaitMature(Pool pool, int blocks) {
        await().atMost(Duration.ofMinutes(5))
                .until(() -> pool.snapshot().blocks().stream()
                                .filter(b -> b.status() == BlockRecord.Status.MATURE)
                                .count()
                        == blocks);
    }

    private Pool pool(RegtestServer node, RegtestServer payer, StratumServer stratum) {
        CoreWallet wallet = CoreWallet.builder()
                .endpoint(payer.url())
                .network(Network.BITCOIN_REGTEST)
                .build();
        return RegtestPool.builder(node.url(), walletAddress(payer), stratum)
                .journal(journal)
                .maturity(MATURITY)
                .payout(PayoutTerms.of("prop"))
                .payments(wallet, POLICY)
                .build();
    }

    private static String walletAddress(RegtestServer node) {
        try (JsonRpcClient client = new JsonRpcClient(NodeEndpoint.parse(node.url()), RpcLimits.DEFAULT)) {
            return client.call("getnewaddress").asText();
        }
    }

    private static void mine(Pool pool, int port, List<String> miners, int height) throws Exception {
        int blocks = height;
        for (String address : miners) {
            try (StepMiner miner = new StepMiner(port, new Sha256dProofOfWork(), address + ".rig", "step/1.0")) {
                miner.mine(BLOCKS_EACH);
            }
            blocks += BLOCKS_EACH;
            int next = blocks + 1; // The next miner must not start on a job for an older tip.
            await().atMost(Duration.ofMinutes(5))
                    .until(() -> Objects.requireNonNull(pool.snapshot().job()).height() == next);
        }
    }

    private void assertPaid(RegtestChain chain, long planned) {
        OfflineLedger ledger = OfflineLedger.replay(journal, sequence -> {});
        long paid = 0;
        for (String miner : MINERS) {
            Balance balance = ledger.balance(miner).orElseThrow();
            assertThat(balance.payable() + balance.paying()).isZero();
            assertThat(received(chain, miner)).isEqualTo(balance.paid());
            paid += balance.paid();
        }
        assertThat(paid).isEqualTo(planned);
        assertThat(ledger.confirmedPayments()).isEqualTo(1);
        assertThat(ledger.payments()).isEmpty();
    }

    private static long received(RegtestChain chain, String miner) {
        byte[] script = Address.parse(miner, Network.BITCOIN_REGTEST).script();
        long sum = 0;
        for (int height = 1; height <= chain.height(); height++) {
            Optional<RegtestBlock> block = chain.blockAt(height);
            sum += block.orElseThrow().transactions().stream()
                    .flatMap(t -> t.outputs().stream())
                    .filter(o -> Arrays.equals(o.script(), script))
                    .mapToLong(TxOutput::value)
                    .sum();
        }
        return sum;
    }
}

package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.CoinOutlook;
import io.otedama.OfflineLedger;
import io.otedama.Pool;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.job.FollowerConfig;
import io.otedama.node.CoreNode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.testkit.DataCommands;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWorks;
import io.otedama.spi.CoinNode;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.Sv2Config;
import io.otedama.stratum.V2Peer;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumJob;
import io.otedama.stratum.template.FakeTemplateProvider;
import io.otedama.stratum.template.TemplateProviderConfig;
import io.otedama.stratum.template.TemplateProviderNode;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionError;
import io.otedama.stratum.v2.message.Protocol;
import io.otedama.stratum.v2.message.SetupFlags;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what {@code fpps} credits for shares on old and new jobs with the node's own templates. */
class FppsIT {
    private static final String TERMS = "fpps:fee=2%,reserve=100000000000";
    private static final String POOL = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final String MINER = "2MxFajLApXpYk4VodBSZSt7rw8y4ryABkfA";
    private static final long SUBSIDY = 5_000_000_000L;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final AuthorityKeyPair authority = AuthorityKeyPair.generate(new SecureRandom());
    private final StratumServer stratum = new StratumServer(StratumConfig.builder()
            .listen(new InetSocketAddress("127.0.0.1", 0))
            .sv2(Sv2Config.of(authority))
            .build());

    @TempDir
    private Path directory;

    @Test
    @Tag(Tags.DAEMON)
    void litecoindsFeesArePaid() throws Exception {
        checkDaemon(RealNode.requireOrSkip(), RealCoin.LITECOIN);
    }

    @Test
    @Tag(Tags.LONG)
    @Tag(Tags.DAEMON)
    void bitcoindsFeesArePaid() throws Exception {
        checkDaemon(
                RealNode.find("bitcoin", System.getenv(), directory).orElseGet(() -> RealNode.skipWithout("bitcoin")),
                RealCoin.BITCOIN);
    }

    private void checkDaemon(Path executable, RealCoin coin) throws Exception {
        try (RealDaemon daemon = new RealDaemon(executable, directory, coin)) {
            daemon.start();
            String address = daemon.newAddress();
            daemon.call("generatetoaddress", 102, address);
            long oldValue = SUBSIDY + sendTransaction(daemon);
            CoinNode node = CoreNode.builder().endpoint(daemon.url()).build();
            try (Pool pool = start(node, address, TERMS);
                    Miner miner = new Miner(daemon.newAddress(), coin.regtest())) {
                StratumJob oldJob = miner.awaitJob(node, 1);
                assertThat(templateValue(daemon)).isEqualTo(oldValue);
                long newValue = oldValue + sendTransaction(daemon);
                StratumJob newJob = miner.awaitJob(node, 2);
                assertThat(templateValue(daemon)).isEqualTo(newValue);

                CoinOutlook outlook = pool.outlooks().get(0);
                assertThat(Objects.requireNonNull(outlook.value()).paidFees()).isEqualTo(newValue - SUBSIDY);
                assertThat(outlook.value().dayFeeRatio()).isPositive();
                assertThat(outlook.hashPrice()).isCloseTo(newValue * 0.98 / 2 * 86_400, withinPercentage(0.001));

                miner.submit(newJob, newValue);
                miner.submit(oldJob, oldValue);
                miner.submit(newJob, newValue);
                daemon.call("generatetoaddress", 1, address);
                miner.assertCredited(pool);
            }
        }
    }

    /** Sends a transaction and returns its fee in base units. */
    private static long sendTransaction(RealDaemon daemon) {
        String txid = daemon.call("sendtoaddress", daemon.newAddress(), 1).asText();
        JsonNode fee = daemon.call("gettransaction", txid).required("fee");
        long units = -Math.round(fee.asDouble() * 1e8);
        assertThat(units).isGreaterThan(1_000);
        return units;
    }

    private static long templateValue(RealDaemon daemon) {
        return daemon.call("getblocktemplate", Map.of("rules", List.of("segwit", "mweb")))
                .required("coinbasevalue")
                .asLong();
    }

    /** A Template Provider reports only the coinbase value, so the limit shows that the pool tells the fees apart. */
    @ParameterizedTest
    @Tag(Tags.SLOW)
    @ValueSource(booleans = {true, false})
    void templateProvidersFeesArePaidUpToTheLimit(boolean paysFees) throws Exception {
        try (RegtestChain chain = RegtestChain.builder()
                        .transactionsPerBlock(1)
                        .transactionInterval(Duration.ofHours(1))
                        .build();
                RegtestServer daemon = RegtestServer.start(chain);
                FakeTemplateProvider provider = FakeTemplateProvider.encrypted(authority)) {
            long oldValue = chain.template().coinbaseValue();
            provider.publish(chain.template(), true);
            CoinNode node = new TemplateProviderNode(
                    CoreNode.builder().endpoint(daemon.url()).build(),
                    TemplateProviderConfig.encrypted("127.0.0.1", provider.port(), authority.publicKey())
                            .withPatience(Duration.ofMinutes(1)));
            try (Pool pool = start(node, POOL, TERMS + (paysFees ? "" : ",maxFees=0"));
                    Miner miner = new Miner(MINER, Network.BITCOIN_REGTEST)) {
                await().atMost(TIMEOUT)
                        .until(() -> pool.snapshot().health().stream()
                                .anyMatch(health -> health.detail().contains("from template-provider")));
                StratumJob oldJob = miner.awaitJob(node, 1);
                chain.addTransactions(1);
                long newValue = chain.template().coinbaseValue();
                provider.publish(chain.template(), false);
                StratumJob newJob = miner.awaitJob(node, 2);
                assertThat(List.of(SUBSIDY, oldValue, newValue)).isSorted().doesNotHaveDuplicates();

                miner.submit(oldJob, paysFees ? oldValue : SUBSIDY);
                miner.submit(newJob, paysFees ? newValue : SUBSIDY);
                chain.mineBlock();
                provider.publish(chain.template(), true);
                miner.assertCredited(pool);
            }
        }
    }

    /** The first share is worth less than the reserve without its job's fees, and more with them. */
    @Test
    void sharesAreRejectedOnceTheirFeesHaveSpentTheReserve() throws Exception {
        try (RegtestChain chain = RegtestChain.builder()
                        .transactionsPerBlock(1)
                        .transactionInterval(Duration.ofHours(1))
                        .build();
                RegtestServer daemon = RegtestServer.start(chain)) {
            CoinNode node = CoreNode.builder().endpoint(daemon.url()).build();
            long reserve = (SUBSIDY + chain.template().coinbaseValue()) / 4; // A share has half a block's work.
            try (Pool pool = start(node, POOL, "fpps:reserve=" + reserve);
                    Miner miner = new Miner(MINER, Network.BITCOIN_REGTEST)) {
                StratumJob job = miner.awaitJob(node, 1);
                assertThat(miner.trySubmit(job)).isTrue();

                await().atMost(TIMEOUT).until(() -> pool.health().toString().contains("reserve is exhausted"));
                assertThat(miner.trySubmit(job)).isFalse();
            }
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void declaredJobsAreRejected() throws Exception {
        try (RegtestChain chain = RegtestChain.builder().build();
                RegtestServer daemon = RegtestServer.start(chain);
                Pool pool = start(CoreNode.builder().endpoint(daemon.url()).build(), POOL, TERMS);
                V2Peer declarator = new V2Peer(stratum.localAddress());
                V2Peer selector = new V2Peer(stratum.localAddress())) {
            declarator.setup(Protocol.JOB_DECLARATION, 2, 2, 0);
            selector.setup(Protocol.MINING, 2, 2, SetupFlags.REQUIRES_WORK_SELECTION);

            assertThat(declarator.expect(SetupConnectionError.class).errorCode())
                    .isEqualTo("unsupported-protocol");
            assertThat(selector.expect(SetupConnectionError.class).errorCode()).isEqualTo("unsupported-feature-flags");
            assertThat(pool.health().hasWork()).isTrue();
        }
    }

    /** The blocks cross the regtest chain's first halving. */
    @Test
    @Tag(Tags.LONG)
    @Tag(Tags.PROCESS)
    void ledgerAndQueryStoreAgreeAfterKills() throws Exception {
        Path data = directory.resolve("data");
        try (RegtestChain chain = RegtestChain.builder().transactionsPerBlock(3).build();
                RegtestServer daemon = RegtestServer.start(chain)) {
            chain.mineBlocks(145);
            Path settings = Files.writeString(directory.resolve("pool.yaml"), """
                    nodes: %s
                    address: %s
                    listen: 127.0.0.1:0
                    http: off
                    payout: "FPPS: fee=2%%, reserve=100000000000, maxfees=50%%"
                    manualPayments: true
                    data: %s
                    """.formatted(daemon.url(), POOL, data));
            for (int run = 0; run < 3; run++) {
                try (PoolProcess pool = PoolProcess.start(PoolMain.class, "run", "--config", settings.toString());
                        StepMiner miner = new StepMiner(
                                pool.awaitPort(), ProofOfWorks.of(Network.BITCOIN_REGTEST), MINER, "step/1.0")) {
                    miner.mine(3);
                    pool.kill();
                }
            }
        }
        DataCommands commands = new DataCommands(data);
        assertThat(commands.run("ledger", "verify").out())
                .anySatisfy(line -> assertThat(line).startsWith("ledger: equal").contains(" store="));
        assertThat(commands.earned().get(MINER)).isPositive();
    }

    private Pool start(CoinNode node, String address, String terms) {
        Pool pool = Pool.builder()
                .node(node)
                .payoutAddress(address)
                .frontEnd(stratum)
                .payout(PayoutTerms.parse(terms))
                .manualPayments(true)
                .fixedDifficulty(Difficulty.MIN)
                .follower(new FollowerConfig(Duration.ofSeconds(1)))
                .build();
        pool.start();
        return pool;
    }

    /** Submits shares that are not blocks, on the jobs that the test chooses, and adds up their value. */
    private final class Miner implements AutoCloseable {
        private final String address;
        private final PowHasher hasher;
        private final StratumClient client;
        private int nonce;
        private double value;

        Miner(String address, Network chain) throws Exception {
            this.address = address;
            this.hasher = ProofOfWorks.of(chain).newHasher();
            this.client = StratumClient.builder()
                    .server("127.0.0.1", stratum.localAddress().getPort())
                    .user(address)
                    .proofOfWork(ProofOfWorks.of(chain))
                    .build();
            client.start().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }

        /** Waits for a job with one or two transactions, which is also the length of its merkle branch. */
        StratumJob awaitJob(CoinNode node, int transactions) {
            return await().atMost(TIMEOUT)
                    .until(
                            () -> {
                                node.templates().refresh();
                                return client.currentJob();
                            },
                            job -> job != null && job.merkleBranch().size() == transactions);
        }

        void submit(StratumJob job, long coinbaseValue) throws Exception {
            assertThat(trySubmit(job)).isTrue();
            value += coinbaseValue * hashes(job.target()) / hashes(job.networkTarget());
        }

        boolean trySubmit(StratumJob job) throws Exception {
            byte[] extranonce = new byte[job.extranonceSize()];
            byte[] hash = new byte[Hash256.BYTES];
            assertThat(job.target().toBigInteger())
                    .isGreaterThan(job.networkTarget().toBigInteger());
            do {
                hasher.hash(job.header(extranonce, job.time(), ++nonce, 0).toBytes(), 0, hash, 0);
            } while (!job.target().isMetBy(hash, 0) || job.networkTarget().isMetBy(hash, 0));
            return client.submit(job, extranonce, job.time(), nonce, 0)
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .accepted();
        }

        private static double hashes(Target target) {
            return Work.of(target).toBigInteger().doubleValue();
        }

        void assertCredited(Pool pool) {
            long credited = await().atMost(TIMEOUT)
                    .until(
                            () -> pool.coins()
                                    .get(0)
                                    .balance(address)
                                    .map(OfflineLedger.Balance::payable)
                                    .orElse(0L),
                            payable -> payable > 0);
            assertThat(credited).isCloseTo((long) (value * 0.98), within(1L));
        }

        @Override
        public void close() {
            client.close();
        }
    }
}

package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.Pool;
import io.otedama.chain.Address;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.TemplateTransaction;
import io.otedama.job.FollowerConfig;
import io.otedama.job.Job;
import io.otedama.node.CoreNode;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
import io.otedama.spi.ClientClass;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.TrialStatus.AcceptedBlock;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.Sv2Config;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real daemons judge the pool's trial blocks, and at last a found one, while the mempool fills the block. */
@Tag(Tags.DAEMON)
class TrialBlocksIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final long MAX_WEIGHT = 4_000_000;

    /** A window that holds every share of the test, each of which has half the work of a block. */
    private static final String TIDES = "tides:window=1000,fee=1%";

    /** Their outputs need more room than a full block leaves for the coinbase. */
    private static final int PAYEES = 60;

    private static final int PAYEE_OUTPUT_WEIGHT = 4 * 43;

    private final AuthorityKeyPair authority = AuthorityKeyPair.generate(new SecureRandom());

    @TempDir
    private Path directory;

    private RealDaemon daemon;
    private Network chain;

    @Test
    void bitcoindAcceptsEveryKindOfFullBlockAndRejectsBrokenOnes() throws Exception {
        checkDaemon(
                RealNode.find("bitcoin", System.getenv(), directory).orElseGet(() -> RealNode.skipWithout("bitcoin")),
                RealCoin.BITCOIN);
    }

    @Test
    @Tag(Tags.LONG)
    void litecoindAcceptsEveryKindOfFullBlockAndRejectsBrokenOnes() throws Exception {
        checkDaemon(RealNode.requireOrSkip(), RealCoin.LITECOIN);
    }

    /** The steps share a daemon, because filling its mempool takes longer than any of them. */
    private void checkDaemon(Path executable, RealCoin coin) throws Exception {
        chain = coin.regtest();
        try (RealDaemon started = new RealDaemon(executable, directory, coin, "-blockmaxweight=" + MAX_WEIGHT)) {
            daemon = started;
            daemon.start();
            FullMempool.fill(daemon, chain);

            try (Rig pool = new Rig("solo:fee=2%")) {
                pool.assertEveryKindIsAccepted();
                AcceptedBlock last = pool.pool.trialBlocks().byOwner().get(address(0));
                assertThat(last.paidToOwner()).isEqualTo(last.value() - last.value() / 50);
            }
            try (Rig pool = new Rig("pplns")) {
                pool.assertEveryKindIsAccepted();
            }
            try (Rig pool = new Rig(TIDES)) {
                pool.addPayees();
                pool.assertEveryKindIsAccepted();
                pool.assertBreaksAreFound();
                pool.assertFullBlockEntersChain();
            }
        }
    }

    private String address(int number) {
        byte[] script = Hex.decode("0020" + "%02x".formatted(number).repeat(32));
        return Address.ofScript(script, chain).orElseThrow().toString();
    }

    private static String userAgentOf(ClientClass size) {
        return "size-" + size.maxCoinbaseBytes() + "-miner";
    }

    private static BlockTemplate.Builder copyOf(BlockTemplate template) {
        return BlockTemplate.builder()
                .version(template.version())
                .previousBlock(template.previousBlock())
                .height(template.height())
                .bits(template.bits())
                .minTime(template.minTime())
                .curTime(template.curTime())
                .coinbaseValue(template.coinbaseValue())
                .weightLimit(template.weightLimit())
                .transactions(template.transactions())
                .witnessCommitment(template.witnessCommitment());
    }

    private static BlockTemplate withWrongWitnessHash(BlockTemplate template) {
        List<TemplateTransaction> transactions = new ArrayList<>(template.transactions());
        TemplateTransaction first = transactions.get(0);
        transactions.set(
                0, new TemplateTransaction(first.data(), first.txid(), Hash256.ZERO, first.fee(), first.weight()));
        return copyOf(template)
                .transactions(transactions)
                .witnessCommitment(null)
                .build();
    }

    /** A pool that tries a block every second. */
    private final class Rig implements AutoCloseable {

        private final ProofOfWork algorithm = ProofOfWorks.of(chain);
        private final TamperedNode node =
                new TamperedNode(CoreNode.builder().endpoint(daemon.url()).build());
        private final StratumServer stratum = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .sv2(Sv2Config.of(authority))
                .build());
        private final Pool pool;

        /** The built-in rows of some size classes demand more difficulty than a test can mine. */
        Rig(String scheme) throws Exception {
            Path firmware = Files.writeString(
                    directory.resolve("firmware.txt"),
                    ClientClass.all().stream()
                            .map(size -> userAgentOf(size) + " | " + size.maxCoinbaseBytes()
                                    + " | - | - | asks | 4 | asked | a test\n")
                            .distinct()
                            .collect(Collectors.joining()));
            pool = Pool.builder()
                    .node(node)
                    .payoutAddress(address(PAYEES + 1))
                    .frontEnd(stratum)
                    .firmware(firmware)
                    .payout(PayoutTerms.parse(scheme))
                    .manualPayments(true)
                    .fixedDifficulty(Difficulty.MIN)
                    .follower(new FollowerConfig(Duration.ofSeconds(1)))
                    .trialBlocks(Duration.ofSeconds(1))
                    .build();
            pool.start();
        }

        private StepMiner miner(int number, ClientClass size) throws Exception {
            return new StepMiner(stratum.localAddress().getPort(), algorithm, address(number), userAgentOf(size));
        }

        private Job job() {
            return (Job) Objects.requireNonNull(pool.snapshot().job());
        }

        private void awaitJob(Predicate<Job> condition) {
            await().atMost(TIMEOUT).until(this::job, condition);
        }

        private ComponentHealth check() {
            return pool.health().components().stream()
                    .flatMap(component -> component.parts().stream())
                    .filter(part -> part.component().equals("blocks"))
                    .findFirst()
                    .orElseThrow();
        }

        void addPayees() throws Exception {
            for (int number = 1; number <= PAYEES; number++) {
                try (StepMiner payee = miner(number, ClientClass.STANDARD)) {
                    payee.mineShare();
                }
            }
            awaitJob(job -> job.variants().size() >= 4 && weightLeftBy(job) < PAYEE_OUTPUT_WEIGHT * 2);
        }

        private long weightLeftBy(Job job) {
            long transactions = Objects.requireNonNull(job.template()).transactionWeight();
            return MAX_WEIGHT
                    - transactions
                    - 4L * job.variant(ClientClass.STANDARD).coinbaseSuffix().length
                    - 1_000;
        }

        /** Sends shares until one has been tried, and returns the node's verdict on it. */
        private SubmitResult verdictOn(Callable<Hash256> miner) {
            List<Hash256> shares = new ArrayList<>();
            await().pollInSameThread().atMost(TIMEOUT).until(() -> {
                boolean isTried = shares.stream().anyMatch(node.verdicts::containsKey);
                if (!isTried) {
                    shares.add(miner.call());
                }
                return isTried;
            });
            return shares.stream()
                    .map(node.verdicts::get)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseThrow();
        }

        private SubmitResult verdictOn(ClientClass size) throws Exception {
            try (StepMiner miner = miner(0, size)) {
                return verdictOn(miner::mineShare);
            }
        }

        void assertEveryKindIsAccepted() throws Exception {
            String tip = daemon.node().tip();
            for (ClientClass size : Arrays.stream(ClientClass.values())
                    .filter(size -> size != ClientClass.UNKNOWN)
                    .toList()) {
                assertThat(verdictOn(size)).as("%s", size).isEqualTo(SubmitResult.ACCEPTED);
            }
            for (V2StepMiner.Kind channel : List.of(V2StepMiner.Kind.STANDARD, V2StepMiner.Kind.EXTENDED)) {
                int port = stratum.localAddress().getPort();
                try (V2StepMiner miner = new V2StepMiner(port, authority.publicKey(), algorithm, channel, address(0))) {
                    assertThat(verdictOn(miner::mineShare)).as("%s", channel).isEqualTo(SubmitResult.ACCEPTED);
                }
            }
            assertThat(node.verdicts.values()).containsOnly(SubmitResult.ACCEPTED);
            assertThat(check().status()).as("%s", check()).isEqualTo(Status.UP);
            assertThat(Objects.requireNonNull(pool.trialBlocks().lastAccepted()).weight())
                    .isBetween(MAX_WEIGHT - 10_000, MAX_WEIGHT);
            assertThat(daemon.node().tip()).isEqualTo(tip);
            assertThat(pool.snapshot().blocks()).isEmpty();
            assertThat(pool.snapshot().earned()).isZero();
        }

        void assertBreaksAreFound() throws Exception {
            assertFound("bad-witness-merkle-match", TrialBlocksIT::withWrongWitnessHash);
            assertFound(
                    "bad-cb-amount",
                    template -> copyOf(template)
                            .coinbaseValue(template.coinbaseValue() + 1)
                            .build());

            breakJobs(template ->
                    copyOf(template).weightLimit(MAX_WEIGHT + 10_000).build());
            assertThat(verdictOn(ClientClass.ANTMINER)).isEqualTo(SubmitResult.ACCEPTED);
            awaitRejections("bad-blk-");
            repair();

            long subsidy = job().subsidy();
            breakJobs(template -> copyOf(template)
                    .transactions(List.of())
                    .witnessCommitment(null)
                    .coinbaseValue(2 * subsidy)
                    .build());
            breakJobs(UnaryOperator.identity());
            awaitRejections("the coinbase-only job: bad-cb-amount");
        }

        private void assertFound(String reason, UnaryOperator<BlockTemplate> change) throws Exception {
            breakJobs(change);
            awaitRejections(reason);
            repair();
        }

        /** The second job from now is the first that is sure to be built from the changed template. */
        private void breakJobs(UnaryOperator<BlockTemplate> change) {
            node.tamper(change);
            long number = job().number();
            awaitJob(job -> job.number() >= number + 2);
        }

        private void awaitRejections(String reason) throws Exception {
            mineUntil(check -> check.code().equals("TRIAL_BLOCK_REJECTED")
                    && check.detail().contains(reason));
            assertThat(pool.health().ready()).isTrue();
        }

        private void repair() throws Exception {
            breakJobs(UnaryOperator.identity());
            mineUntil(check -> check.status() == Status.UP);
        }

        private void mineUntil(Predicate<ComponentHealth> condition) throws Exception {
            try (StepMiner miner = miner(0, ClientClass.STANDARD)) {
                await().pollInSameThread()
                        .atMost(TIMEOUT)
                        .until(
                                () -> {
                                    miner.mineShare();
                                    return check();
                                },
                                condition);
            }
        }

        void assertFullBlockEntersChain() throws Exception {
            try (StepMiner miner = miner(0, ClientClass.STANDARD)) {
                miner.mine(1);
                String hash = miner.found().get(0).toString();
                await().atMost(TIMEOUT).until(() -> daemon.node().tip().equals(hash));

                JsonNode block = daemon.call("getblock", hash);
                long weight = block.path("weight").asLong();
                assertThat(weight).isGreaterThan(MAX_WEIGHT - 3 * PAYEE_OUTPUT_WEIGHT);
                assertThat(Objects.requireNonNull(pool.trialBlocks().lastAccepted())
                                .weight())
                        .isEqualTo(weight);
            }
        }

        @Override
        public void close() {
            pool.close();
        }
    }
}

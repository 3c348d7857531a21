package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.OfflineLedger;
import io.otedama.OfflineLedger.Balance;
import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.JournalException;
import io.otedama.ledger.BlockBook;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.testkit.RegtestPool;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.JournalReader;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs a pool with an on-disk journal and a payout scheme on the embedded chain. The ledger must agree with the chain.
 */
@Tag(Tags.SLOW)
class DurablePoolIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Network NETWORK = Network.BITCOIN_REGTEST;
    private static final int MATURITY = 8;
    private static final int BLOCKS_PER_TURN = 6;
    private static final String POOL = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";
    private static final String ALICE = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final String BOB = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    @TempDir
    Path data;

    private final RegtestChain chain = RegtestChain.builder()
            .network(NETWORK)
            .coinbaseMaturity(MATURITY)
            .transactionsPerBlock(3)
            .build();
    private RegtestServer node;
    private StratumServer stratum;
    private int mined;

    @BeforeEach
    void startNode() {
        node = RegtestServer.start(chain);
    }

    @AfterEach
    void stopNode() {
        node.close();
    }

    private PoolBuilder builder(String terms) {
        stratum = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .build());
        PoolBuilder builder = RegtestPool.builder(node.url(), POOL, stratum)
                .maturity(MATURITY + 1)
                .journal(FileJournal.open(data, JournalConfig.defaults()));
        return terms.isEmpty() ? builder : builder.payout(PayoutTerms.parse(terms));
    }

    private void mine(Pool pool, String account, int blocks) throws Exception {
        int next = chain.height() + 1; // The miner must not start on a job for an older tip.
        await().atMost(TIMEOUT)
                .until(() -> Objects.requireNonNull(pool.snapshot().job()).height() == next);
        try (StepMiner miner = new StepMiner(
                stratum.localAddress().getPort(), new Sha256dProofOfWork(), account + ".rig", "step/1.0")) {
            miner.mine(blocks);
        }
        mined += blocks;
        // The share response is sent before the node has accepted the block.
        assertThat(chain.awaitHeight(next - 1 + blocks, TIMEOUT)).isTrue();
    }

    /** Waits until the pool has recorded every mined block with the status that it has on the chain. */
    private void awaitSettled(Pool pool) {
        await().atMost(TIMEOUT).until(() -> {
            List<BlockBook.Entry> blocks = pool.snapshot().blocks();
            return blocks.size() == mined
                    && blocks.stream().allMatch(b -> b.status() == expected(b.hash(), b.height()));
        });
    }

    private Status expected(Hash256 hash, int height) {
        boolean inChain = chain.blockAt(height)
                .map(RegtestBlock::hash)
                .filter(hash::equals)
                .isPresent();
        if (!inChain) {
            return Status.ORPHANED;
        }
        return chain.height() - height + 1 > MATURITY ? Status.MATURE : Status.IN_CHAIN;
    }

    private OfflineLedger recompute() {
        try (JournalReader journal = JournalReader.open(data)) {
            return OfflineLedger.replay(journal, sequence -> {});
        }
    }

    /** Returns the total that the coinbases of the pool's blocks pay to an address. */
    private long onChain(Pool pool, String address) throws Exception {
        byte[] script = Address.parse(address, NETWORK).script();
        long sum = 0;
        for (var block : pool.snapshot().blocks()) {
            if (expected(block.hash(), block.height()) != Status.ORPHANED) {
                sum += chain.blockAt(block.height()).orElseThrow().coinbase().outputs().stream()
                        .filter(output -> Arrays.equals(output.script(), script))
                        .mapToLong(output -> output.value())
                        .sum();
            }
        }
        return sum;
    }

    private static long sum(List<Balance> balances) {
        return balances.stream()
                .filter(b -> !b.account().equals("chain"))
                .mapToLong(b -> b.immature() + b.payable() + b.paying() + b.paid())
                .sum();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "solo:fee=100",
                "solo:direct=no",
                "prop:fee=250",
                "pplns:window=2,underfull=scale",
                "pplns:fee=100,donation=50,donation-to=" + BOB,
                "tides:window=8,fee=100",
                "tides:direct=no",
                "pps:reserve=100000000000,fee=200"
            })
    void ledgerTotalsMatchWhatTheChainPaid(String terms) throws Exception {
        long deposit = terms.startsWith("pps") ? 100_000_000_000L : 0;
        try (Pool pool = builder(terms).build()) {
            pool.start();
            mine(pool, ALICE, BLOCKS_PER_TURN);
            mine(pool, BOB, BLOCKS_PER_TURN);
            mine(pool, ALICE, 2);
            awaitSettled(pool);
            assertThat(sum(recompute().balances())).isEqualTo(pool.snapshot().earned() + deposit);
        }
        OfflineLedger first = recompute();
        try (Pool restarted = builder(terms).build()) {
            restarted.start();
            mine(restarted, BOB, BLOCKS_PER_TURN);
            awaitSettled(restarted);
            OfflineLedger ledger = recompute();
            assertThat(ledger.sequence()).isGreaterThan(first.sequence());
            assertThat(sum(ledger.balances())).isEqualTo(restarted.snapshot().earned() + deposit);
            assertThat(ledger.balance(ALICE).orElseThrow().payable()
                            + ledger.balance(ALICE).orElseThrow().paid())
                    .isPositive();
            if (terms.startsWith("solo:fee") || terms.startsWith("tides:window")) {
                for (String miner : List.of(ALICE, BOB)) {
                    Balance balance = ledger.balance(miner).orElseThrow();
                    assertThat(balance.paid()).isPositive();
                    // Everything is paid except what was owed while the window was still filling.
                    assertThat(onChain(restarted, miner)).isGreaterThan(0).isLessThanOrEqualTo(total(balance));
                }
            }
        }
    }

    private static long total(Balance balance) {
        return balance.immature() + balance.payable() + balance.paying() + balance.paid();
    }

    @Test
    void soloCoinbasePaysTheFinderExactly() throws Exception {
        try (Pool pool = builder("solo:fee=100").build()) {
            pool.start();
            mine(pool, ALICE, 2);
            mine(pool, BOB, 1);
            mine(pool, ALICE, MATURITY);
            awaitSettled(pool);
            for (String miner : List.of(ALICE, BOB)) {
                Balance balance = recompute().balance(miner).orElseThrow();
                assertThat(onChain(pool, miner)).isEqualTo(balance.immature() + balance.paid());
                assertThat(balance.payable()).isZero();
            }
            assertThat(onChain(pool, POOL))
                    .isEqualTo(total(recompute().balance("pool:fee").orElseThrow()));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5, 7})
    void reorgReversesExactlyTheCreditsOfItsOrphanedBlocks(int depth) throws Exception {
        try (Pool pool = builder("prop:fee=100").build()) {
            pool.start();
            mine(pool, ALICE, 9);
            awaitSettled(pool);
            long before = sum(recompute().balances());
            assertThat(before).isEqualTo(pool.snapshot().earned());
            chain.reorg(depth);
            chain.mineBlocks(2);
            awaitSettled(pool);
            assertThat(sum(recompute().balances()))
                    .isEqualTo(pool.snapshot().earned())
                    .isLessThan(before);
            mine(pool, BOB, MATURITY + 1);
            awaitSettled(pool);
            assertThat(sum(recompute().balances())).isEqualTo(pool.snapshot().earned());
        }
    }

    @Test
    void rejectsJournalOfAPoolWithAnotherName() {
        try (Pool pool = builder("").name("first").build()) {
            pool.start();
        }
        try (Pool other = builder("").name("second").build()) {
            assertThatThrownBy(other::start)
                    .isInstanceOf(JournalException.class)
                    .hasMessageContaining("\"first\"")
                    .hasMessageContaining("\"second\"");
        }
    }
}

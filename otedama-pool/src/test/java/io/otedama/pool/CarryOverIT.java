package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.BlockStatement;
import io.otedama.OfflineLedger;
import io.otedama.OfflineLedger.Balance;
import io.otedama.Pool;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.ledger.BlockBook;
import io.otedama.node.CoreNode;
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
import io.otedama.storage.snapshot.FileLedgerStore;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.base.SegwitAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The miners' firmware accepts only small coinbases, and there are too many payees for one. Later coinbases pay those
 * who were left out.
 */
@Tag(Tags.SLOW)
class CarryOverIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Network NETWORK = Network.BITCOIN_REGTEST;
    private static final int MATURITY = 6;
    private static final int REORG_DEPTH = 2;
    private static final int TURNS = 3;
    private static final String POOL = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";
    private static final String SMALL_COINBASE_AGENT = "NiceHash/1.0";
    private static final List<String> MINERS = IntStream.range(0, 14)
            .mapToObj(i -> {
                byte[] program = new byte[20];
                program[0] = (byte) (i + 1);
                return SegwitAddress.fromHash(BitcoinNetwork.REGTEST, program).toBech32();
            })
            .toList();

    @TempDir
    Path data;

    private final RegtestChain chain =
            RegtestChain.builder().network(NETWORK).coinbaseMaturity(MATURITY).build();
    private StratumServer stratum = stratum();
    private int mined;

    private static StratumServer stratum() {
        return new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .build());
    }

    private Pool pool(RegtestServer node, String terms) {
        stratum = stratum();
        return RegtestPool.builder(node.url(), POOL, stratum)
                .maturity(MATURITY + 1)
                .journal(FileJournal.open(data, JournalConfig.defaults()))
                .payout(PayoutTerms.parse(terms))
                .build();
    }

    private void settle(Pool pool) {
        chain.mineBlocks(MATURITY + 1);
        await().atMost(TIMEOUT).until(() -> {
            List<BlockBook.Entry> blocks = pool.snapshot().blocks();
            return blocks.size() == mined
                    && blocks.stream().allMatch(b -> b.status() == (isInChain(b) ? Status.MATURE : Status.ORPHANED));
        });
    }

    @Test
    void minersLeftOutOfACoinbaseArePaidByLaterOnes() throws Exception {
        try (RegtestServer node = RegtestServer.start(chain);
                Pool pool = pool(node, "tides:window=28,fee=100")) {
            pool.start();
            for (int turn = 0; turn < TURNS; turn++) {
                for (String miner : MINERS) {
                    mine(pool, miner);
                }
                chain.reorg(REORG_DEPTH);
            }
            settle(pool);
            verify(pool.snapshot().blocks().stream().filter(this::isInChain).toList());
        }
    }

    @Test
    void debtsOfAnEarlierSchemeAreRepaidFromTheSoloFee() throws Exception {
        String creditor = MINERS.get(0);
        String finder = MINERS.get(1);
        try (RegtestServer node = RegtestServer.start(chain)) {
            try (Pool pool = pool(node, "prop")) {
                pool.start();
                mine(pool, creditor);
                settle(pool);
            }
            try (Pool pool = pool(node, "solo:fee=4000")) {
                pool.start();
                // Three blocks suffice to repay the debt, but coinbase construction does not wait long for a busy disk.
                for (int i = 0; i < 8; i++) {
                    mine(pool, finder);
                }
                settle(pool);
                List<BlockBook.Entry> blocks = pool.snapshot().blocks();
                long received = 0;
                for (BlockBook.Entry block : blocks.subList(1, blocks.size())) {
                    long fee = block.coinbaseValue() * 4 / 10;
                    long repaid = onChain(block, creditor);
                    assertThat(onChain(block, finder)).isEqualTo(block.coinbaseValue() - fee);
                    assertThat(repaid).isLessThanOrEqualTo(fee);
                    assertThat(received > 0 || repaid == 0 || repaid == fee)
                            .as("the first that pays the creditor gives him the whole fee")
                            .isTrue();
                    received += repaid;
                }
                try (JournalReader journal = JournalReader.open(data)) {
                    OfflineLedger ledger = OfflineLedger.replay(journal, sequence -> {});
                    Balance balance = ledger.balance(creditor).orElseThrow();
                    assertThat(balance.paid()).isEqualTo(received);
                    assertThat(received - ledger.advance(creditor))
                            .isEqualTo(blocks.get(0).coinbaseValue());
                }
            }
        }
    }

    @Test
    void soloWithoutAFeeNeedsNoPoolAddress() throws Exception {
        try (RegtestServer node = RegtestServer.start(chain);
                Pool pool = withoutAddress(node, "solo")) {
            pool.start();
            mine(pool, MINERS.get(0));
            settle(pool);

            BlockBook.Entry block = pool.snapshot().blocks().get(0);
            assertThat(onChain(block, MINERS.get(0))).isEqualTo(block.coinbaseValue());
        }
    }

    /** Otherwise a coinbase that pays for the earlier work would burn whatever does not fit. */
    @Test
    void soloNeedsThePoolAddressWhileAnEarlierSchemeHasUnpaidWork() throws Exception {
        try (RegtestServer node = RegtestServer.start(chain)) {
            try (Pool pool = pool(node, "pplns:window=28")) {
                pool.start();
                mine(pool, MINERS.get(0));
            }
            try (JournalReader journal = JournalReader.open(data)) {
                assertThatThrownBy(() -> OfflineLedger.checkWithoutAddress(
                                journal, FileLedgerStore.open(data.resolve("snapshots")), PayoutTerms.of("solo")))
                        .hasMessageContaining("payoutAddress");
            }
            try (Pool pool = withoutAddress(node, "solo")) {
                assertThatThrownBy(pool::start)
                        .isInstanceOf(ConfigurationException.class)
                        .hasMessageContaining("payoutAddress");
            }
        }
    }

    private Pool withoutAddress(RegtestServer node, String terms) {
        stratum = stratum();
        return Pool.builder()
                .node(CoreNode.builder().endpoint(node.url()).build())
                .frontEnd(stratum)
                .maturity(MATURITY + 1)
                .journal(FileJournal.open(data, JournalConfig.defaults()))
                .payout(PayoutTerms.parse(terms))
                .build();
    }

    private void mine(Pool pool, String account) throws Exception {
        int next = chain.height() + 1; // The miner must not start on a job for an older tip.
        await().atMost(TIMEOUT)
                .until(() -> Objects.requireNonNull(pool.snapshot().job()).height() == next);
        // A coinbase pays only the debts of blocks that the pool has seen mature.
        await().atMost(TIMEOUT)
                .until(() -> pool.snapshot().blocks().stream()
                        .filter(block -> next - block.height() > MATURITY + 1 && isInChain(block))
                        .allMatch(block -> block.status() == Status.MATURE));
        try (StepMiner miner = new StepMiner(
                stratum.localAddress().getPort(), new Sha256dProofOfWork(), account + ".rig", SMALL_COINBASE_AGENT)) {
            miner.mine(1);
        }
        mined++;
        assertThat(chain.awaitHeight(next, TIMEOUT)).isTrue();
    }

    private boolean isInChain(BlockBook.Entry block) {
        return chain.blockAt(block.height())
                .map(RegtestBlock::hash)
                .filter(block.hash()::equals)
                .isPresent();
    }

    private void verify(List<BlockBook.Entry> blocks) throws Exception {
        assertThat(blocks).hasSizeGreaterThan(TURNS * (MINERS.size() - REORG_DEPTH) - 1);
        long earnedByPool =
                blocks.stream().mapToLong(BlockBook.Entry::coinbaseValue).sum();
        long carried = 0;
        try (JournalReader journal = JournalReader.open(data)) {
            for (BlockBook.Entry block : blocks) {
                BlockStatement statement =
                        OfflineLedger.explain(journal, null, block.hash()).orElseThrow();
                for (BlockStatement.Line line : statement.lines()) {
                    carried += line.carried();
                    assertThat(onChain(block, line.account()))
                            .as("%s in %s", line.account(), block)
                            .isEqualTo(line.direct() + line.carried());
                }
            }
            OfflineLedger ledger = OfflineLedger.replay(journal, sequence -> {});
            for (String miner : MINERS) {
                Balance balance = ledger.balance(miner).orElseThrow();
                assertThat(balance.immature() + balance.paying()).as(miner).isZero();
                long received = 0;
                for (BlockBook.Entry block : blocks) {
                    received += onChain(block, miner);
                }
                assertThat(balance.paid()).as(miner).isEqualTo(received);
                assertThat(balance.payable())
                        .as("%s is owed less than what two blocks bring all miners", miner)
                        .isLessThan(2 * earnedByPool / blocks.size());
            }
        }
        assertThat(carried).as("debts that coinbases paid").isGreaterThan(earnedByPool / 20);
    }

    /** Returns what a block's coinbase pays to an account, or 0 if the account is not a miner's address. */
    private long onChain(BlockBook.Entry block, String account) throws Exception {
        if (!MINERS.contains(account)) {
            return 0;
        }
        byte[] script = Address.parse(account, NETWORK).script();
        return chain.blockAt(block.height()).orElseThrow().coinbase().outputs().stream()
                .filter(output -> Arrays.equals(output.script(), script))
                .mapToLong(output -> output.value())
                .sum();
    }
}

package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.MergedCoinStatus;
import io.otedama.OfflineCoin;
import io.otedama.OfflineLedger;
import io.otedama.OfflineLedger.Balance;
import io.otedama.Pool;
import io.otedama.block.BlockTracker;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.ledger.BlockBook;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.drill.PaymentAudit;
import io.otedama.pool.testkit.RegtestPool;
import io.otedama.pool.testkit.TestMiner;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ScryptProofOfWork;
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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A pool merge-mines four chains for a configurable number of minutes, through pool and daemon restarts and
 * reorganisations. Each chain's blocks must be in its ledger exactly once, and nobody may be overpaid.
 */
@Tag(Tags.MANUAL)
@Tag(Tags.MERGED_HOUR)
class MergedHourCheck {
    private static final Duration RUN_DURATION =
            Duration.ofMinutes(Integer.getInteger("minutes", 10)).dividedBy(5);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final List<Integer> IDS = List.of(98, 63, 1, 2);
    private static final String MINER = "mrCDrCybB6J1vRfbwM5hemdJz73FwDBC8r";
    private static final String MERGED_ADDRESS = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";

    /** The AuxPoW bit of the block version. Blocks that a daemon generates itself lack it. */
    private static final int AUXPOW_VERSION_BIT = 0x100;

    /** Makes blocks of the parent chain rare. On the merged chains, every second hash solves a block. */
    private static final int PARENT_BITS = 0x2007ffff;

    /** The depth at which a block's status is final. */
    private static final int FINAL_DEPTH = BlockTracker.ORPHAN_DEPTH + 1;

    @TempDir
    Path data;

    private final MergedChildren children = new MergedChildren(IDS);

    /** Throttles hashing to leave CPU time for other processes. */
    private record ThrottledProofOfWork(ProofOfWork work) implements ProofOfWork {
        private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

        @Override
        public String name() {
            return work.name();
        }

        @Override
        public CostClass costClass() {
            return work.costClass();
        }

        @Override
        public long shareMultiplier() {
            return work.shareMultiplier();
        }

        @Override
        public PowHasher newHasher() {
            PowHasher hasher = work.newHasher();
            return (header, headerOffset, out, outOffset) -> {
                LockSupport.parkNanos(PAUSE_NS);
                hasher.hash(header, headerOffset, out, outOffset);
            };
        }
    }

    @Test
    void everyBlockOfFourMergedChainsIsInItsLedgerOnce() throws Exception {
        RegtestChain parent = RegtestChain.builder()
                .network(Network.LITECOIN_REGTEST)
                .proofOfWork(new ScryptProofOfWork())
                .bits(PARENT_BITS)
                .build();
        try (RegtestServer node = RegtestServer.start(parent);
                MergedChildren all = children) {
            runPool(node, () -> {}, () -> {});
            runPool(node, () -> all.chain(63).reorg(1), () -> {});
            runPool(node, () -> all.stopDaemon(1), () -> all.startDaemon(1));
            runPool(node, () -> all.chain(2).reorg(1), () -> all.chain(2).reorg(1));
            runPool(node, () -> all.chain(98).reorg(1), () -> {});
            IDS.forEach(this::compareWithTheJournal);
        }
    }

    /** Runs the pool once, with one action in the middle of the run and one at the end. */
    private void runPool(RegtestServer node, Runnable middle, Runnable end) throws Exception {
        StratumServer stratum = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .build());
        try (Pool pool = children.addTo(
                        RegtestPool.builder(node.url(), MINER, stratum)
                                .payout(PayoutTerms.of("pplns"))
                                .journal(FileJournal.open(data, JournalConfig.defaults())),
                        true)
                .build()) {
            pool.start();
            int port = stratum.localAddress().getPort();
            try (TestMiner first = miner(port, IDS);
                    TestMiner second = miner(port, IDS.subList(2, 4))) {
                first.start();
                second.start();
                mine(RUN_DURATION.dividedBy(2));
                middle.run();
                mine(RUN_DURATION.dividedBy(2));
                end.run();
            }
            IDS.forEach(id -> children.chain(id).mineBlocks(FINAL_DEPTH));
            await().atMost(TIMEOUT).untilAsserted(() -> pool.merged().forEach(MergedHourCheck.this::compare));
        }
    }

    private static TestMiner miner(int port, List<Integer> ids) {
        String addresses = ids.stream()
                .map(id -> MergedChildren.network(id).rules().ticker() + "=" + MERGED_ADDRESS)
                .collect(Collectors.joining(","));
        return new TestMiner(port, new ThrottledProofOfWork(new ScryptProofOfWork()), MINER + ".rig", addresses);
    }

    private static void mine(Duration time) {
        await().pollDelay(time).timeout(time.multipliedBy(2)).until(() -> true);
    }

    private void compare(MergedCoinStatus coin) {
        int id = IDS.stream()
                .filter(each -> MergedChildren.network(each).name().equals(coin.chain()))
                .findFirst()
                .orElseThrow();
        compare(children.chain(id), coin.blocks());
    }

    private static void compare(RegtestChain chain, List<BlockBook.Entry> ledgerBlocks) {
        String name = chain.network().name();
        Map<Hash256, BlockBook.Entry> recorded = new HashMap<>();
        ledgerBlocks.forEach(entry -> assertThat(recorded.put(entry.hash(), entry))
                .as("%s twice", entry)
                .isNull());
        Set<Hash256> inChain = new HashSet<>();
        for (int height = 1; height <= chain.height(); height++) {
            RegtestBlock block = chain.blockAt(height).orElseThrow();
            if ((block.header().version() & AUXPOW_VERSION_BIT) != 0) {
                inChain.add(block.hash());
                BlockBook.Entry entry = recorded.get(block.hash());
                assertThat(entry).as("%s %s at %d", name, block, height).isNotNull();
                assertThat(entry.status()).as("%s", entry).isIn(Status.IN_CHAIN, Status.MATURE);
                assertThat(entry.height()).isEqualTo(height);
                assertThat(entry.coinbaseValue()).isEqualTo(block.coinbase().outputValue());
            }
        }
        assertThat(inChain).as("blocks of %s", name).isNotEmpty();
        assertThat(ledgerBlocks)
                .as("%s at %d", name, chain.height())
                .filteredOn(entry -> entry.status() != Status.ORPHANED && !inChain.contains(entry.hash()))
                .isEmpty();
    }

    private void compareWithTheJournal(int id) {
        RegtestChain chain = children.chain(id);
        try (JournalReader journal = JournalReader.open(data)) {
            OfflineLedger ledger = OfflineLedger.replay(
                    OfflineCoin.of(MergedChildren.network(id)).journal(journal), at -> {});
            compare(chain, ledger.blocks());
            String account = Address.parse(MERGED_ADDRESS, chain.network()).canonical();
            Balance miner = ledger.balance(account).orElseThrow();
            assertThat(miner.paid()).as("of %s", chain.network().name()).isPositive();
            assertThat(PaymentAudit.received(chain, MERGED_ADDRESS))
                    .isBetween(miner.paid(), miner.paid() + miner.paying());
            System.out.printf(
                    "%s: %d blocks in the chain, %d in the books, %d units paid%n",
                    chain.network().name(), chain.height(), ledger.blocks().size(), miner.paid());
        }
    }
}

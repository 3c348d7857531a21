package io.otedama.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.MergedCoin;
import io.otedama.MergedCoinStatus;
import io.otedama.OfflineCoin;
import io.otedama.OfflineLedger;
import io.otedama.OfflinePayouts;
import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.ledger.BlockBook;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.share.ShareVerdict;
import io.otedama.snapshot.SnapshotPolicy;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.MiningJob;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.journal.Retention;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMergedNode;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a merge-mining pool whose journal deletes its oldest segments. The merged coin's ledger must continue, even
 * after a period without the coin.
 */
@Tag(Tags.LONG)
class ShortMergedJournalIT {
    private static final Network NAMECOIN = Network.named("namecoin").orElseThrow();
    private static final OfflineCoin COIN = OfflineCoin.of(NAMECOIN);
    private static final String MERGED_ADDRESS = Address.ofScript(
                    Hex.decode("76a914" + "11".repeat(20) + "88ac"), NAMECOIN)
            .orElseThrow()
            .canonical();
    private static final String MINER = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9.rig.NMC=" + MERGED_ADDRESS;
    private static final Target EASIEST = ShareTarget.of(Difficulty.MIN, 1).target();
    private static final int BITS = 0x1f00ffff;

    /** Half of all hashes solve a block of the merged coin. */
    private static final int MERGED_BITS = 0x207fffff;

    private static final int SHARES = 200;
    private static final int MAX_ROUNDS = 40;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @TempDir
    Path data;

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private int height;

    private LedgerStore snapshots() {
        return FileLedgerStore.open(data.resolve("snapshots"));
    }

    private FileJournal journal() {
        JournalConfig config = JournalConfig.defaults()
                .withSegmentBytes(JournalConfig.MIN_SEGMENT_BYTES * 4)
                .withPreallocationBytes(JournalConfig.MIN_PREALLOCATION_BYTES)
                .withRetention(Retention.segments(1));
        return FileJournal.open(data.resolve("journal"), config);
    }

    private long firstSequence() {
        try (JournalReader reader = JournalReader.open(data.resolve("journal"))) {
            return reader.firstSequence();
        }
    }

    /** Starts a pool, mines until the condition holds, and returns the status of its merged coins. */
    private List<MergedCoinStatus> runPoolUntil(boolean withCoin, Predicate<Pool> isDone) throws InterruptedException {
        FakeNode node = new FakeNode(BITS);
        FakeFrontEnd frontEnd = new FakeFrontEnd();
        FakeMergedNode mergedNode = new FakeMergedNode(1, MERGED_BITS);
        mergedNode.value = 10_000_000;
        mergedNode.chain = block -> BlockPosition.inChain(1_000);
        for (int i = 0; i < height; i++) {
            mergedNode.advanceTip();
        }
        PoolBuilder builder = PlainPool.builder(node, frontEnd)
                .payoutAddress("mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn")
                .payout(PayoutTerms.parse("pplns:window=0.01,fee=100"))
                .clock(clock)
                .journal(journal())
                .ledgerStore(snapshots())
                .snapshots(new SnapshotPolicy(SnapshotPolicy.MIN_RECORDS, SnapshotPolicy.MIN_INTERVAL));
        if (withCoin) {
            builder.merge(MergedCoin.of(NAMECOIN, mergedNode, MERGED_ADDRESS));
        }
        try (Pool pool = builder.build()) {
            pool.start();
            for (int round = 1; !isDone.test(pool); round++) {
                assertThat(round).as("rounds").isLessThan(MAX_ROUNDS);
                mineRound(node, frontEnd, mergedNode);
            }
            return pool.merged();
        }
    }

    private void mineRound(FakeNode node, FakeFrontEnd frontEnd, FakeMergedNode mergedNode)
            throws InterruptedException {
        long before = newestSnapshot();
        FakeMiner miner = new FakeMiner(frontEnd, MINER, "x");
        MiningJob job = frontEnd.ingress().currentJob();
        miner.session.assign(job);
        for (int i = 0; i < SHARES; i++) {
            assertThat(miner.submit(miner.solve(job, i, EASIEST, job.networkTarget())))
                    .isEqualTo(ShareVerdict.ACCEPTED);
        }
        clock.advance(Duration.ofMinutes(20));
        await().atMost(TIMEOUT).until(() -> newestSnapshot() > before);
        mergedNode.advanceTip(); // This also creates a job, possibly before the new parent-chain block does.
        height++;
        Hash256 tip = node.pushBlock(height, height).previousBlock();
        await().atMost(TIMEOUT)
                .until(() -> frontEnd.ingress().currentJob().previousBlock().equals(tip));
    }

    private long newestSnapshot() {
        List<Long> sequences = snapshots().sequences();
        return sequences.isEmpty() ? 0 : sequences.get(0);
    }

    private OfflineLedger.Balance balance() {
        try (JournalReader reader = JournalReader.open(data.resolve("journal"))) {
            return OfflineLedger.replay(COIN.journal(reader), COIN.snapshots(snapshots()), at -> {}, note -> {})
                    .balance(MERGED_ADDRESS)
                    .orElseThrow();
        }
    }

    @Test
    @SuppressWarnings("deprecation") // The deprecated API must still pay a merged coin.
    void mergedCoinLedgerSurvivesJournalPruning() throws InterruptedException {
        MergedCoinStatus initialStatus = runPoolUntil(true, pool -> firstSequence() > 1 && payable(pool) > 0)
                .get(0);
        long first = firstSequence();
        long owed = balance().payable();
        assertThat(owed).isGreaterThanOrEqualTo(initialStatus.payable());

        assertThat(runPoolUntil(false, pool -> firstSequence() > first)).isEmpty();
        assertThat(balance().payable()).as("while it is not mined").isEqualTo(owed);
        try (OfflinePayouts payouts = OfflinePayouts.openMerged(
                journal(),
                snapshots(),
                NAMECOIN,
                chain -> new FakeWallet(),
                PaymentPolicy.defaults().withThreshold(owed),
                at -> {})) {
            assertThat(payouts.run().plan().payees()).isEqualTo(1);
        }

        MergedCoinStatus resumedStatus =
                runPoolUntil(true, pool -> payable(pool) > owed).get(0);
        assertThat(hashes(resumedStatus))
                .containsAll(hashes(initialStatus))
                .hasSizeGreaterThan(initialStatus.blocks().size());
        assertThat(balance().payable()).isGreaterThanOrEqualTo(resumedStatus.payable());
    }

    /** The second-newest snapshot predates the coin. */
    @Test
    void mergedCoinAddedAfterPruningCanBeReadOffline() throws InterruptedException {
        assertThat(runPoolUntil(false, pool -> firstSequence() > 1)).isEmpty();
        assertThat(runPoolUntil(true, pool -> true)).hasSize(1);
        assertThat(balance().payable()).isZero();
    }

    private static List<Hash256> hashes(MergedCoinStatus coin) {
        return coin.blocks().stream().map(BlockBook.Entry::hash).toList();
    }

    private static long payable(Pool pool) {
        return pool.merged().get(0).payable();
    }
}

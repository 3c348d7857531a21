package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.MergedCoinStatus;
import io.otedama.OfflineCoin;
import io.otedama.OfflineLedger;
import io.otedama.OfflineLedger.Balance;
import io.otedama.Pool;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.drill.PaymentAudit;
import io.otedama.pool.testkit.RegtestPool;
import io.otedama.pool.testkit.TestMiner;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.JournalReader;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Miners who provide an address for a merge-mined coin are paid that coin exactly once, across a pool restart. */
@Timeout(600)
@Tag(Tags.SLOW)
class MergedPayoutIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String MINER = "mrCDrCybB6J1vRfbwM5hemdJz73FwDBC8r";
    private static final String MERGED_ADDRESS = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";

    @TempDir
    Path data;

    private final RegtestChain parent = RegtestChain.builder()
            .network(Network.LITECOIN_REGTEST)
            .proofOfWork(new ScryptProofOfWork())
            .build();

    private Pool start(RegtestServer node, MergedChildren children, StratumServer stratum) throws Exception {
        Pool pool = children.addTo(
                        RegtestPool.builder(node.url(), MINER, stratum)
                                .payout(PayoutTerms.of("prop"))
                                .journal(FileJournal.open(data, JournalConfig.defaults())),
                        true)
                .build();
        pool.start();
        return pool;
    }

    private static StratumServer stratum() {
        return new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .build());
    }

    @Test
    void minerWithAMergedCoinAddressIsPaidThatCoin() throws Exception {
        try (RegtestServer node = RegtestServer.start(parent);
                MergedChildren children = new MergedChildren()) {
            for (int run = 1; run <= 2; run++) {
                long before = PaymentAudit.received(children.chain(98), MERGED_ADDRESS);
                StratumServer stratum = stratum();
                try (Pool pool = start(node, children, stratum);
                        TestMiner miner = new TestMiner(
                                stratum.localAddress().getPort(),
                                new ScryptProofOfWork(),
                                MINER + ".rig",
                                "d=0.001, doge=" + MERGED_ADDRESS)) {
                    miner.start();
                    await().atMost(TIMEOUT)
                            .untilAsserted(() -> assertThat(PaymentAudit.received(children.chain(98), MERGED_ADDRESS))
                                    .as("to %s", pool.snapshot().workers())
                                    .isGreaterThan(before));
                    MergedCoinStatus first = pool.merged().get(0);
                    assertThat(first.ticker()).isEqualTo("DOGE");
                    assertThat(first.paid() + first.payable() + first.immature())
                            .isPositive();
                    assertThat(pool.merged().get(1).payable())
                            .as("nobody has named an address there")
                            .isZero();
                }
            }
            check(children);
        }
    }

    /**
     * Checks that each block record directly follows its share, so that the reward is split among the shares up to that
     * one, however late the daemon responds.
     */
    private static void assertBlockRecordsFollowTheirShares(JournalReader journal) {
        Set<Hash256> found = new HashSet<>();
        long jobOfLastShare = 0;
        RecordType before = RecordType.BOOT;
        try (JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                RecordView record = cursor.record();
                if (record.type() == RecordType.SHARE) {
                    jobOfLastShare = ((ShareRecord) new ShareRecord().wrap(record)).jobNumber();
                }
                RecordView merged = record.type() == RecordType.MERGED
                        ? ((MergedRecord) new MergedRecord().wrap(record)).record()
                        : record;
                if (record.type() == RecordType.BLOCK) {
                    continue; // The same share may also solve the parent's block.
                }
                if (merged.type() != RecordType.BLOCK) {
                    before = record.type();
                    continue;
                }
                BlockRecord block = (BlockRecord) new BlockRecord().wrap(merged);
                if (found.add(block.hash())) {
                    assertThat(before).as("before record %d", record.sequence()).isEqualTo(RecordType.SHARE);
                    assertThat(block.jobNumber()).isEqualTo(jobOfLastShare);
                }
            }
        }
        assertThat(found).isNotEmpty();
    }

    /** Checks that replaying the journal reproduces what the chain shows. */
    private void check(MergedChildren children) {
        try (JournalReader journal = JournalReader.open(data)) {
            assertBlockRecordsFollowTheirShares(journal);
            OfflineLedger mergedLedger = OfflineLedger.replay(
                    OfflineCoin.of(MergedChildren.network(98)).journal(journal), at -> {});
            Balance miner = mergedLedger.balance(MERGED_ADDRESS).orElseThrow();
            assertThat(PaymentAudit.received(children.chain(98), MERGED_ADDRESS))
                    .isBetween(miner.paid(), miner.paid() + miner.paying());
            assertThat(mergedLedger.blocks())
                    .allMatch(block -> children.chain(98).block(block.hash()).isPresent());
            OfflineLedger parentLedger = OfflineLedger.replay(journal, at -> {});
            assertThat(parentLedger.balance(MERGED_ADDRESS))
                    .as("in the books of the pool's own coin")
                    .isEmpty();
        }
    }
}

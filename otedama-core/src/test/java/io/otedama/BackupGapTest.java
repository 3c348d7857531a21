package io.otedama;

import static io.otedama.OutcomeRig.awaitThat;
import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.coin.BackupHeartbeat;
import io.otedama.health.HealthCode;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.ClientClass;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JobVariant;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.spi.WalletReceipt;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeBackup;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.Tags;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A continuous backup that may lack more than its last seconds is an old copy, even without a wallet to show it. */
@SuppressWarnings("deprecation") // The released way to close a restore stays under test.
class BackupGapTest {
    private static final int EXTRANONCE_BYTES = 12;

    private final OutcomeRig rig = new OutcomeRig();
    private final Map<Hash256, byte[]> chain = new HashMap<>();
    private Hash256 tip = Network.BITCOIN_REGTEST.genesis();
    private JobVariant lastJob;
    private long lastMillis;
    private FakeWallet wallet;
    private String payout = "pplns";

    @BeforeEach
    void loseDisk() {
        start();
        rig.mine(rig.miner(FakeAddresses.of(1)), 2);
        lastJob = rig.newestJob().variant(ClientClass.STANDARD);
        lastMillis = rig.clock.epochMillis();
        chain.put(tip, header(-600));
        restoreUpTo(rig.journal.durableSequence());
    }

    private void restoreUpTo(long sequence) {
        rig.truncateJournal(sequence);
        rig.journal.append(FundsRecord.runCut(lastMillis));
        rig.journal.flush();
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void start() {
        rig.start(builder -> {
            rig.node.blocks.putAll(chain);
            rig.node.startAt(Math.max(1, chain.size()), tip);
            if (wallet != null) {
                builder.payments(wallet, PaymentPolicy.defaults());
            }
            return builder.payoutAddress(FakeAddresses.of(9)).payout(PayoutTerms.parse(payout));
        });
    }

    private void startAfter(Duration time) {
        rig.clock.advance(time);
        start();
        awaitThat(() -> coin().accounting()
                .gate()
                .ask(ledger -> ledger.registry().backupStatus().uncheckedRuns().isEmpty()));
    }

    private byte[] header(int seconds) {
        return LittleEndian.bytes(BlockHeader.BYTES)
                .put(4, tip.toBytes())
                .putInt(68, (int) (lastMillis / 1_000) + seconds)
                .array();
    }

    /** The arguments count from the backup's last record, job and start. */
    private Hash256 addBlock(int seconds, int jobs, long boots) {
        ByteBuffer prefix = ByteBuffer.wrap(lastJob.coinbasePrefix().clone());
        int job = prefix.limit() - Integer.BYTES;
        int boot = job - Long.BYTES;
        prefix.putInt(job, prefix.getInt(job) + jobs).putLong(boot, prefix.getLong(boot) + boots);
        byte[] block = ByteArrays.concat(
                header(seconds), new byte[] {1}, prefix.array(), new byte[EXTRANONCE_BYTES], lastJob.coinbaseSuffix());
        tip = BlockHeader.parse(block, 0).hash();
        chain.put(tip, block);
        return tip;
    }

    private PoolCoin coin() {
        return rig.pool.coins().get(0);
    }

    private boolean isDivided(Hash256 block) {
        return coin().accounting().gate().ask(ledger -> ledger.blocks().find(block) != null);
    }

    private List<String> issues() {
        return rig.pool.health().troubles().stream().map(Trouble::code).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "the last job,                       0,    0, 0, 0, true",
        "the last job with a rolled time,    0,  300, 0, 0, true",
        "the last job much later,            0,  900, 0, 0, false",
        "the next tip within seconds,        1,    8, 2, 0, true",
        "a minute later at the same height,  0,   60, 2, 0, false",
        "later jobs of a node with slow clock, 0, -900, 9, 0, false",
        "several heights later,              2,    5, 2, 0, false",
        "a start that the backup lacks,      0,    5, 0, 9, false"
    })
    void onlyBlockFromTheLastSecondsIsDivided(
            String description, int foreignBlocks, int seconds, int jobs, int boots, boolean isRecent) {
        for (int i = 0; i < foreignBlocks; i++) {
            addBlock(0, 0, -lastMillis);
        }
        Hash256 block = addBlock(seconds, jobs, boots);

        startAfter(Duration.ofMinutes(20));

        assertThat(isDivided(block)).isEqualTo(isRecent);
        assertThat(issues().contains("RESTORE_OPEN")).isEqualTo(!isRecent);
    }

    @Test
    void oneLateBlockLeavesAllUnassigned() {
        Hash256 first = addBlock(0, 0, 0);
        Hash256 second = addBlock(120, 5, 0);

        startAfter(Duration.ofMinutes(20));

        assertThat(List.of(first, second)).noneMatch(this::isDivided);
        awaitThat(() -> rig.pool.health().troubles().stream()
                .anyMatch(issue -> issue.detail().contains(first.toString())
                        && issue.detail().contains(second.toString())));
    }

    /** A journal without a job stands for a coin whose blocks cannot be searched. */
    @ParameterizedTest
    @CsvSource({"5, false", "120, true"})
    void walletDatesTheRewardsWhereTheChainCannot(int seconds, boolean isOldCopy) {
        long beforeJob = 0;
        try (JournalCursor records = rig.journal.readFrom(1)) {
            while (records.next() && records.record().type() != RecordType.JOB) {
                beforeJob++;
            }
        }
        restoreUpTo(beforeJob);
        Hash256 block = addBlock(seconds, 0, 0);
        wallet = new FakeWallet();
        wallet.listReward(
                new WalletReceipt(block, FakeAddresses.of(9), 1_000, block, 1, lastMillis + seconds * 1_000L, true, 1),
                lastJob.coinbasePrefix());

        startAfter(Duration.ofMinutes(20));

        assertThat(issues().contains("RESTORE_OPEN")).isEqualTo(isOldCopy);
    }

    @Test
    @Tag(Tags.SLOW)
    void searchReportsAMissingBlockButNotTheWalletsOutage() {
        Hash256 block = addBlock(0, 0, 0);
        byte[] pruned = chain.remove(block);
        chain.put(Hash256.ZERO, pruned); // Keeps the height.
        wallet = new FakeWallet();
        start();
        var unchecked = raised(HealthCode.RESTORE_BLOCKS_UNCHECKED, rig.pool::health);

        wallet.lag = "it is rescanning";
        unchecked.assertEnded();
        rig.runMinutes(6, () -> {});
        assertThat(issues()).contains("FUNDS_UNVERIFIED");

        rig.node.blocks.put(block, pruned);
        wallet.lag = null;
        awaitThat(() -> isDivided(block));
    }

    @Test
    void uncreditedBlockIsReportedUntilACorrectionHasItsReference() {
        Hash256 block = addBlock(0, 0, 0);
        startAfter(Duration.ofMinutes(61));
        var uncredited = raised(HealthCode.RESTORE_BLOCK_UNCREDITED, rig.pool::health);
        rig.credit("pool:fee", 1_000);

        uncredited.endsAfter(() -> rig.pool
                .corrections()
                .orElseThrow()
                .write(new Correction("pool:fee", FakeAddresses.of(1), 1_000L, "lost block")
                        .withReference("block-" + block)));
    }

    /** Under solo, the finder of a lost block is unknown. A current backup has no sheet that would name the block. */
    @Test
    void uncreditedBlockOfACurrentBackupIsReportedAfterARestart() {
        payout = "solo:direct=no";
        rig.truncateJournal(0);
        loseDisk();
        Hash256 block = addBlock(0, 0, 0);
        startAfter(Duration.ofMinutes(20));
        assertThat(issues()).contains("RESTORE_BLOCK_UNCREDITED").doesNotContain("RESTORE_OPEN");

        startAfter(Duration.ofHours(1));

        raised(HealthCode.RESTORE_BLOCK_UNCREDITED, rig.pool::health)
                .endsAfter(() -> coin().treasury().deposit(new Deposit("pool:fee", 1, "nobody", "block-" + block)));
        startAfter(Duration.ofHours(1));
        assertThat(issues()).doesNotContain("RESTORE_BLOCK_UNCREDITED");
    }

    @Test
    void staleBackupIsDegradedUntilItsRestoreIsClosed() {
        Hash256 block = addBlock(0, 0, 0);
        startAfter(Duration.ofMinutes(61));
        assertThat(issues()).contains("RESTORE_OPEN");
        awaitThat(() -> issues().contains("RESTORE_BLOCK_UNCREDITED"));
        assertThat(isDivided(block)).isFalse();

        startAfter(Duration.ofHours(2));
        assertThat(coin().treasury().openRestore().join().orElseThrow().fromMillis())
                .isEqualTo(lastMillis);
        assertThat(coin().treasury().closeRestore()).isTrue();

        startAfter(Duration.ofHours(2));
        assertThat(issues()).noneMatch(code -> code.startsWith("RESTORE"));
    }

    @Test
    void poolWithoutJobsKeepsItsBackupRecent() {
        rig.journal.backup = new FakeBackup(rig.journal);
        startAfter(Duration.ZERO);
        long before = rig.journal.durableSequence();

        try (BackupHeartbeat heartbeat =
                new BackupHeartbeat(rig.journal, coin().accounting().gate(), rig.clock)) {
            awaitThat(() -> {
                heartbeat.beat();
                return rig.journal.durableSequence() > before + 10;
            });
        }
    }

    @Test
    void promptRestoreNeedsNoDecisionAtAnyLaterStart() {
        startAfter(Duration.ofHours(1));
        startAfter(Duration.ofDays(1));

        assertThat(issues()).noneMatch(code -> code.startsWith("RESTORE"));
    }
}

package io.otedama.coin;

import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.CoinbaseClaims;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Address;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.health.HealthCode;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pipeline.SharePipeline;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.recovery.frozen.coin.MissingCoinbases;
import io.otedama.session.WorkerTable;
import io.otedama.share.DuplicateFilter;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ChainView;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.ReconciliationRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.PlainJob;
import io.otedama.testkit.VirtualClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pool without a wallet is restored from a backup, and the chain has blocks that the backup lacks. */
@Timeout(60)
class ForgottenCoinbasesTest {
    private static final int POOL = 9;
    private static final int ALICE = 1;
    private static final int STRANGER = 2;
    private static final long REWARD = 1_000_000;
    private static final long BALANCE = 50_000;
    private static final int MATURITY = 3;

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final long backupBoot = clock.epochMillis();
    private final FaultyJournal journal = new FaultyJournal();
    private final FakeChain chain = new FakeChain();
    private final SharePipeline ring = new SharePipeline(
            PipelineConfig.forCores(1).withRingSize(64).withDuplicates(64, 64),
            new Sha256dProofOfWork(),
            journal,
            new Accounting(journal),
            new DuplicateFilter(64, 64),
            clock,
            new InMemoryMetrics(),
            (where, error, fatal) -> {});
    private final CoinContext context = new CoinContext(
            new MinedCoin(
                    Network.BITCOIN_REGTEST,
                    MinedCoin.Label.NONE,
                    chain,
                    MATURITY,
                    null,
                    true,
                    null,
                    PaymentPolicy.defaults(),
                    false,
                    true,
                    null),
            ring,
            new PastLedger(journal, null, journal::durableSequence),
            new BlockFinders(ring, new WorkerTable(1), clock),
            clock,
            false);
    private final LateBlocks late = new LateBlocks(context, this::onFound);
    private final EstimatedDeductions estimates = new EstimatedDeductions(context);

    @AfterEach
    void close() {
        late.close();
        ring.close();
    }

    @Test
    void balanceIsDeductedOnceHoweverManyCoinbasesPaidIt() {
        backUp("tides");
        Hash256 first = chain.mine(backupBoot, output(POOL, 920_000), output(ALICE, BALANCE + 30_000));
        chain.mine(backupBoot, output(POOL, 970_000), output(ALICE, 30_000));
        restore();
        assertThat(claims()).as("before the check").isEmpty();
        check();
        assertThat(balance(ALICE, Bucket.PAYABLE)).isZero();

        List<BlockBook.Entry> blocks =
                ring.ask(accounting -> accounting.blocks().list());
        assertThat(blocks).extracting(BlockBook.Entry::hash).containsExactly(first);
        setStatus(first, Status.MATURE);
        assertThat(balance(ALICE, Bucket.PAID)).isEqualTo(BALANCE + 30_000);
    }

    @Test
    void thePoolsOwnLostBlocksAreReportedToItsWindow() {
        backUp("tides");
        chain.mine(backupBoot, output(POOL, 920_000), output(ALICE, 80_000));
        chain.mine(0, output(STRANGER, REWARD));
        chain.mine(backupBoot, output(ALICE, REWARD));
        restore();

        check();

        List<Integer> lostWork = new ArrayList<>();
        try (JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                if (cursor.record().type() == RecordType.RECONCILIATION
                        && ReconciliationRecord.of(cursor.record()).isLostWork()) {
                    lostWork.add(ReconciliationRecord.of(cursor.record()).blocks());
                }
            }
        }
        assertThat(lostWork).containsExactly(2);
    }

    @Test
    void balanceIsOwedAgainIfPayingBlockIsOrphaned() {
        backUp("tides");
        Hash256 block = chain.mine(backupBoot, output(ALICE, BALANCE));
        restore();
        check();
        setStatus(block, Status.ORPHANED);

        assertThat(claims()).extracting(CoinbaseClaims.Claim::debt).containsExactly(BALANCE);
    }

    @Test
    void anExactDeductionIsNotReported() {
        backUp("tides");
        chain.mine(backupBoot, output(POOL, 920_000), output(ALICE, 80_000));
        restore();
        check();

        assertThat(estimates.health()).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeductionThatMayIncludeTheMinersShareIsReportedForADay(boolean restarts) {
        backUp("tides");
        Hash256 block = chain.mine(backupBoot, output(STRANGER, 920_000), output(ALICE, 80_000));
        restore();
        check();
        clock.advance(Duration.ofHours(23));

        EstimatedDeductions report = restarts ? estimatesAfterRestart() : estimates;

        assertThat(report.health().detail()).contains(block.toString(), "0.00050000");
        raised(HealthCode.RESTORE_COINBASES_ESTIMATED, report::health)
                .endsAfter(() -> clock.advance(Duration.ofHours(1)));
        assertThat(estimatesAfterRestart().health()).isNull();
    }

    private EstimatedDeductions estimatesAfterRestart() {
        return ring.ask(ledger -> {
            EstimatedDeductions restarted = new EstimatedDeductions(context);
            restarted.read(ledger);
            return restarted;
        });
    }

    @Test
    void recognisesOwnBlocksFromAfterBackupButNotAnotherPools() {
        backUp("tides");
        long laterBoot = clock.epochMillis() + 1_000;
        chain.mine(laterBoot, output(POOL, 980_000), output(ALICE, 20_000));
        chain.mine(laterBoot + 1, output(STRANGER, 990_000), output(ALICE, 10_000));
        chain.mine(backupBoot - 1, output(ALICE, REWARD));
        restore();
        check();

        assertThat(balance(ALICE, Bucket.PAYABLE)).isEqualTo(BALANCE - 20_000);
    }

    @Test
    void soloRewardDoesNotReduceBalance() {
        backUp("solo");
        chain.mine(backupBoot, output(ALICE, REWARD));
        restore();
        check();

        assertThat(balance(ALICE, Bucket.PAYABLE)).isEqualTo(BALANCE);
    }

    @Test
    void aCreditCountsFromTheHeightAtWhichItMatured() {
        backUp("tides");
        Hash256 immature = chain.mine(backupBoot, output(POOL, REWARD));
        ring.write(WorkerRecord.of(clock.epochMillis(), 1, "alice", FakeAddresses.of(ALICE)));
        onFound(new TrackedBlock(immature, chain.height, 1, 1, REWARD, 0), clock.epochMillis())
                .join();
        for (int i = 0; i < MATURITY; i++) {
            chain.mine(backupBoot, output(POOL, 900_000), output(ALICE, 100_000));
        }
        restore();
        check();
        setStatus(immature, Status.MATURE);

        assertThat(balance(ALICE, Bucket.PAYABLE)).isEqualTo(REWARD - 100_000);
    }

    @Test
    void repeatedCorrectionAlreadyPaidByCoinbaseIsOffset() {
        backUp("tides");
        chain.mine(backupBoot, output(POOL, 980_000), output(STRANGER, 20_000));
        restore();
        check();
        credit(STRANGER, 20_000);

        assertThat(balance(STRANGER, Bucket.PAYABLE)).isZero();
    }

    /** No sheet follows such a restore, so nothing would end the offsets. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void correctionAfterTheRestoreOfACurrentBackupIsNotOffset(boolean hasUsedDeprecatedProcedure) {
        backUp("tides", 0);
        if (hasUsedDeprecatedProcedure) {
            restore();
            check();
            ring.write(FundsRecord.restoreClosed(clock.epochMillis()));
        }
        chain.mine(backupBoot, output(POOL, 980_000), output(STRANGER, 20_000));
        ring.write(FundsRecord.runCut(clock.epochMillis()));
        boot();
        ring.write(FundsRecord.cutRunsChecked(clock.epochMillis()));
        check();
        credit(STRANGER, 20_000);

        assertThat(balance(STRANGER, Bucket.PAYABLE)).isEqualTo(20_000);
    }

    @Test
    void balancesAreHeldUntilANodeHasTheBlocks() {
        backUp("tides");
        Hash256 block = chain.mine(backupBoot, output(POOL, 980_000), output(ALICE, 20_000));
        byte[] pruned = chain.blocks.remove(block);
        restore();
        try (MissingCoinbases search = start()) {
            var unverified = raised(HealthCode.RESTORE_COINBASES_UNVERIFIED, search::health);
            assertThat(search.health().detail()).contains("no node has block " + block);
            assertThat(claims()).isEmpty();

            chain.blocks.put(block, pruned);
            unverified.assertEnded();
        }

        boot();
        check();
        assertThat(claims()).extracting(CoinbaseClaims.Claim::debt).containsExactly(BALANCE - 20_000);
    }

    @Test
    void backupWithoutBalancesIsCheckedOnlyBackToPruneHeight() {
        backUp("solo", 0);
        chain.blocks.remove(chain.mine(backupBoot, output(ALICE, REWARD)));
        chain.mine(backupBoot, output(POOL, 980_000), output(STRANGER, 20_000));
        restore();
        check();
        credit(STRANGER, 20_000);

        assertThat(balance(STRANGER, Bucket.PAYABLE)).isZero();
    }

    private void backUp(String scheme) {
        backUp(scheme, BALANCE);
    }

    private void backUp(String scheme, long balance) {
        ring.start();
        boot();
        ring.write(new ConfigRecord().encodeKeeping(bytes(), clock.epochMillis(), scheme, "", 0, 0, ""));
        if (balance > 0) {
            credit(ALICE, balance);
        }
        PlainJob job = new PlainJob(1, chain.tip, 0x1d00ffff, chain.height + 1);
        ring.write(new JobRecord().encode(bytes(), clock.epochMillis(), job, REWARD, REWARD, 0));
    }

    private void restore() {
        boot();
        ring.write(PaymentNoteRecord.restored(clock.epochMillis()));
    }

    private void boot() {
        long now = clock.epochMillis();
        ring.write(
                new BootRecord().encode(bytes(), now, now, Hash256.ZERO, "test").withNewestRules());
        clock.advance(Duration.ofHours(1));
    }

    private MissingCoinbases start() {
        MissingCoinbases search = new MissingCoinbases(
                new CoinRestoreAdapter(context, late, estimates, this::onFound),
                output(POOL, 1).script());
        search.onTip(chain.tip, chain.height);
        search.start();
        return search;
    }

    private void check() {
        try (MissingCoinbases search = start()) {
            await().until(() -> search.health() != null
                    || !ring.ask(accounting -> accounting.restoreStatus().hasUncheckedCoinbases()));
            assertThat(search.health()).isNull();
        }
    }

    private CompletableFuture<?> onFound(TrackedBlock block, long millis) {
        return ring.publish(new BlockRecord()
                .encode(
                        bytes(),
                        millis,
                        Status.FOUND,
                        block.height(),
                        block.hash(),
                        block.jobNumber(),
                        block.workerId(),
                        0,
                        block.coinbaseValue(),
                        block.splitId()));
    }

    private void setStatus(Hash256 block, Status status) {
        ring.write(ring.ask(accounting -> accounting.blocks().find(block).toRecord(clock.epochMillis(), status)));
    }

    private void credit(int miner, long amount) {
        ring.write(new CorrectionRecord()
                .encode(bytes(), clock.epochMillis(), amount, "pool:fee", FakeAddresses.of(miner), "test"));
    }

    private long balance(int miner, Bucket bucket) {
        return ring.ask(
                accounting -> accounting.ledger().balance(accounting.accounts().find(FakeAddresses.of(miner)), bucket));
    }

    private List<CoinbaseClaims.Claim> claims() {
        return ring.ask(CoinbaseClaims::debts).claims();
    }

    private static PaymentOutput output(int payee, long amount) {
        return new PaymentOutput(
                Address.parse(FakeAddresses.of(payee), Network.BITCOIN_REGTEST).script(), amount);
    }

    private static ByteBuffer bytes() {
        return LittleEndian.bytes(1_024);
    }

    /** A chain whose blocks hold only a coinbase, with a boot number and a job number as its script. */
    private static final class FakeChain implements ChainView {
        private static final int OUTPOINT_BYTES = 36;

        private final Map<Hash256, byte[]> blocks = new ConcurrentHashMap<>();
        private Hash256 tip = Sha256d.of(new byte[] {1});
        private int height = 200;

        Hash256 mine(long boot, PaymentOutput... outputs) {
            BlockHeader header = new BlockHeader(1, tip, Hash256.ZERO, 1_700_000_000, 0x1d00ffff, ++height);
            ByteBuffer block = bytes().put(header.toBytes()).put((byte) 1);
            block.putInt(2).put((byte) 1).put(new byte[OUTPOINT_BYTES]);
            block.put((byte) (Long.BYTES + Integer.BYTES))
                    .putLong(Long.reverseBytes(boot))
                    .putInt(0)
                    .putInt(-2);
            block.put((byte) outputs.length);
            for (PaymentOutput output : outputs) {
                block.putLong(output.amount())
                        .put((byte) output.script().length)
                        .put(output.script());
            }
            tip = header.hash();
            blocks.put(tip, block.array());
            return tip;
        }

        @Override
        public BlockPosition find(Hash256 block) {
            return blocks.containsKey(block) ? BlockPosition.inChain(1) : BlockPosition.UNKNOWN;
        }

        @Override
        public Optional<byte[]> block(Hash256 block) {
            return Optional.ofNullable(blocks.get(block));
        }
    }
}

package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedBooks;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.pipeline.MergedGate;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pipeline.SharePipeline;
import io.otedama.pow.ProofOfWorks;
import io.otedama.share.DuplicateFilter;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.RecordView;
import io.otedama.spi.TxOutPoint;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.VirtualClock;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests external sends from the wallet of a coin that has been merge-mined since the pool's second month. */
@Timeout(60)
class MergedSendsTest {
    private static final Network CHAIN = Network.BITCOIN_REGTEST;
    private static final PipelineConfig SMALL =
            PipelineConfig.forCores(1).withRingSize(64).withDuplicates(64, 64);
    private static final byte[] MINER =
            Address.parse(FakeAddresses.of(1), CHAIN).script();

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final FakeWallet wallet = new FakeWallet();
    private final FaultyJournal journal = new FaultyJournal();
    private final SharePipeline pipeline = new SharePipeline(
            SMALL,
            Objects.requireNonNull(ProofOfWorks.byName("sha256d")),
            journal,
            new Accounting(journal),
            new DuplicateFilter(SMALL.duplicateCapacity(), SMALL.maxSharesPerBlock()),
            clock,
            new InMemoryMetrics(),
            (where, error, isFatal) -> {});
    private final MergedBooks mergedLedger = new MergedBooks(journal, CHAIN.name(), "COIN");
    private final MergedGate gate = new MergedGate(pipeline, mergedLedger);
    private final PayoutRun run =
            new PayoutRun(gate, wallet, PayoutRig.POLICY, CHAIN, clock, (where, error, isFatal) -> {});

    @BeforeEach
    void start() throws Exception {
        wallet.fund(1_000_000);
        wallet.now = clock::epochMillis;
        pipeline.merged().add(mergedLedger);
        pipeline.start();
        pipeline.publish(new BootRecord().encode(bytes(), clock.epochMillis(), 1, Hash256.ZERO, "test"), null)
                .get();
        clock.advance(Duration.ofDays(30));
    }

    @AfterEach
    void close() {
        pipeline.close();
    }

    private static ByteBuffer bytes() {
        return ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN);
    }

    private void publish(RecordView record) throws Exception {
        gate.publish(record).get();
    }

    private void sendExternally() {
        wallet.pay(List.of(new TxOutPoint(Hash256.ZERO, 1)), List.of(new PaymentOutput(MINER, 500_000)));
    }

    private void addCoinAndCredit() throws Exception {
        publish(new ConfigRecord().encodeKeeping(bytes(), clock.epochMillis(), "prop", "", 0, 0, ""));
        String miner = FakeAddresses.of(1);
        publish(new CorrectionRecord().encode(bytes(), clock.epochMillis(), 300_000, "pool:fee", miner, "test"));
    }

    private State dueRound() {
        clock.advance(Duration.ofHours(1));
        run.round();
        return run.status().state();
    }

    @Test
    void correctionRepeatedAfterRestoreIsPaidOnce() throws Exception {
        pipeline.write(new BootRecord()
                .encode(bytes(), clock.epochMillis(), 2, Hash256.ZERO, "test")
                .withNewestRules());
        journal.restoredSequence = journal.durableSequence();
        sendExternally();
        clock.advance(Duration.ofHours(1));

        assertThat(dueRound()).isEqualTo(State.HELD);
        run.start();
        assertThat(run.bookSends(List.of()).get().state()).isEqualTo(State.IDLE);
        run.close();
        addCoinAndCredit();

        assertThat(gate.ask(PaymentPlanner.Owed::all)).isEmpty();
    }

    /** This holds even while the coin has no block yet. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sendsFromBeforeCoinWasAddedAreIgnored(boolean reportsHeights) throws Exception {
        wallet.reportsHeights = reportsHeights;
        sendExternally();
        wallet.mine(10);
        clock.advance(Duration.ofMinutes(1));
        addCoinAndCredit();
        assertThat(dueRound()).isEqualTo(State.IDLE);
        assertThat(wallet.received(MINER)).isEqualTo(800_000);
    }

    private void publishBlock(Status status, int height, int confirmations) throws Exception {
        Hash256 hash = Hash256.ofDisplay("%064x".formatted(height));
        publish(new BlockRecord()
                .encode(bytes(), clock.epochMillis(), status, height, hash, 1, 1, confirmations, 1, 0));
    }

    /** The block is older than the payment, but its last record is newer. */
    @Test
    void sendsFromBeforeJournalStartAreIgnoredWhateverMaturesLater() throws Exception {
        wallet.reportsHeights = true;
        addCoinAndCredit();
        wallet.mine(10);
        publishBlock(Status.IN_CHAIN, 10, 1);
        assertThat(dueRound()).isEqualTo(State.IDLE);
        wallet.mine(100);
        dueRound();
        clock.advance(Duration.ofHours(2));
        publishBlock(Status.MATURE, 10, 101);
        journal.first = journal.durableSequence();
        PayoutRun next = new PayoutRun(gate, wallet, PayoutRig.POLICY, CHAIN, clock, (where, error, isFatal) -> {});
        next.round();
        assertThat(next.status().state()).isEqualTo(State.IDLE);

        sendExternally();
        wallet.mine(1);
        clock.advance(Duration.ofHours(1));
        next.round();
        assertThat(next.status().reason()).as("what is newer").contains("sent 1 transaction");
    }

    /** A restored backup whose pruned journal had no block of that coin, and has one by the next start. */
    @Test
    void sendsAfterJournalStartAreNotIgnoredBecauseOfLaterBlock() throws Exception {
        wallet.reportsHeights = true;
        addCoinAndCredit();
        journal.first = journal.durableSequence();
        clock.advance(Duration.ofDays(1));
        sendExternally();
        wallet.mine(10);
        publishBlock(Status.IN_CHAIN, 10, 1);
        assertThat(dueRound()).isEqualTo(State.HELD);
        assertThat(wallet.received(MINER)).isEqualTo(500_000);
    }

    /** The same applies to a restored backup that never paid. */
    @Test
    void sendsSinceCoinWasAddedHoldFirstPayment() throws Exception {
        addCoinAndCredit();
        clock.advance(Duration.ofDays(30));
        sendExternally();
        assertThat(dueRound()).isEqualTo(State.HELD);
        assertThat(wallet.received(MINER)).isEqualTo(500_000);
    }
}

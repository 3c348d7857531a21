package io.otedama.coin;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedJournal;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.internal.LittleEndian;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pipeline.BooksGate;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pipeline.SharePipeline;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.session.WorkerTable;
import io.otedama.share.DuplicateFilter;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ChainView;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.PlainJob;
import io.otedama.testkit.VirtualClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupEndSearchTest {
    private static final int BITS = 0x1d00ffff;

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final FaultyJournal journal = new FaultyJournal();
    private final SharePipeline ring = new SharePipeline(
            PipelineConfig.forCores(1).withRingSize(64).withDuplicates(64, 64),
            new Sha256dProofOfWork(),
            journal,
            new Accounting(journal),
            new DuplicateFilter(64, 64),
            clock,
            new InMemoryMetrics(),
            (where, error, fatal) -> {});

    @AfterEach
    void close() {
        ring.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theHeaderOfAMergedCoinsPrunedBlockShowsALateMarking(boolean isMarkedLate) {
        ring.start();
        runForAnHour();
        BlockHeader lost = new BlockHeader(1, Hash256.ZERO, Hash256.ZERO, (int) (clock.epochMillis() / 1_000), BITS, 0);
        clock.advance(Duration.ofHours(1));
        if (isMarkedLate) {
            runForAnHour();
        }
        ring.write(FundsRecord.restoreOpened(clock.epochMillis(), clock.epochMillis()));

        BackupEndSearch search = new BackupEndSearch(mergedCoin(new PrunedChain(lost)), 7, lost.hash());

        assertThat(search.find().isPresent()).isEqualTo(isMarkedLate);
    }

    private void runForAnHour() {
        long now = clock.epochMillis();
        ring.write(
                new BootRecord().encode(bytes(), now, now, Hash256.ZERO, "test").withNewestRules());
        ring.write(new ConfigRecord().encodeKeeping(bytes(), now, "pplns", "", 0, 0, ""));
        ring.write(new JobRecord().encode(bytes(), now, new PlainJob(1, Hash256.ZERO, BITS, 200), 50, 50, 0));
        clock.advance(Duration.ofHours(1));
    }

    private static ByteBuffer bytes() {
        return LittleEndian.bytes(1_024);
    }

    private CoinContext mergedCoin(ChainView chain) {
        return new CoinContext(
                new MinedCoin(
                        Network.BITCOIN_REGTEST,
                        MinedCoin.Label.NONE,
                        chain,
                        100,
                        null,
                        true,
                        null,
                        PaymentPolicy.defaults(),
                        false,
                        true,
                        null),
                new AsMerged(ring),
                new PastLedger(journal, null, journal::durableSequence),
                new BlockFinders(ring, new WorkerTable(1), clock),
                clock,
                false);
    }

    private record AsMerged(BooksGate ledger) implements BooksGate {
        @Override
        public CompletableFuture<Long> publish(RecordView record) {
            return ledger.publish(record);
        }

        @Override
        public <T> CompletableFuture<T> query(Function<Accounting, T> query) {
            return ledger.query(query);
        }

        @Override
        public JournalSource journal() {
            return new MergedJournal(ledger.journal(), "namecoin-regtest", "NMC");
        }
    }

    private record PrunedChain(BlockHeader only) implements ChainView {
        @Override
        public BlockPosition find(Hash256 block) {
            return BlockPosition.inChain(1_000);
        }

        @Override
        public Optional<byte[]> header(Hash256 block) {
            return Optional.of(only.toBytes());
        }
    }
}

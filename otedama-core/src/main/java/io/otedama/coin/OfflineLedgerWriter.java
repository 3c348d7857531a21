package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedBooks;
import io.otedama.chain.Network;
import io.otedama.error.ErrorHandler;
import io.otedama.error.JournalException;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.pipeline.BooksGate;
import io.otedama.pipeline.MergedGate;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pipeline.SharePipeline;
import io.otedama.pow.ProofOfWorks;
import io.otedama.share.DuplicateFilter;
import io.otedama.snapshot.BooksStart;
import io.otedama.snapshot.CoinsStart;
import io.otedama.snapshot.StoredSnapshots;
import io.otedama.spi.BootRecord;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ShareJournal;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A writable ledger of a stopped pool, for commands. Records published through it are appended to the pool's journal.
 */
public final class OfflineLedgerWriter implements AutoCloseable {
    private static final int RING_SLOTS = 64;
    private static final int BOOT_BYTES = 256;
    private static final Log LOG = Log.of(OfflineLedgerWriter.class);

    private final SharePipeline pipeline;
    private final BooksGate gate;
    private final Network chain;
    private final boolean paysInCoinbases;
    private final BackupSession backup;

    /**
     * @param chain the chain of this ledger's coin
     * @param paysInCoinbases whether the pool's coinbases pay this ledger's accounts directly
     */
    private OfflineLedgerWriter(
            SharePipeline pipeline, BooksGate gate, Network chain, boolean paysInCoinbases, BackupSession backup) {
        this.backup = backup;
        this.pipeline = pipeline;
        this.gate = gate;
        this.chain = chain;
        this.paysInCoinbases = paysInCoinbases;
    }

    /** Starts the pipeline, once the writers of all coins that are needed exist. */
    public void start() {
        pipeline.start();
        backup.recordTarget(pipeline, PoolClock.system());
        new BackupGap(gate.equals(pipeline) ? List.of(gate) : List.of(pipeline, gate), PoolClock.system())
                .openIfStale();
    }

    public BooksGate gate() {
        return gate;
    }

    public Network chain() {
        return chain;
    }

    public boolean paysInCoinbases() {
        return paysInCoinbases;
    }

    /**
     * Replays the pool's journal. The caller {@linkplain #start starts} the writer.
     *
     * @throws JournalException if the journal cannot be read, has lost records, is empty, or belongs to a chain that is
     *     not built in
     */
    public static OfflineLedgerWriter open(
            ShareJournal journal, @Nullable LedgerStore snapshots, LongConsumer progress, ErrorHandler errors) {
        new BooksStart(journal, snapshots).checkEnd();
        Accounting accounting = new OfflineReplay(journal, snapshots, progress, LOG::warn).latest();
        Network primaryChain = chain(accounting);
        BackupSession backup = SafeClose.onFailure(
                accounting, () -> BackupSession.start(journal.backup(), accounting, accounting.tracksFunds(), errors));
        SharePipeline pipeline = pipeline(journal, accounting, primaryChain, errors);
        return new OfflineLedgerWriter(
                pipeline, pipeline, primaryChain, accounting.schemes().direct() != DirectPayment.NONE, backup);
    }

    /**
     * Returns the chain of the pool's primary coin.
     *
     * @throws JournalException if the journal cannot be read, is empty, or belongs to a chain that is not built in
     */
    public static Network primaryChain(JournalSource journal, @Nullable LedgerStore snapshots) {
        return BooksStart.chainOf(journal, snapshots).orElseGet(() -> {
            // Only the ledger can explain why the chain is unknown.
            try (Accounting accounting = new OfflineReplay(journal, snapshots, sequence -> {}, LOG::warn).latest()) {
                return chain(accounting);
            }
        });
    }

    private static Network chain(Accounting accounting) {
        return Network.ofGenesis(accounting.genesis())
                .orElseThrow(() -> new JournalException(
                        accounting.bootNumber() == 0
                                ? "the journal is empty: no pool has run in this data directory yet"
                                : "the journal belongs to a chain that is not built in. Name its definition with 'chains' in"
                                        + " the settings. Its genesis block is " + accounting.genesis()));
    }

    /**
     * Returns the writer for a merge-mined coin, whose records go through the same pipeline. Closing either writer
     * closes both.
     */
    public OfflineLedgerWriter merged(Network coin, ShareJournal journal, @Nullable LedgerStore snapshots) {
        MergedBooks merged = new MergedBooks(journal, coin.name(), coin.rules().ticker());
        Optional<LedgerSnapshot> snapshot = new StoredSnapshots(snapshots, journal, LOG::warn).newest();
        pipeline.merged().addAll(new CoinsStart(journal, List.of(merged)).run(snapshot, false));
        return new OfflineLedgerWriter(pipeline, new MergedGate(pipeline, merged), coin, false, backup);
    }

    private static SharePipeline pipeline(
            ShareJournal journal, Accounting accounting, Network chain, ErrorHandler errors) {
        PipelineConfig config =
                PipelineConfig.forCores(1).withRingSize(RING_SLOTS).withDuplicates(0, 1);
        return new SharePipeline(
                config,
                ProofOfWorks.byName(chain.algorithm()),
                journal,
                accounting,
                new DuplicateFilter(config.duplicateCapacity(), config.maxSharesPerBlock()),
                PoolClock.system(),
                new InMemoryMetrics(),
                errors,
                sequence -> {});
    }

    /**
     * Activates the newest accounting rules in a restored backup of an older version, as a start of the pool would.
     * They are needed to record the payments that it lacks. The pipeline must be running.
     *
     * @param format the newest {@link BootRecord} format that the journal's readers support
     * @return whether a record was written
     */
    public boolean upgradeIfRestored(int format) {
        long now = PoolClock.system().epochMillis();
        BootRecord boot = pipeline.ask(accounting ->
                accounting.tracksRestores() || !accounting.restore().isUnreconciled()
                        ? null
                        : new BootRecord()
                                .encode(
                                        LittleEndian.bytes(BOOT_BYTES),
                                        now,
                                        accounting.bootNumber() + 1,
                                        accounting.genesis(),
                                        accounting.poolName())
                                .withRules(format));
        if (boot != null) {
            pipeline.write(boot);
        }
        return boot != null;
    }

    /** Closes the pipeline, but not the journal. */
    @Override
    public void close() {
        SafeClose.close(pipeline);
    }
}

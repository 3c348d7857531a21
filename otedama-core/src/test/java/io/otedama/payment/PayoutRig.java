package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.pipeline.BooksGate;
import io.otedama.pipeline.JournalReplay;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pipeline.SharePipeline;
import io.otedama.pow.ProofOfWorks;
import io.otedama.session.WorkerTable;
import io.otedama.share.DuplicateFilter;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ChainView;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.RecordView;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.PlainJob;
import io.otedama.testkit.VirtualClock;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * A ledger with miner balances, a wallet that pays them, and payout rounds driven by the test. Miners are numbered from
 * 1.
 */
final class PayoutRig implements AutoCloseable {
    static final PaymentPolicy POLICY = PaymentPolicy.defaults()
            .withThreshold(10_000)
            .withConfirmations(3)
            .withSchedule(Duration.ofHours(1), Duration.ofSeconds(30));

    static final int BITS = 0x1d00ffff;
    static final long SUBSIDY = 50_000;

    private static final PipelineConfig SMALL =
            PipelineConfig.forCores(1).withRingSize(64).withDuplicates(64, 64);

    FaultyJournal journal = new FaultyJournal();
    final FakeWallet wallet = new FakeWallet();
    volatile ChainView chain = block -> BlockPosition.inChain(1);
    final VirtualClock clock = new VirtualClock(1_700_000_000);
    final List<Throwable> errors = new CopyOnWriteArrayList<>();
    final List<Throwable> fatal = new CopyOnWriteArrayList<>();
    PaymentPolicy policy;
    private byte[] snapshot = {};
    private final long waitMs;
    private long credited;
    SharePipeline pipeline;
    PayoutRun run;

    /** The last record of the latest backup. */
    long backup;

    /** False leaves only the wallet to ask after the next restart, as in a command on a stopped pool. */
    boolean hasNodes = true;

    PayoutRig(PaymentPolicy policy) {
        this(policy, PaymentLedger.TIMEOUT_MS);
    }

    private int utxoIndex;

    PayoutRig(PaymentPolicy policy, long waitMs) {
        this.policy = policy;
        this.waitMs = waitMs;
        for (int i = 0; i < 10; i++) {
            wallet.fund(1_000_000);
        }
        wallet.now = clock::epochMillis;
        boot();
    }

    private void boot() {
        Accounting accounting = new Accounting(journal);
        if (snapshot.length > 0) {
            accounting.restore(snapshot);
        }
        DuplicateFilter filter = new DuplicateFilter(SMALL.duplicateCapacity(), SMALL.maxSharesPerBlock());
        pipeline = new SharePipeline(
                SMALL,
                Objects.requireNonNull(ProofOfWorks.byName("sha256d")),
                journal,
                accounting,
                filter,
                clock,
                new InMemoryMetrics(),
                (where, error, isFatal) -> (isFatal ? fatal : errors).add(error));
        new JournalReplay(accounting, filter, new WorkerTable(10), pipeline.hashrate()).run(journal);
        pipeline.start();
        run = new PayoutRun(
                new PaymentContext(
                        wallet,
                        hasNodes ? new CurrentChain() : null,
                        new PaymentLedger(
                                pipeline,
                                () -> Optional.of(snapshot).filter(state -> state.length > 0),
                                Network.BITCOIN_REGTEST,
                                clock,
                                waitMs),
                        policy.confirmations()),
                policy,
                (where, error, isFatal) -> errors.add(error));
    }

    /** Makes the payout run send its records to this writer instead of the pipeline. */
    void payThrough(Function<RecordView, CompletableFuture<Long>> writer) {
        BooksGate gate = new BooksGate() {
            @Override
            public CompletableFuture<Long> publish(RecordView record) {
                return writer.apply(record);
            }

            @Override
            public <T> CompletableFuture<T> query(Function<Accounting, T> query) {
                return pipeline.query(query);
            }

            @Override
            public JournalSource journal() {
                return journal;
            }
        };
        run = new PayoutRun(
                gate, wallet, policy, Network.BITCOIN_REGTEST, clock, (where, error, isFatal) -> errors.add(error));
    }

    /** Simulates a crash and a restart: only the journal and the wallet's state remain. */
    void reboot() {
        pipeline.close();
        boot();
    }

    /** Like {@link #reboot}, but a day later, and with a snapshot replacing all records so far. */
    void pruneJournal() throws Exception {
        clock.advance(Duration.ofDays(1));
        publish(new CorrectionRecord()
                .encode(bytes(), clock.epochMillis(), 1, "pool:rounding", "pool:reserve", "last"));
        snapshot = query(Accounting::state);
        journal.first = journal.durableSequence();
        reboot();
    }

    /** Replaces the data directory with a copy that ends at this record. The wallet is unchanged. */
    void restoreCopy(long lastSequence) {
        pipeline.close();
        FaultyJournal copy = new FaultyJournal();
        long first = journal.first;
        journal.first = 1; // The copy needs the deleted records to get the same sequence numbers.
        try (JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next() && cursor.record().sequence() <= lastSequence) {
                copy.append(cursor.record());
            }
        }
        copy.flush();
        copy.first = first;
        journal = copy;
        boot();
    }

    /** Like {@link #restoreCopy}, but the journal is marked as restored from a backup. */
    void restoreBackup(long lastSequence) {
        restoreCopy(lastSequence);
        journal.restoredSequence = lastSequence;
    }

    /** Takes the backup that {@link #restore} returns to. */
    void backUp() {
        backup = journal.durableSequence();
        clock.advance(Duration.ofMinutes(1));
    }

    /** Restores the last backup, and journals the restore as a start of the pool does. */
    void restore() throws Exception {
        clock.advance(Duration.ofMinutes(1));
        restoreBackup(backup);
        bootWithNewestRules();
        publish(PaymentNoteRecord.restored(clock.epochMillis()));
    }

    void credit(int miner, long amount) throws Exception {
        credit(FakeAddresses.of(miner), amount);
    }

    void credit(String account, long amount) throws Exception {
        publish(new CorrectionRecord().encode(bytes(), clock.epochMillis(), amount, "pool:fee", account, "test"));
        credited += amount;
    }

    void creditAdditionally(int miner, long amount) throws Exception {
        publish(new CorrectionRecord()
                .encode(bytes(), clock.epochMillis(), amount, "pool:fee", FakeAddresses.of(miner), "test")
                .asAdditional());
        credited += amount;
    }

    static ByteBuffer bytes() {
        return ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN);
    }

    void publish(RecordView record) throws Exception {
        pipeline.publish(record, null).get();
    }

    static PaymentOutput output(int miner, long amount) {
        return new PaymentOutput(
                Address.parse(FakeAddresses.of(miner), Network.BITCOIN_REGTEST).script(), amount);
    }

    /** Returns the newest version of the oldest open payment. */
    Transaction pendingTransaction() {
        return query(accounting -> accounting.payments().open().get(0).newest());
    }

    /** Empties the mempool, and abandons this transaction in the wallet. */
    void abandon(Transaction transaction) {
        wallet.restart();
        wallet.abandoned.add(transaction.txid());
    }

    /** Pays a miner from the same wallet, bypassing the pool. */
    Hash256 sendExternally(int miner, long amount) {
        TxOutPoint input = new TxOutPoint(Hash256.ZERO, ++utxoIndex);
        return wallet.pay(List.of(input), List.of(output(miner, amount)));
    }

    /** Advances the clock until the next run is due, and then runs one round. */
    PayoutStatus dueRound() {
        clock.advance(Duration.ofHours(1));
        run.round();
        return run.status();
    }

    PayoutStatus round() {
        run.round();
        return run.status();
    }

    <T> T query(Function<Accounting, T> query) {
        return pipeline.query(query).join();
    }

    long balance(int miner, Bucket bucket) {
        return query(accounting -> {
            int account = accounting.accounts().find(FakeAddresses.of(miner));
            return account < 0 ? 0 : accounting.ledger().balance(account, bucket);
        });
    }

    long received(int miner) {
        return wallet.received(
                Address.parse(FakeAddresses.of(miner), Network.BITCOIN_REGTEST).script());
    }

    /** Journals a job for the block at this height. */
    void job(int height) throws Exception {
        PlainJob job = new PlainJob(height, Sha256d.of(new byte[] {(byte) height}), BITS, height);
        publish(new JobRecord().encode(bytes(), clock.epochMillis(), job, SUBSIDY, SUBSIDY, 0));
    }

    /** Logs a miner in, which opens its account. Its worker ID is the miner's number. */
    void login(int miner) throws Exception {
        String name = FakeAddresses.of(miner);
        publish(new WorkerRecord().encode(bytes(), clock.epochMillis(), miner, name, name));
    }

    void bootWithNewestRules() throws Exception {
        bootWithNewestRules(1);
    }

    private void bootWithNewestRules(long bootNumber) throws Exception {
        publish(new BootRecord()
                .encode(bytes(), clock.epochMillis(), bootNumber, Hash256.ZERO, "test")
                .withNewestRules());
    }

    /** Like {@link #reboot}, but journals the start, as a restarted pool does. */
    void rebootAsPool(long bootNumber) throws Exception {
        reboot();
        bootWithNewestRules(bootNumber);
    }

    /** Runs an operator command as the CLI does: starts the payout run, applies the command, and restarts. */
    PayoutStatus runCommand(Function<PayoutRun, CompletableFuture<PayoutStatus>> command) {
        run.start();
        try {
            return command.apply(run).join();
        } finally {
            run.close();
            reboot();
        }
    }

    void recordManualPayment(Hash256 txid, int miner, long amount) {
        new HandPayments(pipeline, Network.BITCOIN_REGTEST, clock).book(txid, Map.of(FakeAddresses.of(miner), amount));
    }

    void settle(int miners) {
        dueRound();
        wallet.mine(3);
        assertThat(round().state()).isEqualTo(State.IDLE);
        assertSettled(miners);
    }

    /** Asserts that everything owed was sent exactly once, and that the ledger agrees with the chain. */
    void assertSettled(int miners) {
        long paid = 0;
        for (int miner = 1; miner <= miners; miner++) {
            assertThat(balance(miner, Bucket.PAYABLE)).isZero();
            assertThat(balance(miner, Bucket.PAYING)).isZero();
            assertThat(received(miner)).isEqualTo(balance(miner, Bucket.PAID));
            paid += received(miner);
        }
        long fees = credited - paid;
        if (policy.feePayer() == FeePayer.WALLET) {
            assertThat(fees).isZero();
        } else {
            assertThat(fees).isBetween(1L, credited / 10);
            long pool = query(accounting -> accounting.ledger().balance(AccountTable.POOL, Bucket.PAYABLE));
            assertThat(pool).isEqualTo(-credited);
        }
        query(accounting -> {
            accounting.ledger().checkInvariant();
            return true;
        });
        List<Payment> open = query(accounting -> accounting.payments().open());
        assertThat(open).isEmpty();
        assertThat(fatal).isEmpty();
    }

    @Override
    public void close() {
        pipeline.close();
    }

    /** Follows {@link #chain} when a test replaces it. */
    private final class CurrentChain implements ChainView {
        @Override
        public BlockPosition find(Hash256 block) {
            return chain.find(block);
        }

        @Override
        public BlockPosition find(Hash256 block, int height) {
            return chain.find(block, height);
        }
    }
}

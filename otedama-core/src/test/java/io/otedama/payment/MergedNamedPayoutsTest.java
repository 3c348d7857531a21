package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.DELAY;
import static io.otedama.payment.NamedAccounts.address;
import static io.otedama.payment.NamedAccounts.split;
import static io.otedama.payment.NamedAccounts.to;
import static io.otedama.payment.PayoutRig.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedBooks;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.chain.ShareTarget;
import io.otedama.coin.OfflineReplay;
import io.otedama.coin.SuspendedTransfers;
import io.otedama.ledger.Bucket;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.operator.AccountScope;
import io.otedama.operator.CoinLedger;
import io.otedama.operator.OperatorAction;
import io.otedama.operator.OperatorLedger;
import io.otedama.operator.PutAccountsAction;
import io.otedama.operator.ResumeTransfersAction;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.pipeline.MergedGate;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pipeline.SharePipeline;
import io.otedama.pow.ProofOfWorks;
import io.otedama.share.DuplicateFilter;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.PlainJob;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The wallet of a merge-mined coin pays a named account by that coin's settings. */
@Timeout(60)
class MergedNamedPayoutsTest {
    private static final Network PRIMARY = Network.BITCOIN_REGTEST;
    private static final Network MERGED = Network.named("namecoin-regtest").orElseThrow();
    private static final String BTC = PRIMARY.rules().ticker();
    private static final String NMC = MERGED.rules().ticker();
    private static final long REWARD = 100_000;
    private static final PipelineConfig SMALL =
            PipelineConfig.forCores(1).withRingSize(64).withDuplicates(64, 64);

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final FakeWallet wallet = new FakeWallet();
    private final List<Throwable> pipelineErrors = new CopyOnWriteArrayList<>();
    private FaultyJournal journal = new FaultyJournal();
    private SharePipeline pipeline;
    private MergedGate gate;
    private PayoutRun run;

    /** Alice finds a block of the merged coin, at her own fee of 10 %. */
    @BeforeEach
    void findBlock() {
        wallet.fund(1_000_000);
        wallet.now = clock::epochMillis;
        start();
        gate.write(new ConfigRecord().encodeKeeping(bytes(), now(), "prop", "", 200, 0, ""));
        put(alice().withFee(1_000).withPayout(BTC, to(1)).withPayout(NMC, split(2, 9_000, 3)));
        pipeline.write(WorkerRecord.of(now(), 1, "alice.rig", "alice", true));
        Hash256 hash = Sha256d.of(new byte[] {1});
        pipeline.write(new JobRecord().encode(bytes(), now(), new PlainJob(1, hash, PayoutRig.BITS, 1), 1, 1, 0));
        ShareTarget target = ShareTarget.of(Difficulty.ONE, 1);
        pipeline.write(new ShareRecord().encode(bytes(), now(), 1, 1, 0, hash.toBytes(), target, PayoutRig.BITS));
        gate.write(new BlockRecord().encode(bytes(), now(), BlockRecord.Status.MATURE, 1, hash, 1, 1, 0, REWARD, 0));
    }

    @AfterEach
    void aReplayGivesTheSameLedger() {
        byte[] state = gate.ask(Accounting::state);
        pipeline.close();
        try (MergedBooks replayed = new MergedBooks(journal, MERGED.name(), NMC)) {
            replayed.replay(journal);
            assertThat(replayed.books().state()).isEqualTo(state);
        }
        assertThat(pipelineErrors).isEmpty();
    }

    @Test
    void aChangeForAnotherCoinDelaysNothing() {
        put(alice().withPayout(BTC, to(4)));
        pay();

        assertReceived(0, 81_000, 9_000, 0);
    }

    @Test
    void nothingMovesDuringAHoldOrTheCoinsAddressDelay() {
        put(alice().withHeld(true));
        pay();
        put(alice().withHeld(false).withPayout(NMC, to(4)));
        pay();
        assertThat(payable()).isEqualTo(90_000);

        clock.advance(DELAY);
        pay();
        assertReceived(0, 0, 0, 90_000);
    }

    @Test
    void theAddressesOfAnotherCoinAreNeverPaid() {
        put(alice().withPayout(NMC, Payout.NONE));
        clock.advance(DELAY);
        pay();

        assertThat(payable()).isEqualTo(90_000);
        assertReceived(0, 0, 0);
    }

    @Test
    void aPaymentThatTheBackupLacksIsChargedToTheName() {
        long backup = journal.durableSequence();
        put(alice().withPayout(NMC, to(4)));
        clock.advance(DELAY);
        pay();
        restore(backup);

        assertThat(dueRound()).isEqualTo(State.HELD);
        assertThatThrownBy(() -> book(List.of())).hasMessageContaining("--charge");
        book(List.of(new Charge(address(4), "alice")));
        apply(new ResumeTransfersAction());
        pay();

        assertThat(payable()).isZero();
        assertReceived(0, 0, 0, 90_000);
    }

    @Test
    void aRestoreSuspendsTransfersUntilThePrimaryLedgerResumesThem() {
        restore(journal.durableSequence());
        pay();
        assertReceived(0, 0, 0);

        apply(new ResumeTransfersAction());
        pay();
        assertReceived(0, 81_000, 9_000);
    }

    @Test
    void paymentThatIsCutFromTheContinuousBackupSuspendsTheTransfersOfEveryCoin() {
        pipeline.write(new ConfigRecord().encodeKeeping(bytes(), now(), "prop", "", 200, 0, ""));
        long backup = journal.durableSequence();
        put(alice().withPayout(NMC, to(4)));
        clock.advance(DELAY);
        pay();

        cutJournal(backup);
        journal.append(FundsRecord.runCut(now()));
        journal.flush();
        start();
        assertThat(dueRound()).isEqualTo(State.HELD);
        book(List.of(new Charge(address(4), "alice")));

        assertThat(gate.ask(SuspendedTransfers::isSuspended)).isTrue();
        assertThat(pipeline.ask(SuspendedTransfers::isSuspended)).isTrue();
    }

    @Test
    void coinThatIsAddedAfterCutLogIsNoOldCopy() {
        pipeline.write(FundsRecord.runCut(now()));
        gate.write(PaymentNoteRecord.logCut(now()));
        apply(new ResumeTransfersAction());

        try (MergedBooks added = new MergedBooks(journal, "dogecoin-regtest", "DOGE")) {
            added.replay(journal);

            assertThat(SuspendedTransfers.isSuspended(added.books())).isFalse();
            assertThat(added.books().restore().isUnreconciled()).isFalse();
            assertThat(added.books().registry().backupStatus().uncheckedRuns()).isEmpty();
        }
    }

    private void start() {
        Accounting primary = new Accounting(journal);
        MergedBooks merged = new MergedBooks(journal, MERGED.name(), NMC);
        try (JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                primary.apply(cursor.record());
                merged.apply(cursor.record());
            }
        }
        pipeline = new SharePipeline(
                SMALL,
                Objects.requireNonNull(ProofOfWorks.byName("sha256d")),
                journal,
                primary,
                new DuplicateFilter(SMALL.duplicateCapacity(), SMALL.maxSharesPerBlock()),
                clock,
                new InMemoryMetrics(),
                (where, error, isFatal) -> pipelineErrors.add(error));
        pipeline.merged().add(merged);
        pipeline.start();
        gate = new MergedGate(pipeline, merged);
        pipeline.write(new BootRecord()
                .encode(bytes(), now(), now(), Hash256.ZERO, "test")
                .withNewestRules());
        run = newRun();
    }

    private PayoutRun newRun() {
        return new PayoutRun(gate, wallet, PayoutRig.POLICY, MERGED, clock, (where, error, isFatal) -> {});
    }

    private void restore(long backup) {
        cutJournal(backup);
        journal.restoredSequence = backup;
        start();
        gate.write(PaymentNoteRecord.restored(now()));
    }

    private void cutJournal(long backup) {
        pipeline.close();
        clock.advance(Duration.ofMinutes(1));
        FaultyJournal copy = new FaultyJournal();
        try (JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next() && cursor.record().sequence() <= backup) {
                copy.append(cursor.record());
            }
        }
        copy.flush();
        journal = copy;
    }

    private long now() {
        return clock.epochMillis();
    }

    private Account alice() {
        RegisteredAccount stored = pipeline.ask(Accounting::customers).find("alice");
        return stored == null ? Account.named("alice") : stored.settings();
    }

    private void put(Account account) {
        apply(new PutAccountsAction(List.of(account), false));
    }

    private void apply(OperatorAction<?> action) {
        AccountScope scope = new AccountScope(
                List.of(
                        new AccountScope.Coin(PRIMARY, pipeline, true, Set.of()),
                        new AccountScope.Coin(MERGED, gate, true, Set.of())),
                DELAY);
        new OperatorLedger(
                        new CoinLedger(PRIMARY, pipeline, new OfflineReplay(journal, null), clock, null, () -> scope))
                .apply(action);
    }

    private void book(List<Charge> charges) {
        try (PayoutRun command = newRun()) {
            command.start();
            assertThat(command.bookSends(List.of(), charges).join().state()).isEqualTo(State.IDLE);
        }
        run = newRun();
    }

    private State dueRound() {
        clock.advance(Duration.ofHours(1));
        run.round();
        return run.status().state();
    }

    private void pay() {
        assertThat(dueRound()).as(run.status().reason()).isEqualTo(State.IDLE);
        wallet.mine(3);
        run.round();
    }

    private long payable() {
        return gate.ask(books -> books.ledger().balance(books.accounts().find("alice"), Bucket.PAYABLE));
    }

    /** Asserts what miners 1, 2 and so on have received. */
    private void assertReceived(long... amounts) {
        assertThat(IntStream.rangeClosed(1, amounts.length)
                        .mapToLong(miner ->
                                wallet.received(PayoutRig.output(miner, 1).script()))
                        .toArray())
                .isEqualTo(amounts);
    }
}

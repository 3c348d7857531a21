package io.otedama.pool.backup;

import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.otedama.OfflineLedger.Balance;
import io.otedama.ShareFeed;
import io.otedama.Trouble;
import io.otedama.chain.Address;
import io.otedama.chain.Hex;
import io.otedama.error.ConfigurationException;
import io.otedama.error.GuardStoreException;
import io.otedama.error.JournalException;
import io.otedama.error.LedgerStoreException;
import io.otedama.error.SessionStoreException;
import io.otedama.health.HealthCode;
import io.otedama.internal.Directories;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.embed.OtedamaBuilder;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.spi.GuardStore;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.RecordView;
import io.otedama.spi.SessionStore;
import io.otedama.spi.ShareJournal;
import io.otedama.storage.guard.FileGuardStore;
import io.otedama.storage.journal.Durability;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.Retention;
import io.otedama.storage.session.FileSessionStore;
import io.otedama.storage.snapshot.FileLedgerStore;
import io.otedama.test.TestPool;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.Issues;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A complete pool on its application's journal, stores and backup target. */
@Tag(Tags.SLOW)
class CustomStorageTest {
    private static final String PAYOUT = "pplns:fee=1%,underfull=scale";

    @TempDir
    Path directory;

    private final TestPool pool = new TestPool();
    private final String alice = pool.address("alice");
    private ObservedTarget target;

    @BeforeEach
    void createTarget() throws IOException {
        target = new ObservedTarget(Files.createDirectory(directory.resolve("backup")));
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    private FileJournal journal(String name) {
        return FileJournal.open(directory.resolve(name + "-journal"), JournalConfig.defaults());
    }

    private OtedamaBuilder original() {
        return pool.use(Otedama.builder()).size("small").data(directory.resolve("original"));
    }

    /** A restored copy waits for its original's upload interval before it starts; see {@link WriterWatch}. */
    private OtedamaBuilder backedUpOriginal() {
        return original().backup(target).backup(b -> b.interval(Duration.ofSeconds(1)));
    }

    private OtedamaBuilder builder(String data) {
        return withoutData().payout(PAYOUT).data(directory.resolve(data));
    }

    private OtedamaBuilder withoutData() {
        return Otedama.builder()
                .node(pool.daemon().url())
                .address(pool.address("pool"))
                .size("small")
                .listen("127.0.0.1:0")
                .noDashboard();
    }

    private void mine() {
        pool.payout(PAYOUT).mineBlock(pool.miner(alice, "x"));
        pool.matureBlocks();
    }

    private Balance payAndStop() {
        assertThat(pool.pay()).containsOnlyKeys(alice);
        try (Otedama running = pool.instance(Otedama.class)) {
            return running.balance(alice).orElseThrow();
        }
    }

    private void assertRestores(OtedamaBuilder builder, Balance expected) {
        builder.backup(target).restore();
        try (Otedama restored = builder.start()) {
            // The last upload of a pool that stops may be cut short, but never that of a payment.
            Balance balance = restored.balance(alice).orElseThrow();
            assertThat(balance.paid() + balance.paying()).isEqualTo(expected.paid());
            assertThat(balance.payable()).isZero();
        }
    }

    private static void assertRejected(ThrowingCallable call, String key, String cause) {
        assertThat(catchThrowableOfType(ConfigurationException.class, call).problems())
                .anySatisfy(problem -> {
                    assertThat(problem.key()).isEqualTo(key);
                    assertThat(problem.problem()).contains(cause);
                });
    }

    private CommandRun command(String group, String name) {
        return CommandRun.of(
                group, name, "--data", directory.resolve("original").toString());
    }

    private boolean isPaymentInMempool() {
        String script = Hex.encode(Address.parse(alice, pool.chain().network()).script());
        return pool.chain().template().transactions().stream()
                .anyMatch(transaction -> Hex.encode(transaction.data()).contains(script));
    }

    private void unplugTarget() {
        target.before = request -> {
            throw new IOException("unplugged");
        };
    }

    @Test
    void paymentWaitsForTheTargetAndSurvivesALostDisk() {
        original().journal(journal("original")).backup(target).errorHandler((where, error, fatal) -> {});
        mine();
        long owed = pool.balance(alice).payable();
        unplugTarget();
        assertThatThrownBy(pool::pay).hasStackTraceContaining("unplugged");
        assertThat(pool.balance(alice).paid()).isZero();
        assertThat(isPaymentInMempool()).isFalse();

        target.before = request -> {};
        await().until(() -> {
            pool.instance(Otedama.class).payouts().runNow().join();
            return isPaymentInMempool();
        });
        unplugTarget(); // A pool that loses its disk makes no last upload.
        pool.instance(Otedama.class).close();
        target.before = request -> {};

        assertRestores(builder("new").journal(journal("new")), new Balance(alice, true, 0, 0, 0, owed));
    }

    @Test
    void backupMovesALedgerBetweenBothKindsOfJournal() throws IOException {
        backedUpOriginal();
        mine();
        Balance paid = payAndStop();
        try (FileJournal other = journal("other")) {
            assertRejected(builder("original").journal(other)::build, "journal", "this pool's ledger is in");
        }

        assertRestores(builder("custom").journal(journal("custom")), paid);
        uploadNewBase("custom");
        assertRestores(builder("built-in"), paid);
    }

    private void uploadNewBase(String name) throws IOException {
        for (String base : target.list(Base.FOLDER, Integer.MAX_VALUE)) {
            target.delete(base);
        }
        try (Otedama running = builder(name)
                .journal(journal(name))
                .backup(target)
                .backup(b -> b.interval(Duration.ofSeconds(1)))
                .start()) {
            await().until(() -> !target.list(Base.FOLDER, 1).isEmpty());
            assertThat(running.health().live()).isTrue();
        }
    }

    @Test
    void mirrorThatIsDamagedOrForeignIsRebuilt() throws IOException {
        backedUpOriginal().journal(journal("original"));
        mine();
        Balance paid = payAndStop();
        Path mirror = directory.resolve("original/custom-journal/copy");
        for (Path segment : Directories.list(mirror, "*.seg")) {
            Files.writeString(segment, "damaged".repeat(100));
        }
        uploadNewBase("original");

        builder("foreign").start().close();
        Directories.delete(mirror);
        Files.move(directory.resolve("foreign/journal"), mirror);
        uploadNewBase("original");

        assertRestores(builder("new").journal(journal("new")), paid);
    }

    @Test
    void directoryAcceptsOnlyItsOwnJournal() {
        original().journal(journal("original"));
        mine();
        try (FileJournal second = journal("second")) {
            assertThatThrownBy(builder("original").journal(second)::build)
                    .isInstanceOf(JournalException.class)
                    .hasMessageContaining("in use");
        }
        Balance paid = payAndStop();
        builder("foreign").journal(journal("foreign")).start().close();

        assertRejected(builder("original")::build, "data", "own journal");
        for (String name : List.of("empty", "foreign")) {
            try (FileJournal wrong = journal(name)) {
                assertRejected(builder("original").journal(wrong)::build, "journal", "lacks record");
            }
        }
        assertThat(command("ledger", "verify").err()).contains("keeps the journal itself");
        try (Otedama again = builder("original").journal(journal("original")).start()) {
            assertThat(again.balance(alice)).contains(paid);
            assertThat(again.balance(pool.address("nobody"))).isEmpty();
        }
    }

    @Test
    void restoreDestroysNothingAndAcceptsAnIntactJournal() {
        assertRejected(builder("new")::restore, "backup", "missing");
        assertRejected(builder("new").backup(target)::restore, "backup.to", "no backup");
        backedUpOriginal().journal(journal("original"));
        mine();
        Balance paid = payAndStop();
        builder("foreign").journal(journal("foreign")).start().close();

        try (FileJournal foreign = journal("foreign");
                LedgerStore snapshots = FileLedgerStore.open(directory.resolve("original/snapshots"))) {
            long end = foreign.durableSequence();
            assertRejected(builder("original").journal(foreign).backup(target)::restore, "data", "not empty");
            assertRejected(builder("new").journal(foreign).backup(target)::restore, "journal", "other records");
            assertRejected(builder("new").ledgerStore(snapshots).backup(target)::restore, "ledgerStore", "snapshots");
            assertThat(foreign.durableSequence()).isEqualTo(end);
        }
        assertRestores(builder("new").journal(journal("original")), paid);
    }

    @Test
    void emptyJournalStartsOnlyOnceItsTargetCanBeRead() {
        unplugTarget();
        OtedamaBuilder builder = builder("new").journal(journal("new")).backup(target);
        assertThatThrownBy(() -> builder.start().close()).hasMessageContainingAll("has no ledger", "unplugged");

        target.before = request -> {
            if (request.startsWith("put ")) {
                throw new IOException("no space left");
            }
        };
        builder("new").journal(journal("new")).backup(target).start().close();
    }

    @Test
    void restoreFollowsARejectedStartAndResumesAfterAFailure() {
        backedUpOriginal().journal(journal("original"));
        mine();
        Balance paid = payAndStop();
        assertRejected(builder("new").journal(journal("new")).backup(target)::start, "data", "out of date");

        try (ShareJournal failing = new FailingJournal(journal("new"))) {
            OtedamaBuilder builder = builder("new").journal(failing).backup(target);
            assertThatThrownBy(builder::restore).hasMessageContaining("disk full");
            assertRejected(builder::build, "data", "unfinished restore");
        }
        assertRestores(builder("new").journal(journal("new")), paid);
    }

    @Test
    void restoreCanBeRepeatedOnAJournalThatFailedWithinABatch() {
        backedUpOriginal();
        mine();
        Balance paid = payAndStop();
        FaultyJournal journal = new FaultyJournal();
        journal.failAppend = n -> n == 3;
        OtedamaBuilder builder = builder("new").journal(journal).backup(target);

        assertThatThrownBy(builder::restore).hasMessageContaining("append 3");
        assertRestores(builder, paid);
    }

    @Test
    void olderJournalIsRejectedAfterACrashAndRunsAsADeclaredOldCopy() throws IOException {
        FaultyJournal journal = new FaultyJournal();
        original().journal(journal);
        pool.payout(PAYOUT).mineBlock(pool.miner(alice, "x"));
        FaultyJournal dump = journal.durableCopy();
        pool.matureBlocks();

        Path position = Path.of("custom-journal/POSITION");
        Path live = directory.resolve("original").resolve(position);
        await().until(() -> Long.parseLong(Files.readAllLines(live).get(0)) > dump.durableSequence());
        Files.createDirectories(directory.resolve("crashed/custom-journal"));
        Files.write(directory.resolve("crashed").resolve(position), Files.readAllBytes(live));
        assertThatThrownBy(builder("crashed").journal(dump)::build)
                .hasMessageContainingAll("lacks record", "restoredSequence()");

        dump.restoredSequence = dump.durableSequence();
        try (Otedama old = builder("new").journal(dump).start()) {
            assertThat(old.health().troubles()).extracting(Trouble::code).contains("RESTORE_OPEN");
        }
    }

    @Test
    void emptyDirectoryBesideAnIntactJournalCannotReplaceTheBackedUpKeys() {
        FaultyJournal journal = new FaultyJournal();
        backedUpOriginal().journal(journal).sv2("127.0.0.1:0");
        mine();
        var key = pool.instance(Otedama.class).sv2PublicKey();
        payAndStop();
        Supplier<OtedamaBuilder> newHost = () -> builder("new")
                .journal(journal)
                .backup(target)
                .sv2("127.0.0.1:0")
                .dashboard(0);

        assertThatThrownBy(() -> newHost.get().start().close()).hasMessageContaining("Call restore()");
        newHost.get().restore();
        try (Otedama restored = newHost.get().start()) {
            assertThat(restored.sv2PublicKey()).isEqualTo(key);
        }
    }

    @Test
    void blockThatOnlyTheLostDirectoryHadIsCreditedThoughTheJournalIsAheadOfTheBackup() {
        FaultyJournal journal = new FaultyJournal();
        original().address(pool.address("pool")).payout(PAYOUT).journal(journal).backup(target);
        var miner = pool.miner(alice, "x");
        await().until(() -> !target.list(Base.FOLDER, 1).isEmpty());
        unplugTarget();
        miner.mineShares(2);
        FaultyJournal beforeBlock = journal.durableCopy();
        pool.mineBlock(miner);
        long earned = pool.balance(alice).immature();
        pool.instance(Otedama.class).close();
        target.before = request -> {};

        OtedamaBuilder builder = builder("new").journal(beforeBlock).backup(target);
        builder.restore();
        try (Otedama restored = builder.start()) {
            assertThat(earned).isPositive();
            await().until(() -> restored.balance(alice).orElseThrow().immature() == earned);
        }
    }

    @Test
    void onlySnapshotsOfThisJournalAreUsed() {
        Path snapshots = directory.resolve("snapshots");
        original().ledgerStore(FileLedgerStore.open(snapshots));
        pool.payout(PAYOUT).mineBlock(pool.miner(alice, "x"));
        pool.instance(Otedama.class).close();
        long sequence;
        try (FileJournal own = FileJournal.open(directory.resolve("original/journal"), JournalConfig.defaults());
                LedgerStore store = new CustomSnapshots(FileLedgerStore.open(snapshots), own)) {
            sequence = store.sequences().get(0);
            assertThat(store.load(sequence).isIntact()).isTrue();
        }

        FaultyJournal other = new FaultyJournal();
        FaultyJournal crashed;
        try (Otedama running = builder("other").journal(other).start()) {
            while (other.durableSequence() < sequence) {
                long before = other.durableSequence();
                pool.chain().mineBlock();
                await().until(() -> other.durableSequence() > before);
            }
            assertThat(running.balance(alice)).isEmpty();
            crashed = other.durableCopy();
        }
        try (Otedama mixed = builder("mixed")
                .journal(crashed)
                .ledgerStore(FileLedgerStore.open(snapshots))
                .start()) {
            assertThat(mixed.balance(alice)).isEmpty();
        }
    }

    @Test
    void failingJournalIsReportedEvenIfItsOwnHealthCheckPasses() {
        FaultyJournal journal = new FaultyJournal();
        journal.reportsFailures = false;
        try (Otedama running = builder("new")
                .journal(journal)
                .errorHandler((where, error, fatal) -> {})
                .start()) {
            journal.failFlush = n -> true;
            pool.chain().mineBlock();
            await().until(() -> !running.health().ready() && running.health().isJournalDown());
            assertThat(running.health().troubles()).extracting(Trouble::code).contains("JOURNAL_UNWRITABLE");

            journal.failFlush = n -> false;
            pool.chain().mineBlock();
            await().until(() -> running.health().ready());
        }
    }

    /** Keeps the first three records. */
    private static final class FailingJournal extends ForwardingJournal {
        FailingJournal(ShareJournal journal) {
            super(journal);
        }

        @Override
        public long append(RecordView record) {
            journal.flush();
            if (journal.durableSequence() == 3) {
                throw new JournalException("disk full");
            }
            return journal.append(record);
        }

        @Override
        public void retain(long sequence) {}

        @Override
        public void close() {
            journal.close();
        }
    }

    @Test
    void storesReplaceTheFilesAndAreClosed() throws IOException {
        LedgerStore snapshots = FileLedgerStore.open(directory.resolve("snapshots"));
        SessionStore sessions = FileSessionStore.open(directory.resolve("sessions"));
        GuardStore bans = FileGuardStore.open(directory.resolve("bans"));
        original().ledgerStore(snapshots).sessionStore(sessions).guardStore(bans);
        mine();
        try (ShareFeed feed = pool.instance(Otedama.class).shareFeed(ShareFeed.Position.behind(0))) {
            assertThat(feed.poll()).isPresent();
        }
        payAndStop();

        assertThatThrownBy(snapshots::sequences).isInstanceOf(LedgerStoreException.class);
        assertThatThrownBy(sessions::size).isInstanceOf(SessionStoreException.class);
        assertThatThrownBy(bans::load).isInstanceOf(GuardStoreException.class);
        assertThat(directory.resolve("snapshots")).isNotEmptyDirectory();
        assertThat(Directories.list(directory.resolve("original"), "{snapshots,sessions.dat,guard}"))
                .isEmpty();
        assertThat(command("ledger", "verify").exitCode()).isZero();
        assertThat(command("guard", "list").err()).contains("keeps the bans itself");
        builder("original").build().close();
        assertThat(command("guard", "list").exitCode()).isZero();
    }

    @Test
    void failedBuildLeavesTheJournalOpen() {
        OtedamaBuilder builder = builder("new").journal(journal("new")).backup(target);
        assertThatThrownBy(builder.engine(engine -> engine.maxWorkers(0))::build)
                .isInstanceOf(ConfigurationException.class);
        assertThat(FileJournal.isInUse(directory.resolve("new-journal"))).isTrue();

        try (Otedama built = builder.engine(engine -> engine.maxWorkers(16)).build()) {
            assertThatThrownBy(() -> built.balance(alice)).isInstanceOf(IllegalStateException.class);
        }
        assertThat(FileJournal.isInUse(directory.resolve("new-journal"))).isFalse();
    }

    @Test
    void choicesThatCannotWorkTogetherAreRejected() {
        JournalConfig pruning = JournalConfig.defaults().withRetention(Retention.segments(1));
        try (FileJournal journal = FileJournal.open(directory.resolve("pruning"), pruning);
                LedgerStore snapshots = FileLedgerStore.open(directory.resolve("snapshots"))) {
            assertRejected(withoutData().journal(journal)::build, "journal", "data directory");
            assertRejected(withoutData().ledgerStore(snapshots)::build, "ledgerStore", "data directory");
            assertRejected(withoutData().backup(target)::build, "backup.to", "journal on disk");
            assertRejected(builder("a").journal(journal).backup(target)::build, "backup", "deletes old records");
            assertRejected(builder("a").journal(journal).journal(j -> j.days(9))::build, "journal", "built-in");
            assertRejected(
                    builder("a").journal(journal).durability(Durability.OPERATING_SYSTEM)::build,
                    "durability",
                    "built-in");
            assertRejected(
                    builder("a").ledgerStore(snapshots).journal(j -> j.days(9))::build, "ledgerStore", "journal.days");
            assertRejected(builder("a").backup(target).backup(b -> b.region("eu"))::build, "backup.region", "s3://");
            assertRejected(builder("a").journal(journal).replica("a", cluster -> {})::build, "replica", "object");
            assertRejected(builder("a").journal(journal).region(r -> r.name("eu"))::build, "journal", "regional");
            assertRejected(builder("a").backup(target).region(r -> r.name("eu"))::build, "backup", "regional");
        }
        assertThat(directory.resolve("a")).doesNotExist();
    }

    @Test
    void journalInMemoryDegradesHealth() {
        Issues.Raised inMemory;
        try (Otedama running = builder("new").journal(new InMemoryJournal()).start()) {
            inMemory = raised(HealthCode.LEDGER_NOT_PERSISTENT, running::health);
        }
        try (Otedama running = builder("other").start()) {
            inMemory.assertEndedIn(running::health);
        }
    }
}

package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.chain.Work;
import io.otedama.error.StoreException;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.EntryEvent;
import io.otedama.spi.EntryKind;
import io.otedama.spi.Owner;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.QueryStore;
import io.otedama.spi.Statement;
import io.otedama.spi.StatementLine.Part;
import io.otedama.spi.StoreBatch;
import io.otedama.spi.StorePosition;
import io.otedama.spi.StoredAccount;
import io.otedama.spi.StoredBlock;
import io.otedama.spi.StoredBlockCredit;
import io.otedama.spi.StoredCredits;
import io.otedama.spi.StoredCredits.Credit;
import io.otedama.spi.StoredEntry;
import io.otedama.spi.StoredPayment;
import io.otedama.spi.StoredPayment.Output;
import io.otedama.spi.StoredPaymentTotal;
import io.otedama.spi.StoredRound;
import io.otedama.spi.StoredTransfer;
import io.otedama.spi.StoredWork;
import io.otedama.spi.StoredWorker;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Contract tests for every {@link QueryStore} and the {@link PoolQuery} that reads it. */
public abstract class QueryStoreContract {
    private static final StoredAccount ALICE = new StoredAccount("alice", true, 1, 2, 3, 4);
    private static final StoredAccount FEE = new StoredAccount("pool:fee", false, -1, -2, -3, -4);
    private static final StoredWorker RIG = new StoredWorker(7, "alice.rig", "alice");
    private static final StoredCredits CREDITS =
            new StoredCredits(hash(1), List.of(new Credit("alice", 40, 5), new Credit("pool:fee", 5, 0)));
    private static final StoredPayment PAYMENT = new StoredPayment(
            3, 1_000, StoredPayment.Status.INTENDED, hash(9), 12, List.of(new Output("alice", 100, 88)));
    private static final StoredRound ROUND =
            new StoredRound(hash(1), 1, 5, 900, 5_005, 7, new Work(1, -1), new Work(0, 1_000));
    private static final StoredRound OPEN_ROUND =
            new StoredRound(null, 6, 5, 5_005, 5_005, 0, Work.ZERO, new Work(0, 1_000));
    private static final StoredWork WORK = new StoredWork("alice", 600_000, new Work(1, -1), 2);

    /** The store under test, which is opened before each test and closed after it. */
    protected QueryStore store;

    /** Creates the test; JUnit does so for each test method. */
    protected QueryStoreContract() {}

    /** Opens a new, empty store. */
    protected abstract QueryStore open() throws Exception;

    /** Closes the store and opens it again. */
    protected abstract QueryStore reopen() throws Exception;

    /** Returns a query over the current contents of {@link #store}. */
    protected abstract PoolQuery query();

    @BeforeEach
    void openStore() throws Exception {
        store = open();
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    private static Hash256 hash(int seed) {
        byte[] bytes = new byte[Hash256.BYTES];
        bytes[0] = (byte) seed;
        return Hash256.ofInternal(bytes);
    }

    private static StorePosition position(long sequence) {
        return sequence == 0 ? StorePosition.NONE : new StorePosition(sequence, hash((int) sequence));
    }

    private static StoredBlock block(long sequence, int seed, BlockRecord.Status status) {
        return new StoredBlock(sequence, hash(seed), 100 + seed, status, 50, "alice", 5_000 + sequence);
    }

    private static StoreBatch fullBatch(long after, long position) {
        return new StoreBatch(
                position(after),
                position(position),
                List.of(ALICE, FEE),
                List.of(RIG),
                List.of(block(5, 1, BlockRecord.Status.IN_CHAIN)),
                List.of(CREDITS),
                List.of(PAYMENT),
                List.of(ROUND, OPEN_ROUND),
                List.of(WORK));
    }

    private static StoreBatch blocks(long after, long position, List<StoredBlock> blocks) {
        return new StoreBatch(
                position(after),
                position(position),
                List.of(),
                List.of(),
                blocks,
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    private void assertContainsFullBatch() {
        assertThat(query().account("alice")).contains(ALICE);
        assertThat(query().account("pool:fee")).contains(FEE);
        assertThat(query().workers("alice", -1, 10)).containsExactly(RIG);
        assertThat(query().blocks(PoolQuery.NEWEST, 10)).containsExactly(block(5, 1, BlockRecord.Status.IN_CHAIN));
        assertThat(query().block(hash(1))).contains(block(5, 1, BlockRecord.Status.IN_CHAIN));
        assertThat(query().block(hash(2))).isEmpty();
        assertThat(query().accounts("", 10)).containsExactly(ALICE, FEE);
        assertThat(query().rounds(PoolQuery.NEWEST, 10)).containsExactly(OPEN_ROUND, ROUND);
        assertThat(query().credits(hash(1))).isEqualTo(CREDITS);
        assertThat(query().payments("alice", PoolQuery.NEWEST, 10)).containsExactly(PAYMENT);
        assertThat(query().work("alice", 0, 900_000)).containsExactly(WORK);
        assertThat(query().credits("alice", PoolQuery.NEWEST, 10))
                .containsExactly(new StoredBlockCredit(block(5, 1, BlockRecord.Status.IN_CHAIN), 40, 5));
        assertThat(query().payments(PoolQuery.NEWEST, 10)).containsExactly(PAYMENT);
        assertThat(query().work(0, 900_000)).containsExactly(new StoredWork("", 600_000, new Work(1, -1), 2));
    }

    private void assertStoreIsEmpty() {
        assertThat(store.position()).isEqualTo(StorePosition.NONE);
        assertThat(query().account("alice")).isEmpty();
        assertThat(query().workers("alice", -1, 10)).isEmpty();
        assertThat(query().blocks(PoolQuery.NEWEST, 10)).isEmpty();
        assertThat(query().accounts("", 10)).isEmpty();
        assertThat(query().rounds(PoolQuery.NEWEST, 10)).isEmpty();
        assertThat(query().credits(hash(1)).credits()).isEmpty();
        assertThat(query().payments("alice", PoolQuery.NEWEST, 10)).isEmpty();
        assertThat(query().work("alice", 0, 900_000)).isEmpty();
    }

    @Test
    void aNewStoreIsEmpty() {
        assertStoreIsEmpty();
    }

    @Test
    void rowsAndPositionAreStoredTogetherAndSurviveReopen() throws Exception {
        store.apply(fullBatch(0, 6));
        assertContainsFullBatch();
        store = reopen();
        assertThat(store.position()).isEqualTo(position(6));
        assertThat(query().position()).isEqualTo(position(6));
        assertContainsFullBatch();
    }

    @Test
    void storeQueryReturnsSameData() {
        store.apply(fullBatch(0, 6));
        assertThat(store.query().account("alice")).contains(ALICE);
        assertThat(store.query().position()).isEqualTo(position(6));
    }

    @Test
    void failedBatchIsRolledBack() {
        StoredPayment toUnknownAccount = new StoredPayment(
                4, 0, StoredPayment.Status.INTENDED, hash(8), 0, List.of(new Output("never introduced", 1, 1)));
        StoreBatch good = fullBatch(0, 6);
        StoreBatch bad = new StoreBatch(
                good.after(),
                good.position(),
                good.accounts(),
                good.workers(),
                good.blocks(),
                good.credits(),
                List.of(PAYMENT, toUnknownAccount),
                good.rounds(),
                good.work());
        assertThatThrownBy(() -> store.apply(bad)).isInstanceOf(StoreException.class);
        assertStoreIsEmpty();
        store.apply(good);
        assertContainsFullBatch();
    }

    @Test
    void rejectsOutOfSequenceBatch() {
        store.apply(fullBatch(0, 6));
        for (StoreBatch outOfSequence : List.of(fullBatch(0, 6), fullBatch(5, 7), fullBatch(7, 8))) {
            assertThatThrownBy(() -> store.apply(outOfSequence)).isInstanceOf(StoreException.class);
        }
        assertThat(store.position()).isEqualTo(position(6));
        assertContainsFullBatch();
    }

    @Test
    void workIsSummedWithFull128BitPrecision() {
        store.apply(fullBatch(0, 6));
        store.apply(new StoreBatch(
                position(6),
                position(7),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(new StoredWork("alice", 600_000, new Work(0, 1), 1), WORK)));
        assertThat(query().work("alice", 0, 900_000))
                .containsExactly(new StoredWork("alice", 600_000, new Work(3, -1), 5));
    }

    @Test
    void oldWorkIsAggregatedHourlyAndLaterRemoved() {
        long day = 24 * StoredWork.HOUR_MILLIS;
        store.apply(fullBatch(0, 6));
        store.apply(work(6, 7, 0, 300_000, 900_000, 24 * day, 31 * day));
        assertThat(query().work("alice", 0, day))
                .extracting(StoredWork::bucketMillis)
                .containsExactly(0L, 300_000L, 600_000L, 900_000L);
        store.apply(work(7, 8, 31 * day + StoredWork.HOUR_MILLIS));
        assertThat(query().work("alice", 0, day))
                .containsExactly(new StoredWork("alice", 0, StoredWork.HOUR_MILLIS, new Work(2, 2), 5));
        store.apply(work(8, 9, 600_000));
        assertThat(query().work("alice", 0, day))
                .as("what comes late is in its hour too")
                .containsExactly(new StoredWork("alice", 0, StoredWork.HOUR_MILLIS, new Work(2, 3), 6));
        store.apply(work(9, 10, 390 * day, 400 * day + StoredWork.HOUR_MILLIS, 0));
        assertThat(query().work("alice", 0, day)).isEmpty();
        assertThat(query().work("alice", 31 * day, 32 * day))
                .extracting(StoredWork::lengthMillis)
                .containsExactly(StoredWork.HOUR_MILLIS, StoredWork.HOUR_MILLIS);
    }

    /** A rebuild passes the same rows in fewer batches. */
    @Test
    void futureDatedSharesDoNotExpireHistory() {
        long day = 24 * StoredWork.HOUR_MILLIS;
        long ahead = 3_650 * day;
        store.apply(fullBatch(0, 6));
        store.apply(work(6, 7, ahead));
        store.apply(work(7, 8, 900_000, ahead + 300_000, ahead + 6 * day, 1_200_000));
        store.apply(work(8, 9, 1_500_000));

        assertThat(query().work("alice", 0, day))
                .extracting(StoredWork::bucketMillis)
                .containsExactly(600_000L, 900_000L, 1_200_000L, 1_500_000L);
    }

    /** Returns a batch with one share of one hash in each bucket. */
    private static StoreBatch work(long after, long position, long... buckets) {
        List<StoredWork> rows = LongStream.of(buckets)
                .mapToObj(bucket -> new StoredWork("alice", bucket, new Work(0, 1), 1))
                .toList();
        return new StoreBatch(
                position(after),
                position(position),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                rows);
    }

    @Test
    void laterRowsReplaceEarlierOnes() {
        store.apply(fullBatch(0, 6));
        StoredAccount richer = new StoredAccount("alice", true, 5, 6, 7, 8);
        StoredPayment confirmed = new StoredPayment(
                3, 1_000, StoredPayment.Status.CONFIRMED, hash(10), 15, List.of(new Output("alice", 100, 85)));
        store.apply(new StoreBatch(
                position(6),
                position(7),
                List.of(richer),
                List.of(new StoredWorker(7, "alice.other", "alice")),
                List.of(block(7, 1, BlockRecord.Status.ORPHANED)),
                List.of(new StoredCredits(hash(1), List.of())),
                List.of(confirmed),
                List.of(),
                List.of()));
        assertThat(query().account("alice")).contains(richer);
        assertThat(query().workers("alice", -1, 10)).containsExactly(new StoredWorker(7, "alice.other", "alice"));
        assertThat(query().blocks(PoolQuery.NEWEST, 10)).singleElement().satisfies(block -> {
            assertThat(block.sequence()).as("of the first record about it").isEqualTo(5);
            assertThat(block.status()).isEqualTo(BlockRecord.Status.ORPHANED);
            assertThat(block.statusMillis()).isEqualTo(5_007);
        });
        assertThat(query().credits(hash(1)).credits()).isEmpty();
        assertThat(query().payments("alice", PoolQuery.NEWEST, 10)).containsExactly(confirmed);
    }

    @Test
    void pagesRunFromNewestToOldest() {
        List<StoredBlock> all = LongStream.rangeClosed(1, 25)
                .mapToObj(i -> block(i, (int) i, BlockRecord.Status.FOUND))
                .toList();
        store.apply(blocks(0, 30, all));
        long cursor = PoolQuery.NEWEST;
        for (int page = 0; page < 3; page++) {
            List<StoredBlock> found = query().blocks(cursor, 10);
            assertThat(found).extracting(StoredBlock::sequence).isSortedAccordingTo((a, b) -> Long.compare(b, a));
            assertThat(found).hasSize(page < 2 ? 10 : 5);
            cursor = found.get(found.size() - 1).sequence();
        }
        assertThat(query().blocks(cursor, 10)).isEmpty();
    }

    @Test
    void batchReplacesRoundsFromItsFirstRoundOnward() {
        store.apply(rounds(0, 5, round(1, 9, 1), round(10, 19, 2), round(20, 29, 3), round(30, 35, 0)));
        store.apply(rounds(5, 6, round(10, 29, 3), round(30, 36, 0)));
        assertThat(query().rounds(PoolQuery.NEWEST, 10))
                .containsExactly(round(30, 36, 0), round(10, 29, 3), round(1, 9, 1));
        assertThat(query().rounds(30, 1)).containsExactly(round(10, 29, 3));
        store.apply(rounds(6, 7));
        assertThat(query().rounds(PoolQuery.NEWEST, 10)).hasSize(3);
    }

    private static StoreBatch rounds(long after, long position, StoredRound... rounds) {
        return new StoreBatch(
                position(after),
                position(position),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(rounds),
                List.of());
    }

    /** @param seed the seed of the round's block hash, or 0 for a round that is still open */
    private static StoredRound round(long first, long last, int seed) {
        Hash256 block = seed == 0 ? null : hash(seed);
        return new StoredRound(block, first, last, first * 10, last * 10, 4, new Work(0, 7), new Work(0, 5));
    }

    @Test
    void poolWorkIsSummedWithFull128BitPrecision() {
        store.apply(fullBatch(0, 6));
        StoreBatch feesWork = new StoreBatch(
                position(6),
                position(7),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(
                        new StoredWork("pool:fee", 600_000, new Work(0, -1), 5),
                        new StoredWork("pool:fee", 900_000, new Work(0, 3), 1)));
        store.apply(feesWork);
        assertThat(query().work(600_000, 1_200_000))
                .containsExactly(
                        new StoredWork("", 600_000, new Work(2, -2), 7),
                        new StoredWork("", 900_000, new Work(0, 3), 1));
        assertThat(query().work(0, 600_000)).isEmpty();
    }

    @Test
    void poolPaymentsIncludeAllOutputs() {
        store.apply(fullBatch(0, 6));
        StoredPayment both = new StoredPayment(
                4,
                2_000,
                StoredPayment.Status.BROADCAST,
                hash(8),
                3,
                List.of(new Output("pool:fee", 7, 7), new Output("alice", 9, 9)));
        store.apply(new StoreBatch(
                position(6),
                position(7),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(both),
                List.of(),
                List.of()));
        assertThat(query().payments(PoolQuery.NEWEST, 10)).containsExactly(both, PAYMENT);
        assertThat(query().payments(PoolQuery.NEWEST, 1)).containsExactly(both);
        assertThat(query().paymentTotals(PoolQuery.NEWEST, 10))
                .containsExactly(
                        new StoredPaymentTotal(4, 2_000, StoredPayment.Status.BROADCAST, hash(8), 3, 2, 16),
                        StoredPaymentTotal.of(PAYMENT));
        assertThat(query().paymentTotals(4, 1)).containsExactly(StoredPaymentTotal.of(PAYMENT));
        assertThat(query().payments(4, 10)).containsExactly(PAYMENT);
        assertThat(query().payments(3, 10)).isEmpty();
    }

    @Test
    void accountCreditsAreListedByBlockNewestFirst() {
        store.apply(fullBatch(0, 6));
        store.apply(new StoreBatch(
                position(6),
                position(9),
                List.of(),
                List.of(),
                List.of(block(7, 2, BlockRecord.Status.MATURE), block(8, 3, BlockRecord.Status.FOUND)),
                List.of(new StoredCredits(hash(2), List.of(new Credit("alice", 0, 9)))),
                List.of(),
                List.of(),
                List.of()));
        StoredBlockCredit newer = new StoredBlockCredit(block(7, 2, BlockRecord.Status.MATURE), 0, 9);
        StoredBlockCredit older = new StoredBlockCredit(block(5, 1, BlockRecord.Status.IN_CHAIN), 40, 5);
        assertThat(query().credits("alice", PoolQuery.NEWEST, 10)).containsExactly(newer, older);
        assertThat(query().credits("alice", PoolQuery.NEWEST, 1)).containsExactly(newer);
        assertThat(query().credits("alice", 7, 10)).containsExactly(older);
        assertThat(query().credits("nobody", PoolQuery.NEWEST, 10)).isEmpty();
    }

    @Test
    void accountsAreSortedByName() {
        store.apply(fullBatch(0, 6));
        assertThat(query().accounts("", 1)).containsExactly(ALICE);
        assertThat(query().accounts("alice", 1)).containsExactly(FEE);
        assertThat(query().accounts("pool:fee", 1)).isEmpty();
    }

    @Test
    void namesAreComparedInFullAndCaseSensitively() {
        String longest = "a".repeat(Owner.MAX_ACCOUNT_CHARS - 1);
        List<StoredAccount> all = Stream.of("Alice", longest + "a", longest + "b", "alice")
                .map(name -> new StoredAccount(name, true, name.charAt(0), name.length(), 0, 0))
                .toList();
        store.apply(new StoreBatch(
                position(0), position(1), all, List.of(), List.of(), List.of(), List.of(), List.of(), List.of()));
        assertThat(query().accounts("", 10)).containsExactlyInAnyOrderElementsOf(all);
        assertThat(all)
                .allSatisfy(row -> assertThat(query().account(row.name())).contains(row));
    }

    @Test
    void rejectsLimitsOutOfRange() {
        assertThatThrownBy(() -> query().blocks(PoolQuery.NEWEST, 0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> query().rounds(PoolQuery.NEWEST, 0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> query().accounts("", 0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> query().payments("alice", 1, PoolQuery.MAX_PAGE + 1))
                .isInstanceOf(IllegalArgumentException.class);
        long tooLong = (PoolQuery.MAX_BUCKETS + 1) * StoredWork.BUCKET_MILLIS;
        assertThatThrownBy(() -> query().work("alice", 0, tooLong)).isInstanceOf(IllegalArgumentException.class);
    }

    /** Alice has 70 unpaid, after sending 90 and 10 to two addresses and being settled 30. */
    private static StoreBatch customerBatch() {
        return new StoreBatch(
                position(0),
                position(6),
                List.of(
                        new StoredAccount("alice", true, 0, 70, 0, 30, 100, true),
                        new StoredAccount("first", true, 0, 90, 0, 0),
                        new StoredAccount("second", true, 0, 10, 0, 0)),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(
                        entry(2, EntryKind.BLOCK, Map.of("alice", 200L)),
                        entry(3, EntryKind.SETTLEMENT, Map.of("alice", -30L)),
                        entry(4, EntryKind.TRANSFER, Map.of("alice", -100L)),
                        entry(4, EntryKind.TRANSFER_IN, Map.of("first", 90L, "second", 10L))),
                List.of(
                        new StoredTransfer(4, "alice", "first", 90, 0, 1),
                        new StoredTransfer(4, "alice", "second", 10, 0, 1)),
                Map.of());
    }

    private static StoredEntry entry(long sequence, EntryKind kind, Map<String, Long> amounts) {
        return new StoredEntry(new EntryEvent(sequence * 1_000, sequence, kind, "", 0, ""), amounts);
    }

    private void applyNext(List<StoredPayment> payments, List<StoredTransfer> transfers) {
        long after = store.position().sequence();
        long newestPayment = query().paymentTotals(PoolQuery.NEWEST, 1).stream()
                .mapToLong(StoredPaymentTotal::id)
                .sum();
        store.apply(new StoreBatch(
                position(after),
                position(after + 1),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                payments,
                List.of(),
                List.of(),
                List.of(),
                transfers,
                payments.stream()
                        .filter(payment -> payment.status() == StoredPayment.Status.CANCELLED)
                        .collect(Collectors.toMap(StoredPayment::id, payment -> newestPayment))));
    }

    private void applyPayment(long id, StoredPayment.Status status, int txid, Output... outputs) {
        applyNext(List.of(new StoredPayment(id, 5_000, status, hash(txid), 9, List.of(outputs))), List.of());
    }

    private List<Part> transferParts() {
        return query().statement("alice", 4_000, 4_001)
                .orElseThrow()
                .lines()
                .get(0)
                .parts();
    }

    @Test
    void knowsRegisteredNames() throws Exception {
        store.apply(customerBatch());
        store = reopen();
        assertThat(query().registeredNames(List.of("alice", "first", "unknown")))
                .containsExactly("alice");
        assertThat(query().registeredNames(List.of())).isEmpty();
        assertThat(query().account("alice").orElseThrow().paidOut()).isEqualTo(130);

        store.clear();
        assertThat(query().isRegisteredName("alice")).isFalse();
        store.apply(customerBatch());
        assertThat(query().statement("alice", 0, 9_000).orElseThrow().opening()).isZero();
    }

    @Test
    void transfersAndSettlementsAddUpOnStatements() {
        store.apply(customerBatch());

        Statement name = query().statement("alice", 3_000, 9_000).orElseThrow();
        assertThat(List.of(name.opening(), name.payments(), name.closing())).containsExactly(200L, -130L, 70L);
        assertThat(name.lines())
                .extracting(line -> line.event().kind())
                .containsExactly(EntryKind.SETTLEMENT, EntryKind.TRANSFER);
        Statement address = query().statement("first", 0, 9_000).orElseThrow();
        assertThat(List.of(address.opening(), address.credits())).containsExactly(0L, 90L);
        assertThat(address.toString()).doesNotContain("alice");
    }

    @Test
    void transferFollowsItsPaymentThroughCancellationAndFeeBump() {
        store.apply(customerBatch());
        Output shared = new Output("first", 180, 170);
        Part waiting = new Part("second", 10, 0, 0, 0, "");
        applyPayment(1, StoredPayment.Status.CONFIRMED, 11, new Output("second", 5, 5));
        applyPayment(2, StoredPayment.Status.BROADCAST, 12, shared);
        assertThat(transferParts()).containsExactly(new Part("first", 90, 0, 0, 2, hash(12).toString()), waiting);

        // Payment 3 cannot include the transfer, which is still in payment 2.
        applyPayment(3, StoredPayment.Status.BROADCAST, 19, new Output("first", 1, 1));
        applyPayment(2, StoredPayment.Status.CANCELLED, 12, shared);
        assertThat(transferParts()).containsExactly(new Part("first", 90, 0, 0, 0, ""), waiting);
        assertThat(query().payments("alice", PoolQuery.NEWEST, 10)).isEmpty();

        applyPayment(4, StoredPayment.Status.BROADCAST, 13, shared);
        applyPayment(4, StoredPayment.Status.CONFIRMED, 14, shared);
        applyPayment(5, StoredPayment.Status.BROADCAST, 15, new Output("first", 7, 7), new Output("second", 10, 10));
        assertThat(transferParts()).extracting(Part::txid).containsExactly(hash(14).toString(), hash(15).toString());
        assertThat(query().payments("alice", PoolQuery.NEWEST, 1))
                .flatExtracting(StoredPayment::outputs)
                .containsExactly(new Output("second", 10, 10));
        assertThat(query().payments("alice", 5, 10))
                .flatExtracting(StoredPayment::outputs)
                .containsExactly(new Output("first", 90, 85));
        assertThat(query().payments("first", PoolQuery.NEWEST, 10).toString()).doesNotContain("alice");
    }

    @Test
    void transferCountsAsPaidOnlyOnceItsPaymentIsConfirmed() {
        store.apply(customerBatch());
        Output shared = new Output("first", 180, 170);
        assertThat(payablePayingAndPaid()).containsExactly(170L, 0L, 30L);

        applyPayment(2, StoredPayment.Status.BROADCAST, 12, shared);
        assertThat(payablePayingAndPaid()).containsExactly(80L, 90L, 30L);

        applyPayment(2, StoredPayment.Status.CANCELLED, 12, shared);
        assertThat(payablePayingAndPaid()).containsExactly(170L, 0L, 30L);

        applyPayment(3, StoredPayment.Status.CONFIRMED, 13, shared);
        assertThat(payablePayingAndPaid()).containsExactly(80L, 0L, 120L);
        assertThat(query().accountWithTransfers("first")).isEqualTo(query().account("first"));
    }

    private List<Long> payablePayingAndPaid() {
        StoredAccount account = query().accountWithTransfers("alice").orElseThrow();
        return List.of(account.payable(), account.paying(), account.paidOut());
    }

    @Test
    void returnedTransferIsNotLinkedToALaterPayment() {
        store.apply(customerBatch());
        applyNext(
                List.of(),
                List.of(
                        new StoredTransfer(7, "alice", "first", -90, 0, 1),
                        new StoredTransfer(8, "alice", "second", -4, 0, 1)));
        applyPayment(2, StoredPayment.Status.CONFIRMED, 12, new Output("first", 500, 500), new Output("second", 6, 6));

        assertThat(transferParts())
                .containsExactly(
                        new Part("first", 90, 0, 90, 0, ""), new Part("second", 10, 0, 4, 2, hash(12).toString()));
        assertThat(query().payments("alice", PoolQuery.NEWEST, 10))
                .flatExtracting(StoredPayment::outputs)
                .containsExactly(new Output("second", 6, 6));
    }

    @Test
    void returnedRestOfAPartlyPaidTransferIsNotShownAsPaid() {
        store.apply(customerBatch());
        applyPayment(2, StoredPayment.Status.CONFIRMED, 12, new Output("first", 60, 60));
        applyNext(List.of(), List.of(new StoredTransfer(8, "alice", "first", -30, 0, 2)));

        assertThat(transferParts()).contains(new Part("first", 90, 0, 30, 2, hash(12).toString()));
        assertThat(query().payments("alice", PoolQuery.NEWEST, 10))
                .flatExtracting(StoredPayment::outputs)
                .containsExactly(new Output("first", 60, 60));
    }

    @Test
    void clearingLeavesAnEmptyStore() {
        store.apply(fullBatch(0, 6));
        store.clear();
        assertStoreIsEmpty();
        store.apply(fullBatch(0, 6));
        assertContainsFullBatch();
    }
}

package io.otedama.storage.feed;

import static io.otedama.ledger.LedgerPosition.LATEST;
import static io.otedama.ledger.LedgerPosition.START;
import static io.otedama.storage.feed.StoredPool.PPS;
import static io.otedama.storage.feed.StoredPool.drain;
import static io.otedama.storage.feed.StoredPool.sum;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.LedgerFeed;
import io.otedama.error.FeedPositionException;
import io.otedama.error.FeedPositionException.Reason;
import io.otedama.error.JournalException;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.LedgerEntry;
import io.otedama.ledger.LedgerEntry.Kind;
import io.otedama.ledger.LedgerPosition;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.JoinRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.spi.ShareRecord;
import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the ledger feed on a journal that is written, archived, pruned and restored. */
class LedgerFeedTest {
    private static final long SEED = 65;

    @TempDir
    Path directory;

    private final List<StoredPool> pools = new ArrayList<>();

    private StoredPool pool(String terms, int rounds) {
        StoredPool pool = new StoredPool(directory.resolve("pool" + pools.size()), SEED, terms);
        pools.add(pool);
        pool.run(rounds);
        return pool;
    }

    @AfterEach
    void closePools() {
        pools.forEach(StoredPool::close);
    }

    private static LedgerPosition end(StoredPool pool) {
        try (LedgerFeed feed = pool.feed(START)) {
            drain(feed);
            return feed.position();
        }
    }

    private static void assertRejected(Reason reason, ThrowingCallable call) {
        assertThatThrownBy(call)
                .hasMessageContaining("resume from the position 'latest'")
                .isInstanceOfSatisfying(
                        FeedPositionException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }

    @ParameterizedTest
    @ValueSource(strings = {"solo:fee=100", "prop:fee=100", "pplns:fee=100", "tides", PPS})
    void entriesAddUpToTheLedgerUnderEveryScheme(String terms) {
        StoredPool pool = pool(terms, 0);
        List<LedgerEntry> entries = new ArrayList<>();
        try (LedgerFeed feed = pool.feed(START)) {
            assertThat(feed.poll()).isEmpty();
            assertThat(feed.position()).isEqualTo(START);
            for (int round = 0; round < 5; round++) {
                pool.run(2);
                entries.addAll(drain(feed));
                assertThat(sum(entries)).isEqualTo(pool.balances());
                assertThat(feed.position().sequence()).isEqualTo(pool.journal.durableSequence());
            }
        }
        assertThat(entries).extracting(LedgerEntry::position).doesNotHaveDuplicates();
        assertThat(entries.stream()
                        .collect(Collectors.groupingBy(
                                LedgerEntry::sequence,
                                Collectors.summingLong(e -> e.immature() + e.payable() + e.paying() + e.paid())))
                        .values())
                .containsOnly(0L);
    }

    @Test
    void twoSpellingsAreMergedUnderAKindOfTheirOwn() {
        StoredPool pool = pool(PPS, 1);
        pool.source.journal.append(
                new CorrectionRecord().encode(LittleEndian.bytes(1_024), 1, 5, "chain", "ZOE", "earned"));
        pool.store();
        LedgerPosition before = end(pool);

        pool.source.journal.append(new JoinRecord().encode(LittleEndian.bytes(1_024), 1, "ZOE", "zoe", "spelling"));
        pool.store();

        assertThat(pool.entriesAfter(before))
                .filteredOn(entry -> entry.kind() != Kind.SHARES)
                .extracting(entry -> entry.kind() + " " + entry.account() + " " + entry.payable())
                .containsExactly("ACCOUNT_MERGE ZOE -5", "ACCOUNT_MERGE zoe 5");
    }

    @Test
    @Tag(Tags.SLOW)
    void entriesNameTheirCause() {
        StoredPool pool = pool(PPS, 15);
        pool.source.journal.append(correction().withReference("rebate-7"));
        pool.store();

        List<LedgerEntry> entries = pool.entriesAfter(START);

        assertThat(entries)
                .extracting(LedgerEntry::kind)
                .contains(Kind.FUNDING, Kind.SHARES, Kind.BLOCK, Kind.BLOCK_MATURED, Kind.BLOCK_ORPHANED, Kind.TRANSFER)
                .contains(Kind.SETTLEMENT, Kind.PAYMENT_CREATED, Kind.PAYMENT_CONFIRMED, Kind.PAYMENT_CANCELLED);
        for (LedgerEntry entry : entries) {
            switch (entry.kind()) {
                case TRANSFER ->
                    assertThat(entry.reference().equals(entry.account())).isEqualTo(entry.payable() < 0);
                case SETTLEMENT -> assertThat(entry.paid()).isPositive().isEqualTo(-entry.payable());
                case SHARES -> assertThat(entry.reference() + entry.reason()).isEmpty();
                case BLOCK, PAYMENT_CREATED, PAYMENT_CONFIRMED -> {
                    assertThat(entry.reference()).hasSize(64);
                    assertThat(entry.number()).isPositive();
                }
                default -> {}
            }
        }
        assertThat(entries.get(entries.size() - 1))
                .extracting(
                        LedgerEntry::kind,
                        LedgerEntry::account,
                        LedgerEntry::reference,
                        LedgerEntry::reason,
                        LedgerEntry::payable)
                .containsExactly(Kind.CORRECTION, "miner0", "rebate-7", "a rebate", 5L);
    }

    private static CorrectionRecord correction() {
        return new CorrectionRecord().encode(LittleEndian.bytes(256), 1, 5, "pool:fee", "miner0", "a rebate");
    }

    @Test
    void deliversOnlyDurableRecords() {
        StoredPool pool = pool(PPS, 1);
        try (LedgerFeed feed = pool.feed(end(pool))) {
            pool.journal.append(correction());
            assertThat(feed.poll()).isEmpty();
            pool.journal.flush();
            assertThat(drain(feed)).extracting(LedgerEntry::payable).startsWith(-5L, 5L);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void resumesAfterEveryEntryIncludingThoseOfASnapshotsRecord() {
        StoredPool pool = pool(PPS, 2);
        long snapshot = pool.snapshot();
        pool.run(1);
        List<LedgerEntry> all = pool.entriesAfter(START);
        assertThat(all).filteredOn(entry -> entry.sequence() == snapshot).hasSizeGreaterThan(1);

        for (int i = 0; i < all.size(); i++) {
            assertThat(pool.entriesAfter(all.get(i).position())).isEqualTo(all.subList(i + 1, all.size()));
        }
    }

    @Test
    void positionAtAShareSurvivesArchiving() {
        StoredPool pool = pool(PPS, 1);
        while (lastType(pool) != RecordType.SHARE) {
            pool.source.grow(1);
            pool.store();
        }
        LedgerPosition atShare = end(pool);
        pool.run(3);
        List<LedgerEntry> expected = pool.entriesAfter(atShare);
        byte[] whole = shareHash(pool, atShare.sequence());

        pool.journal.archiveBefore(pool.journal.durableSequence());
        await().atMost(Duration.ofMinutes(2)).until(() -> !Arrays.equals(shareHash(pool, atShare.sequence()), whole));

        assertThat(pool.entriesAfter(atShare)).isNotEmpty().isEqualTo(expected);
    }

    private static RecordType lastType(StoredPool pool) {
        try (JournalCursor records = pool.journal.readFrom(pool.journal.durableSequence())) {
            assertThat(records.next()).isTrue();
            return records.record().type();
        }
    }

    private static byte[] shareHash(StoredPool pool, long sequence) {
        try (JournalCursor records = pool.journal.readFrom(sequence)) {
            assertThat(records.next()).isTrue();
            return ((ShareRecord) new ShareRecord().wrap(records.record()))
                    .headerHash()
                    .toBytes();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {PPS, "prop:fee=100"})
    void prunedJournalStartsWithOpeningBalances(String terms) {
        StoredPool pool = pool(terms, 1);
        LedgerPosition early = end(pool);
        pool.run(5);
        long oldest = pool.snapshot();
        pool.run(2);
        long newest = pool.snapshot();
        pool.run(1);
        pool.prune(pool.snapshots.load(oldest).retainFrom());

        assertRejected(Reason.PRUNED, () -> pool.feed(early));
        assertThatOpensAt(pool, START, oldest);
        assertThatOpensAt(pool, LATEST, newest);
        assertThatThrownBy(() -> LedgerFeed.open(pool.journal, null, early))
                .isExactlyInstanceOf(JournalException.class)
                .hasMessageContaining("no valid snapshot");
    }

    private static void assertThatOpensAt(StoredPool pool, LedgerPosition position, long snapshot) {
        List<LedgerEntry> all = pool.entriesAfter(position);
        assertThat(sum(all)).isEqualTo(pool.balances());
        List<LedgerEntry> opening =
                all.stream().takeWhile(entry -> entry.kind() == Kind.OPENING).toList();
        assertThat(opening).extracting(LedgerEntry::sequence).containsOnly(snapshot);
        for (int i = 0; i < opening.size(); i++) {
            assertThat(pool.entriesAfter(all.get(i).position())).isEqualTo(all.subList(i + 1, all.size()));
        }
    }

    @Test
    void openingBalancesResumeAfterTheirSnapshotIsDeletedOrDamaged() throws Exception {
        StoredPool pool = pool(PPS, 1);
        pool.snapshot();
        pool.run(1);
        long newest = pool.snapshot();
        pool.run(1);
        List<LedgerEntry> all = pool.entriesAfter(LATEST);

        Files.write(directory.resolve("pool0/snapshots/%020d.snap".formatted(newest)), new byte[9]);

        assertThat(pool.entriesAfter(all.get(1).position())).isEqualTo(all.subList(2, all.size()));
    }

    @Test
    void openFeedReportsPruningThatOvertakesIt() {
        StoredPool pool = pool(PPS, 1);
        try (LedgerFeed feed = pool.feed(START)) {
            drain(feed);
            pool.run(5);
            pool.prune(pool.snapshot());

            assertRejected(Reason.PRUNED, () -> drain(feed));
            assertRejected(Reason.PRUNED, feed::poll);
        }
    }

    @Test
    void restoreInvalidatesLaterPositionsEvenAfterTheJournalHasGrownPastThem() {
        StoredPool original = pool(PPS, 2);
        LedgerPosition inBackup = end(original);
        original.run(1);
        original.snapshot();
        LedgerPosition lost = end(original);
        LedgerPosition lostOpening = original.entriesAfter(LATEST).get(0).position();

        StoredPool restored = pool(PPS, 2);
        restored.source.advanceClock(Duration.ofDays(1));
        restored.source.appendJob(99);
        restored.store();
        for (int rounds : List.of(0, 3)) {
            restored.run(rounds);
            restored.snapshot();
            assertRejected(Reason.DIVERGED, () -> restored.feed(lost));
            assertRejected(Reason.DIVERGED, () -> restored.feed(lostOpening));
            assertThat(sum(restored.entriesAfter(LATEST))).isEqualTo(restored.balances());
        }
        assertThat(restored.journal.durableSequence()).isGreaterThan(lost.sequence());
        assertThat(restored.entriesAfter(inBackup)).isNotEmpty();
    }

    @Test
    void positionMovesToAnotherReplicaOnceThatHasCaughtUp() {
        StoredPool leader = pool(PPS, 3);
        LedgerPosition position = end(leader);
        StoredPool follower = pool(PPS, 2);
        follower.snapshot();

        assertThatThrownBy(() -> follower.feed(position))
                .isExactlyInstanceOf(JournalException.class)
                .hasMessageContaining("try again later");

        leader.run(1);
        follower.run(2);
        assertThat(follower.entriesAfter(position)).isNotEmpty().isEqualTo(leader.entriesAfter(position));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "12", "START", "r0-0-0-0", "r1-0-0", "r1--1-0-0", "r99999999999999999999-0-0-0", " r1-0-0-0"
            })
    void rejectsTextThatIsNotAPosition(String text) {
        assertThatThrownBy(() -> LedgerPosition.parse(text))
                .isExactlyInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("use start, latest");
    }
}

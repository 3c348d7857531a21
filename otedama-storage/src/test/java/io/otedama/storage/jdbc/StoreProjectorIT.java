package io.otedama.storage.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.OfflineLedger;
import io.otedama.StoreProjector;
import io.otedama.chain.SeededRandom;
import io.otedama.chain.Work;
import io.otedama.error.StoreException;
import io.otedama.ledger.BlockBook;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.RecordType;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.StorePosition;
import io.otedama.spi.StoredAccount;
import io.otedama.spi.StoredBlock;
import io.otedama.spi.StoredCredits.Credit;
import io.otedama.spi.StoredWork;
import io.otedama.testkit.Tags;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the store that a projector fills with the ledger itself. */
class StoreProjectorIT {
    private static final int STEPS = 1_500;

    /** The offset of the timestamp in a record header. */
    private static final int TIME_OFFSET = 16;

    @TempDir
    Path directory;

    private SqliteStore store;

    @BeforeEach
    void openStore() {
        store = open("store.db");
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    private SqliteStore open(String name) {
        return SqliteStore.open(directory.resolve(name), Duration.ofMillis(20));
    }

    static void assertMatchesLedger(PoolQuery query, InMemoryJournal journal) {
        OfflineLedger ledger = OfflineLedger.replay(journal, sequence -> {});
        assertThat(query.position().sequence()).isEqualTo(ledger.sequence());
        for (OfflineLedger.Balance b : ledger.balances()) {
            assertThat(query.account(b.account()))
                    .contains(
                            new StoredAccount(b.account(), b.miner(), b.immature(), b.payable(), b.paying(), b.paid()));
        }
        List<StoredBlock> blocks = query.blocks(PoolQuery.NEWEST, PoolQuery.MAX_PAGE);
        assertThat(blocks).hasSameSizeAs(ledger.blocks());
        for (BlockBook.Entry entry : ledger.blocks()) {
            assertThat(blocks)
                    .filteredOn(b -> b.hash().equals(entry.hash()))
                    .singleElement()
                    .satisfies(b -> {
                        assertThat(b.status()).isEqualTo(entry.status());
                        assertThat(b.height()).isEqualTo(entry.height());
                        assertThat(b.value()).isEqualTo(entry.coinbaseValue());
                    });
        }
    }

    /** Returns the whole content of the store as text. */
    private static String dump(Path file) throws Exception {
        StringBuilder all = new StringBuilder();
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            for (String query : List.of(
                    "SELECT sequence, hex(digest) FROM position",
                    "SELECT name, miner, immature, payable, paying, paid FROM account ORDER BY name",
                    "SELECT w.id, w.name, a.name FROM worker w JOIN account a ON a.id = account_id ORDER BY w.id",
                    "SELECT sequence, hex(hash), height, status, value, finder, status_millis FROM block ORDER BY 1",
                    "SELECT block_sequence, name, owed, direct FROM credit JOIN account ON id = account_id ORDER BY"
                            + " 1, 2",
                    "SELECT id, decided_millis, status, hex(txid), fee FROM payment ORDER BY 1",
                    "SELECT payment_id, place, name, debited, sent FROM payment_output JOIN account ON id = account_id"
                            + " ORDER BY 1, 2",
                    "SELECT newest_millis FROM history",
                    "SELECT first_sequence, last_sequence, hex(block_hash), start_millis, end_millis, shares, work_hi,"
                            + " work_lo, network_work_hi, network_work_lo FROM round ORDER BY 1",
                    "SELECT name, bucket, work_hi, work_lo, shares FROM work JOIN account ON id"
                            + " = account_id ORDER BY 1, 2")) {
                try (var rows = statement.executeQuery(query)) {
                    while (rows.next()) {
                        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                            all.append(rows.getString(i)).append('|');
                        }
                        all.append('\n');
                    }
                }
            }
        }
        return all.toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"prop:fee=150", "pplns:fee=100", "pps:reserve=100000000000", "solo:direct=no", "tides"})
    void storeBalancesMatchLedger(String terms) {
        long seed = SeededRandom.seedFor(StoreProjectorIT.class);
        RandomJournal randomJournal = new RandomJournal(seed, terms);
        try (StoreProjector projector = new StoreProjector(randomJournal.journal, store)) {
            for (int i = 0; i < 5; i++) {
                randomJournal.grow(STEPS / 5);
                projector.catchUp();
                assertMatchesLedger(store, randomJournal.journal);
            }
        }
    }

    @Test
    void blockCreditsAddUpToBlockValue() {
        RandomJournal randomJournal = new RandomJournal(11, "prop:fee=150");
        randomJournal.grow(STEPS);
        StoreProjector.rebuild(randomJournal.journal, store, sequence -> {});
        int mature = 0;
        for (StoredBlock block : store.blocks(PoolQuery.NEWEST, PoolQuery.MAX_PAGE)) {
            List<Credit> credits = store.credits(block.hash()).credits();
            long sum = credits.stream().mapToLong(c -> c.owed() + c.direct()).sum();
            if (block.status() == Status.FOUND) {
                assertThat(sum).isZero();
            } else if (block.status() != Status.ORPHANED) {
                assertThat(sum).isEqualTo(block.value());
                mature += block.status() == Status.MATURE ? 1 : 0;
            }
        }
        assertThat(mature).isPositive();
    }

    @Test
    void shareDatedYearsAheadErasesNoHistoryEvenOnRebuild() {
        RandomJournal randomJournal = new RandomJournal(13, "pplns");
        randomJournal.grow(STEPS / 5);
        ByteBuffer bytes = ByteBuffer.allocate(1_024).order(ByteOrder.LITTLE_ENDIAN);
        ShareRecord share = new ShareRecord();
        try (JournalCursor cursor = randomJournal.journal.readFrom(1)) {
            while (cursor.next() && cursor.record().type() != RecordType.SHARE) {}
            cursor.record().copyTo(bytes, 0, 0);
        }
        long from = share.wrap(bytes, 0).epochMillis();
        long to = from + Duration.ofDays(20).toMillis();
        List<StoredWork> history;
        try (StoreProjector projector = new StoreProjector(randomJournal.journal, store)) {
            projector.catchUp();
            history = store.work(from, to);
            bytes.putLong(TIME_OFFSET, from + Duration.ofDays(3_650).toMillis());
            randomJournal.journal.append(share);
            randomJournal.journal.flush();
            projector.catchUp();
        }
        assertThat(store.work(share.epochMillis(), share.epochMillis() + 1)).hasSize(1);
        assertThat(store.work(from, to)).isNotEmpty().isEqualTo(history);

        StoreProjector.rebuild(randomJournal.journal, store, sequence -> {});
        assertThat(store.work(from, to)).isEqualTo(history);
    }

    @Test
    void hashrateHistoryIncludesWorkOfEveryShare() {
        RandomJournal randomJournal = new RandomJournal(12, "pplns");
        randomJournal.grow(STEPS);
        StoreProjector.rebuild(randomJournal.journal, store, sequence -> {});
        Work credited = Work.ZERO;
        long first = 0;
        ShareRecord share = new ShareRecord();
        try (JournalCursor cursor = randomJournal.journal.readFrom(1)) {
            while (cursor.next()) {
                if (cursor.record().type() == RecordType.SHARE) {
                    share.wrap(cursor.record());
                    credited = credited.plus(share.work());
                    first = first == 0 ? share.epochMillis() : first;
                }
            }
        }
        Work stored = Work.ZERO;
        for (int i = 0; i < RandomJournal.MINERS; i++) {
            for (StoredWork part : store.work(
                    RandomJournal.account(i), first, first + Duration.ofDays(20).toMillis())) {
                stored = stored.plus(part.work());
            }
        }
        assertThat(stored).isEqualTo(credited);
    }

    @Test
    @Tag(Tags.SLOW)
    void rebuiltStoreMatchesIncrementallyProjectedStore() throws Exception {
        long seed = SeededRandom.seedFor(StoreProjectorIT.class);
        RandomJournal randomJournal = new RandomJournal(seed, "prop:fee=150");
        Random pace = new Random(seed);
        for (int grown = 0; grown < STEPS; ) {
            // Each iteration starts a new projector.
            try (StoreProjector projector = new StoreProjector(randomJournal.journal, store)) {
                for (int i = 0; i < 3; i++) {
                    int steps = 1 + pace.nextInt(120);
                    randomJournal.grow(steps);
                    randomJournal.advanceClock(Duration.ofDays(pace.nextInt(50)));
                    grown += steps;
                    projector.catchUp();
                }
            }
        }
        try (SqliteStore rebuilt = open("rebuilt.db")) {
            StoreProjector.rebuild(randomJournal.journal, rebuilt, sequence -> {});
        }
        assertThat(dump(directory.resolve("store.db"))).isEqualTo(dump(directory.resolve("rebuilt.db")));
    }

    @Test
    @Tag(Tags.SLOW)
    void restartReadsOnlyNewRecords() {
        RandomJournal randomJournal = new RandomJournal(7, "pps:reserve=100000000000");
        randomJournal.grow(STEPS);
        StoreProjector.rebuild(randomJournal.journal, store, sequence -> {});
        long lastProjected = randomJournal.journal.durableSequence();
        randomJournal.grow(STEPS);
        JournalSource remainingRecords = new JournalSource() {
            @Override
            public JournalCursor readFrom(long sequence) {
                assertThat(sequence).isGreaterThanOrEqualTo(lastProjected);
                return randomJournal.journal.readFrom(sequence);
            }

            @Override
            public long firstSequence() {
                return lastProjected;
            }
        };
        try (StoreProjector projector = new StoreProjector(remainingRecords, store)) {
            projector.catchUp();
        }
        assertMatchesLedger(store, randomJournal.journal);
    }

    @Test
    @Tag(Tags.SLOW)
    void storeOfAnotherJournalIsRebuilt() {
        RandomJournal other = new RandomJournal(1, "prop");
        other.grow(STEPS);
        StoreProjector.rebuild(other.journal, store, sequence -> {});
        RandomJournal randomJournal = new RandomJournal(2, "prop");
        randomJournal.grow(2 * STEPS);
        try (StoreProjector projector = new StoreProjector(randomJournal.journal, store)) {
            projector.catchUp();
        }
        assertMatchesLedger(store, randomJournal.journal);
    }

    @Test
    void storeAheadOfJournalIsRebuilt() {
        RandomJournal longer = new RandomJournal(3, "prop");
        longer.grow(STEPS);
        StoreProjector.rebuild(longer.journal, store, sequence -> {});
        RandomJournal shorter = new RandomJournal(3, "prop");
        shorter.grow(STEPS / 3);
        try (StoreProjector projector = new StoreProjector(shorter.journal, store)) {
            projector.catchUp();
        }
        assertMatchesLedger(store, shorter.journal);
    }

    @Test
    void lockedStoreCatchesUpOnceUnlocked() throws Exception {
        RandomJournal randomJournal = new RandomJournal(4, "prop");
        randomJournal.grow(200);
        try (StoreProjector projector = new StoreProjector(randomJournal.journal, store)) {
            projector.catchUp();
            StorePosition before = store.position();
            try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("store.db"));
                    Statement lock = other.createStatement()) {
                lock.execute("BEGIN IMMEDIATE");
                randomJournal.grow(200);
                assertThatThrownBy(projector::catchUp)
                        .isInstanceOf(StoreException.class)
                        .hasMessageContaining("locked by another program");
                assertThat(store.position()).isEqualTo(before);
                projector.start();
                await().until(() -> projector.health().status() == ComponentHealth.Status.DEGRADED);
                randomJournal.grow(200); // The journal keeps growing meanwhile.
                lock.execute("ROLLBACK");
            }
            long end = randomJournal.journal.durableSequence();
            await().until(() -> store.position().sequence() == end);
            await().until(() -> projector.health().status() == ComponentHealth.Status.UP);
        }
        assertMatchesLedger(store, randomJournal.journal);
    }

    @Test
    void externallyClearedStoreIsRebuilt() {
        RandomJournal randomJournal = new RandomJournal(5, "prop");
        randomJournal.grow(200);
        try (StoreProjector projector = new StoreProjector(randomJournal.journal, store)) {
            projector.catchUp();
            store.clear();
            randomJournal.grow(200);
            assertThatThrownBy(projector::catchUp).isInstanceOf(StoreException.class);
            projector.catchUp();
        }
        assertMatchesLedger(store, randomJournal.journal);
    }

    @Test
    void backgroundThreadFollowsJournalAndCatchesUpOnClose() {
        RandomJournal randomJournal = new RandomJournal(6, "prop");
        randomJournal.grow(100);
        try (StoreProjector projector = new StoreProjector(randomJournal.journal, store)) {
            projector.start();
            await().until(() -> store.position().sequence() == randomJournal.journal.durableSequence());
            await().until(() -> projector.health().detail().contains("in sync"));
            randomJournal.grow(100);
        }
        assertMatchesLedger(store, randomJournal.journal);
    }
}

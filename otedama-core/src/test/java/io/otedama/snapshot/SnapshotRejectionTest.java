package io.otedama.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Network;
import io.otedama.chain.SeededRandom;
import io.otedama.error.ConfigurationException;
import io.otedama.error.JournalException;
import io.otedama.snapshot.SnapshotProof.Claim;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.RecordView;
import io.otedama.testkit.InMemoryLedgerStore;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the snapshots that must be rejected at startup. */
class SnapshotRejectionTest {
    private static final Network CHAIN = Network.BITCOIN_REGTEST;

    private final InMemoryJournal journal = new InMemoryJournal();
    private final Accounting live = new Accounting(journal);
    private final InMemoryLedgerStore store = new InMemoryLedgerStore();
    private LedgerSnapshot snapshot;

    @BeforeEach
    void takeSnapshot() {
        journal.retain(1);
        RandomJournalWriter writer =
                new RandomJournalWriter(SeededRandom.forTest(getClass()), CHAIN.genesis(), this::append);
        writer.start("prop");
        writer.run(500);
        snapshot = new SnapshotProof(journal).verify(Claim.of(live), Optional.empty());
        store.save(snapshot);
    }

    private void append(RecordView record) {
        record.assignSequence(journal.append(record));
        live.apply(record);
    }

    private Accounting start(ShortenedJournal from, String name, Network chain) {
        Accounting accounting = new Accounting(from);
        new BooksStart(from, store).restore(accounting, name, chain);
        return accounting;
    }

    @Test
    void rejectsSnapshotOfAnotherPool() {
        assertThatThrownBy(() -> start(new ShortenedJournal(journal, 1), "second", CHAIN))
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("\"" + RandomJournalWriter.POOL + "\"")
                .hasMessageContaining("\"second\"");
    }

    @Test
    void rejectsSnapshotOfAnotherChain() {
        assertThatThrownBy(() -> start(new ShortenedJournal(journal, 1), RandomJournalWriter.POOL, Network.LITECOIN))
                .isInstanceOf(JournalException.class)
                .hasMessageContaining(CHAIN.name())
                .hasMessageContaining(Network.LITECOIN.name());
    }

    @Test
    void rejectsSnapshotNewerThanJournal() {
        InMemoryJournal shorter = new InMemoryJournal();
        shorter.retain(1);
        RandomJournalWriter writer = new RandomJournalWriter(
                SeededRandom.forTest(getClass()), CHAIN.genesis(), record -> shorter.append(record));
        writer.start("prop");
        assertThatThrownBy(() -> start(new ShortenedJournal(shorter, 1), RandomJournalWriter.POOL, CHAIN))
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("the journal has lost records")
                .hasMessageContaining("snapshot of record " + snapshot.sequence())
                .hasMessageContaining("ends at record " + shorter.durableSequence());
    }

    @Test
    void rejectsSnapshotOfLostInMemoryJournal() {
        assertThatThrownBy(() -> new BooksStart(new InMemoryJournal(), store).checkEnd())
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("the journal is in memory and started empty")
                .hasMessageContaining("FileJournal");
    }

    @Test
    void damagedSnapshotFallsBackToFullReplay() {
        store.damage(snapshot.sequence());
        assertThat(start(new ShortenedJournal(journal, 1), RandomJournalWriter.POOL, CHAIN)
                        .lastSequence())
                .isZero();
    }

    @Test
    void failingStoreFallsBackToFullReplay() {
        store.failing = true;
        assertThat(start(new ShortenedJournal(journal, 1), RandomJournalWriter.POOL, CHAIN)
                        .lastSequence())
                .isZero();
    }

    @Test
    void truncatedJournalRequiresUsableSnapshot() {
        ShortenedJournal shortened = new ShortenedJournal(journal, snapshot.retainFrom());
        assertThat(start(shortened, RandomJournalWriter.POOL, CHAIN).lastSequence())
                .isEqualTo(snapshot.sequence());
        shortened.shorten(snapshot.retainFrom() + 1);
        assertThatThrownBy(() -> start(shortened, RandomJournalWriter.POOL, CHAIN))
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("begins at record " + (snapshot.retainFrom() + 1))
                .hasMessageContaining("put the snapshots or the older segments back");
    }

    @Test
    void reportsEverySettingOutOfRange() {
        assertThatThrownBy(() -> new SnapshotPolicy(1, Duration.ZERO))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("snapshots.records")
                .hasMessageContaining("snapshots.interval");
    }
}

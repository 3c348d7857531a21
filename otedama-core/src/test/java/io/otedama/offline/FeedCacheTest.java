package io.otedama.offline;

import static io.otedama.ledger.LedgerPosition.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.chain.ShareTarget;
import io.otedama.coin.PastLedger;
import io.otedama.error.FeedPositionException;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.LedgerEntry;
import io.otedama.ledger.LedgerPage;
import io.otedama.ledger.LedgerPosition;
import io.otedama.ledger.LedgerPosition.Mark;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.PlainJob;
import io.otedama.testkit.Tags;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests paging through a ledger feed, and how often that replays the journal. */
class FeedCacheTest {
    private static final int BITS = 0x1b0404cb;
    private static final long SUBSIDY = 312_500_000;
    private static final ShareTarget TARGET = ShareTarget.of(Difficulty.of(1), 1);

    private final InMemoryJournal journal = new InMemoryJournal();
    private final ByteBuffer bytes = LittleEndian.bytes(512);
    private final FeedCache cache = new FeedCache();
    private PastLedger source = newSource();
    private int replays;
    private int openCursors;

    private final class CountingJournal implements JournalSource {
        @Override
        public JournalCursor readFrom(long sequence) {
            JournalCursor cursor = journal.readFrom(sequence);
            replays += sequence == 1 ? 1 : 0;
            openCursors++;
            return new JournalCursor() {
                @Override
                public boolean next() {
                    return cursor.next();
                }

                @Override
                public RecordView record() {
                    return cursor.record();
                }

                @Override
                public void close() {
                    openCursors--;
                }
            };
        }

        @Override
        public long firstSequence() {
            return 1;
        }
    }

    private PastLedger newSource() {
        return new PastLedger(new CountingJournal(), null, journal::durableSequence);
    }

    @BeforeEach
    void startPool() {
        journal.retain(1);
        journal.append(
                new BootRecord().encode(bytes, 1, 1, Hash256.ZERO, "pool").withNewestRules());
        journal.append(new WorkerRecord().encode(bytes, 1, 0, "miner.rig", "miner"));
    }

    @AfterEach
    void closeAllCursors() {
        cache.close();
        assertThat(openCursors).isZero();
    }

    private void correct(long amount) {
        journal.append(new CorrectionRecord().encode(bytes, 1, amount, "pool:fee", "miner", "test"));
    }

    private void share(int worker) {
        journal.append(new ShareRecord().encode(bytes, 1, 1, worker, 0, new byte[Hash256.BYTES], TARGET, BITS));
    }

    private void newTip(int number) {
        byte[] tip = new byte[Hash256.BYTES];
        tip[0] = (byte) number;
        journal.append(new JobRecord()
                .encode(bytes, 1, new PlainJob(number, Hash256.ofInternal(tip), BITS), SUBSIDY, SUBSIDY, 0));
    }

    private LedgerPage read(LedgerPosition after, int limit) {
        return cache.read("chain", source, LedgerPosition.parse(after.toString()), limit);
    }

    @Test
    void pagesThroughARecordThatCreditsEveryAccountInOneReplay() {
        int accounts = SeededRandom.rounds(3 * FeedWindow.KEPT_ENTRIES, 100_000);
        journal.append(new ConfigRecord().encode(bytes, 1, "pps", "reserve=9000000000", 0, 0, ""));
        newTip(1);
        for (int id = 1; id <= accounts; id++) {
            journal.append(new WorkerRecord().encode(bytes, 1, id, "m" + id + ".rig", "m" + id));
            share(id);
        }
        newTip(2);

        List<LedgerEntry> all = new ArrayList<>();
        for (LedgerPage page = read(START, 1_000); !page.entries().isEmpty(); page = read(page.position(), 1_000)) {
            assertThat(page.entries()).hasSizeLessThanOrEqualTo(1_000);
            all.addAll(page.entries());
        }

        assertThat(all.stream()
                        .filter(entry -> entry.sequence() == journal.durableSequence() && entry.payable() > 0)
                        .map(LedgerEntry::account)
                        .distinct()
                        .count())
                .isEqualTo(accounts);
        assertThat(all).hasSize(accounts + 3); // The deposit has two entries, and the reserve pays for the shares.
        assertThat(replays).isEqualTo(1);
        assertThat(read(all.get(500).position(), 2).entries()).isEqualTo(all.subList(501, 503));
        assertThat(replays).as("after a request from before the kept entries").isEqualTo(2);
    }

    @Test
    @Tag(Tags.SLOW)
    void longRunOfSharesIsReadInBoundedSteps() {
        for (int i = 0; i < FeedWindow.MAX_RECORDS; i++) {
            share(0);
        }
        correct(7);

        LedgerPage first = read(START, 10);
        assertThat(first).isEqualTo(new LedgerPage(List.of(), first.position(), true));
        assertThat(first.position().sequence()).isEqualTo(FeedWindow.MAX_RECORDS);
        LedgerPage second = read(first.position(), 10);
        assertThat(second.entries()).hasSize(2);
        assertThat(second.more()).isFalse();

        source = newSource();
        correct(8);
        assertThat(read(second.position(), 10))
                .as("while a new feed replays up to the position")
                .isEqualTo(new LedgerPage(List.of(), second.position(), true));
        assertThat(read(second.position(), 10).entries())
                .extracting(LedgerEntry::payable)
                .containsExactly(-8L, 8L);
        assertThat(replays).isEqualTo(2);
        assertThat(openCursors).isEqualTo(1);
    }

    @Test
    void manyClientsAndRepeatedRequestsShareOneFeed() {
        int clients = 3 * FeedCache.MAX_FEEDS_PER_COIN;
        correct(1);
        List<LedgerPosition> positions = new ArrayList<>();
        for (int client = 0; client < clients; client++) {
            positions.add(read(START, 10).position());
        }
        assertThat(openCursors).isEqualTo(FeedCache.MAX_FEEDS_PER_COIN);
        replays = 0;

        for (long amount = 2; amount < 6; amount++) {
            correct(amount);
            for (int client = 0; client < clients; client++) {
                share(0);
                LedgerPage page = read(positions.get(client), 10);
                assertThat(page.entries()).extracting(LedgerEntry::payable).containsExactly(-amount, amount);
                assertThat(read(positions.get(client), 10)).isEqualTo(page);
                positions.set(client, page.position());
            }
        }
        assertThat(replays).isZero();
    }

    @Test
    void positionOfAnotherHistoryIsRejectedAndDisturbsNoOtherClient() {
        correct(1);
        share(0);
        Mark passed = Objects.requireNonNull(read(START, 10).position().mark());
        share(0);
        LedgerPosition current = read(passed.toPosition(), 10).position();

        for (Mark foreign : List.of(
                new Mark(false, passed.sequence(), 0, passed.epochMillis(), passed.digest() + 1),
                new Mark(false, current.sequence() + 1, 0, 1, 1),
                passed.before(1))) {
            assertThatThrownBy(() -> read(foreign.toPosition(), 10)).isInstanceOf(FeedPositionException.class);
        }

        replays = 0;
        correct(2);
        assertThat(read(current, 10).entries()).hasSize(2);
        assertThat(replays).isZero();
        assertThat(openCursors).isEqualTo(1);
    }
}

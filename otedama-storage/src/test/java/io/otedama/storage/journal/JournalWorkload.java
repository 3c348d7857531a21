package io.otedama.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.error.JournalException;
import io.otedama.spi.JournalCursor;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Appends batches of records, remembers which ones the journal acknowledged or rejected, and compares that with what is
 * read later.
 */
final class JournalWorkload {
    static final JournalConfig SMALL =
            JournalConfig.defaults().withSegmentBytes(4096).withPreallocationBytes(1024);

    final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final FaultyDisk disk;
    private final Random random;
    private final List<Long> acknowledged = new ArrayList<>();
    private final Set<Long> rejected = new HashSet<>();
    private long nextId = 1;

    JournalWorkload(FaultyDisk disk, Random random) {
        this.disk = disk;
        this.random = random;
    }

    int acknowledged() {
        return acknowledged.size();
    }

    /** Appends the given number of batches, or fewer if the power fails. */
    void run(FileJournal journal, int batches) {
        for (int i = 0; i < batches && !disk.isPoweredOff(); i++) {
            writeBatch(journal);
            clock.advance(Duration.ofSeconds(1));
            if (random.nextInt(4) == 0) {
                disk.freeUpSpace();
            }
        }
    }

    private void writeBatch(FileJournal journal) {
        List<Long> appended = new ArrayList<>();
        for (int i = 1 + random.nextInt(6); i > 0; i--) {
            long id = nextId++;
            try {
                long sequence = journal.append(TestRecord.of(id, TestRecord.MIN_BYTES + random.nextInt(300)));
                appended.add(id);
                assertThat(sequence).isEqualTo(acknowledged.size() + appended.size());
            } catch (JournalException e) {
                rejected.add(id);
            }
        }
        try {
            journal.flush();
            acknowledged.addAll(appended);
        } catch (JournalException e) {
            if (!disk.isPoweredOff()) {
                // After a power loss the caller would get no response, so the outcome is unknown.
                rejected.addAll(appended);
            }
        }
        assertThat(journal.durableSequence()).isEqualTo(acknowledged.size());
    }

    /**
     * Asserts that all acknowledged records are present in order and no rejected record is. Records with an unknown
     * outcome count as acknowledged from now on if they are present.
     */
    void check(FileJournal journal) {
        List<Long> found = read(journal);
        assertThat(found.size()).as("records found").isGreaterThanOrEqualTo(acknowledged.size());
        checkConsistent(found);
    }

    /** Like {@link #check}, but the tail may be missing. */
    void checkPrefix(FileJournal journal) {
        checkConsistent(read(journal));
    }

    private void checkConsistent(List<Long> found) {
        int commonLength = Math.min(found.size(), acknowledged.size());
        assertThat(found.subList(0, commonLength)).isEqualTo(acknowledged.subList(0, commonLength));
        assertThat(found).as("records that were refused").noneMatch(rejected::contains);
        acknowledged.clear();
        acknowledged.addAll(found);
    }

    static List<Long> read(FileJournal journal) {
        try (JournalCursor cursor = journal.readFrom(1)) {
            return read(cursor);
        }
    }

    static List<Long> read(JournalCursor cursor) {
        List<Long> found = new ArrayList<>();
        while (cursor.next()) {
            found.add(TestRecord.id(cursor.record()));
        }
        return found;
    }
}

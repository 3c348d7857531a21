package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.SeededRandom;
import io.otedama.error.JournalException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A tail returns the same shares and errors at the same positions, with or without read-ahead. */
@Timeout(300)
class JournalTailIT {
    private static final int STEPS = SeededRandom.rounds(1_000, 3_000);
    private static final int BATCH = ShareBatch.CAPACITY;

    private final SeededRandom random = SeededRandom.forTest(getClass());
    private final TailRig rig = new TailRig();

    @AfterEach
    void assertNoThreadOrCursorLeaks() throws InterruptedException {
        rig.tail.close();
        rig.close();
        for (Thread reader : rig.readers) {
            reader.join(TimeUnit.SECONDS.toMillis(60));
            assertThat(reader.isAlive()).isFalse();
        }
        assertThat(rig.journal.openCursors()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void randomAppendsSeeksAndReadsReturnSharesInJournalOrder(boolean readAhead) {
        configureReadAhead(readAhead);
        rig.seek(1);
        for (int i = 0; i < STEPS; i++) {
            step();
        }
    }

    private void step() {
        int dice = random.nextInt(100);
        if (dice < 2) {
            rig.seek(1 + random.nextInt((int) rig.memory.durableSequence() + 1));
        } else if (dice < 50) {
            append(random.nextInt(random.nextInt(20) == 0 ? 3 * BATCH : 20));
        } else {
            read(random.nextInt(random.nextInt(20) == 0 ? 3 * BATCH : 20));
        }
    }

    private void append(int count) {
        for (int i = 0; i < count; i++) {
            if (random.nextInt(10) == 0) {
                rig.otherRecord();
            } else {
                rig.share(random.nextInt(), random.nextLong(), random.nextLong(), random.nextInt());
            }
        }
    }

    private void read(int count) {
        for (int i = 0; i < count && !rig.isAtEnd(); i++) {
            assertThat(rig.next()).isEqualTo(rig.expected());
        }
        if (rig.isAtEnd()) {
            assertThatThrownBy(rig::next).isInstanceOf(JournalException.class).hasMessageContaining("ends before");
        }
    }

    private void configureReadAhead(boolean readAhead) {
        if (readAhead) {
            rig.readingAhead();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shareNotYetAppendedCanBeReadLater(boolean readAhead) {
        configureReadAhead(readAhead);
        rig.otherRecord();
        rig.seek(2);
        assertThatThrownBy(rig::next).isInstanceOf(JournalException.class).hasMessageContaining("record 2");
        rig.shares(1);
        assertThat(rig.next()).isEqualTo(rig.expected());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void seekBeyondJournalFailsOnRead(boolean readAhead) {
        configureReadAhead(readAhead);
        rig.seek(5);
        assertThatThrownBy(rig::next).isInstanceOf(JournalException.class).hasMessageContaining("5");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readErrorFollowsLastReadableShareAndRepeatsUntilFixed(boolean readAhead) {
        rig.shares(3 * BATCH);
        int bad = BATCH + 100;
        rig.journal.onRead = sequence -> {
            if (sequence == bad) {
                throw new JournalException("cannot read " + sequence);
            }
        };
        configureReadAhead(readAhead);
        rig.seek(1);
        for (int i = 1; i < bad; i++) {
            assertThat(rig.next()).isEqualTo(rig.expected());
        }
        assertThatThrownBy(rig::next).isInstanceOf(JournalException.class).hasMessage("cannot read " + bad);
        assertThatThrownBy(rig::next).isInstanceOf(JournalException.class).hasMessage("cannot read " + bad);
        rig.journal.onRead = sequence -> {};
        while (!rig.isAtEnd()) {
            assertThat(rig.next()).isEqualTo(rig.expected());
        }
    }

    @Test
    void errorOnlyInReadAheadThreadDoesNotReachLedger() throws InterruptedException {
        rig.shares(2 * BATCH);
        CountDownLatch failed = new CountDownLatch(1);
        AtomicInteger errors = new AtomicInteger();
        rig.journal.onMoved = sequence -> {
            if (sequence == 50 && errors.getAndIncrement() == 0) {
                failed.countDown();
                throw new AssertionError("for once");
            }
        };
        rig.readingAhead().seek(1);
        assertThat(failed.await(60, TimeUnit.SECONDS)).isTrue();
        while (!rig.isAtEnd()) {
            assertThat(rig.next()).isEqualTo(rig.expected());
        }
    }

    @Test
    void prefetchedSharesAreReadableWhileReaderWaitsForDisk() throws InterruptedException {
        rig.shares(3 * BATCH);
        CountDownLatch reached = new CountDownLatch(1);
        CountDownLatch disk = new CountDownLatch(1);
        rig.journal.onRead = sequence -> {
            if (sequence == 2 * BATCH + 10) {
                reached.countDown();
                await(disk);
            }
        };
        rig.readingAhead().seek(1);
        assertThat(reached.await(60, TimeUnit.SECONDS)).isTrue();
        for (int i = 0; i < 2 * BATCH; i++) {
            assertThat(rig.next()).isEqualTo(rig.expected());
        }
        disk.countDown();
        while (!rig.isAtEnd()) {
            assertThat(rig.next()).isEqualTo(rig.expected());
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(60, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void readAheadStopsAtItsLimit() throws InterruptedException {
        int limit = ReadAhead.BATCHES * BATCH;
        rig.shares(limit + 2 * BATCH);
        CountDownLatch full = new CountDownLatch(1);
        AtomicInteger last = new AtomicInteger();
        rig.journal.onRead = sequence -> {
            last.set((int) sequence);
            if (sequence == limit) {
                full.countDown();
            }
        };
        rig.readingAhead().seek(1);
        assertThat(full.await(60, TimeUnit.SECONDS)).isTrue();
        awaitParked();
        assertThat(last).hasValue(limit);
        while (!rig.isAtEnd()) {
            assertThat(rig.next()).isEqualTo(rig.expected());
        }
    }

    private void awaitParked() {
        Thread reader = rig.readers.get(0);
        while (reader.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
    }

    @Test
    void onlyOwnerThreadResolvesWorkerAccounts() {
        rig.shares(4 * BATCH);
        rig.readingAhead().seek(1);
        while (!rig.isAtEnd()) {
            assertThat(rig.next()).isEqualTo(rig.expected());
        }
        assertThat(rig.lookupThreads).hasSize(4 * BATCH).containsOnly(Thread.currentThread());
    }

    @Test
    void seekDoesNotWaitForReaderBlockedOnDisk() throws InterruptedException {
        rig.shares(3 * BATCH);
        CountDownLatch reached = new CountDownLatch(1);
        CountDownLatch disk = new CountDownLatch(1);
        rig.journal.onRead = sequence -> {
            if (sequence == 20) {
                reached.countDown();
                await(disk);
            }
        };
        rig.readingAhead().seek(1);
        assertThat(reached.await(60, TimeUnit.SECONDS)).isTrue();
        rig.seek(BATCH);
        for (int i = 0; i < BATCH; i++) {
            assertThat(rig.next()).isEqualTo(rig.expected());
        }
        disk.countDown();
    }

    @Test
    void readerBlockedOnDiskStopsAsSoonAsReadReturns() throws InterruptedException {
        rig.shares(BATCH);
        CountDownLatch reached = new CountDownLatch(1);
        CountDownLatch disk = new CountDownLatch(1);
        rig.journal.onRead = sequence -> {
            reached.countDown();
            await(disk);
        };
        rig.readingAhead().seek(1);
        assertThat(reached.await(60, TimeUnit.SECONDS)).isTrue();
        Thread stopping = new Thread(rig.reader::stop);
        stopping.start();
        disk.countDown();
        stopping.join(TimeUnit.SECONDS.toMillis(60));
        rig.readers.get(0).join(TimeUnit.SECONDS.toMillis(60));
        assertThat(rig.readers.get(0).isAlive()).isFalse();
        assertThat(rig.journal.openCursors()).isZero();
        while (!rig.isAtEnd()) { // The tail is still usable.
            assertThat(rig.next()).isEqualTo(rig.expected());
        }
    }

    @Test
    void readerThreadStartsOnlyWhenTailIsUsed() {
        rig.readingAhead();
        assertThat(rig.readers).isEmpty();
        rig.shares(1).seek(1);
        rig.seek(1);
        assertThat(rig.readers).hasSize(1);
    }
}

package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.GuardStoreException;
import io.otedama.spi.GuardRecord;
import io.otedama.spi.GuardStore;
import io.otedama.spi.PoolControl.Ban;
import io.otedama.spi.PoolControl.StandingEvent;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Contract tests for every {@link GuardStore}. */
public abstract class GuardStoreContract {
    /** A new temporary directory for each test. */
    @TempDir
    protected Path directory;

    /** The store under test, which is opened before each test and closed after it. */
    protected GuardStore store;

    /** Creates the test; JUnit does so for each test method. */
    protected GuardStoreContract() {}

    /** Opens the store in this directory, creating it if necessary. */
    protected abstract GuardStore open(Path directory) throws Exception;

    @BeforeEach
    void openStore() throws Exception {
        store = open(directory);
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    /** Closes {@link #store} and opens it again, as a restart does. */
    protected final void reopen() throws Exception {
        store.close();
        store = open(directory);
    }

    /** Returns a record whose every field is derived from the number. */
    public static GuardRecord sample(int number) {
        List<StandingEvent> events = IntStream.range(0, number % 4)
                .mapToObj(i -> new StandingEvent(1_700_000_000_000L + i, "KIND_" + i, number + i, -7L * number - i))
                .toList();
        Ban ban = number % 3 == 0
                ? null
                : new Ban(
                        "203.0.113.7",
                        1_700_000_000_000L - number,
                        Long.MAX_VALUE - number,
                        number,
                        "für immer " + number);
        String worker = number % 2 == 0 ? "" : " alice.rig" + number;
        return new GuardRecord(
                "10.0." + (number >> 8) + "." + (number & 255) + worker,
                3L * number,
                5L * number,
                "WARN",
                number,
                events,
                ban);
    }

    private static List<GuardRecord> samples(int count) {
        return IntStream.range(0, count).mapToObj(GuardStoreContract::sample).toList();
    }

    @Test
    void aNewStoreIsEmpty() {
        assertThat(store.load()).isEmpty();
    }

    @Test
    void lastReplaceIsVisibleImmediatelyAndAfterReopen() throws Exception {
        store.replace(samples(10));
        store.replace(samples(100));
        assertThat(store.load()).isEqualTo(samples(100));
        reopen();
        assertThat(store.load()).isEqualTo(samples(100));
        store.replace(List.of());
        reopen();
        assertThat(store.load()).isEmpty();
    }

    @Test
    void storesLargestPossibleRecord() throws Exception {
        StandingEvent event = new StandingEvent(Long.MIN_VALUE, "K".repeat(60), Long.MAX_VALUE, Long.MIN_VALUE);
        String subject = "s".repeat(GuardRecord.MAX_SUBJECT_CHARS);
        GuardRecord largest = new GuardRecord(
                subject,
                Long.MAX_VALUE,
                Long.MIN_VALUE,
                "STEP",
                -1,
                Collections.nCopies(GuardRecord.MAX_EVENTS, event),
                new Ban(subject, 0, 0, Integer.MAX_VALUE, "r".repeat(200)));
        store.replace(List.of(largest));
        reopen();
        assertThat(store.load()).containsExactly(largest);
    }

    @Test
    void rejectsInvalidRecordsAndKeepsExistingOnes() {
        store.replace(samples(3));
        GuardRecord record = sample(0);
        GuardRecord nameless = new GuardRecord("", 0, 0, "NONE", 0, List.of(), null);
        GuardRecord longName =
                new GuardRecord("s".repeat(GuardRecord.MAX_SUBJECT_CHARS + 1), 0, 0, "NONE", 0, List.of(), null);
        GuardRecord tooManyEvents = new GuardRecord(
                "s",
                0,
                0,
                "NONE",
                0,
                Collections.nCopies(GuardRecord.MAX_EVENTS + 1, new StandingEvent(0, "K", 1, 1)),
                null);
        for (List<GuardRecord> invalid : List.of(
                Collections.nCopies(GuardStore.MAX_RECORDS + 1, record),
                List.of(nameless),
                List.of(longName),
                List.of(tooManyEvents))) {
            assertThatThrownBy(() -> store.replace(invalid)).isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(store.load()).isEqualTo(samples(3));
    }

    @Test
    void closedStoreThrows() {
        store.close();
        store.close();
        assertThatThrownBy(() -> store.load()).isInstanceOf(GuardStoreException.class);
        assertThatThrownBy(() -> store.replace(List.of())).isInstanceOf(GuardStoreException.class);
    }
}

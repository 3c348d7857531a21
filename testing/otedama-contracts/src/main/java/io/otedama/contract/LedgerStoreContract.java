package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.error.LedgerStoreException;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Contract tests for every {@link LedgerStore}. */
public abstract class LedgerStoreContract {
    private static final int LARGE_BYTES = 5_000_000;

    /** A new temporary directory for each test. */
    @TempDir
    protected Path directory;

    /** The store under test, which is opened before each test and closed after it. */
    protected LedgerStore store;

    /** Creates the test; JUnit does so for each test method. */
    protected LedgerStoreContract() {}

    /** Opens the store in this directory, creating it if necessary. */
    protected abstract LedgerStore open(Path directory);

    @BeforeEach
    void openStore() {
        store = open(directory);
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    /** Closes {@link #store} and opens it again, as a restart does. */
    protected void reopen() {
        store.close();
        store = open(directory);
    }

    /** Returns a snapshot whose content is derived from its sequence. */
    public static LedgerSnapshot snapshot(long sequence, int stateBytes) {
        byte[] state = new byte[stateBytes];
        new Random(sequence).nextBytes(state);
        byte[] genesis = new byte[Hash256.BYTES];
        new Random(-1).nextBytes(genesis);
        long replayFrom = Math.max(1, sequence - 10);
        return new LedgerSnapshot(
                sequence,
                3,
                "pool ~ " + sequence,
                Hash256.ofInternal(genesis),
                LedgerSnapshot.digest(state),
                replayFrom,
                Math.max(1, replayFrom - 10),
                state);
    }

    /** Asserts that the snapshot equals the one that {@link #snapshot} creates for these arguments. */
    public static void check(LedgerSnapshot actual, long sequence, int stateBytes) {
        LedgerSnapshot expected = snapshot(sequence, stateBytes);
        assertThat(actual.state()).isEqualTo(expected.state());
        assertThat(actual.sequence()).as("sequence").isEqualTo(expected.sequence());
        assertThat(actual.format()).as("format").isEqualTo(expected.format());
        assertThat(actual.poolName()).as("poolName").isEqualTo(expected.poolName());
        assertThat(actual.genesis()).as("genesis").isEqualTo(expected.genesis());
        assertThat(actual.digest()).as("digest").isEqualTo(expected.digest());
        assertThat(actual.replayFrom()).as("replayFrom").isEqualTo(expected.replayFrom());
        assertThat(actual.retainFrom()).as("retainFrom").isEqualTo(expected.retainFrom());
        assertThat(actual.coins()).as("coins").isEqualTo(expected.coins());
    }

    @Test
    void aNewStoreIsEmpty() {
        assertThat(store.sequences()).isEmpty();
    }

    @Test
    void savedSnapshotsAreListedImmediatelyNewestFirst() {
        for (long sequence : new long[] {9, 1_000, 10}) {
            store.save(snapshot(sequence, 100));
        }
        assertThat(store.sequences()).containsExactly(1_000L, 10L, 9L);
        for (long sequence : store.sequences()) {
            check(store.load(sequence), sequence, 100);
        }
    }

    @Test
    void snapshotsSurviveReopen() {
        store.save(snapshot(Long.MAX_VALUE - 1, 1));
        store.save(snapshot(1, LARGE_BYTES));
        store.save(snapshot(2, 0));
        reopen();
        assertThat(store.sequences()).containsExactly(Long.MAX_VALUE - 1, 2L, 1L);
        check(store.load(Long.MAX_VALUE - 1), Long.MAX_VALUE - 1, 1);
        check(store.load(1), 1, LARGE_BYTES);
        check(store.load(2), 2, 0);
    }

    @Test
    void savingSameSequenceReplacesSnapshot() {
        store.save(snapshot(7, 1_000));
        store.save(snapshot(7, 10));
        assertThat(store.sequences()).containsExactly(7L);
        check(store.load(7), 7, 10);
    }

    @Test
    void deleteRemovesOnlyThatSnapshot() {
        store.save(snapshot(7, 10));
        store.save(snapshot(8, 10));
        store.delete(7);
        store.delete(7);
        store.delete(6);
        assertThat(store.sequences()).containsExactly(8L);
        reopen();
        assertThat(store.sequences()).containsExactly(8L);
        assertThatThrownBy(() -> store.load(7))
                .isInstanceOf(LedgerStoreException.class)
                .hasMessageContaining("7");
    }

    @Test
    void modifyingBytesAfterSaveDoesNotAffectStore() {
        LedgerSnapshot saved = snapshot(7, 10);
        store.save(saved);
        saved.state()[3]++;
        check(store.load(7), 7, 10);
    }

    @Test
    void closedStoreThrows() {
        store.save(snapshot(7, 10));
        store.close();
        store.close();
        List<ThrowingCallable> calls = List.of(
                () -> store.save(snapshot(8, 10)),
                () -> store.load(7),
                () -> store.delete(7),
                () -> store.sequences().size());
        for (ThrowingCallable call : calls) {
            assertThatThrownBy(call).isInstanceOf(LedgerStoreException.class);
        }
    }
}

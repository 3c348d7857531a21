package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Difficulty;
import io.otedama.error.SessionStoreException;
import io.otedama.spi.SessionStore;
import io.otedama.spi.WorkerState;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Contract tests for every {@link SessionStore}. Subclasses need a no-argument constructor, because the kill test
 * instantiates them in a separate process.
 */
public abstract class SessionStoreContract {
    private static final int LIMIT = 100;

    /** A new temporary directory for each test. */
    @TempDir
    protected Path directory;

    /** The store under test, which is opened before each test and closed after it. */
    protected SessionStore store;

    /** Creates the test; JUnit does so for each test method. */
    protected SessionStoreContract() {}

    /** Opens the store in this directory, creating it if necessary. */
    protected abstract SessionStore open(Path directory, int maxWorkers) throws Exception;

    /** Returns the JVM arguments that the kill test's process needs besides the class path. */
    protected List<String> jvmArguments() {
        return List.of();
    }

    /**
     * Returns whether a second process must be rejected; false for a store that pools may share, such as a database.
     */
    protected boolean isExclusive() {
        return true;
    }

    @BeforeEach
    void openStore() throws Exception {
        store = open(directory, LIMIT);
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    /** Closes {@link #store} and opens it again, as a restart does. */
    protected void reopen() throws Exception {
        store.close();
        store = open(directory, LIMIT);
    }

    /** Returns a state whose every field is derived from the number. */
    static WorkerState state(long number) {
        Difficulty difficulty = Difficulty.of(BigDecimal.valueOf(number + 1, (int) (number % 20) - 10));
        return new WorkerState(difficulty, 1_700_000_000_000L + number, 3 * number, 7 * number);
    }

    private Map<String, WorkerState> loadAll() {
        Map<String, WorkerState> found = new HashMap<>();
        store.forEach((name, state) -> assertThat(found.put(name, state)).isNull());
        return found;
    }

    @Test
    void aNewStoreIsEmpty() {
        assertThat(store.size()).isZero();
        assertThat(store.load("nobody")).isNull();
        assertThat(loadAll()).isEmpty();
    }

    @Test
    void saveIsVisibleImmediatelyAndReplacesPreviousState() {
        assertThat(store.save("alice.rig", state(1))).isTrue();
        assertThat(store.save("bob", state(2))).isTrue();
        assertThat(store.save("alice.rig", state(3))).isTrue();
        assertThat(store.load("alice.rig")).isEqualTo(state(3));
        assertThat(store.size()).isEqualTo(2);
        assertThat(loadAll()).isEqualTo(Map.of("alice.rig", state(3), "bob", state(2)));
    }

    @Test
    void statesSurviveReopen() throws Exception {
        String longest = "x".repeat(SessionStore.MAX_NAME_CHARS);
        store.save(longest, state(1));
        store.save("y", new WorkerState(Difficulty.MAX, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE));
        store.save("z", new WorkerState(Difficulty.MIN, 0, 0, 0));
        Map<String, WorkerState> before = loadAll();
        reopen();
        assertThat(loadAll()).isEqualTo(before).hasSize(3);
        assertThat(store.load(longest)).isEqualTo(state(1));
    }

    /** A store that trims names, or compares them by a collation that ignores control characters, would merge the two. */
    @Test
    void aHardwareFloorIsAnEntryOfItsOwn() throws Exception {
        String floor = "\u001falice.rig";
        assertThat(store.save("alice.rig", state(1))).isTrue();
        assertThat(store.save(floor, state(2))).isTrue();
        reopen();
        assertThat(store.load("alice.rig")).isEqualTo(state(1));
        assertThat(store.load(floor)).isEqualTo(state(2));
        assertThat(loadAll()).isEqualTo(Map.of("alice.rig", state(1), floor, state(2)));
    }

    @Test
    void fullStoreRejectsOnlyNewNames() throws Exception {
        for (int i = 0; i < LIMIT; i++) {
            assertThat(store.save("w" + i, state(i))).isTrue();
        }
        assertThat(store.save("one more", state(1))).isFalse();
        assertThat(store.load("one more")).isNull();
        assertThat(store.save("w0", state(50))).isTrue();
        assertThat(store.size()).isEqualTo(LIMIT);
        reopen();
        assertThat(store.size()).isEqualTo(LIMIT);
        assertThat(store.save("one more", state(1))).isFalse();
    }

    @Test
    void forgetRemovesIdleWorkersAndFreesCapacity() throws Exception {
        for (int i = 0; i < LIMIT; i++) {
            store.save("w" + i, state(i));
        }
        assertThat(store.forget(state(60).lastSeenMillis())).isEqualTo(60);
        assertThat(store.load("w59")).isNull();
        assertThat(store.load("w60")).isEqualTo(state(60));
        assertThat(store.save("one more", state(70))).isTrue();
        store.sync();
        reopen();
        assertThat(store.size()).isEqualTo(41);
        assertThat(store.load("w59")).isNull();
    }

    @Test
    void rejectsInvalidWorkerNames() {
        for (String name : List.of("", "x".repeat(SessionStore.MAX_NAME_CHARS + 1), "\u00e9mile")) {
            assertThatThrownBy(() -> store.save(name, state(1))).isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(store.size()).isZero();
    }

    @Test
    void closedStoreThrows() {
        store.close();
        store.close();
        List<Runnable> calls = new ArrayList<>();
        calls.add(() -> store.save("a", state(1)));
        calls.add(() -> store.load("a"));
        calls.add(() -> store.forget(1));
        calls.add(store::sync);
        calls.add(store::size);
        calls.add(() -> store.forEach((n, s) -> {}));
        for (Runnable call : calls) {
            assertThatThrownBy(call::run).isInstanceOf(SessionStoreException.class);
        }
    }

    private void assertSecondProcessIsRejected() {
        if (isExclusive()) {
            assertThatThrownBy(() -> open(directory, SessionStoreProcess.WORKERS))
                    .isInstanceOf(SessionStoreException.class);
        }
    }

    @Test
    void syncedStateSurvivesProcessKill() throws Exception {
        store.close();
        long acknowledged = SessionStoreProcess.writeAndKill(
                getClass(), directory, jvmArguments(), this::assertSecondProcessIsRejected);
        store = open(directory, SessionStoreProcess.WORKERS);
        assertThat(store.size()).isEqualTo(SessionStoreProcess.WORKERS);
        store.forEach((name, state) -> {
            long round = state.acceptedShares() / 3;
            assertThat(state).as(name).isEqualTo(state(round));
            assertThat(round).as(name).isGreaterThanOrEqualTo(acknowledged);
        });
        assertThat(store.save("w0", state(5))).isTrue();
    }
}

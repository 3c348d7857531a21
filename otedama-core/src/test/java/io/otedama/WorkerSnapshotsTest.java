package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.otedama.chain.Difficulty;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.session.WorkerTable;
import io.otedama.spi.Owner;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A worker stays one worker when its merged-mining addresses change. */
class WorkerSnapshotsTest {
    private static final String DOGE = "DDogepartyxxxxxxxxxxxxxxxxxxw1dfzr";
    private static final String OTHER = "DH5yaieqoZN36fDVciNyRueRGvGLR3mr7L";

    private static WorkerSnapshot login(int id, String name, boolean connected) {
        return new WorkerSnapshot(
                id, name, "alice", connected, null, null, 10, 1, id, new HashrateSnapshot(id, id, id, id));
    }

    private final List<WorkerSnapshot> workers = WorkerSnapshots.combine(
            List.of(
                    login(1, "alice.rig", false),
                    login(2, "alice.rig.DOGE=" + DOGE, true),
                    login(4, "alice.rig.DOGE=" + OTHER + ".PEP=" + DOGE, false),
                    login(8, "alice.rig.rack=7", false)),
            WorkerSnapshot::account);

    @Test
    void loginsWithDifferentAddressesAreOneWorker() {
        assertThat(workers)
                .extracting(WorkerSnapshot::name, WorkerSnapshot::connected, WorkerSnapshot::acceptedShares)
                .containsExactly(tuple("alice.rig", true, 30L), tuple("alice.rig.rack=7", false, 10L));
        assertThat(workers.get(0).hashrate().oneHour()).isEqualTo(7);
        assertThat(workers.get(0).hasId(4)).isTrue();
        assertThat(workers.get(0).hasId(8)).isFalse();
    }

    @Test
    void eachAddressKeepsItsOwnWork() {
        assertThat(workers.get(0).onChain("DOGE"))
                .extracting(WorkerSnapshot::name, WorkerSnapshot::account, WorkerSnapshot::acceptedShares)
                .containsExactly(tuple("alice.rig", DOGE, 10L), tuple("alice.rig", OTHER, 10L));
        assertThat(workers.get(1).onChain("DOGE")).isEmpty();
    }

    @Test
    void aFixedDifficultyAppliesToStoredAndFutureLogins() {
        WorkerTable table = new WorkerTable(10);
        var stored = table.restore(1, "alice.rig.DOGE=" + DOGE);
        table.fixDifficulty(table.nameToFix("alice.rig").orElseThrow(), Difficulty.of(64));
        assertThat(table.nameToFix("alice.other")).isEmpty();
        assertThat(stored.fixedDifficulty()).isEqualTo(Difficulty.of(64));
        assertThat(table.acquire("alice.rig", Owner.of("alice")).fixedDifficulty())
                .isEqualTo(Difficulty.of(64));
    }
}

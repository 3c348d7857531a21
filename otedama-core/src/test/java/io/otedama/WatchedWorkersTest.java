package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.security.detect.WorkerSample;
import io.otedama.session.Worker;
import io.otedama.session.WorkerTable;
import io.otedama.spi.Owner;
import io.otedama.watch.WatchedWorkers;
import java.util.Iterator;
import org.junit.jupiter.api.Test;

class WatchedWorkersTest {
    private static final long START = 1_700_000_000_000L;
    private static final long DAY = WatchedWorkers.MAX_IDLE_MS;

    @Test
    void workerIsDroppedOneDayAfterLastShareAndMayReturn() {
        WorkerTable table = new WorkerTable(10);
        WatchedWorkers watched = new WatchedWorkers(table);
        Worker miner = table.acquire("a", Owner.of("a"));
        miner.markJournaled(true);
        miner.statistics().accepted(START, 0, 1);
        table.release(miner);

        assertThat(watched.samples(START + DAY).next().seenBefore()).isFalse();
        assertThat(watched.samples(START + DAY + 1)).isExhausted();
        table.acquire("a", Owner.of("a"));
        Iterator<WorkerSample> returned = watched.samples(START + 2 * DAY);
        assertThat(returned.next().seenBefore()).isTrue();
    }
}

package io.otedama.pool.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.CoinUnit;
import io.otedama.event.PoolEvent;
import io.otedama.pool.testkit.LoggedLines;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventLogTest {
    private final EventLog log = new EventLog(() -> CoinUnit.BITCOIN);

    private void logIn(long epochMillis, String worker) {
        log.onEvent(new PoolEvent.MinerLoggedIn(epochMillis, worker, "alice", "192.0.2.7", "bitaxe/BM1370"));
    }

    @Test
    void onlyTheFirstLoginOfAWorkerIsLogged() {
        assertThat(LoggedLines.of(() -> logIn(0, "alice.rig1")))
                .contains("Worker 'alice.rig1' logged in from 192.0.2.7 with bitaxe/BM1370");
        assertThat(LoggedLines.of(() -> logIn(3_600_000, "alice.rig1"))).doesNotContain("logged in");
    }

    @Test
    void aFarmThatConnectsAtOnceDoesNotFloodTheLogOrHideALaterWorker() {
        String farm = LoggedLines.of(() -> IntStream.range(0, 20_000).forEach(i -> logIn(i, "alice.rig" + i)));

        assertThat(farm.lines().filter(line -> line.contains("logged in"))).hasSizeBetween(10, 11);
        assertThat(LoggedLines.of(() -> logIn(600_000, "bob.rig"))).contains("Worker 'bob.rig' logged in");
    }
}

package io.otedama.bench.cases;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.bench.node.MockNodeConfig;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.Waits;
import io.otedama.chain.Network;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReturningMinersTest {
    private static final int MINERS = 30;
    private static final int TIMEOUT_SECONDS = 60;

    @TempDir
    Path journal;

    private MeasuredPool pool(StratumServer server) throws IOException {
        return new MeasuredPool(
                MockNodeConfig.of(Network.BITCOIN, 10),
                server,
                MeasuredPool.EVERY_HASH,
                settings -> settings.journal(FileJournal.open(journal, JournalConfig.defaults())));
    }

    @Test
    void allMinersReconnectToRestartedPoolAndNoShareIsLost() throws Exception {
        StratumServer first = new StratumServer(MeasuredPool.server().build());
        MeasuredPool before = pool(first);
        InetSocketAddress address = first.localAddress();
        Map<String, Long> answered = new HashMap<>();
        try (ReturningMiners miners = new ReturningMiners(address, MINERS)) {

            assertThat(Waits.await(() -> miners.reconnectedCount() == MINERS, TIMEOUT_SECONDS))
                    .isTrue();
            before.close();
            miners.resetCount();
            StratumServer next =
                    new StratumServer(StratumConfig.builder().listen(address).build());
            try (MeasuredPool after = pool(next)) {
                assertThat(Waits.await(() -> miners.reconnectedCount() == MINERS, TIMEOUT_SECONDS))
                        .isTrue();
                answered.putAll(miners.stopAndDrain(TIMEOUT_SECONDS).accepted());
                assertThat(after.node.url()).isNotEmpty();
            }
        }
        BenchResult result = new BenchResult("restart");
        RestartWithMiners.compare(journal, answered, result);
        assertThat(result.numbers())
                .containsEntry("acceptedButNotInJournal", 0L)
                .containsEntry("inJournalButNotAnswered", 0L);
        assertThat((long) result.numbers().get("sharesAccepted")).isGreaterThanOrEqualTo(2L * MINERS);
    }
}

package io.otedama.gateway.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A customer gets the alerts that were waiting during an upgrade. */
class ReleasedAlertsTest {
    /** This is {@code alerts.json} of the pool's {@code fleet.zip}, which release 57e115386 wrote. */
    private static final Path RELEASED = Path.of("src/test/resources/released-alerts.json");

    @Test
    void theLinesAboutWorkersAreRead() {
        List<AlertQueue.Message> waiting = new ListFile<>(RELEASED, AlertQueue.Message.class).read();

        assertThat(waiting).singleElement().satisfies(message -> {
            assertThat(message.to())
                    .isEqualTo(
                            new AlertQueue.Recipient("alice", "713cc83c-845d-45cb-89a2-58036d9a7cd5", Topic.WORKERS));
            assertThat(new WorkerLines(message).texts())
                    .containsExactly(
                            "back: last share at 2027-01-04 10:50 UTC", "dead: last share at 2027-01-04 10:50 UTC");
        });
    }
}

package io.otedama.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reader skips unknown fields and replaces a damaged file, so only a comparison shows that it has lost one. */
class ReleasedOutboxTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The resource is {@code notify.json} of the pool's {@code fleet.zip}, which release 57e115386 wrote. */
    @Test
    void reportedIssuesAndWorkersAndTheMailCountsSurviveARestart(@TempDir Path data) throws IOException {
        Path file = data.resolve("notify.json");
        try (InputStream in = getClass().getResourceAsStream("/released-notify.json")) {
            Files.copy(in, file);
        }
        JsonNode released = JSON.readTree(file.toFile());

        try (Outbox outbox = new Outbox(file, List.of(), Long.MAX_VALUE)) {
            assertThat(outbox.sequence())
                    .isEqualTo(released.required("sequence").asLong());
            Files.delete(file);
        }

        JsonNode saved = JSON.readTree(file.toFile());
        for (String field : List.of("toldTroubles", "toldWorkers", "mailUsage")) {
            assertThat(released.required(field)).as(field).isNotEmpty();
            assertKept("/" + field, released, saved);
        }
    }

    /** A later version may add fields. */
    private static void assertKept(String path, JsonNode released, JsonNode saved) {
        JsonNode value = released.at(path);
        if (value.isObject()) {
            value.fieldNames().forEachRemaining(name -> assertKept(path + "/" + name, released, saved));
        } else if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                assertKept(path + "/" + i, released, saved);
            }
        } else {
            assertThat(saved.at(path).toString()).as(path).isEqualTo(value.toString());
        }
    }
}

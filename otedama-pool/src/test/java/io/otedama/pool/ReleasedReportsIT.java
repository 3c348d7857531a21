package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.storage.jdbc.SqliteStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The report on the query stores and journals of released versions. */
class ReleasedReportsIT extends ReleasedDirectories {
    @ParameterizedTest
    @CsvSource({"wallet, .", "upstream, .", "accounts, pool", "tides, pool", "funds, pool"})
    void aStoreHasTheJournalsAmountsBeforeAndAfterItsMigration(String name, String folder) throws IOException {
        Path data = unpack(name).resolve(folder).normalize();
        Path file = data.resolve("store.db");
        JsonNode released = report(data);
        try (SqliteStore store = SqliteStore.open(file)) {
            assertThat(store.position().sequence()).isPositive();
        }
        JsonNode migrated = report(data);
        Files.delete(file);
        JsonNode replayed = report(data);

        assertThat(amounts(released)).isEqualTo(amounts(migrated)).isEqualTo(amounts(replayed));
        assertThat(total(replayed.findValues("closing"))
                        - total(replayed.get("items").findValues("closing")))
                .isEqualTo(balances(data).entrySet().stream()
                        .filter(account -> !account.getKey().equals("chain"))
                        .mapToLong(account -> account.getValue().get(1))
                        .sum());
    }

    private static JsonNode report(Path data) throws IOException {
        CommandRun run = ledger("report", data, "--from", "2020-01-01", "--to", "2099-12-31", "--json");
        assertThat(run.exitCode()).as(run.err()).isZero();
        return JSON.readTree(run.out().get(0));
    }

    private static List<List<JsonNode>> amounts(JsonNode report) {
        return Stream.of("account", "opening", "net", "adjustments", "payments", "closing")
                .map(report::findValues)
                .toList();
    }

    private static long total(List<JsonNode> amounts) {
        return amounts.stream().mapToLong(JsonNode::asLong).sum();
    }
}

package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.LedgerFeed;
import io.otedama.ledger.LedgerEntry;
import io.otedama.ledger.LedgerPosition;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.snapshot.FileLedgerStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands and the ledger feed report the same about a data directory as the release that wrote it. */
class ReleasedTranscriptsIT extends ReleasedDirectories {
    static List<String> names() {
        return List.of(
                ACCOUNTS,
                REGIONS,
                RESTORED,
                TIDES,
                UPGRADED,
                FUNDS,
                CONTINUOUS,
                TRIALS,
                SHEET,
                SIGNER,
                OPEN_SHEET,
                MARKED_LATE,
                PLUGIN,
                COLD,
                MOVED,
                EARNINGS);
    }

    @ParameterizedTest
    @MethodSource("names")
    @ValueSource(strings = FLEET) // It has earned nothing, so its feed is empty.
    void commandsPrintWhatTheReleasePrinted(String name) throws IOException {
        Path root = unpack(name);
        ReleasedTranscript released = ReleasedTranscript.of(name);

        assertThat(released.commands()).contains("ledger verify --data pool");
        for (String command : released.commands()) {
            List<String> expected = released.output(command);
            List<String> actual = ReleasedTranscript.run(root, command);
            assertThat(actual).as(command).hasSameSizeAs(expected);
            for (int i = 0; i < expected.size(); i++) {
                if (command.contains("--json")) {
                    assertContains(JSON.readTree(actual.get(i)), withoutExpiringFields(expected.get(i)));
                } else {
                    assertThat(actual.get(i)).as(command).startsWith(expected.get(i));
                }
            }
        }
    }

    /** An address change is listed only during its delay. The output of {@code journal tail} has its deadline. */
    private static JsonNode withoutExpiringFields(String json) throws IOException {
        return JSON.readValue(json, ObjectNode.class).without("addressChanges");
    }

    /** An application may have saved any position, including one in the middle of a record. */
    @ParameterizedTest
    @MethodSource("names")
    void ledgerFeedResumesFromEveryReleasedPosition(String name) throws IOException {
        Path data = unpack(name).resolve("pool");
        List<String> entries = ReleasedTranscript.of(name).values("ledger feed");

        assertThat(entries).isNotEmpty();
        try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data))) {
            FileLedgerStore snapshots = FileLedgerStore.open(DataDirectory.SNAPSHOTS.in(data));
            for (int next = 0; next <= entries.size(); next++) {
                String saved = next == 0 ? "start" : entries.get(next - 1).split(" ", -1)[0];
                try (LedgerFeed feed = LedgerFeed.open(journal, snapshots, LedgerPosition.parse(saved))) {
                    assertThat(drain(feed)).as("after %s", saved).isEqualTo(entries.subList(next, entries.size()));
                }
            }
        }
    }

    private static List<String> drain(LedgerFeed feed) {
        return Stream.generate(feed::poll)
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream)
                .map(ReleasedTranscriptsIT::describe)
                .toList();
    }

    private static String describe(LedgerEntry entry) {
        return "%s %s %s %s %s %s %s"
                .formatted(
                        entry.position(),
                        entry.kind(),
                        entry.account(),
                        entry.immature(),
                        entry.payable(),
                        entry.paying(),
                        entry.paid());
    }
}

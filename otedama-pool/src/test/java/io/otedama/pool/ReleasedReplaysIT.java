package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.OfflineStatements;
import io.otedama.accounting.Accounting;
import io.otedama.history.StoreFollower;
import io.otedama.history.StoreProjection;
import io.otedama.pool.testkit.ReplaySummary;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PaidDays;
import io.otedama.spi.Statement;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.storage.journal.JournalReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Journals store the ledger's digests, and applications store feed positions, so no version may compute other ones. */
class ReleasedReplaysIT extends ReleasedDirectories {
    static List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/first-data"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".zip"))
                    .map(name -> name.replace(".zip", ""))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("names")
    void everyCoinReplaysToTheReleasedDigestsStatementsAndFeed(String name) throws IOException {
        List<String> released = expected("replays").stream()
                .filter(line -> line.startsWith(name + "/"))
                .toList();

        assertThat(ReplaySummary.of(unpack(name))).isNotEmpty().containsExactlyElementsOf(released);
    }

    /** A follower that cannot read this state replays the whole journal instead, which {@code journal.days} rules out. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                ARCHIVE,
                KILLED,
                MONERO,
                UPSTREAM,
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
                EARNINGS,
                FLEET
            })
    void queryStoreResumesFromItsReleasedState(String name) throws IOException {
        Path root = unpack(name);
        Path data = Files.exists(root.resolve("pool")) ? root.resolve("pool") : root;
        try (JournalReader journal = JournalReader.open(data.resolve("journal"));
                SqliteStore store = SqliteStore.open(data.resolve("store.db"))) {
            StoreProjection projection = new StoreProjection(journal);

            projection.restore(store.kept().orElseThrow());

            try (Accounting ledger = projection.accounting();
                    JournalCursor records = journal.readFrom(ledger.lastSequence())) {
                assertThat(records.next()).isTrue();
                assertThat(projection.isAfter(records.record())).isTrue();
            }
        }
    }

    @Test
    void aReceiptsDaysAreStoredWithoutChangingWhatApplicationsRead() throws IOException {
        Path data = unpack("upgraded").resolve("pool");
        try (JournalReader journal = JournalReader.open(data.resolve("journal"));
                SqliteStore store = SqliteStore.open(data.resolve("rebuilt.db"));
                StoreFollower follower = new StoreFollower(journal, store)) {
            follower.catchUp(sequence -> {});
            String account = "pool:fee";

            assertThat(List.of(
                            store.query().statementWithPaidDays(account, 0, Long.MAX_VALUE),
                            OfflineStatements.replayWithPaidDays(
                                    journal, null, account, 0, Long.MAX_VALUE, sequence -> {})))
                    .allMatch(ReleasedReplaysIT::hasPaidDays);
            assertThat(List.of(
                            store.statement(account, 0, Long.MAX_VALUE),
                            store.query().statement(account, 0, Long.MAX_VALUE),
                            OfflineStatements.replay(journal, null, account, 0, Long.MAX_VALUE, sequence -> {})))
                    .noneMatch(ReleasedReplaysIT::hasPaidDays);
        }
    }

    private static boolean hasPaidDays(Optional<Statement> statement) {
        return statement.orElseThrow().lines().stream()
                .anyMatch(line -> PaidDays.of(line.event()).isPresent());
    }
}

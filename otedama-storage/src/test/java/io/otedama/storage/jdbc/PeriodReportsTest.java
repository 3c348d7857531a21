package io.otedama.storage.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.StoreProjector;
import io.otedama.contract.internal.Seeds;
import io.otedama.offline.ReplayedReport;
import io.otedama.spi.AccountSums;
import io.otedama.spi.PeriodReport;
import io.otedama.spi.PeriodReport.Row;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.QueryStore;
import io.otedama.spi.Statement;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the reports of a SQL store, which reads daily and monthly totals, with its statements and with a replay. */
@Tag(Tags.SLOW)
class PeriodReportsTest {
    private static final long SEED = Seeds.of(PeriodReportsTest.class);
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final long START = 1_700_000_000_000L / DAY * DAY;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"prop:fee=100", "pps:fee=200,reserve=9000000000"})
    void anyPeriodAddsUp(String scheme) {
        try (SqliteStore store = SqliteStore.open(directory.resolve("store.db"))) {
            check(store, store, scheme);
        }
    }

    static void check(QueryStore store, PoolQuery query, String scheme) {
        RandomJournal pool = RandomJournal.withCustomers(SEED, scheme);
        grow(pool, store, 20);
        Random random = new Random(SEED);
        for (int i = 0; i < 20; i++) {
            long step = i % 2 == 0 ? DAY : 1;
            long from = i == 0 ? 0 : START + random.nextLong(80 * DAY / step) * step;
            long to = i == 0 ? Long.MAX_VALUE : from + random.nextLong((i % 3 == 0 ? 1 : 70) * DAY / step) * step;
            PeriodReport report = query.periodReport(from, to).orElseThrow();

            assertThat(report).isEqualTo(replay(pool, from, to));
            for (Row row : report.rows()) {
                Statement statement = query.statement(row.account(), from, to).orElseThrow();
                assertThat(List.of(row.opening(), row.closing()))
                        .containsExactly(statement.opening(), statement.closing());
            }
        }
        assertThat(query.periodReport(0, START + 17 * DAY).orElseThrow().rows())
                .as("a month that ended two months ago")
                .anyMatch(row -> row.uptimeBasisPoints() != null)
                .allSatisfy(row -> {
                    AccountSums days = new AccountSums();
                    query.uptime(row.account(), START / DAY, START / DAY + 17).forEach(days::add);
                    assertThat(days.uptimeBasisPoints()).isEqualTo(row.uptimeBasisPoints());
                });
    }

    /** Each round takes four days, and resumes from the state that the last one saved. */
    private static void grow(RandomJournal pool, QueryStore store, int rounds) {
        for (int round = 1; round <= rounds; round++) {
            try (StoreProjector projector = new StoreProjector(pool.journal, store)) {
                pool.appendJob(round);
                pool.grow(80);
                pool.advanceClock(Duration.ofDays(4));
                projector.catchUp();
            }
        }
    }

    private static PeriodReport replay(RandomJournal pool, long from, long to) {
        return ReplayedReport.of(pool.journal, null, from, to, sequence -> {});
    }

    @Test
    void upgradedStoreHasEveryAmountButOnlyLaterFeesAndUptime() {
        Path file = directory.resolve("store.db");
        RandomJournal pool = RandomJournal.withCustomers(65, "pplns:fee=100,underfull=scale");
        try (SqliteStore store = SqliteStore.open(file)) {
            grow(pool, store, 6);
        }
        try (SqliteConnection older = SqliteConnection.writer(file, Duration.ZERO)) {
            Stream.of(
                            "DROP TABLE account_total",
                            "DROP TABLE total_start",
                            "DROP TABLE payout_address",
                            "ALTER TABLE statement_line DROP COLUMN fee",
                            "PRAGMA user_version = 8")
                    .forEach(statement -> older.change(sql -> sql.execute(statement)));
        }
        try (SqliteStore store = SqliteStore.openSnapshot(file)) {
            assertThatOnlyFeesAndUptimeAreUnknown(store, pool);
        }
        try (SqliteStore store = SqliteStore.open(file)) {
            grow(pool, store, 6);
            assertThatOnlyFeesAndUptimeAreUnknown(store, pool);
            assertThat(store.periodReport(START + 23 * DAY, Long.MAX_VALUE))
                    .contains(replay(pool, START + 23 * DAY, Long.MAX_VALUE));

            store.clear();
            grow(pool, store, 1);
            assertThat(store.periodReport(0, Long.MAX_VALUE)).contains(replay(pool, 0, Long.MAX_VALUE));
        }
    }

    private static void assertThatOnlyFeesAndUptimeAreUnknown(PoolQuery query, RandomJournal pool) {
        assertThat(query.periodReport(0, Long.MAX_VALUE).orElseThrow().rows())
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("commission", "uptimeBasisPoints")
                .containsExactlyElementsOf(replay(pool, 0, Long.MAX_VALUE).rows())
                .filteredOn(row -> row.account().startsWith("miner"))
                .allMatch(row -> row.commission() == null && row.uptimeBasisPoints() == null);
    }
}

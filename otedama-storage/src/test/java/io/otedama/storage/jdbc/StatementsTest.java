package io.otedama.storage.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.OfflineLedger;
import io.otedama.OfflineStatements;
import io.otedama.StoreProjector;
import io.otedama.spi.EntryKind;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.QueryStore;
import io.otedama.spi.Statement;
import io.otedama.spi.StatementLine;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares a SQL store's account statements with the ledger, across orphans, payments, corrections and a restore. */
@Tag(Tags.SLOW)
class StatementsTest {
    private static final long SEED = 56;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"solo:fee=100", "prop:fee=100", "pplns:fee=100", "tides", "pps:fee=200,reserve=9000000000"})
    void statementsMatchLedgerUnderEveryScheme(String scheme) {
        try (SqliteStore store = SqliteStore.open(directory.resolve("store.db"), Duration.ofMillis(20))) {
            check(store, store, scheme);
        }
    }

    /** Checks two journals in turn. The second is a prefix of the first, as after restoring an earlier backup. */
    static void check(QueryStore store, PoolQuery query, String scheme) {
        for (int rounds : List.of(12, 7)) {
            RandomJournal randomJournal = new RandomJournal(SEED, scheme);
            try (StoreProjector projector = new StoreProjector(randomJournal.journal, store)) {
                for (int round = 1; round <= rounds; round++) {
                    randomJournal.appendJob(round);
                    randomJournal.grow(100);
                    projector.catchUp();
                }
            }
            assertThatStatementsAddUp(query, randomJournal, scheme + ", seed " + SEED);
        }
    }

    static void assertThatStatementsAddUp(PoolQuery query, RandomJournal randomJournal, String description) {
        long middle = 1_700_000_000_000L + 3_500_000;
        long credits = 0;
        for (OfflineLedger.Balance balance :
                OfflineLedger.replay(randomJournal.journal, sequence -> {}).balances()) {
            String account = balance.account();
            if (account.equals("chain")) {
                continue;
            }
            Statement first = query.statement(account, 0, middle).orElseThrow();
            Statement second = query.statement(account, middle, Long.MAX_VALUE).orElseThrow();

            assertThat(first.complete()).isTrue();
            assertThat(first.opening()).as(account + " under " + description).isZero();
            assertThat(second.opening()).isEqualTo(first.credits() + first.corrections() + first.payments());
            assertThat(second.closing()).isEqualTo(balance.payable() + balance.paying());
            assertThat(OfflineStatements.replay(
                            randomJournal.journal, null, account, middle, Long.MAX_VALUE, sequence -> {}))
                    .contains(second);
            List<StatementLine> hourly = Stream.concat(first.lines().stream(), second.lines().stream())
                    .filter(line -> line.event().kind() == EntryKind.SHARES)
                    .toList();
            assertThat(query.shareCredits(account, PoolQuery.NEWEST, PoolQuery.MAX_PAGE))
                    .containsExactlyInAnyOrderElementsOf(hourly);
            credits += balance.miner() ? first.credits() + second.credits() : 0;
        }
        assertThat(credits).as("miners' credits under " + description).isPositive();
    }
}

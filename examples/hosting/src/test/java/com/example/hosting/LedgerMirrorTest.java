package com.example.hosting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.pool.embed.Otedama;
import io.otedama.test.PoolExtension;
import io.otedama.test.TestPool;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;

/** The mirror after failures. The context has only the database, so each test decides when the mirror runs. */
@SpringBootTest(
        classes = LedgerEntries.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = "spring.datasource.url=jdbc:sqlite::memory:")
@ImportAutoConfiguration({
    DataSourceAutoConfiguration.class,
    DataSourceInitializationAutoConfiguration.class,
    DataSourceTransactionManagerAutoConfiguration.class,
    JdbcClientAutoConfiguration.class,
    JdbcTemplateAutoConfiguration.class,
    TransactionAutoConfiguration.class
})
@DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
@ExtendWith(PoolExtension.class)
class LedgerMirrorTest {
    @Autowired
    JdbcClient database;

    @Autowired
    LedgerEntries entries;

    @Test
    void aFailedTransactionLosesAndRepeatsNothing(TestPool pool) {
        Otedama otedama = mineBlock(pool, "alice");
        LedgerMirror mirror = new LedgerMirror(otedama, entries);
        database.sql("""
                CREATE TRIGGER outage BEFORE UPDATE ON ledger_position WHEN EXISTS (SELECT * FROM ledger_entries)
                BEGIN SELECT raise(ABORT, 'the disk is full'); END""").update();

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThatThrownBy(mirror::catchUp).hasMessageContaining("the disk is full"));
        assertThat(entries.latest(pool.address("alice"))).isEmpty();

        database.sql("DROP TRIGGER outage").update();
        catchUpAndStop(mirror, otedama);
        pool.matureBlocks();
        catchUpAndStop(new LedgerMirror(otedama, entries), otedama);

        assertThat(entries.latest(pool.address("alice")))
                .extracting(LedgerEntries.Line::kind)
                .containsExactly("BLOCK_MATURED", "BLOCK");
    }

    /** To the feed, another pool's journal is like a restored one: it lacks the saved position. */
    @Test
    void anInvalidatedPositionResetsTheBalances(TestPool pool) {
        try (TestPool lost = new TestPool()) {
            Otedama before = mineBlock(lost, "alice");
            catchUpAndStop(new LedgerMirror(before, entries), before);
        }

        Otedama after = mineBlock(pool, "bob");
        catchUpAndStop(new LedgerMirror(after, entries), after);

        assertThat(entries.latest(pool.address("alice")))
                .extracting(LedgerEntries.Line::kind)
                .containsExactly("RESET", "BLOCK");
    }

    private static Otedama mineBlock(TestPool pool, String miner) {
        pool.use(Otedama.builder()).payout("prop:fee=1%");
        pool.wallet();
        pool.mineBlock(pool.miner(pool.address(miner), "x"));
        return pool.instance(Otedama.class);
    }

    private void catchUpAndStop(LedgerMirror mirror, Otedama pool) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            mirror.catchUp();
            Mirrors.assertEqualsLedger(database, pool);
        });
        mirror.stop();
    }
}

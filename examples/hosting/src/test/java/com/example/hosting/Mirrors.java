package com.example.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.embed.Otedama;
import io.otedama.spi.PoolQuery;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Compares the mirror with the pool's own query store. */
final class Mirrors {
    record Balance(String account, long immature, long payable, long paying, long paid) {
        boolean isNotZero() {
            return immature != 0 || payable != 0 || paying != 0 || paid != 0;
        }
    }

    private Mirrors() {}

    static void assertEqualsLedger(JdbcClient database, Otedama pool) {
        List<Balance> ledger = pool.query().accounts("", PoolQuery.MAX_PAGE).stream()
                .map(row -> new Balance(row.name(), row.immature(), row.payable(), row.paying(), row.paid()))
                .filter(Balance::isNotZero)
                .toList();
        assertThat(database.sql("SELECT * FROM balances").query(Balance.class).list())
                .filteredOn(Balance::isNotZero)
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(ledger);
    }
}

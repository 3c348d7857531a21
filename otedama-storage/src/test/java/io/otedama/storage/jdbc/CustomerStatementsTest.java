package io.otedama.storage.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.StoreProjector;
import io.otedama.spi.EntryKind;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.QueryStore;
import io.otedama.spi.Statement;
import io.otedama.spi.StatementLine;
import io.otedama.spi.StatementLine.Part;
import io.otedama.spi.StoredAccount;
import io.otedama.spi.StoredPayment;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the statements of named accounts and their payout addresses with the ledger and with the payments. */
@Tag(Tags.SLOW)
class CustomerStatementsTest {
    private static final long SEED = 65;

    private static final List<String> NAMES = IntStream.range(0, RandomJournal.FIRST_ADDRESS)
            .mapToObj(RandomJournal::account)
            .toList();

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"pplns:fee=100", "pps:fee=200,reserve=9000000000"})
    void statementsAddUpLinkToPaymentsAndKeepNamesPrivate(String scheme) {
        try (SqliteStore store = SqliteStore.open(directory.resolve("store.db"), Duration.ofMillis(20))) {
            check(store, store, scheme);
        }
    }

    static void check(QueryStore store, PoolQuery query, String scheme) {
        RandomJournal pool = RandomJournal.withCustomers(SEED, scheme);
        for (int round = 1; round <= 6; round++) { // Each projector resumes from the state that the last one saved.
            try (StoreProjector projector = new StoreProjector(pool.journal, store)) {
                pool.appendJob(round);
                pool.grow(250);
                projector.catchUp();
            }
        }

        StatementsTest.assertThatStatementsAddUp(query, pool, scheme + ", seed " + SEED);
        assertThat(query.accounts("", 100))
                .filteredOn(StoredAccount::registered)
                .extracting(StoredAccount::name)
                .isEqualTo(NAMES);
        assertThatTransfersMatchPayments(query, NAMES.get(0));
        assertThatTransfersMatchPayments(query, NAMES.get(1));
        assertThat(statement(query, NAMES.get(2)).lines())
                .anyMatch(line -> line.event().kind() == EntryKind.SETTLEMENT);
        assertThatNamesAreHidden(query, RandomJournal.account(3));
        assertThatNamesAreHidden(query, RandomJournal.account(4));
    }

    private static Statement statement(PoolQuery query, String account) {
        return query.statement(account, 0, Long.MAX_VALUE).orElseThrow();
    }

    private static void assertThatTransfersMatchPayments(PoolQuery query, String name) {
        List<StatementLine> transfers = statement(query, name).lines().stream()
                .filter(line -> line.event().kind() == EntryKind.TRANSFER)
                .toList();
        assertThat(transfers)
                .allSatisfy(line -> assertThat(
                                line.parts().stream().mapToLong(Part::amount).sum())
                        .isEqualTo(-line.amount()));
        List<Part> parts =
                transfers.stream().flatMap(line -> line.parts().stream()).toList();
        assertThat(statement(query, name).lines().stream()
                        .filter(line -> line.event().kind() == EntryKind.TRANSFER_RETURNED)
                        .mapToLong(StatementLine::amount)
                        .sum())
                .isEqualTo(parts.stream().mapToLong(Part::returned).sum());
        assertThat(query.account(name).orElseThrow().transferred()).isEqualTo(netAmount(parts));

        List<Part> paid = parts.stream().filter(part -> part.paymentId() != 0).toList();
        assertThat(paid).isNotEmpty().allSatisfy(part -> {
            StoredPayment payment =
                    query.payments(part.address(), part.paymentId() + 1, 1).get(0);
            assertThat(payment.txid().toString()).isEqualTo(part.txid());
            assertThat(payment.status()).isNotEqualTo(StoredPayment.Status.CANCELLED);
            assertThat(payment.outputs().get(0).debited()).isGreaterThanOrEqualTo(part.amount() - part.returned());
        });
        assertThat(query.payments(name, PoolQuery.NEWEST, PoolQuery.MAX_PAGE).stream()
                        .flatMap(payment -> payment.outputs().stream())
                        .mapToLong(StoredPayment.Output::debited)
                        .sum())
                .isEqualTo(netAmount(paid));
    }

    private static long netAmount(List<Part> parts) {
        return parts.stream().mapToLong(part -> part.amount() - part.returned()).sum();
    }

    /** Only the operator sees the reason of a line, which may contain any text. */
    private static void assertThatNamesAreHidden(PoolQuery query, String address) {
        List<StatementLine> lines = statement(query, address).lines();
        assertThat(lines).anyMatch(line -> line.event().kind() == EntryKind.TRANSFER_IN);
        assertThat(lines)
                .allSatisfy(line ->
                        assertThat(line.event().reference() + line.parts()).doesNotContain(NAMES));
        assertThat(query.payments(address, PoolQuery.NEWEST, PoolQuery.MAX_PAGE).toString())
                .doesNotContain(NAMES);
    }
}

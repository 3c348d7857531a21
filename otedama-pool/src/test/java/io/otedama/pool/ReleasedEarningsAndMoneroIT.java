package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.pool.testkit.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Data directories with upstream earnings and with Monero, as release d806b87f wrote them. */
class ReleasedEarningsAndMoneroIT extends ReleasedDirectories {
    private static final String UNASSIGNED_TXID = "3443220c61f1fcce4b88329e9320e5311208008786fcb43e2196ff08011ab659";
    private static final String UNSETTLED_DAY = "2026-12-25";

    @ParameterizedTest
    @ValueSource(strings = {UPSTREAM, MONERO})
    void journalSnapshotAndStoreGiveTheSameLedger(String name) throws IOException {
        Path data = unpack(name);

        assertThat(succeed(ledger("verify", data))).startsWith(expected(name).get(0));
        assertThat(balances(data)).isEqualTo(balances(expected(name).get(1)));

        succeed(CommandRun.of("store", "rebuild", "--data", data.toString()));
        assertThat(succeed(ledger("verify", data))).startsWith(expected(name).get(0));
    }

    @Test
    void settledAndUnsettledUpstreamWorkIsKept() throws IOException {
        assertContains(
                JSON.readTree(succeed(ledger("earnings", unpack(UPSTREAM), "--json"))),
                JSON.readTree(expected(UPSTREAM).get(2)));
    }

    @Test
    void workBelowTheConfiguredMinimumPayoutHasNoDeadline(@TempDir Path home) throws IOException {
        Path settings = Files.writeString(home.resolve("pool.yaml"), "payments: {threshold: 60 LTC}\n");

        String report = succeed(ledger("earnings", unpack(UPSTREAM), "--json", "--config", settings.toString()));

        assertThat(report).contains("\"unsettled\":5000000000", "\"overdueMillis\":null");
    }

    @Test
    void unassignedReceiptCanStillBeDistributed() throws IOException {
        Path data = unpack(UPSTREAM);

        succeed(ledger(
                "assign", data, UNASSIGNED_TXID, "--from", UNSETTLED_DAY, "--to", UNSETTLED_DAY, "--reason", "short"));

        long owedToMiners = balances(data).entrySet().stream()
                .filter(account -> account.getKey().startsWith("rltc1"))
                .mapToLong(account -> account.getValue().get(1))
                .sum();
        assertThat(owedToMiners).isEqualTo(700_000_000L * 99 / 100);
        assertLedgerResumes(UPSTREAM, data);
    }

    @Test
    void openMoneroPaymentsSurviveNewRecords() throws IOException {
        Path data = unpack(MONERO);
        JsonNode released = JSON.readTree(expected(MONERO).get(2));

        succeed(ledger(
                "correct", data, "--from", "pool:fee", "--to", "pool:reserve", "--amount", "1000", "--reason", "test"));

        JsonNode status =
                JSON.readTree(succeed(CommandRun.of("payout", "status", "--json", "--data", data.toString())));
        assertContains(status.path("open"), released.path("open"));
        assertThat(status.path("confirmed")).isEqualTo(released.path("confirmed"));
        assertLedgerResumes(MONERO, data);
    }

    /** Returns the first line of standard output. */
    private static String succeed(CommandRun run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out().get(0);
    }
}

package io.otedama.pool.data.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.DataCommands;
import io.otedama.pool.testkit.QuickDemo;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code payout simulate --data} on the journal of a demo, which has paid its miners along the way. */
@Timeout(300)
@Tag(Tags.SLOW)
class ReplayCommandIT {
    @TempDir
    Path data;

    @TempDir
    Path elsewhere;

    private void demo(String payout, String... more) {
        String[] options = Stream.concat(
                        Stream.of("--payout", payout, "--maturity", "2", "--blocks", "8"), Stream.of(more))
                .toArray(String[]::new);
        CommandRun run = CommandRun.of(QuickDemo.arguments(data, options).toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isZero();
    }

    private JsonNode replay(String... options) throws IOException {
        return new DataCommands(data).payout("simulate", options);
    }

    private static Map<String, Long> minersCredits(JsonNode report, ToLongFunction<JsonNode> amount) {
        Map<String, Long> credits = new TreeMap<>();
        for (JsonNode account : report.path("accounts")) {
            if (account.path("miner").asBoolean()) {
                credits.put(account.path("account").asText(), amount.applyAsLong(account));
            }
        }
        return credits;
    }

    private void assertReplayMatchesTheLedger(String payout) throws IOException {
        JsonNode report = replay("--payout", payout);

        Map<String, Long> simulated =
                minersCredits(report, account -> account.at("/simulated/0").asLong());
        JsonNode balances = new ObjectMapper()
                .readTree(new DataCommands(data)
                        .run("ledger", "show", "--json")
                        .out()
                        .get(0));
        Map<String, Long> earned = new TreeMap<>();
        balances.path("accounts")
                .forEach(account -> earned.put(
                        account.path("account").asText(),
                        Stream.of("immature", "payable", "paying", "paid")
                                .mapToLong(bucket -> account.path(bucket).asLong())
                                .sum()));
        assertThat(earned).containsAllEntriesOf(simulated);
        assertThat(simulated.values()).anyMatch(amount -> amount > 0);
        for (JsonNode account : report.path("accounts")) {
            assertThat(account.at("/simulated/0")).as("%s", account).isEqualTo(account.path("recorded"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"solo:fee=1%", "prop:fee=1%", "pplns:fee=2%", "tides:fee=2%", "fpps:fee=2%,reserve=500000000000"
            })
    void ownSchemeGivesTheRecordedCreditsToTheBaseUnit(String payout) throws IOException {
        demo(payout);

        assertReplayMatchesTheLedger(payout);
    }

    @Test
    void sharesOfRegionalServersAreReplayedToo() throws IOException {
        demo("fpps:reserve=500000000000", "--regions", "1");

        assertReplayMatchesTheLedger("fpps:reserve=500000000000");
    }

    @Test
    void otherSchemesDivideTheSameBlocksAndNothingIsWritten() throws IOException {
        demo("tides:fee=2%");
        Map<Path, String> before = fingerprints();

        JsonNode report = replay("--payout", "prop:fee=10%", "--payout", "fpps");
        CommandRun page = new DataCommands(data)
                .run(
                        "payout",
                        "simulate",
                        "--payout",
                        "pps",
                        "--html",
                        elsewhere.resolve("replay.html").toString());
        CommandRun intoData = new DataCommands(data)
                .run(
                        "payout",
                        "simulate",
                        "--payout",
                        "pps",
                        "--html",
                        data.resolve("replay.html").toString());

        assertThat(fingerprints()).isEqualTo(before);
        long rewards = 0;
        long underProp = 0;
        for (JsonNode account : report.path("accounts")) {
            rewards += account.path("recorded").asLong();
            underProp += account.at("/simulated/0").asLong();
        }
        assertThat(underProp).isEqualTo(rewards).isPositive();
        assertThat(report.at("/accounts/0/account").asText()).isEqualTo("pool:fee");
        assertThat(report.at("/accounts/0/simulated/0").asLong()).isBetween(rewards / 10 - 20, rewards / 10);
        minersCredits(
                        report,
                        account -> account.at("/simulated/1").asLong()
                                * 100
                                / account.path("expectedValue").asLong())
                .forEach((miner, percent) -> assertThat(percent).as(miner).isBetween(50L, 100L));
        assertThat(String.join("\n", page.out())).contains("Miners might have behaved differently");
        assertThat(elsewhere.resolve("replay.html")).content().contains("<svg");
        assertThat(intoData.err()).contains("is in the data directory");
    }

    private Map<Path, String> fingerprints() throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(data)) {
            for (Path file : all.toList()) {
                int content = Files.isRegularFile(file) ? Arrays.hashCode(Files.readAllBytes(file)) : 0;
                files.put(file, Files.getLastModifiedTime(file) + " " + content);
            }
        }
        return files;
    }

    @Test
    void periodsAddUpToTheWhole() throws IOException {
        demo("pplns");
        JsonNode whole = replay("--payout", "prop");
        String middle =
                Long.toString((whole.path("from").asLong() + whole.path("to").asLong()) / 2);

        JsonNode early = replay("--payout", "prop", "--to", middle);
        JsonNode late = replay("--payout", "prop", "--from", middle);

        ToLongFunction<JsonNode> simulated =
                account -> account.at("/simulated/0").asLong();
        Map<String, Long> sum = minersCredits(early, simulated);
        minersCredits(late, simulated).forEach((miner, amount) -> sum.merge(miner, amount, Long::sum));
        assertThat(sum).isEqualTo(minersCredits(whole, simulated));
        assertThat(early.path("shares").asLong() + late.path("shares").asLong())
                .isEqualTo(whole.path("shares").asLong());

        CommandRun empty = new DataCommands(data).run("payout", "simulate", "--payout", "prop", "--to", "2020-01-01");
        assertThat(empty.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(empty.err()).contains("has no shares");
        assertThat(new DataCommands(data)
                        .run("payout", "simulate", "--payout", "prop", "--runs", "50")
                        .err())
                .contains("--runs: describes a synthetic pool");
    }

    @Test
    void readsTheJournalOfARunningPool() throws Exception {
        demo("pplns");
        try (CommandThread pool = QuickDemo.start(data, "--payout", "pplns", "--maturity", "2")) {
            pool.awaitLine(line -> line.startsWith("stratum: listening on "));

            JsonNode report = replay("--payout", "pplns");

            assertThat(minersCredits(
                            report, account -> account.at("/simulated/0").asLong()))
                    .isEqualTo(minersCredits(
                            report, account -> account.path("recorded").asLong()))
                    .isNotEmpty();
        }
    }
}

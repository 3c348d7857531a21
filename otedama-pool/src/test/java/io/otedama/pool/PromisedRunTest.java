package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.demo.DemoWaiting;
import io.otedama.pool.embed.CheckOutput;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.QuickDemo;
import io.otedama.spi.GuardRecord;
import io.otedama.spi.PoolControl.Ban;
import io.otedama.storage.guard.FileGuardStore;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running pool keeps producing the output and metrics that scripts and monitoring systems rely on. */
@Tag(Tags.SLOW)
class PromisedRunTest {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String NETWORK = "203.0.113.0/24";
    private static final String WHOLE_JOURNAL = "journal tail --from 1";
    private static final PromisedList METRICS = new PromisedList(
            "metrics.txt", "Metrics of a pool, their types, and their labels with the values fixed in code");
    private static final Pattern TYPE = Pattern.compile("# TYPE (otedama_\\w+) (\\w+)");
    private static final Pattern SERIES = Pattern.compile("(otedama_\\w+\\{.+}) \\S+");
    /** A series may gain a label, and still holds the promise of the one without it. */
    private static final Pattern ADDED_LABEL = Pattern.compile(",code=\"\\w*\"");

    private static final Pattern SOCKET = Pattern.compile("127\\.0\\.0\\.1:\\d+");
    private static final Pattern SCRIPT_LINE = Pattern.compile("([a-z-]+|opening balances): (equal )?\\w+=.*");
    private static final Pattern REGION_METRIC =
            Pattern.compile("^otedama_region|^otedama_component_\\w+\\{component=\"(regions|region eu1|main pool)\"");

    private static final SortedSet<String> LINES = new TreeSet<>();
    private static SortedSet<String> metrics = new TreeSet<>();

    /**
     * Runs a demo that pays its miner, a proxy in front of it, and then the commands on its data directory. Released
     * data directories supply what the demo lacks.
     */
    @BeforeAll
    static void runAll(@TempDir Path data, @TempDir Path others) throws Exception {
        runReleasedDataCommands(others);
        SortedSet<String> regionMetrics = runRegions(others);
        String options = "--http 127.0.0.1:0 --miners 1 --maturity 2 --payout pplns:fee=100";
        try (CommandThread demo = CommandThread.start(
                QuickDemo.arguments(data, options.split(" ", -1)).toArray(String[]::new))) {
            String http = demo.awaitLine("http: listening on ");
            String[] sv2 = demo.awaitLine("sv2: listening on ").split(" authority=", -1);
            try (CommandThread proxy =
                    CommandThread.start("proxy", "--listen", "127.0.0.1:0", "--upstream", sv2[0] + "/" + sv2[1])) {
                proxy.awaitLine("proxy: listening on ");
                proxy.stopAndGetOutput().forEach(PromisedRunTest::recordLine);
            }
            // Some metrics need the node's first responses, and balances need a mature block. The test reports any that
            // never appear.
            var unused = DemoWaiting.await(Duration.ofMinutes(2), () -> {
                metrics = scrape(http);
                metrics.addAll(regionMetrics);
                return METRICS.holds(metrics)
                        && !blocks(data, "IN_CHAIN").isEmpty()
                        && !blocks(data, "MATURE").isEmpty();
            });
            demo.stopAndGetOutput().forEach(PromisedRunTest::recordLine);
        }
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            run("check", "--node", node.url(), "--address", ADDRESS).out().forEach(PromisedRunTest::recordLine);
            run("check", "--node", node.url()).out().forEach(PromisedRunTest::recordLine);
        }
        runDataCommands(data);
        String simulate =
                "payout simulate --payout pplns --payout pps --hashrate 50P --difficulty 1T --days 2 --runs 20 --json";
        recordJson("payout simulate", String.join("", run(simulate.split(" ")).out()));
    }

    private static void runDataCommands(Path data) {
        try (FileGuardStore store = FileGuardStore.open(data.resolve("guard"))) {
            long now = System.currentTimeMillis();
            store.replace(List.of(new GuardRecord(
                    NETWORK, 0, 0, "NONE", now, List.of(), new Ban(NETWORK, now, now + 3_600_000, 1, "test"))));
        }
        oweSomething(data);
        for (String command : List.of(
                "payout plan --threshold 1",
                "payout run --threshold 1",
                "payout status",
                "ledger show",
                "ledger show " + ADDRESS,
                "ledger verify",
                "store rebuild",
                "journal inspect",
                "journal tail --from 1",
                "ledger explain " + blocks(data, "IN_CHAIN").get(0),
                "guard list",
                "guard why " + NETWORK)) {
            List<String> args = new ArrayList<>(List.of(command.split(" ")));
            args.addAll(List.of("--data", data.toString()));
            String name = command.replaceFirst("( --.*| \\d+)$", "");
            if (name.matches("ledger verify|store rebuild|payout run")) {
                run(args.toArray(String[]::new)).out().forEach(PromisedRunTest::recordLine);
            }
            args.add("--json");
            run(args.toArray(String[]::new)).out().forEach(json -> recordJson(name, json));
        }
        run("guard", "unban", NETWORK, "--data", data.toString()).out().forEach(PromisedRunTest::recordLine);
    }

    private static void runReleasedDataCommands(Path parent) throws IOException {
        Path accounts = ReleasedDirectories.unpack(ReleasedDirectories.ACCOUNTS, parent);
        recordJsonOf(
                accounts,
                WHOLE_JOURNAL,
                "account list",
                "account show alice",
                "account create frank --fee 1% --dry-run",
                "account set alice --held true --dry-run",
                "ledger summary");
        recordLinesAndJsonOf(
                accounts,
                "account settle bob --total 100000001 --dry-run",
                "account watcher alice --dry-run",
                "account resume --dry-run",
                "ledger verify",
                "ledger statement alice --from 2026-12-01 --to 2026-12-31",
                "ledger correct --from pool:reserve --to alice --amount 1 --reason test --dry-run",
                "ledger withdraw --from pool:reserve --amount 1 --reason test --dry-run");

        Path upgraded = ReleasedDirectories.unpack(ReleasedDirectories.UPGRADED, parent);
        recordJsonOf(upgraded, WHOLE_JOURNAL);
        recordLinesAndJsonOf(upgraded, "ledger earnings");
        recordJsonOf(ReleasedDirectories.unpack(ReleasedDirectories.RESTORED, parent), WHOLE_JOURNAL, "payout plan");
        recordJsonOf(ReleasedDirectories.unpack(ReleasedDirectories.TIDES, parent), WHOLE_JOURNAL);
        recordJsonOf(ReleasedDirectories.unpack(ReleasedDirectories.TRIALS, parent), WHOLE_JOURNAL);

        Path funds = ReleasedDirectories.unpack(ReleasedDirectories.FUNDS, parent);
        recordJsonOf(funds, WHOLE_JOURNAL, "journal inspect");
        recordLinesAndJsonOf(
                funds,
                "ledger rewards",
                "ledger deposit --amount 1 --reason test --dry-run",
                "ledger share --by-scheme --reason test --dry-run",
                "ledger confirm-new",
                "payout release",
                "payout hold");

        Path sheet = ReleasedDirectories.unpack(ReleasedDirectories.SHEET, parent);
        recordJsonOf(sheet, WHOLE_JOURNAL);
        recordLinesAndJsonOf(
                sheet, "account import ./customers.csv --dry-run", "ledger report --from 2027-01-01 --to 2027-01-01");

        try (ReleasedPools signer = new ReleasedPools(ReleasedDirectories.SIGNER, parent)) {
            signer.writeSignerSettings();
            for (String command : List.of(
                    "status",
                    "allow " + ADDRESS + "=1 --reference test",
                    "move " + ADDRESS + "=1 --reference revoked")) {
                recordLine(signer.run("signer " + command + " --config signer.yaml")
                        .get(0));
            }
        }

        for (String name : List.of(
                ReleasedDirectories.OPEN_SHEET,
                ReleasedDirectories.MARKED_LATE,
                ReleasedDirectories.PLUGIN,
                ReleasedDirectories.COLD,
                ReleasedDirectories.EARNINGS,
                ReleasedDirectories.FLEET)) {
            recordJsonOf(ReleasedDirectories.unpack(name, parent), WHOLE_JOURNAL);
        }

        Path continuous = ReleasedDirectories.unpack(ReleasedDirectories.CONTINUOUS, parent);
        recordJsonOf(continuous, WHOLE_JOURNAL);
        Path backup = continuous.resolve("plain");
        run(
                        "restore",
                        backup.toString(),
                        "--data",
                        parent.resolve("from-backup").toString())
                .out()
                .forEach(PromisedRunTest::recordLine);
    }

    private static void recordJsonOf(Path root, String... commands) {
        for (String command : commands) {
            String name = command.replaceFirst("^(\\S+ \\S+).*", "$1");
            ReleasedTranscript.run(root, command + " --json --data pool").forEach(json -> recordJson(name, json));
        }
    }

    /** Skips tables, which are for people. */
    private static void recordLinesAndJsonOf(Path root, String... commands) {
        Stream.of(commands)
                .flatMap(command -> ReleasedTranscript.run(root, command + " --data pool").stream())
                .filter(SCRIPT_LINE.asMatchPredicate())
                .forEach(PromisedRunTest::recordLine);
        recordJsonOf(root, commands);
    }

    /** Records the output of a main pool and its regional server, and returns the metrics that only they have. */
    private static SortedSet<String> runRegions(Path parent) throws Exception {
        try (CommandThread demo =
                QuickDemo.start(parent.resolve("demo"), "--regions", "1", "--miners", "0", "--http", "off")) {
            recordLine("region-1: " + demo.awaitLine("region-1: "));
        }
        try (ReleasedPools pools = new ReleasedPools(ReleasedDirectories.REGIONS, parent)) {
            recordJsonOf(pools.root, WHOLE_JOURNAL);
            recordLinesAndJsonOf(pools.root, "regions accept-loss eu1 --dry-run");
            try (Otedama main = pools.mainPool().http("127.0.0.1:0").start();
                    Otedama server = pools.regionalServer().http("127.0.0.1:0").start()) {
                Stream.of(pools.mainPool(), pools.regionalServer())
                        .flatMap(builder -> CheckOutput.of(builder).stream())
                        .filter(line -> line.startsWith("check: region"))
                        .forEach(PromisedRunTest::recordLine);
                return Stream.of(main, server)
                        .flatMap(
                                pool -> scrape(pool.dashboardUrl().orElseThrow().getAuthority()).stream())
                        .filter(REGION_METRIC.asPredicate())
                        .collect(Collectors.toCollection(TreeSet::new));
            }
        }
    }

    /** Creates a debt, because the demo may have paid everything it owed. */
    private static void oweSomething(Path data) {
        String correction = "ledger correct --from pool:fee --amount 1000000 --reason test --to " + ADDRESS;
        List<String> args = new ArrayList<>(List.of(correction.split(" ")));
        args.addAll(List.of("--data", data.toString()));
        run(args.toArray(String[]::new));
    }

    /** Returns the heights of the blocks that have reached this status, oldest first. */
    private static List<String> blocks(Path data, String status) {
        Pattern block = Pattern.compile("\"type\":\"BLOCK\".*\"status\":\"" + status + "\".*\"height\":(\\d+)");
        return CommandRun.of("journal", "tail", "--from", "1", "--json", "--data", data.toString()).out().stream()
                .map(block::matcher)
                .filter(Matcher::find)
                .map(found -> found.group(1))
                .toList();
    }

    private static CommandRun run(String... args) {
        CommandRun run = CommandRun.of(args);
        assertThat(run.out()).as(String.join(" ", args) + ": " + run.err()).isNotEmpty();
        return run;
    }

    /** Records a line's fixed text and the name of each value. */
    private static void recordLine(String line) {
        String words = SOCKET.matcher(line).replaceAll("HOST:PORT").replace(NETWORK, "NETWORK");
        int values = words.indexOf('=') < 0 ? words.length() : words.lastIndexOf(' ', words.indexOf('='));
        LINES.add(words.substring(0, values));
        for (String value : words.substring(values).strip().split(" ", -1)) {
            if (value.indexOf('=') > 0) {
                LINES.add(words.substring(0, values) + " " + value.substring(0, value.indexOf('=') + 1));
            }
        }
    }

    private static void recordJson(String command, String line) {
        try {
            JsonNode output = new ObjectMapper().readTree(line);
            String record = command.equals("journal tail") ? output.get("type").textValue() + "." : "";
            recordFields(
                    command.replace(ADDRESS, "ADDRESS").replace(NETWORK, "NETWORK") + " --json: " + record, output);
        } catch (IOException e) {
            throw new AssertionError(command + " says " + line, e);
        }
    }

    private static void recordFields(String prefix, JsonNode value) {
        value.properties().forEach(field -> {
            LINES.add(prefix + field.getKey());
            if (!field.getKey().equals("addressChanges")) { // Empty once the released directory's delay has ended.
                recordFields(prefix + field.getKey() + ".", field.getValue());
            }
        });
        if (value.isArray()) {
            value.forEach(element -> recordFields(prefix.substring(0, prefix.length() - 1) + "[].", element));
        }
    }

    private static SortedSet<String> scrape(String http) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + http + "/metrics"))
                .build();
        String text = HttpClient.newHttpClient()
                .sendAsync(request, BodyHandlers.ofString())
                .join()
                .body();
        SortedSet<String> facts = new TreeSet<>();
        text.lines()
                .map(TYPE::matcher)
                .filter(Matcher::matches)
                .forEach(type -> facts.add(type.group(1) + " " + type.group(2)));
        text.lines()
                .map(SERIES::matcher)
                .filter(series -> series.matches() && !series.group(1).contains("le=\""))
                .map(series -> SOCKET.matcher(series.group(1)).replaceAll("HOST:PORT"))
                .map(series -> series.replaceFirst("version=\"[^\"]*\"", "version=\"VERSION\""))
                .flatMap(series -> Stream.of(series, ADDED_LABEL.matcher(series).replaceFirst("")))
                .forEach(facts::add);
        return facts;
    }

    @Test
    void everyPromisedMetricIsExported() {
        METRICS.check(metrics);
    }

    @Test
    void everyPromisedOutputLineIsPrinted() {
        new PromisedList("output.txt", "Lines on standard output, the values they name, and the fields of --json")
                .check(LINES);
    }
}

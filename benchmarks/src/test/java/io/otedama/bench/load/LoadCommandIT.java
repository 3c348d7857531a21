package io.otedama.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Difficulty;
import io.otedama.testkit.Tags;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Timeout(300)
@Tag(Tags.BENCHMARK)
class LoadCommandIT {
    private static final String SERVER = "--server 127.0.0.1:1 ";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path directory;

    private int run(String line) {
        return new CommandLine(new LoadCommand())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(line.split(" ", -1));
    }

    @Test
    void rejectsRemoteServerWithoutOwnershipFlag() {
        assertThat(run("--server 192.0.2.1:3333")).isEqualTo(2);
        assertThat(err.toString())
                .contains("--server: 192.0.2.1 is not this host")
                .contains("--i-own-this-server");
        assertThat(out.toString()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--connections 0       | --connections: 0 is outside the range 1 to 200000",
                "--connections 200000  | --connections: 200000 connections exceed the limit",
                "--source-addresses -1 | --source-addresses: -1 is outside the range 0",
                "--ramp -1             | --ramp: -1 is outside the range 0",
                "--depth 2000          | --depth: 2000 is outside the range 1 to 1024",
                "--mix best=1          | --mix: 'best' is none of good, low",
                "--mix good            | --mix: 'good' is not KIND=WEIGHT",
                "--premine -1          | --premine: -1 is outside the range 0",
                "--roll time           | --roll: 'time' is neither extranonce2 nor nonce",
                "--threads 0           | --threads: 0 is outside the range 1 to 64",
                "--slow-readers 50     | --slow-readers: 50 is outside the range 0 to 49",
                "--pid me              | '--pid'",
                "--pid 0               | --pid: there is no process 0",
                "--algorithm md5       | --algorithm: ",
                "--connect-seconds 0   | --connect-seconds: 0 is outside the range 1",
                "--rate fast           | --rate: 'fast' is neither max nor none nor 1 to",
                "--rate 0              | --rate: '0' is neither",
                "--rate 10000001       | --rate: '10000001' is neither",
                "--warmup -1           | --warmup: -1 is outside the range 0",
                "--seconds 0           | --seconds: 0 is outside the range 1",
                "--seconds 3601        | --seconds: 3601 is outside the range 1 to 3600",
                "--storm -1            | --storm: -1 is outside the range 0",
                "--storm 200000        | --storm: 200050 connections exceed the limit",
                "--storm-rounds 0      | --storm-rounds: 0 is outside the range 1",
                "--storm-rounds 2      | --storm-rounds has no effect without --storm",
                "--difficulty much     | --difficulty: 'much' is not a decimal number",
                "--sv2 --password x    | --password and --difficulty have no effect with --sv2",
                "--sv2 --difficulty 1  | --password and --difficulty have no effect with --sv2",
                "--json .              | '.' is a directory",
                "--channel extended    | --channel, --authority and --sv2-plain have no effect without --sv2",
                "--sv2 --channel group | --channel: 'group' is neither standard nor extended",
                "--sv2 --authority abc | --authority: ",
                "--nonsense            | '--nonsense'",
            })
    void reportsInvalidOptions(String options, String message) {
        assertThat(run(SERVER + options)).isEqualTo(2);
        assertThat(err.toString()).contains(message);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1", "127.0.0.1:0", "127.0.0.1:65536", ":3333", "127.0.0.1:port"})
    void reportsMalformedServerAddress(String server) {
        assertThat(run("--server " + server)).isEqualTo(2);
        assertThat(err.toString()).contains("--server: '" + server + "' is not HOST:PORT");
    }

    @Test
    void reportsAllPlanErrorsTogether() {
        assertThat(run(SERVER + "--connections 0 --depth 0 --threads 0")).isEqualTo(2);
        assertThat(err.toString()).contains("--connections:", "--depth:", "--threads:");
    }

    @Test
    void serverOptionIsRequired() {
        assertThat(run("--seconds 1")).isEqualTo(2);
        assertThat(err.toString()).contains("Missing required option", "--server");
    }

    @Test
    void runIsReportedAsTableAndJson() throws IOException {
        Path json = directory.resolve("made/up/run.json");
        assertThat(load("one", json)).isZero();
        assertThat(err.toString()).isEmpty();

        JsonNode report = new ObjectMapper().readTree(json.toFile());
        assertThat(report.path("name").asText()).isEqualTo("one");
        assertThat(report.path("machine").path("cores").asInt()).isPositive();
        assertThat(report.path("parameters").path("server").asText()).startsWith("127.0.0.1:");
        assertThat(report.path("parameters").path("connections").asInt()).isEqualTo(4);
        assertThat(report.path("parameters").path("rate").asText()).isEqualTo("max");
        assertThat(report.path("parameters").path("warmupSeconds").asInt(-1)).isZero();
        JsonNode numbers = report.path("numbers");
        assertThat(numbers.path("connect").path("connections").asInt()).isEqualTo(4);
        checkPhase(numbers.path("load"), "max");
        assertThat(numbers.path("fanout").path("blocks").isInt()).isTrue();
        assertThat(numbers.path("storms")).singleElement().satisfies(storm -> {
            assertThat(storm.path("newcomers").path("connections").asInt()).isEqualTo(20);
            checkPhase(storm.path("established"), "max");
        });
        assertThat(numbers.path("unanswered").asInt(-1)).isZero();
        assertThat(out.toString())
                .containsPattern("(?m)^name +one$")
                .containsPattern("(?m)^parameters\\.depth +2$")
                .containsPattern("(?m)^numbers\\.load\\.accepted +[1-9]\\d*$")
                .containsPattern("(?m)^numbers\\.load\\.latencyMicros\\.p99 +[1-9][\\d.]*$");
    }

    @ParameterizedTest
    @ValueSource(strings = {"standard", "extended"})
    void generatesLoadOverStratumV2(String channel) throws IOException {
        Path json = directory.resolve("sv2.json");
        try (TestPool pool = new TestPool(Difficulty.MIN)) {
            assertThat(run("--server 127.0.0.1:" + pool.address().getPort() + " --sv2 --channel " + channel
                            + " --authority " + pool.authority()
                            + " --connections 10 --depth 1 --warmup 0 --seconds 1 --json " + json))
                    .isZero();
        }
        JsonNode report = new ObjectMapper().readTree(json.toFile());
        assertThat(report.path("parameters").path("protocol").asText()).isEqualTo("v2 " + channel);
        JsonNode phase = report.path("numbers").path("load");
        assertThat(phase.path("accepted").asLong()).isPositive();
        assertThat(phase.path("disconnects").asInt(-1)).isZero();
    }

    @Test
    void serverThatClosesEveryConnectionIsReportedAsFailure() throws IOException {
        Path json = directory.resolve("ended.json");
        try (TestPool pool = new TestPool(Difficulty.MIN)) {
            assertThat(run("--server 127.0.0.1:" + pool.address().getPort()
                            + " --connections 3 --mix malformed=1 --warmup 1 --seconds 1 --json " + json))
                    .isEqualTo(1);
        }
        assertThat(err.toString()).contains("the server has closed all 3 connections; the last: ");
        JsonNode report = new ObjectMapper().readTree(json.toFile());
        assertThat(report.path("failed").asText()).startsWith("the server has closed all 3");
        assertThat(report.path("numbers").path("connect").path("connections").asInt())
                .isEqualTo(3);
    }

    @Test
    void suggestsConfiguredDifficulty() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            CompletableFuture<String> suggested = CompletableFuture.supplyAsync(() -> awaitSuggestion(server));
            String line = "--server 127.0.0.1:" + server.getLocalPort() + " --connections 1 --difficulty 0.25";
            assertThat(run(line)).isEqualTo(1);
            assertThat(suggested.get(60, TimeUnit.SECONDS)).contains("[0.25]");
        }
    }

    /** Returns the first difficulty suggestion that any connection sends, and closes that connection. */
    private static String awaitSuggestion(ServerSocket server) {
        while (true) {
            try (Socket miner = server.accept();
                    BufferedReader in = new BufferedReader(
                            new InputStreamReader(miner.getInputStream(), StandardCharsets.US_ASCII))) {
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    if (line.contains("mining.suggest_difficulty")) {
                        return line;
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private int load(String label, Path json) {
        try (TestPool pool = new TestPool(Difficulty.MIN)) {
            return run("--server 127.0.0.1:" + pool.address().getPort() + " --connections 4 --depth 2 --warmup 0"
                    + " --seconds 1 --storm 20 --pid " + ProcessHandle.current().pid() + " --label " + label
                    + " --json " + json);
        }
    }

    private static void checkPhase(JsonNode phase, String pace) {
        assertThat(phase.path("pace").asText()).isEqualTo(pace);
        assertThat(phase.path("accepted").asLong()).isPositive();
        assertThat(phase.path("disconnects").asInt(-1)).isZero();
        assertThat(phase.path("connections").asInt()).isEqualTo(4);
        for (String name : new String[] {
            "seconds",
            "acceptedPerSecond",
            "submitsPerSecond",
            "generatorCores",
            "serverCores",
            "serverCpuMicrosPerShare",
            "serverCpuSecondsPerMillionShares"
        }) {
            assertThat(phase.path(name).isNumber()).as(name).isTrue();
        }
        for (String name : new String[] {"p50", "p90", "p99", "p999", "max", "mean"}) {
            assertThat(phase.path("latencyMicros").path(name).asDouble())
                    .as(name)
                    .isPositive();
        }
    }

    @Test
    void comparesTwoReports() throws IOException {
        Path a = directory.resolve("a.json");
        Path b = directory.resolve("b.json");
        ObjectMapper json = new ObjectMapper();
        json.writeValue(
                a.toFile(), json.readTree("{\"name\":\"x\",\"numbers\":{\"load\":{\"accepted\":200,\"cores\":-1}}}"));
        json.writeValue(
                b.toFile(), json.readTree("{\"name\":\"x\",\"numbers\":{\"load\":{\"accepted\":300,\"cores\":2}}}"));
        assertThat(run("--compare " + a + " " + b)).isZero();
        assertThat(out.toString()).containsPattern("(?m)^numbers\\.load\\.accepted +200 +300 +1\\.500$");
        assertThat(out.toString()).as("-1 is no number").containsPattern("(?m)^numbers\\.load\\.cores +-1 +2 *$");
        assertThat(out.toString().lines()).hasSize(3);
    }

    @Test
    void reportsMissingReportFile() {
        assertThat(run("--compare a.json b.json")).isEqualTo(2);
        assertThat(err.toString()).contains("--compare: a.json cannot be read");
    }
}

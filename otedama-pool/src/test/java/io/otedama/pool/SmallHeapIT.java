package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.gateway.csv.CsvFile;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.testkit.ApiClient;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.stratum.V2Peer;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobToken;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobTokenSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.DeclareMiningJob;
import io.otedama.stratum.v2.message.DeclarationMessages.ProvideMissingTransactions;
import io.otedama.stratum.v2.message.DeclarationMessages.ProvideMissingTransactionsSuccess;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Input at its limits, in a pool with the smallest heap that the manual allows. The JVM exits if that is ever exhausted. */
@Tag(Tags.LONG)
class SmallHeapIT {
    /**
     * The usual HTTP timeouts would let a busy host close an upload, which takes seconds of CPU time, and the unfinished
     * requests that are meant to hold memory.
     */
    private static final Map<String, String> SMALL_HEAP =
            Map.of("_JAVA_OPTIONS", "-Xmx128m -XX:+ExitOnOutOfMemoryError -Dotedama.httpTimeout=600");

    private static final String IMPORT = "admin/accounts/import";

    private final ApiClient api = new ApiClient(FreePort.find());
    private final int sv2Port = FreePort.find();
    private final RegtestServer node =
            RegtestServer.start(RegtestChain.builder().build());
    private final List<AutoCloseable> clients = new ArrayList<>();
    private PoolProcess pool;
    private String key;

    @TempDir
    private Path directory;

    @BeforeEach
    void start() throws Exception {
        Path settings = Files.writeString(directory.resolve("pool.yaml"), """
                nodes: %s
                address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
                payout: pplns
                listen: 127.0.0.1:0
                sv2: 127.0.0.1:%d
                http: 127.0.0.1:%d
                httpProxies: [127.0.0.1/32]
                data: %s
                """.formatted(
                        node.url(), sv2Port, api.port(), directory.resolve("data")));
        pool = PoolProcess.start(PoolMain.class, SMALL_HEAP, "run", "--config", settings.toString());
        pool.awaitLine(line -> line.startsWith("http: listening"));
        pool.awaitErr("otk_");
        key = pool.err().replaceFirst("(?s).*(otk_\\S+).*", "$1");
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable client : clients) {
            client.close();
        }
        System.out.println(pool.out() + "\n" + pool.err()); // An exhausted heap looks like a timeout to the client.
        pool.close();
        node.close();
    }

    private static String sheet(int rows, String lineEnd) {
        return IntStream.range(0, rows)
                .mapToObj(i -> "customer-" + i + ",3%" + lineEnd)
                .collect(Collectors.joining("", "name,fee" + lineEnd, ""));
    }

    private HttpResponse<String> preview(String file) throws IOException, InterruptedException {
        return api.request(
                "POST",
                IMPORT,
                "{'file':'" + Base64.getEncoder().encodeToString(file.getBytes(StandardCharsets.UTF_8))
                        + "','dryRun':true}",
                key);
    }

    @Test
    void filesAreReadOrRejected() throws Exception {
        String clean = preview(sheet(1_000, "\n")).body();
        String wide = sheet(1_000, ",".repeat(16_382) + "\r\n");
        int size = CsvFile.MAX_BYTES - 500_000;

        assertThat(preview(wide).body()).contains("\"created\":1000").isEqualTo(clean);
        assertThat(preview(sheet(14_000, "\n") + ",,,\n".repeat(size / 4)).body())
                .contains("\"created\":14000");
        for (String file : List.of(
                sheet(100_000, "\n"),
                sheet(500, ",x".repeat(16_000) + "\n"),
                sheet(1_000, ",".repeat(16_000) + "x\n"),
                sheet(1_000, "€" + "x".repeat(16_000) + "\n"),
                "name\n\"" + "x".repeat(size),
                "x,".repeat(size / 2))) {
            assertThat(preview(file).statusCode()).isEqualTo(400);
        }
        assertThat(api.request("POST", IMPORT, "{'file':[" + "{},".repeat(size / 3) + "{}]}", key)
                        .statusCode())
                .isEqualTo(413);

        ExecutorService threads = Executors.newFixedThreadPool(3);
        clients.add(threads::shutdownNow);
        for (var status : threads.invokeAll(
                Collections.<Callable<Integer>>nCopies(3, () -> preview(wide).statusCode()))) {
            assertThat(status.get()).isIn(200, 503);
        }

        Path values = Files.writeString(directory.resolve("values.yaml"), "a: [" + "a,".repeat(520_000) + "]");
        try (PoolProcess check = PoolProcess.start(PoolMain.class, SMALL_HEAP, "run", "--config", values.toString())) {
            check.awaitErr("has more than");
        }

        Path many = Files.writeString(directory.resolve("many.csv"), sheet(20_000, "\n"));
        assertThat(CommandRun.of(
                                "account",
                                "import",
                                many.toString(),
                                "--data",
                                directory.resolve("data").toString())
                        .err())
                .contains("-Xmx");
        assertThat(preview(sheet(1_000, "\n")).body()).isEqualTo(clean);
    }

    @Test
    void unfinishedBodiesLeaveRoomForTheOperator() throws Exception {
        byte[] request = ("POST /api/v1/admin/keys HTTP/1.1\r\nHost: 127.0.0.1:" + api.port() + "\r\nX-Padding: "
                        + "x".repeat(15_000) + "\r\nContent-Length: 65536\r\n\r\n" + " ".repeat(65_535))
                .getBytes(StandardCharsets.US_ASCII);
        for (int i = 0; i < 1_000; i++) {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), api.port());
            clients.add(socket);
            socket.getOutputStream().write(request);
        }

        assertThat(preview(sheet(1_000, ",".repeat(16_382) + "\n")).statusCode())
                .isEqualTo(200);
        assertThat(preview(sheet(1, "\n")).statusCode()).isEqualTo(200);
    }

    @Test
    void manyShortHeadersOrParametersAreRejected() throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), api.port())) {
            socket.getOutputStream()
                    .write(("GET /health/live HTTP/1.1\r\nHost: 127.0.0.1\r\n" + "a:b\r\n".repeat(256) + "\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
        assertThat(api.request("POST", IMPORT, "{" + "\n".repeat(5_000) + "'file':'bmFtZQpib2I='}", key)
                        .statusCode())
                .isEqualTo(200);
        assertThat(api.status("pool?" + "a&".repeat(64), key)).isEqualTo(414);
    }

    @Test
    void everyDeclarationOfAFullBlockGetsAResponse() throws Exception {
        for (int i = 0; i < 20; i++) {
            V2Peer peer = new V2Peer(new InetSocketAddress("127.0.0.1", sv2Port));
            clients.add(peer);
            byte[] token = allocateToken(peer);
            for (int id = 0; id < 8; id++) {
                declareFullBlock(peer, token, id);
                assertThat(peer.read()).isNotNull();
            }
        }

        assertThat(preview(sheet(1, "\n")).statusCode()).isEqualTo(200);
    }

    @Test
    void aCommandImportsAsManyRowsAsAnUpload() throws Exception {
        Path file = Files.writeString(
                directory.resolve("export.csv"),
                IntStream.range(0, 15_000)
                        .mapToObj(i -> "customer-" + i + ",3.5%,every-run,no,no,none,0.005 BTC\n")
                        .collect(Collectors.joining("", "name,fee,schedule,held,closed,pay to,threshold\n", "")));

        CommandRun run = CommandRun.of(
                "account",
                "import",
                file.toString(),
                "--dry-run",
                "--data",
                directory.resolve("data").toString());

        assertThat(run.exitCode()).as(run.err()).isZero();
    }

    @Test
    void commandsReadOrRejectTheirLongestLists() throws Exception {
        Path fees = Files.writeString(
                directory.resolve("fees.csv"), "date,fees\n" + "2026-01-01,0.05123456\n".repeat(110_001));
        assertThat(errorOf(
                        "payout",
                        "simulate",
                        "--payout",
                        "pplns",
                        "--hashrate",
                        "50P",
                        "--difficulty",
                        "150T",
                        "--fees",
                        fees.toString()))
                .contains("has more than 110000 rows");

        for (String list : List.of(
                "{\"accounts\":[" + "{},".repeat(5_000_000) + "{}]}", ("a".repeat(42) + "=0.001\n").repeat(330_000))) {
            Path file = Files.writeString(directory.resolve("paid.txt"), list);
            assertThat(errorOf(
                            "payout",
                            "paid",
                            "ab".repeat(32),
                            "@" + file,
                            "--data",
                            directory.resolve("data").toString()))
                    .contains("split the list");
        }
    }

    private static String errorOf(String... arguments) throws Exception {
        try (PoolProcess command = PoolProcess.start(PoolMain.class, SMALL_HEAP, arguments)) {
            assertThat(command.awaitExit()).as(command.err()).isEqualTo(2);
            return command.err();
        }
    }

    @Test
    void abandonedMessagesAndDeclarationsReturnTheirMemory() throws Exception {
        var transactions = new ProvideMissingTransactionsSuccess(0, List.of(new byte[2_000_000]));
        for (int i = 0; i < 15; i++) {
            try (V2Peer peer = new V2Peer(new InetSocketAddress("127.0.0.1", sv2Port))) {
                declareFullBlock(peer, allocateToken(peer), 0).expect(ProvideMissingTransactions.class);
                peer.sendAllButLastByte(transactions).socket.shutdownOutput();
                assertThat(peer.read()).isNull();
            }
        }
    }

    private static byte[] allocateToken(V2Peer peer) throws IOException {
        peer.setup(1, 2, 2, 1).expect(SetupConnectionSuccess.class);
        peer.send(new AllocateMiningJobToken("declarator", 1));
        return peer.expect(AllocateMiningJobTokenSuccess.class).miningJobToken();
    }

    private static V2Peer declareFullBlock(V2Peer peer, byte[] token, int id) throws IOException {
        byte[] prefix = Hex.decode("0200000001" + "00".repeat(32) + "ffffffff1551");
        byte[] suffix = Hex.decode("ffffffff010100000000000000015100000000");
        List<Hash256> unknown = Collections.nCopies(16_666, Hash256.ZERO);
        return peer.send(new DeclareMiningJob(id, token, 0x20000000, prefix, suffix, unknown, new byte[0]));
    }
}

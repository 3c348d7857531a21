package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.DataCommands;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.storage.journal.JournalReader;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster pays named accounts from a real wallet, and its leader gets {@code kill -9} at each step of a payout. */
@Tag(Tags.LONG)
@Tag(Tags.DAEMON)
class ReplicaAccountsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final long OWED = 100_000_000;

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path directory;

    /** The wallet calls at which the leader is killed, with the records that the payout has journaled by then. */
    private enum Step {
        COMPARING("listtransactions", false, 0, 0),
        TRANSFERRED("fundrawtransaction", false, 2, 0),
        SIGNED("signrawtransactionwithwallet", true, 2, 0),
        JOURNALED("sendrawtransaction", false, 2, 1),
        BROADCAST("sendrawtransaction", true, 2, 1);

        private final String method;
        private final boolean isProcessed;
        private final int transfers;
        private final int payments;

        Step(String method, boolean isProcessed, int transfers, int payments) {
            this.method = method;
            this.isProcessed = isProcessed;
            this.transfers = transfers;
            this.payments = payments;
        }
    }

    @Test
    void eachNextLeaderPaysEverybodyOnceAndAcceptsTheWatcherLink() throws Exception {
        try (PayingCoreChain chain = new PayingCoreChain(RealNode.requireOrSkip(), directory, RealCoin.LITECOIN);
                CuttingProxy wallet = new CuttingProxy(chain.rpcUrl());
                Node a = new Node("a");
                Node b = new Node("b")) {
            chain.fund();
            String shared = chain.newAddress();
            String hosts = chain.newAddress();
            String key =
                    command("replica", "found", "--data", a.data.toString()).replaceFirst(".* ", "");
            String witnessData = directory.resolve("w").toString();
            command("replica", "join", "--data", b.data.toString(), key);
            command("replica", "join", "--data", witnessData, key);
            for (Node node : List.of(a, b)) {
                node.configure(chain.settings(wallet.port()), a.member + ", " + b.member);
                node.start();
            }
            String w = "w@127.0.0.1:" + FreePort.find();
            try (CommandThread witness = CommandThread.start(
                    "replica", "witness", w, "--data", witnessData, "--ask", a.member, "--ask", b.member)) {
                a.awaitLeadership();
                witness.awaitLine("replica: w votes");
                a.payTo("alice", part(shared, 9_000) + "," + part(hosts, 1_000));
                a.payTo("bob", part(shared, 10_000));
                String revoked = a.newWatcherCredential("alice");
                String watcher = a.newWatcherCredential("alice");

                for (Step step : Step.values()) {
                    Node leader = step.ordinal() % 2 == 0 ? a : b;
                    Node follower = leader == a ? b : a;
                    follower.awaitFollowing();
                    leader.credit("alice", step);
                    leader.credit("bob", step);
                    killAt(step, leader, wallet);

                    follower.awaitLeadership();
                    leader.start();
                    long payouts = step.ordinal() + 1L;
                    follower.payUntil(chain, hosts, payouts * OWED / 10);

                    assertThat(chain.received(shared).values())
                            .as("after a kill at %s", step)
                            .containsOnly(OWED * 19 / 10)
                            .hasSize((int) payouts);
                    assertThat(chain.received(hosts).values())
                            .containsOnly(OWED / 10)
                            .hasSize((int) payouts);
                    assertThat(List.of(
                                    follower.status("miners/alice", watcher),
                                    follower.status("miners/bob", watcher),
                                    follower.status("miners/alice", revoked)))
                            .containsExactly(200, 404, 401);
                }
                b.stop();
                a.stop();
            }
            assertThat(new DataCommands(b.data).earned())
                    .containsEntry("alice", 0L)
                    .containsEntry("bob", 0L)
                    .containsEntry(shared, Step.values().length * OWED * 19 / 10);
        }
    }

    private static void killAt(Step step, Node leader, CuttingProxy wallet) throws Exception {
        CompletableFuture<Void> killed = new CompletableFuture<>();
        wallet.cut(step.method, step.isProcessed, () -> {
            leader.kill();
            killed.complete(null);
        });
        try {
            leader.send("POST", "admin/payout/run", "{}");
        } catch (IOException e) {
            // The leader was killed before it responded.
        }
        killed.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        assertThat(List.of(leader.records(RecordType.TRANSFER), leader.records(RecordType.PAYMENT_INTENT)))
                .as("journaled before the kill at %s", step)
                .containsExactly(2 * step.ordinal() + step.transfers, step.ordinal() + step.payments);
    }

    private static String part(String address, int basisPoints) {
        return "{'address':'%s','basisPoints':%d}".formatted(address, basisPoints);
    }

    private static String command(String... arguments) {
        CommandRun run = CommandRun.of(arguments);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return String.join("\n", run.out());
    }

    /** A cluster node in a process of its own, which is used through its HTTP API. */
    private final class Node implements AutoCloseable {
        private final String name;
        private final String member;
        private final Path data;
        private final Path settings;
        private final int httpPort = FreePort.find();
        private PoolProcess process;
        private String key;

        Node(String name) throws IOException {
            this.name = name;
            this.member = name + "@127.0.0.1:" + FreePort.find();
            this.data = directory.resolve(name);
            this.settings = directory.resolve(name + ".yaml");
        }

        void configure(String chainSettings, String members) throws IOException {
            Files.writeString(settings, chainSettings + """
                    payout: pps:reserve=%d
                    payments: { interval: 86400 }
                    listen: 127.0.0.1:0
                    http: 127.0.0.1:%d
                    data: %s
                    replica: { name: %s, members: [%s] }
                    """.formatted(50 * OWED, httpPort, data, name, members));
        }

        void start() {
            process = PoolProcess.start(PoolMain.class, "run", "--config", settings.toString());
        }

        void awaitFollowing() throws InterruptedException {
            process.awaitLine(("replica: " + name + " follows")::equals);
        }

        void awaitLeadership() throws InterruptedException {
            process.awaitLine(("replica: " + name + " leads")::equals);
            if (key == null) {
                process.awaitErr("otk_");
                key = process.err().replaceFirst("(?s).*(otk_\\S+).*", "$1");
            }
            // The port closes briefly while the pool's HTTP server replaces the follower's.
            await().atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> status("admin/accounts", key) == 200);
        }

        void payTo(String account, String parts) throws Exception {
            send("PUT", "admin/accounts/" + account, "{'version':0,'payouts':{'LTC':{'payTo':[" + parts + "]}}}");
        }

        String newWatcherCredential(String account) throws Exception {
            String response =
                    send("POST", "admin/accounts/" + account + "/watcher", "{}").toString();
            return "otw_" + response.replaceFirst(".*#/watch/([\\w-]+).*", "$1");
        }

        void credit(String account, Step step) throws Exception {
            String correction = "{'from':'pool:reserve','to':'%s','amount':%d,'reason':'test','reference':'%1$s-%s'}";
            send("POST", "admin/ledger/correct", correction.formatted(account, OWED, step));
        }

        /** Runs payouts and mines blocks until the ledger has paid this total to the address. */
        void payUntil(PayingChain chain, String address, long total) {
            await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                send("POST", "admin/payout/run", "{}");
                chain.confirmPayments();
                assertThat(send("GET", "miners/" + address, "").findPath("paid").asLong())
                        .as(process::err)
                        .isGreaterThanOrEqualTo(total);
            });
        }

        /** Sends an operator's request, whose JSON has single quotes, and expects it to succeed. */
        JsonNode send(String method, String route, String json) throws IOException, InterruptedException {
            HttpResponse<String> response = request(method, route, json.replace('\'', '"'), key);
            assertThat(response.statusCode())
                    .as("%s: %s", route, response.body())
                    .isBetween(200, 299);
            return new ObjectMapper().readTree(response.body());
        }

        int status(String route, String credential) throws IOException, InterruptedException {
            return request("GET", route, "", credential).statusCode();
        }

        private HttpResponse<String> request(String method, String route, String body, String credential)
                throws IOException, InterruptedException {
            return http.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + "/api/v1/")
                                    .resolve(route))
                            .header("Authorization", "Bearer " + credential)
                            .header("Content-Type", "application/json")
                            .method(method, HttpRequest.BodyPublishers.ofString(body))
                            .timeout(TIMEOUT)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }

        int records(RecordType type) {
            try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data));
                    JournalCursor cursor = journal.readFrom(1)) {
                int count = 0;
                while (cursor.next()) {
                    count += cursor.record().type() == type ? 1 : 0;
                }
                return count;
            }
        }

        void kill() {
            try {
                process.kill();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }

        void stop() throws Exception {
            process.terminate();
            process.awaitExit();
        }

        @Override
        public void close() {
            if (process != null) {
                kill();
            }
        }
    }
}

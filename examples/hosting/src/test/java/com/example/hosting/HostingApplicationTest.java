package com.example.hosting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.jayway.jsonpath.JsonPath;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.TxOutput;
import io.otedama.pool.embed.Otedama;
import io.otedama.test.PoolExtension;
import io.otedama.test.TestMiner;
import io.otedama.test.TestPool;
import io.otedama.upstream.SourceStatus;
import jakarta.mail.Message;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The whole application, with a simulated node, a mail server, and another pool as its upstream. */
@ExtendWith(PoolExtension.class)
class HostingApplicationTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String STAFF_PASSWORD = "a-password-for-this-test";
    private static final String STAFF = "staff:" + STAFF_PASSWORD;

    private final HttpClient http = HttpClient.newHttpClient();
    private final GreenMail mail = new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
    private TestPool upstream;
    private RegtestChain chain;
    private ConfigurableApplicationContext application;
    private Otedama pool;

    @BeforeEach
    void start(TestPool otherPool, @TempDir Path directory) throws Exception {
        mail.start();
        upstream = otherPool;
        chain = upstream.chain();
        upstream.use(Otedama.builder()).payout("solo:fee=0");
        String paysTo = newWalletAddress();
        application = SpringApplication.run(
                HostingApplication.class,
                "--spring.profiles.active=regtest",
                "--staff.password=" + STAFF_PASSWORD,
                "--node.url=" + upstream.daemon().url(),
                "--wallet.url=" + upstream.daemon().url(),
                "--pool.address=" + newWalletAddress(),
                "--upstream.url=stratum+tcp://127.0.0.1:"
                        + upstream.stratumAddress().getPort(),
                "--upstream.user=" + paysTo,
                "--upstream.address=" + paysTo,
                "--upstream.pays=blocks",
                "--server.port=0",
                "--otedama.listen=127.0.0.1:0",
                "--otedama.http=127.0.0.1:0",
                "--otedama.data=" + directory.resolve("pool"),
                "--otedama.difficulty=0.000000004",
                "--otedama.accounts.worker-silence=1s",
                "--spring.datasource.url=jdbc:sqlite:" + directory.resolve("hosting.db"),
                "--spring.mail.host=127.0.0.1",
                "--spring.mail.port=" + mail.getSmtp().getPort(),
                "--notices.from=pool@hosting.example",
                "--notices.interval=200ms");
        pool = application.getBean(Otedama.class);
    }

    @AfterEach
    void stop() {
        if (application != null) {
            application.close();
        }
        mail.stop();
    }

    @Test
    void aCustomerIsPaidLessTheCommissionAndTheMirrorEqualsTheLedger() throws Exception {
        String wallet = upstream.address("alice");
        String alice = signUp(wallet);

        Hash256 atUpstream = mineBlockFor("main");
        upstream.instance(Otedama.class).close();
        Hash256 onOwnNode = mineBlockFor("own");
        assertThat(pool.snapshot().blocks()).singleElement().returns(onOwnNode, block -> block.hash());

        long earned = lessCommission(reward(atUpstream)) + lessCommission(reward(onOwnNode));
        chain.mineBlocks(100);
        await().atMost(TIMEOUT).until(() -> {
            chain.mineBlock();
            pool.payouts().runNow().join();
            return pool.query()
                    .account(wallet)
                    .filter(row -> row.paid() >= earned)
                    .isPresent();
        });
        assertThat(received(wallet)).isEqualTo(earned);

        assertWatcherLinkShowsAccount(alice);
        assertAddressChangeIsDelayedAndReported(alice);
        awaitMail("alice.rig1 is offline");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> Mirrors.assertEqualsLedger(application.getBean(JdbcClient.class), pool));
        assertThat(call("GET", "/me/statement", alice, "").body()).contains("RECEIPT", "BLOCK_MATURED", "TRANSFER");
    }

    /** The pool deducts its own 2 % first, and then scales the rest to the customer's 5 %. Each division rounds down. */
    private static long lessCommission(long reward) {
        return (reward - reward * 2 / 100) * 95 / 98;
    }

    /** Returns the customer's credentials. */
    private String signUp(String address) throws Exception {
        String customer = """
                {"name": "alice", "email": "alice@customer.example", "address": "%s", "commissionPercent": 5}""";
        String valid = customer.formatted(address);
        assertThatThrownBy(() -> new TestMiner(chain, pool.stratumAddress(), "alice.rig1", "x"))
                .isInstanceOf(IllegalStateException.class);
        assertThat(status("POST", "/customers", "staff:wrong", valid)).isEqualTo(401);
        assertRejected(customer.formatted("nonsense"), "payouts.BTC.payTo[0].address: address nonsense is not valid");
        assertRejected(valid.replace(": 5", ": 3.125"), "commissionPercent: ");
        assertRejected(valid.replace(": 5", ": 101"), "commissionPercent: ");
        assertRejected(valid.replace(": 5", ": \"\""), "commissionPercent: ");
        assertRejected(valid.replace("commissionPercent", "commission"), "commission: ");
        assertRejected(valid.replace(": 5", ": 5, \"commissionPercent\": 0"), "The body is not valid JSON");

        String login = "alice:"
                + JsonPath.read(call("POST", "/customers", STAFF, valid).body(), "$.password");

        assertThat(status("POST", "/customers", STAFF, valid)).isEqualTo(409);
        assertThat(status("POST", "/customers", login, valid)).isEqualTo(403);
        assertThat(call("GET", "/me", login, "").body()).contains("\"commissionPercent\":5");

        // As after a crash before the row was committed: the same request completes, and another takes nothing over.
        application.getBean(JdbcClient.class).sql("DELETE FROM customers").update();
        assertThat(status("POST", "/customers", STAFF, customer.formatted(upstream.address("thief"))))
                .isEqualTo(409);
        return "alice:" + JsonPath.read(call("POST", "/customers", STAFF, valid).body(), "$.password");
    }

    private void assertRejected(String customer, String detail) throws Exception {
        HttpResponse<String> response = call("POST", "/customers", STAFF, customer);
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(JsonPath.<String>read(response.body(), "$.detail")).startsWith(detail);
    }

    private Hash256 mineBlockFor(String source) {
        await().atMost(TIMEOUT)
                .until(() -> pool.pool().sources().stream()
                        .anyMatch(
                                status -> status.name().equals(source) && status.state() == SourceStatus.State.ACTIVE));
        try (TestMiner miner = new TestMiner(chain, pool.stratumAddress(), "alice.rig1", "x")) {
            Hash256 block = miner.mineBlock();
            if (source.equals("own")) {
                await().atMost(TIMEOUT).until(() -> !pool.snapshot().blocks().isEmpty());
            }
            return block;
        }
    }

    private void assertWatcherLinkShowsAccount(String login) throws Exception {
        String link = JsonPath.read(call("POST", "/me/watcher-link", login, "").body(), "$.link");
        String[] parts = link.split("#/watch/");
        HttpRequest.Builder page = HttpRequest.newBuilder(URI.create(parts[0] + "api/v1/miners/alice"));

        assertThat(send(page).statusCode()).isEqualTo(404);
        assertThat(send(page.header("Authorization", "Bearer otw_" + parts[1])).statusCode())
                .isEqualTo(200);
    }

    private void assertAddressChangeIsDelayedAndReported(String login) throws Exception {
        String address = upstream.address("another wallet");
        String change = "{\"address\": \"" + address + "\"}";
        assertThat(status("PUT", "/me/address", "alice:wrong", change)).isEqualTo(401);
        assertThat(pool.accounts().addressChanges("alice")).isEmpty();

        assertThat(call("PUT", "/me/address", login, change).body()).contains(address);

        assertThat(pool.accounts().addressChanges("alice")).containsKey("BTC");
        awaitMail(address);
        assertThat(call("GET", "/me/notices", login, "").body()).contains("is now " + address + ".");
    }

    private void awaitMail(String text) {
        await("an e-mail with " + text).atMost(TIMEOUT).until(() -> {
            for (Message message : mail.getReceivedMessagesForDomain("customer.example")) {
                if (message.getContent().toString().contains(text)) {
                    return true;
                }
            }
            return false;
        });
    }

    private long reward(Hash256 block) {
        return chain.block(block).orElseThrow().coinbase().outputs().stream()
                .mapToLong(TxOutput::value)
                .sum();
    }

    private long received(String address) {
        byte[] script = Address.parse(address, chain.network()).script();
        return IntStream.rangeClosed(1, chain.height())
                .mapToObj(height -> chain.blockAt(height).orElseThrow())
                .flatMap(block -> block.transactions().stream())
                .flatMap(transaction -> transaction.outputs().stream())
                .filter(output -> Arrays.equals(output.script(), script))
                .mapToLong(TxOutput::value)
                .sum();
    }

    private String newWalletAddress() throws Exception {
        String login = upstream.daemon().user() + ":" + upstream.daemon().password();
        String request = "{\"id\": 1, \"method\": \"getnewaddress\", \"params\": []}";
        return JsonPath.read(
                call("POST", upstream.daemon().endpoint(), login, request).body(), "$.result");
    }

    private int status(String method, String path, String login, String json) throws Exception {
        return call(method, path, login, json).statusCode();
    }

    private HttpResponse<String> call(String method, String path, String login, String json) throws Exception {
        String port = application.getEnvironment().getProperty("local.server.port");
        return call(method, URI.create("http://127.0.0.1:" + port + path), login, json);
    }

    private HttpResponse<String> call(String method, URI url, String login, String json) throws Exception {
        return send(HttpRequest.newBuilder(url)
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json)));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return http.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
    }
}

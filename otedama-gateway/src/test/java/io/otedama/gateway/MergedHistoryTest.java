package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.MergedCoin;
import io.otedama.Pool;
import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Permission;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.PoolQuery;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMergedNode;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.InMemoryQueryStore;
import io.otedama.testkit.PlainPool;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the API routes for a merge-mined coin. */
class MergedHistoryTest {
    private static final Network NAMECOIN = Network.named("namecoin").orElseThrow();
    private static final OpenApiDocument DOCUMENT = new OpenApiDocument();
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String PARENT_ADDRESS = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final String MERGED_ADDRESS = Address.ofScript(Hex.decode("0014" + "11".repeat(20)), NAMECOIN)
            .orElseThrow()
            .canonical();
    private static final long VALUE = 5_000_000;
    private static final ShareTarget EASY = ShareTarget.of(Difficulty.MIN, 1);

    private static final FakeWallet WALLET = new FakeWallet();
    private static Pool pool;
    private static Gateway gateway;

    /** Mines a block of the merged coin, lets it mature and pays it out. */
    @BeforeAll
    static void mine() throws Exception {
        WALLET.fund(100 * VALUE);
        FakeFrontEnd frontEnd = new FakeFrontEnd();
        FakeMergedNode daemon = new FakeMergedNode(1, FakeNode.EASY_BITS);
        daemon.value = VALUE;
        daemon.chain = block -> BlockPosition.inChain(1_000);
        PaymentPolicy policy = PaymentPolicy.defaults()
                .withThreshold(10_000)
                .withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofSeconds(1));
        pool = PlainPool.builder(new FakeNode(FakeNode.HARD_BITS), frontEnd)
                .payoutAddress(PARENT_ADDRESS)
                .journal(new InMemoryJournal())
                .store(new InMemoryQueryStore())
                .payout(PayoutTerms.of("prop"))
                .merge(MergedCoin.of(NAMECOIN, daemon, MERGED_ADDRESS).paidFrom(WALLET, policy))
                .build();
        pool.start();
        gateway = Gateway.builder()
                .pool(pool)
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .build();
        gateway.start();
        FakeMiner miner = new FakeMiner(frontEnd, PARENT_ADDRESS + ".rig.NMC=" + MERGED_ADDRESS, "x");
        int[] shares = {0};
        await().atMost(TIMEOUT).until(() -> {
            var job = frontEnd.ingress().currentJob();
            miner.session.assign(job);
            miner.submit(miner.solve(job, shares[0]++, EASY.target(), job.networkTarget()));
            return pool.merged().get(0).payable() > 0;
        });
        pool.payouts("NMC").orElseThrow().runNow().join();
        PoolQuery history = pool.query("NMC").orElseThrow();
        await().atMost(TIMEOUT)
                .until(() -> !history.payments(PoolQuery.NEWEST, 1).isEmpty());
    }

    @AfterAll
    static void close() {
        gateway.close();
        pool.close();
    }

    private static HttpResponse<String> get(String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + gateway.localAddress().getPort() + path);
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
    }

    private static JsonNode ok(String template, String path) throws Exception {
        HttpResponse<String> response = get(path);
        assertThat(response.statusCode()).as(path + " " + response.body()).isEqualTo(200);
        assertThat(DOCUMENT.errors("GET " + template, response)).isEmpty();
        return GatewayRig.json(response);
    }

    private static JsonNode items(String path) throws Exception {
        return GatewayRig.json(get(path)).get("items");
    }

    @Test
    void listsMergedBlocksAndTheirCredits() throws Exception {
        assertThat(items("/api/v1/blocks")).as("of the pool's own coin").isEmpty();
        JsonNode block =
                ok("/api/v1/blocks", "/api/v1/blocks?coin=nmc").get("items").get(0);
        assertThat(block.get("status").textValue()).isEqualTo("MATURE");
        assertThat(block.get("finder").textValue()).isEqualTo(MERGED_ADDRESS);
        String one = "/api/v1/blocks/" + block.get("hash").textValue();
        assertThat(ok("/api/v1/blocks/{hash}", one + "?coin=NMC")).isEqualTo(block);
        assertThat(get(one).statusCode()).isEqualTo(404);
        JsonNode credits = ok("/api/v1/blocks/{hash}/credits", one + "/credits?coin=NMC");
        assertThat(credits.get("items").get(0).get("account").textValue()).isEqualTo(MERGED_ADDRESS);
        assertThat(credits.get("items").get(0).get("owed").longValue()).isEqualTo(VALUE);
    }

    @Test
    void listsMergedCoinPayments() throws Exception {
        assertThat(items("/api/v1/payments")).as("of the pool's own coin").isEmpty();
        JsonNode payment =
                ok("/api/v1/payments", "/api/v1/payments?coin=NMC").get("items").get(0);
        String miner = "/api/v1/miners/" + MERGED_ADDRESS;
        JsonNode part = ok("/api/v1/miners/{account}/payments", miner + "/payments?coin=NMC")
                .get("items")
                .get(0);
        assertThat(part.get("txid")).isEqualTo(payment.get("txid"));
        assertThat(ok("/api/v1/miners/{account}/credits", miner + "/credits?coin=NMC")
                        .get("items"))
                .isNotEmpty();
        assertThat(get("/api/v1/miners/nobody/payments?coin=NMC").statusCode()).isEqualTo(404);
        HttpResponse<String> unknown = get("/api/v1/payments?coin=NONE");
        assertThat(unknown.statusCode()).isEqualTo(404);
        assertThat(unknown.body()).contains("No coin 'NONE' is merge-mined, only NMC");
        assertThat(get("/api/v1/payments?coin=namecoin").body())
                .isEqualTo(get("/api/v1/payments?coin=NMC").body());
        assertThat(get("/api/v1/blocks?coin=btc").body())
                .as("the pool's own coin has a name, too")
                .isEqualTo(get("/api/v1/blocks").body());
    }

    @Test
    void mergedCoinAccountHasItsOwnBalance() throws Exception {
        JsonNode balance = ok("/api/v1/miners/{account}", "/api/v1/miners/" + MERGED_ADDRESS + "?coin=NMC")
                .get("balance");
        assertThat(balance.get("paying").longValue() + balance.get("paid").longValue())
                .isPositive();
        String upperCasePath = "/api/v1/miners/" + MERGED_ADDRESS.toUpperCase(Locale.ROOT);
        assertThat(ok("/api/v1/miners/{account}", upperCasePath + "?coin=NMC").get("balance"))
                .isEqualTo(balance);
        assertThat(get("/api/v1/miners/" + PARENT_ADDRESS + "?coin=NMC").statusCode())
                .isEqualTo(404);
    }

    @Test
    void showsUnconfirmedPaymentsOfTheMergedCoin() throws Exception {
        JsonNode coin = ok("/api/v1/merged", "/api/v1/merged").get("items").get(0);
        assertThat(coin.get("paying").longValue())
                .as("a payment that no block has confirmed")
                .isPositive();
    }

    @Test
    void mergedCoinRoundsEndAtItsOwnBlocks() throws Exception {
        JsonNode block = items("/api/v1/blocks?coin=NMC&limit=1").get(0);
        JsonNode rounds = ok("/api/v1/rounds", "/api/v1/rounds?coin=NMC").get("items");
        assertThat(rounds.get(0).get("block").isNull()).as("it goes on").isTrue();
        JsonNode round = rounds.get(1);
        assertThat(round.get("block")).isEqualTo(block.get("hash"));
        assertThat(round.get("height")).isEqualTo(block.get("height"));
        assertThat(round.get("shares").longValue()).isPositive();
        assertThat(round.get("networkWork").textValue())
                .as("its daemon has said how hard the block is")
                .isEqualTo(Work.of(Target.ofCompact(FakeNode.EASY_BITS)).toString());
        assertThat(round.get("effortPercent").isNumber()).isTrue();
        assertThat(block.get("effortPercent")).isEqualTo(round.get("effortPercent"));
        assertThat(ok("/api/v1/luck", "/api/v1/luck?coin=NMC").get("items")).isNotEmpty();
        assertThat(items("/api/v1/rounds")).as("of the pool's own coin").hasSize(1);
    }

    @Test
    void coinParameterFiltersEventsByChain() throws Exception {
        JsonNode events =
                ok("/api/v1/events", "/api/v1/events?coin=namecoin&limit=500").get("items");
        assertThat(events)
                .isNotEmpty()
                .allSatisfy(event -> assertThat(event.get("chain").textValue()).isEqualTo("namecoin"));
    }

    @Test
    void mergedCoinMinersAreListedByMergedChainAddress() throws Exception {
        JsonNode miner = ok("/api/v1/miners", "/api/v1/miners?coin=NMC").get("items");
        assertThat(miner).hasSize(1);
        assertThat(miner.get(0).get("account").textValue()).isEqualTo(MERGED_ADDRESS);
        String one = "/api/v1/miners/" + MERGED_ADDRESS;
        assertThat(ok("/api/v1/miners/{account}", one + "?coin=NMC")
                        .get("workers")
                        .intValue())
                .isEqualTo(1);
        JsonNode workers = ok("/api/v1/miners/{account}/workers", one + "/workers?coin=NMC");
        assertThat(workers.get("items").get(0).get("account").textValue()).isEqualTo(MERGED_ADDRESS);
        assertThat(ok("/api/v1/workers", "/api/v1/workers?coin=NMC").findValuesAsText("name"))
                .isEqualTo(workers.findValuesAsText("name"));
        JsonNode work = ok("/api/v1/miners/{account}/hashrate", one + "/hashrate?coin=NMC");
        assertThat(work.get("items").get(0).get("shares").longValue()).isPositive();
        assertThat(ok("/api/v1/hashrate", "/api/v1/hashrate?coin=NMC").get("items"))
                .hasSameSizeAs(ok("/api/v1/hashrate", "/api/v1/hashrate").get("items"));
    }

    @Test
    void parentChainAccountShowsItsMergedCoinBalance() throws Exception {
        JsonNode coin = ok("/api/v1/miners/{account}/merged", "/api/v1/miners/" + PARENT_ADDRESS + "/merged")
                .get("items")
                .get(0);
        assertThat(coin.get("ticker").textValue()).isEqualTo("NMC");
        assertThat(coin.get("account").textValue()).isEqualTo(MERGED_ADDRESS);
        assertThat(coin.get("balance"))
                .isEqualTo(ok("/api/v1/miners/{account}", "/api/v1/miners/" + MERGED_ADDRESS + "?coin=NMC")
                        .get("balance"));
    }

    @Test
    void showsNextPayoutOfTheMergedCoin() throws Exception {
        JsonNode coin = items("/api/v1/miners/" + PARENT_ADDRESS + "/merged").get(0);
        assertThat(coin.at("/nextPayout/by").asText()).isEqualTo("WALLET");
        assertThat(coin.at("/nextPayout/missing").asLong())
                .isEqualTo(Math.max(
                        0,
                        coin.at("/nextPayout/threshold").asLong()
                                - coin.at("/balance/payable").asLong()));
        assertThat(coin.at("/bestShare/ever").asDouble()).isPositive();
        assertThat(coin.get("dayEarnings").isIntegralNumber()).isTrue();
    }

    @Test
    void noRouteSilentlyIgnoresTheCoinParameter() throws Exception {
        for (ApiRoute route : gateway.routes()) {
            if (!route.method().equals("GET")
                    || route.permission().isAdmin()
                    || route.permission() == Permission.OWN_ACCOUNT
                    || route.permission() == Permission.OWNER
                    || route.permission() == Permission.OPEN) {
                continue;
            }
            String path = route.path()
                    .replace("{hash}", "0".repeat(64))
                    .replace("{account}", PARENT_ADDRESS)
                    .replace("{address}", PARENT_ADDRESS)
                    .replace("{name}", PARENT_ADDRESS + ".rig");
            HttpResponse<String> response = get(path + "?coin=NONE");
            assertThat(response.body())
                    .as(path)
                    .contains(
                            route.acceptsCoin()
                                    ? "No coin 'NONE' is merge-mined, only NMC; leave coin out for the pool's own"
                                    : "This route is not specific to a coin: leave coin out");
            assertThat(response.statusCode()).as(path).isEqualTo(route.acceptsCoin() ? 404 : 400);
            assertThat(DOCUMENT.errors("GET " + route.path(), response)).isEmpty();
        }
        assertThat(get("/api/v1/merged?coin=BTC").statusCode())
                .as("the pool's own")
                .isEqualTo(404);
        assertThat(items("/api/v1/events?coin=BTC"))
                .noneMatch(event -> event.get("type").textValue().equals("merged-block"));
        assertThat(get("/health/live?coin=NONE").statusCode()).isEqualTo(200);
        assertThat(items("/api/v1/merged?coin=NMC")).hasSize(1);
    }
}

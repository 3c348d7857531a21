package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.Accounts;
import io.otedama.MergedCoin;
import io.otedama.account.Account;
import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.account.Payout;
import io.otedama.chain.Address;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.event.PoolEvent;
import io.otedama.gateway.auth.Watchers;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.gateway.metrics.PrometheusExposition;
import io.otedama.gateway.remote.PoolReporter;
import io.otedama.gateway.remote.ReportedPool;
import io.otedama.gateway.view.PoolSource;
import io.otedama.gateway.ws.LiveRoute;
import io.otedama.operator.WatcherAction;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.MiningJob;
import io.otedama.testkit.FakeMergedNode;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No public route or WebSocket topic reveals a registered name. The routes come from the OpenAPI document, so a new one
 * is covered as soon as it is documented.
 */
class PrivateAccountsTest {
    private static final OpenApiDocument DOCUMENT = new OpenApiDocument();
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** A customer who has found a block and has been paid. */
    private static final String CUSTOMER = "zelda-corp";

    private static final String WORKER = "hidden-rig";
    private static final String UNKNOWN = "zelda-firm";
    private static final String NEIGHBOUR = "other-corp";

    private static final PrometheusExposition METRICS = new PrometheusExposition("test");

    private static RigPool pool;
    private static GatewayRig local;
    private static GatewayRig remote;
    private static PoolReporter reporter;
    private static ReportedPool reported;
    private static String customersWatcher;
    private static String neighboursWatcher;

    @BeforeAll
    static void open() {
        pool = RigPool.withWallet(builder -> builder.accounts(
                        AccountPolicy.defaults().withLogins(Logins.BOTH).withSelfService(true))
                .metrics(METRICS.metrics()));
        METRICS.watch(pool.pool::health);
        local = gateway(PublicAccess.MINERS);
        MemoryReports reports = new MemoryReports();
        reporter = new PoolReporter(local.source, reports, local.gateway::about);
        reported = new ReportedPool(pool.store, reports);
        remote = new GatewayRig(pool, builder -> builder.pool(reported));
        reporter.start();
        reported.start();

        Accounts accounts = pool.pool.accounts();
        accounts.putAll(List.of(
                        Account.named(CUSTOMER).withFee(350).withPayout("BTC", Payout.to(RigPool.BOB)),
                        Account.named(NEIGHBOUR),
                        Account.named(RigPool.ALICE).withFee(100)))
                .join();
        customersWatcher = newWatcher(CUSTOMER);
        neighboursWatcher = newWatcher(NEIGHBOUR);
        pool.connect(RigPool.ALICE_RIG);
        pool.mineMature(CUSTOMER + "." + WORKER);
        pool.pool.payouts().orElseThrow().runNow().join();
        publishAccountEvents(CUSTOMER, CUSTOMER + "." + WORKER);
        publishAccountEvents(RigPool.ALICE, RigPool.ALICE_RIG);
        for (GatewayRig rig : List.of(local, remote)) {
            await().atMost(TIMEOUT).ignoreExceptions().until(() -> isUpToDate(rig));
        }
    }

    private static void publishAccountEvents(String account, String worker) {
        local.source.publish(new PoolEvent.WorkerSilent(1, worker, account, 1));
        local.source.publish(new PoolEvent.WorkerResumed(2, worker, account, 1));
        local.source.publish(new PoolEvent.PayoutAddressChanged(3, account, "BTC", List.of(RigPool.BOB), 4));
    }

    private static boolean isUpToDate(GatewayRig rig) {
        return rig.get("/api/v1/miners/" + RigPool.BOB + "/payments").body().contains("txid")
                && rig.get("/api/v1/workers").body().contains(RigPool.ALICE_RIG)
                && rig.get("/api/v1/blocks").body().contains("MATURE")
                && rig.get("/api/v1/events").body().contains("block-found")
                && (rig == local
                        || reported.elsewhere()
                                .map(PoolSource.About::credentials)
                                .isPresent())
                && rig.getAs(local.adminKey, "/api/v1/leaderboard").body().contains(CUSTOMER);
    }

    private static GatewayRig gateway(PublicAccess access) {
        return new GatewayRig(pool, builder -> builder.access(access).metrics(METRICS::scrape));
    }

    private static String newWatcher(String name) {
        return GatewayRig.json(local.admin("POST", "/api/v1/admin/accounts/" + name + "/watcher", null))
                .path("token")
                .asText();
    }

    @AfterAll
    static void close() {
        remote.close();
        reported.close();
        reporter.close();
        local.close();
        pool.pool.close();
        METRICS.close();
    }

    /** Returns a request for every public route and each of its parameters that can concern the account. */
    private static List<String> requestsAbout(GatewayRig rig, String account) {
        Map<String, String> queries =
                Map.of("account", account, "search", account, "format", "csv", "range", "day", "limit", "1");
        boolean isMerging = !rig.pool.pool.merged().isEmpty();
        List<String> requests = new ArrayList<>();
        for (String operation : DOCUMENT.operations()) {
            if (operation.contains("/admin/")
                    || operation.contains("/v1/owner")
                    || operation.equals("GET " + LiveRoute.PATH)) {
                continue;
            }
            String path = operation
                    .replace("GET ", "")
                    .replace("{hash}", rig.pool.mature.toString())
                    .replace("{account}", account)
                    .replace("{address}", account)
                    .replace("{name}", account + "." + WORKER);
            assertThat(path)
                    .as("a public operation that this test cannot call")
                    .startsWith("/")
                    .doesNotContain("{");
            List<String> keys = DOCUMENT.queryKeys(operation);
            String base = keys.contains("coin") && isMerging ? path + "?coin=NMC" : path;
            requests.add(base);
            keys.stream()
                    .filter(queries::containsKey)
                    .forEach(key ->
                            requests.add(base + (base.contains("?") ? "&" : "?") + key + "=" + queries.get(key)));
        }
        return requests;
    }

    private static void assertConcealed(GatewayRig rig, @Nullable String credential) {
        for (String request : requestsAbout(rig, CUSTOMER)) {
            HttpResponse<String> response = rig.getAs(credential, request);
            if (request.contains(CUSTOMER)) {
                HttpResponse<String> unknown = rig.getAs(credential, request.replace(CUSTOMER, UNKNOWN));
                assertThat(response.statusCode()).as(request).isEqualTo(unknown.statusCode());
                assertThat(response.body()).as(request).isEqualTo(unknown.body().replace(UNKNOWN, CUSTOMER));
            } else {
                assertThat(response.body()).as(request).doesNotContain(CUSTOMER, WORKER);
            }
        }
        for (String request : requestsAbout(rig, RigPool.BOB)) {
            assertThat(rig.getAs(credential, request).body()).as(request).doesNotContain(CUSTOMER);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void noPublicRouteRevealsAName() {
        for (GatewayRig rig : List.of(local, remote)) {
            assertConcealed(rig, null);
            assertConcealed(rig, neighboursWatcher);
        }
    }

    @ParameterizedTest
    @Tag(Tags.SLOW)
    @EnumSource(names = {"POOL", "NONE"})
    void stricterAccessRevealsNoNameEither(PublicAccess access) {
        try (GatewayRig rig = gateway(access)) {
            assertConcealed(rig, null);
            assertConcealed(rig, neighboursWatcher);
            assertThat(rig.getAs(customersWatcher, "/api/v1/miners/" + CUSTOMER).statusCode())
                    .isEqualTo(200);
            assertThat(rig.getAs(customersWatcher, "/api/v1/miners/" + RigPool.ALICE)
                            .statusCode())
                    .isEqualTo(403);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void noRouteOfAMergedCoinRevealsAName() {
        Network namecoin = Network.named("namecoin").orElseThrow();
        String address = Address.ofScript(Hex.decode("0014" + "11".repeat(20)), namecoin)
                .orElseThrow()
                .canonical();
        FakeMergedNode daemon = new FakeMergedNode(1, FakeNode.EASY_BITS);
        daemon.chain = block -> BlockPosition.inChain(1_000);
        RigPool merging = RigPool.withWallet(
                builder -> builder.accounts(AccountPolicy.defaults().withLogins(Logins.NAMES))
                        .merge(MergedCoin.of(namecoin, daemon, address)));
        try (GatewayRig rig = new GatewayRig(merging, builder -> builder.pool(merging.pool))) {
            merging.pool.accounts().put(Account.named(CUSTOMER)).join();
            mineMergedBlock(merging, CUSTOMER + "." + WORKER);
            String merged = "/api/v1/miners/" + CUSTOMER + "/merged";
            await().atMost(TIMEOUT)
                    .until(() -> GatewayRig.json(rig.admin("GET", merged, null))
                                    .at("/items/0/balance/payable")
                                    .asLong()
                            > 0);
            await().atMost(TIMEOUT)
                    .until(() -> rig.admin("GET", "/api/v1/workers?coin=NMC", null)
                            .body()
                            .contains(WORKER));
            merging.mature = merging.pool.merged().get(0).blocks().get(0).hash();

            assertThat(rig.admin("GET", merged, null).body()).contains("\"workersWithoutAddress\":0", "\"named\":true");
            assertConcealed(rig, null);
        } finally {
            merging.pool.close();
        }
    }

    /** Submits blocks until one is on a job that carries the merged coin's work. */
    static void mineMergedBlock(RigPool merging, String worker) {
        FakeMiner miner = merging.connect(worker);
        AtomicInteger extranonce = new AtomicInteger();
        await().atMost(TIMEOUT).until(() -> {
            MiningJob job = merging.frontEnd.ingress().currentJob();
            miner.session.assign(job);
            miner.submit(miner.solve(job, extranonce.incrementAndGet(), job.networkTarget(), null));
            return !merging.pool.merged().get(0).blocks().isEmpty();
        });
    }

    /** Shows that the other tests look where there is something to find. */
    @Test
    void readScopeSeesTheNameEverywhere() {
        for (GatewayRig rig : List.of(local, remote)) {
            for (String path : List.of(
                    "v1/miners",
                    "v1/workers",
                    "v1/blocks",
                    "v1/events",
                    "v1/leaderboard",
                    "v1/blocks/" + pool.mature + "/credits",
                    "pool",
                    "info")) {
                await(path)
                        .atMost(TIMEOUT)
                        .until(() ->
                                rig.getAs(local.adminKey, "/api/" + path).body().contains(CUSTOMER));
            }
        }
    }

    @Test
    void watcherReadsEveryRouteOfItsAccount() {
        for (GatewayRig rig : List.of(local, remote)) {
            requestsAbout(rig, CUSTOMER)
                    .forEach(request -> assertThat(
                                    rig.getAs(customersWatcher, request).statusCode())
                            .as(request)
                            .isEqualTo(200));
            JsonNode miner = GatewayRig.json(rig.getAs(customersWatcher, "/api/v1/miners/" + CUSTOMER));
            assertThat(miner.at("/settings/feeBasisPoints").asInt()).isEqualTo(350);
            assertThat(miner.at("/settings/payTo/0/address").asText()).isEqualTo(RigPool.BOB);
            assertThat(miner.at("/nextPayout/by").asText()).isEqualTo("WALLET");
            assertThat(miner.at("/balance/paying").asLong()).isPositive();
            assertThat(miner.at("/balance/paid").asLong())
                    .as("the payment is not confirmed")
                    .isZero();
            assertThat(rig.getAs(customersWatcher, "/api/v1/admin/accounts").statusCode())
                    .isEqualTo(403);
        }
    }

    @Test
    void totalsIncludeConcealedAccounts() {
        JsonNode credits = GatewayRig.json(local.get("/api/v1/blocks/" + pool.mature + "/credits"));
        JsonNode block = GatewayRig.json(local.get("/api/v1/blocks/" + pool.mature));

        assertThat(credits.at("/hidden/accounts").asInt()).isEqualTo(1);
        assertThat(credits.findValues("owed").stream()
                        .mapToLong(JsonNode::asLong)
                        .sum())
                .isEqualTo(block.path("value").asLong());
        assertThat(GatewayRig.json(local.get("/api/v1/pool")).path("workers").asInt())
                .isEqualTo(2);
    }

    @Test
    void registeredAddressIsPublicButItsSettingsAreNot() {
        String path = "/api/v1/miners/" + RigPool.ALICE;

        assertThat(GatewayRig.json(local.get(path)).path("settings").isNull()).isTrue();
        assertThat(GatewayRig.json(local.admin("GET", path, null))
                        .at("/settings/feeBasisPoints")
                        .asInt())
                .isEqualTo(100);
    }

    @Test
    void gatewayWithoutAReportRevealsNothingFromTheStore() {
        try (ReportedPool silent = new ReportedPool(pool.store, new MemoryReports());
                GatewayRig rig = new GatewayRig(pool, builder -> builder.pool(silent))) {
            assertConcealed(rig, null);
            assertThat(rig.getAs(customersWatcher, "/api/v1/watcher").statusCode())
                    .isEqualTo(503);
        }
    }

    @Test
    void accountEventsNeedACredentialForTheirAccount() {
        List<String> ofCustomer = List.of(
                "worker-silent " + CUSTOMER, "worker-resumed " + CUSTOMER, "payout-address-changed " + CUSTOMER);

        for (GatewayRig rig : List.of(local, remote)) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(accountEvents(rig, local.adminKey))
                            .containsAll(ofCustomer)
                            .contains("worker-silent " + RigPool.ALICE));
            assertThat(accountEvents(rig, customersWatcher)).isEqualTo(ofCustomer);
            assertThat(accountEvents(rig, neighboursWatcher)).isEmpty();
            assertThat(accountEvents(rig, null))
                    .as("also of an address, whose page is public")
                    .isEmpty();
        }
    }

    private static List<String> accountEvents(GatewayRig rig, @Nullable String credential) {
        HttpResponse<String> response = rig.getAs(credential, "/api/v1/events?limit=500");
        assertThat(response.statusCode()).isEqualTo(200);
        return GatewayRig.json(response).findParents("type").stream()
                .filter(event -> event.path("type").asText().matches("(worker|payout)-.*"))
                .map(event -> event.path("type").asText() + " "
                        + event.path("account").asText())
                .toList();
    }

    @Test
    void noTopicDeliversANewAccountEvent() throws IOException {
        try (GatewayRig rig = gateway(PublicAccess.MINERS);
                RawLiveClient client = new RawLiveClient(rig.port())) {
            client.send("{\"subscribe\":[\"blocks\",\"miner:" + CUSTOMER + "\",\"pool\"]}");
            String received = client.awaitText("\"logins\"");

            rig.source.publish(new PoolEvent.WorkerSilent(1, CUSTOMER + "." + WORKER, CUSTOMER, 1));
            rig.source.publish(new PoolEvent.WorkerResumed(2, CUSTOMER + "." + WORKER, CUSTOMER, 1));
            rig.source.publish(new PoolEvent.PayoutAddressChanged(3, CUSTOMER, "BTC", List.of(RigPool.BOB), 4));
            // Events are sent in order, so this public one ends the response.
            rig.source.publish(new PoolEvent.BlockStatusChanged(4, 987_654, pool.mature, PoolEvent.Status.MATURE));
            received += client.awaitText("987654");

            assertThat(rig.getAs(rig.adminKey, "/api/v1/events").body()).contains(WORKER);
            assertThat(received).doesNotContain(CUSTOMER, WORKER, "worker-", "payout-address");
        }
    }

    @Test
    void noTopicRevealsAName() throws IOException {
        for (GatewayRig rig : List.of(local, remote)) {
            try (RawLiveClient client = new RawLiveClient(rig.port())) {
                // States are sent in the order of the topics, so the last one ends the response.
                client.send("{\"subscribe\":[\"blocks\",\"miner:" + CUSTOMER + "\",\"pool\"],\"after\":0}");
                String received = client.awaitText("\"logins\"");

                assertThat(received).contains("block-found").doesNotContain(CUSTOMER, WORKER, "\"error\"");
            }
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void anOwnersLinkOnlyReadsOnASeparateGatewayUntilItIsRevoked() {
        Accounts accounts = pool.pool.accounts();
        String owner = Watchers.OWNER_PREFIX
                + accounts.newOwnerSecrets(List.of(CUSTOMER)).join().get(CUSTOMER);
        String hash = WatcherAction.hash(owner.substring(Watchers.OWNER_PREFIX.length()));
        await().atMost(TIMEOUT).until(() -> reported.knownAccounts().directory().findByOwner(hash) != null);

        assertThat(remote.getAs(owner, "/api/v1/miners/" + CUSTOMER).statusCode())
                .isEqualTo(200);
        assertThat(remote.send("PUT", "/api/v1/owner", owner, "{}").statusCode())
                .isEqualTo(405);
        accounts.revokeOwner(CUSTOMER).join();
        await().atMost(TIMEOUT)
                .until(() -> remote.getAs(owner, "/api/v1/watcher").statusCode() == 401);
    }

    @Test
    @Tag(Tags.SLOW)
    void replacingALinkClosesItsSocketsOnEveryGateway() throws IOException {
        pool.pool.accounts().put(Account.named("brief-corp")).join();
        for (GatewayRig rig : List.of(local, remote)) {
            String watcher = newWatcher("brief-corp");
            await().atMost(TIMEOUT)
                    .until(() -> reported.knownAccounts()
                                    .directory()
                                    .findByWatcher(WatcherAction.hash(watcher.substring(Watchers.PREFIX.length())))
                            != null);
            try (RawLiveClient client = new RawLiveClient(rig.port())) {
                client.send("{\"token\":\"" + watcher + "\",\"subscribe\":[\"miner:" + CUSTOMER
                        + "\",\"miner:brief-corp\"]}");
                assertThat(client.awaitText("\"named\":true"))
                        .contains("brief-corp")
                        .doesNotContain(CUSTOMER);

                newWatcher("brief-corp");

                assertThat(client.awaitText("the credential was revoked")).doesNotContain(CUSTOMER);
                assertThat(rig.getAs(watcher, "/api/v1/watcher").statusCode()).isEqualTo(401);
            }
        }
    }
}

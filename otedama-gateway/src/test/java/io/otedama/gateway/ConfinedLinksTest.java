package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.MergedCoin;
import io.otedama.Pool;
import io.otedama.account.Account;
import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.account.Payout;
import io.otedama.chain.Address;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.event.PoolEvent;
import io.otedama.gateway.auth.Watchers;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.gateway.remote.PoolReporter;
import io.otedama.gateway.remote.ReportedPool;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.ComponentHealth;
import io.otedama.testkit.FakeMergedNode;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** On a private pool, a customer's link reads only its account. A new route fails here until it is denied or listed. */
@Tag(Tags.SLOW)
class ConfinedLinksTest {
    private static final OpenApiDocument DOCUMENT = new OpenApiDocument();

    private static final Pattern READABLE =
            Pattern.compile("/health/(live|ready|startup)|/(users|api/client)/\\{account}"
                    + "|/api/v1/(site|events|openapi.json|watcher|workers/\\{name}(/hashrate)?"
                    + "|miners/\\{account}(/(workers|payments|credits|statement|days|hashrate|merged))?)");

    @Test
    void aLinkReadsNeitherTheUpstreamNorOtherCustomersOnEitherGateway() throws IOException {
        MemoryReports reports = new MemoryReports();
        try (HostingRig rig = new HostingRig();
                PoolReporter reporter = new PoolReporter(rig.http.source, reports, rig.http.gateway::about);
                ReportedPool reported = new ReportedPool(rig.pool.store, reports);
                GatewayRig remote = new GatewayRig(
                        rig.pool, builder -> builder.pool(reported).access(PublicAccess.NONE))) {
            List<String> links = List.of(watcher(rig.pool), Watchers.OWNER_PREFIX + rig.ownerSecret("acme"));
            rig.pool.pool.addHealth(() -> ComponentHealth.degraded("disk", "812 MB are free")
                    .because("DISK_LOW", "the disk is almost full", "Free some space."));
            reporter.start();
            reported.start();
            rig.http.source.publish(new PoolEvent.SourceChanged(1, HostingRig.UPSTREAM));
            rig.http.source.publish(new PoolEvent.WorkerSilent(2, "berg.s19", "berg", 1));
            rig.http.source.publish(new PoolEvent.WorkerSilent(3, "acme.s21-01", "acme", 1));
            String[] secrets = {
                HostingRig.UPSTREAM,
                "berg",
                RigPool.BOB,
                "almost full",
                "PROP, fee",
                HostingRig.RECEIPTS.get(0).toString(),
                "\"feeBasisPoints\":200",
                "yieldPercent"
            };
            await().until(() -> reported.knownAccounts().directory().find("acme") != null
                    && remote.getAs(links.get(0), "/api/v1/events").body().contains("acme.s21-01")
                    && remote.getAs(links.get(0), "/api/v1/workers/acme.s21-01").statusCode() == 200);

            for (GatewayRig gateway : List.of(rig.http, remote)) {
                for (String link : links) {
                    assertThat(readEverything(gateway, link, "BTC") + readTopics(gateway, link))
                            .contains("RECEIPT", "worker-silent", "Nordic Hosting")
                            .doesNotContain(secrets);
                }
            }
            assertThat(Stream.of("pool", "upstreams", "miners/berg", "miners/acme/statement")
                            .map(rig::read)
                            .toList()
                            .toString())
                    .as("what the operator reads")
                    .contains(secrets);
        }
    }

    @Test
    void aLinkReadsOnlyItsOwnPartOfBlocksAndPaymentsInEveryCoin() throws IOException {
        Network namecoin = Network.named("namecoin").orElseThrow();
        String address = Address.ofScript(Hex.decode("0014" + "11".repeat(20)), namecoin)
                .orElseThrow()
                .canonical();
        FakeMergedNode daemon = new FakeMergedNode(1, FakeNode.EASY_BITS);
        daemon.chain = block -> BlockPosition.inChain(1_000);
        RigPool pool = RigPool.withWallet(
                builder -> builder.accounts(AccountPolicy.defaults().withLogins(Logins.NAMES))
                        .payout(PayoutTerms.parse("pplns:underfull=scale"))
                        .merge(MergedCoin.of(namecoin, daemon, address)));
        try (Pool engine = pool.pool;
                GatewayRig rig =
                        new GatewayRig(pool, builder -> builder.pool(engine).access(PublicAccess.NONE));
                GatewayRig open =
                        new GatewayRig(pool, builder -> builder.pool(engine).access(PublicAccess.POOL))) {
            engine.accounts()
                    .putAll(List.of(
                            Account.named("acme").withPayout("BTC", Payout.to(RigPool.BOB)), Account.named("berg")))
                    .join();
            String link = watcher(pool);
            pool.connect("berg.s21-01");
            pool.mineMature("acme.s21-01");
            engine.payouts().orElseThrow().runNow().join();
            PrivateAccountsTest.mineMergedBlock(pool, "acme.s21-01");
            String[] totals = {"was worth", "\"lastBlock\":{", "\"nextBlock\":{", "\"percent\":100"};
            await().untilAsserted(() -> assertThat(
                            open.getAs(link, "/api/v1/miners/acme/merged").body()
                                    + open.getAs(link, "/api/v1/miners/acme/credits?coin=NMC")
                                            .body())
                    .as("on a public pool")
                    .contains(totals));

            assertThat(readEverything(rig, link, "BTC") + readEverything(rig, link, "NMC") + readTopics(rig, link))
                    .doesNotContain(totals)
                    .doesNotContain("berg");
            JsonNode payment = await().until(
                            () -> CustomersRig.ok(rig.getAs(link, "/api/v1/miners/acme/payments"))
                                    .at("/items/0"),
                            JsonNode::isObject);
            assertThat(payment.get("fee").asLong())
                    .isEqualTo(payment.get("debited").asLong()
                            - payment.get("sent").asLong());
            assertThat(open.getAs(link, "/api/v1/payments").statusCode()).isEqualTo(200);
        }
    }

    private static String watcher(RigPool pool) {
        return Watchers.PREFIX + pool.pool.accounts().newWatcherSecret("acme").join();
    }

    /** Calls every route for both customers with acme's link, and returns what it could read. */
    private static String readEverything(GatewayRig rig, String link, String coin) {
        StringBuilder read = new StringBuilder();
        for (ApiRoute route : rig.gateway.routes()) {
            String path = route.path()
                            .replace("{account}", "acme")
                            .replace("{name}", "acme.s21-01")
                            .replaceAll("\\{\\w+}", "1")
                    + (route.acceptsCoin() ? "?coin=" + coin : "");
            HttpResponse<String> response = rig.send(route.method(), path, link, route.takesBody() ? "{}" : null);
            if (route.permission() != Permission.OWNER || !link.startsWith(Watchers.OWNER_PREFIX)) {
                assertThat(response.statusCode())
                        .as("%s: %s", route, response.body())
                        .isEqualTo(READABLE.matcher(route.path()).matches() ? 200 : 403);
            }
            if (response.statusCode() == 200 && !path.endsWith("openapi.json")) {
                assertThat(DOCUMENT.errors(route.toString(), response)).as(path).isEmpty();
                read.append(response.body());
            }
            if (route.isRead() && path.contains("acme")) {
                assertThat(rig.getAs(link, path.replace("acme", "berg")).statusCode())
                        .as(path)
                        .isEqualTo(403);
            }
        }
        assertThat(rig.getAs(link, "/api/v1/hashrate?account=acme").statusCode())
                .isEqualTo(200);
        for (String query : List.of("account=berg", "range=day")) {
            assertThat(rig.getAs(link, "/api/v1/hashrate?" + query).statusCode())
                    .isEqualTo(403);
        }
        return read
                + rig.getAs(link, "/api/v1/miners/acme/statement?format=csv&coin=" + coin)
                        .body();
    }

    private static String readTopics(GatewayRig rig, String link) throws IOException {
        try (RawLiveClient client = new RawLiveClient(rig.port())) {
            client.send("{\"token\":\"" + link
                    + "\",\"subscribe\":[\"pool\",\"blocks\",\"miner:berg\",\"miner:acme\"],\"after\":0}");
            String received = client.awaitText("\"lastBlock\":null");
            assertThat(received.split("this topic needs a token", -1)).hasSize(4);
            return received;
        }
    }
}

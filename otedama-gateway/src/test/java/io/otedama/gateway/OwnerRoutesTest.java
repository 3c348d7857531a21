package io.otedama.gateway;

import static io.otedama.gateway.CustomersRig.ACCOUNTS;
import static io.otedama.gateway.CustomersRig.ok;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.account.Schedule;
import io.otedama.activity.Actor;
import io.otedama.activity.Position;
import io.otedama.operator.OwnerChangeAction;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Self-service, links and the history of accounts over HTTP. */
class OwnerRoutesTest {
    private static final String OWNER = "/api/v1/owner";
    private static final String LINKS = ACCOUNTS + "/links";

    private CustomersRig rig;
    private String alices;

    @BeforeEach
    void start() {
        rig = new CustomersRig(
                accounts -> accounts.putAll(List.of(
                                Account.named("alice").withFee(300).withPayout("BTC", Payout.to(RigPool.ALICE)),
                                Account.named("bob"),
                                Account.named("-1"),
                                Account.named("gone").withClosed(true),
                                Account.named(RigPool.BOB).withFee(1)))
                        .join(),
                Map.of(),
                gateway -> gateway);
        alices = ownerOf("alice");
    }

    @AfterEach
    void stop() {
        rig.close();
    }

    private HttpResponse<String> send(String credential, String method, String path, String body) {
        return rig.http.send(method, path, credential, body == null ? null : body.replace('\'', '"'));
    }

    private HttpResponse<String> links(String fields) {
        return send(rig.http.adminKey, "POST", LINKS, "{" + fields + "}");
    }

    private String ownerOf(String name) {
        return ok(links("'kind':'OWNER','replace':true,'accounts':['" + name + "']"))
                .at("/links/" + name)
                .asText()
                .replace("/#/owner/", "oto_");
    }

    private HttpResponse<String> change(String fields) {
        return send(
                alices,
                "PUT",
                OWNER,
                "{'version':" + rig.accounts.find("alice").orElseThrow().version() + "," + fields + "}");
    }

    private static String payTo(String address) {
        return "'payouts':{'BTC':{'payTo':[{'address':'" + address + "','basisPoints':10000}]}}";
    }

    @Test
    void eachCallerGetsOnlyItsOwnRoutes() {
        String revoked = ownerOf("bob");
        String bobs = ownerOf("bob");
        String watcher = rig.accounts.newWatcherSecret("alice").join();
        String miner = GatewayRig.json(send(
                        rig.http.adminKey,
                        "POST",
                        "/api/v1/admin/keys",
                        "{'name':'x','subject':'alice','scopes':['miner']}"))
                .get("key")
                .asText();

        for (String invalid : Arrays.asList(null, revoked, "oto_", "oto_" + watcher, "otw_" + alices.substring(4))) {
            assertThat(statuses(invalid)).containsOnly(401);
        }
        for (String other : List.of("otw_" + watcher, miner, rig.key("read"), rig.key("accounts:write"))) {
            assertThat(statuses(other)).containsOnly(403);
        }
        assertThat(statuses(rig.key("admin:read"))).containsExactly(403, 403, 403, 403, 200);
        assertThat(statuses(rig.key("admin:write"))).containsExactly(403, 403, 200, 200, 403);
        assertThat(statuses(bobs)).containsExactly(200, 200, 403, 403, 403);
        assertThat(rig.accounts.find("alice").orElseThrow().schedule()).isEqualTo(Schedule.EVERY_RUN);
        assertThat(statuses(alices)).containsExactly(200, 200, 403, 403, 403);
        assertThat(rig.http.getAs(bobs, "/api/v1/miners/alice").statusCode()).isEqualTo(404);
        assertThat(rig.http.getAs(alices, "/api/v1/miners/alice").statusCode()).isEqualTo(200);
    }

    private List<Integer> statuses(String credential) {
        return Stream.of(
                        send(credential, "GET", OWNER, null),
                        send(credential, "PUT", OWNER, "{'version':1,'schedule':'WEEKLY'}"),
                        send(credential, "POST", LINKS, "{'kind':'OWNER'}"),
                        send(credential, "POST", ACCOUNTS + "/alice/approve", "{'address':'" + RigPool.ALICE + "'}"),
                        send(credential, "GET", ACCOUNTS + "/alice/history", null))
                .map(HttpResponse::statusCode)
                .toList();
    }

    @Test
    void aLinkFloodsNeitherTheJournalNorTheActivityLog() {
        for (String invalid :
                List.of("'feeBasisPoints':0", "'held':false", "'closed':true", "'name':'bob'", payTo("<b>"))) {
            assertThat(change(invalid).statusCode()).as(invalid).isEqualTo(400);
        }
        for (int i = 0; i < 2 * OwnerChangeAction.MAX_CHANGES_PER_DAY; i++) { // Every second one changes nothing.
            ok(change("'payouts':{'BTC':{'threshold':" + (20_000 + i / 2) + "}}"));
        }
        HttpResponse<String> limited = change("'schedule':'DAILY'");

        assertThat(limited.statusCode()).isEqualTo(429);
        assertThat(limited.headers().firstValue("Retry-After")).isPresent();
        assertThat(rig.pool
                        .pool
                        .activityLog()
                        .list(Position.END, entry -> entry.actor().equals(Actor.owner("alice")), 100))
                .hasSize(OwnerChangeAction.MAX_CHANGES_PER_DAY);
    }

    @Test
    void linksForAllKeepExistingLinksAndExports() {
        String export = rig.export();
        assertThat(links("'kind':'OWNER','url':'=1+1'").body()).contains("not the URL of a dashboard");
        assertThat(links("'kind':'x'").body()).contains("OWNER or WATCHER");
        assertThat(links("'kind':'OWNER','accounts':['bob','nobody']").body()).contains("no named account 'nobody'");
        assertThat(GatewayRig.json(links("'kind':'OWNER','revoke':true,'accounts':[]"))
                        .path("changed")
                        .asInt())
                .isZero();
        assertThat(ok(links("'kind':'OWNER','dryRun':true")).get("links")).isEmpty();

        String url = rig.http.uri("/").toString();
        assertThat(ok(links("'kind':'OWNER','csv':true,'url':'" + url + "'"))
                        .get("csv")
                        .asText()
                        .lines())
                .map(line -> line.replaceFirst("[\\w-]{32}$", ""))
                .containsExactly("name,link", "'-1," + url + "#/owner/", "bob," + url + "#/owner/");
        assertThat(ok(links("'kind':'WATCHER'")).get("links")).hasSize(3);
        upload(export.replace("3%", "2%"));

        ok(change(payTo(RigPool.BOB)));
        assertThat(links("'kind':'OWNER','replace':true").body()).contains("\"revoked\":3,\"cancelledRequests\":1");
        assertThat(rig.http.getAs(alices, OWNER).statusCode()).isEqualTo(401);
    }

    private void upload(String csv) {
        ok(rig.upload(rig.http.adminKey, csv.getBytes(StandardCharsets.UTF_8), false));
    }

    @Test
    void theSearchFindsEachCustomerOfAnImportWithItsValues() {
        rig.accounts
                .putAll(IntStream.range(10, 50)
                        .mapToObj(i -> Account.named("farm" + i).withFee(300))
                        .toList())
                .join();
        upload(rig.export().replace("3%", "40%"));

        for (int i = 10; i < 50; i++) {
            JsonNode found = ok(rig.http.admin("GET", "/api/v1/admin/activity?search=Farm" + i, null))
                    .at("/items/0");
            assertThat(found.path("note").asText()).startsWith("farm" + i + ": fee 3% → 40%");
            assertThat(found.path("actor").asText()).isEqualTo("first admin key");
        }
    }

    @Test
    void theHistoryPagesThroughEveryChangeWithItsAuthor() {
        ok(send(rig.key("accounts:write"), "PUT", ACCOUNTS + "/alice", "{'version':1,'feeBasisPoints':250}"));
        ok(change("'schedule':'WEEKLY'"));
        rig.pool
                .pool
                .activityLog()
                .attributing(
                        Actor.command("jürgen"),
                        () -> rig.accounts.newWatcherSecret("alice").join());

        List<String> lines = new ArrayList<>();
        for (String query = ""; query != null; ) {
            JsonNode page = rig.get("/alice/history?limit=2" + query);
            page.get("items")
                    .forEach(item -> lines.add(Stream.of(
                                    "/source", "/changes/0/setting", "/changes/0/before", "/changes/0/after", "/actor")
                            .map(field -> item.at(field).asText())
                            .collect(Collectors.joining("|"))));
            query = page.get("next").isNull()
                    ? null
                    : "&cursor=" + page.get("next").asText();
        }

        assertThat(lines)
                .hasSize(5)
                .startsWith(
                        "COMMAND|watcher link|none|new|jürgen",
                        "OWNER|schedule|every-run|weekly|alice",
                        "KEY|fee|3%|2.5%|x",
                        "KEY|owner's link|none|new|first admin key");
        assertThat(lines.get(4)).startsWith("JAVA|account|none|open|");
        assertThat(rig.http
                        .admin("GET", ACCOUNTS + "/alice/history?cursor=x", null)
                        .statusCode())
                .isEqualTo(400);
    }
}

package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.PoolBuilder;
import io.otedama.WorkerSnapshot;
import io.otedama.account.Account;
import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.account.Payout;
import io.otedama.account.Schedule;
import io.otedama.chain.Address;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TxOutPoint;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.Tags;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Customer accounts, their settlement and the ledger feed of a running pool, over HTTP. */
class AccountRoutesTest {
    private static final String ADMIN = "/api/v1/admin/";
    private static final String CAROL = "accounts/carol";
    private static final String TO_BOB = "'payTo':[{'address':'" + RigPool.BOB + "','basisPoints':10000}]";
    private static final OpenApiDocument DOCUMENT = new OpenApiDocument();

    private RigPool pool;
    private GatewayRig rig;

    private void start(UnaryOperator<PoolBuilder> settings) {
        pool = RigPool.withWallet(builder ->
                settings.apply(builder.accounts(AccountPolicy.defaults().withLogins(Logins.BOTH))));
        rig = GatewayRig.over(pool);
        rig.source.fakesCorrections = false;
    }

    private void start() {
        start(UnaryOperator.identity());
    }

    @AfterEach
    void stop() {
        rig.close();
        pool.pool.close();
    }

    /** Sends an admin request whose JSON body is written with single quotes. */
    private JsonNode send(int status, String method, String path, @Nullable String body) {
        return sendAs(rig.adminKey, status, method, path, body);
    }

    private JsonNode sendAs(String key, int status, String method, String path, @Nullable String body) {
        HttpResponse<String> response =
                rig.send(method, ADMIN + path, key, body == null ? null : body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return GatewayRig.json(response);
    }

    private JsonNode get(String path) {
        return send(200, "GET", path, null);
    }

    private JsonNode miner(String name) {
        return GatewayRig.json(rig.admin("GET", "/api/v1/miners/" + name, null));
    }

    /** Lets an account find a block, and returns its balance. */
    private long earn(String name) {
        pool.mineMature(name + ".rig");
        await().until(() -> miner(name).at("/balance/payable").asLong() > 0);
        return miner(name).at("/balance/payable").asLong();
    }

    @Test
    void omittedSettingsAreKeptAndOnlyExplicitValuesClearThem() {
        start();
        send(
                200,
                "PUT",
                CAROL,
                "{'version':0,'feeBasisPoints':350,'schedule':'WEEKLY','payouts':{'btc':{" + TO_BOB
                        + ",'threshold':50000}}}");
        Account created = pool.pool.accounts().find("carol").orElseThrow();
        assertThat(created)
                .isEqualTo(Account.named("carol")
                        .withVersion(1)
                        .withFee(350)
                        .withSchedule(Schedule.WEEKLY)
                        .withPayout("BTC", Payout.to(RigPool.BOB).withThreshold(50_000)));

        send(200, "PUT", CAROL, "{'version':1,'held':true,'payouts':{'BTC':{}}}");
        assertThat(pool.pool.accounts().find("carol"))
                .contains(created.withVersion(2).withHeld(true));
        assertThat(miner("carol").at("/nextPayout/state").asText()).isEqualTo("HELD");
        assertThat(miner("carol").at("/nextPayout/threshold").asLong()).isEqualTo(50_000);

        send(200, "PUT", CAROL, "{'version':2,'feeBasisPoints':null,'payouts':{'BTC':{'threshold':null}}}");
        assertThat(pool.pool.accounts().find("carol"))
                .contains(
                        created.withVersion(3).withHeld(true).withPoolFee().withPayout("BTC", Payout.to(RigPool.BOB)));

        send(200, "PUT", CAROL, "{'version':3,'payouts':{'BTC':{'payTo':[]}}}");
        assertThat(get(CAROL).path("payouts")).isEmpty();
        assertThat(miner("carol").at("/nextPayout/by").asText()).isEqualTo("OPERATOR");
        assertThat(miner("carol")
                        .at("/settings/addressChange/previous/0/address")
                        .asText())
                .isEqualTo(RigPool.BOB);
    }

    @Test
    void invalidFieldsAreNamedAndChangeNothing() {
        start();
        send(200, "PUT", CAROL, "{'version':0,'payouts':{'BTC':{" + TO_BOB + "}}}");
        JsonNode before = get(CAROL);
        Map<String, String> fieldByChange = Map.of(
                "'feeBasisPoints':10001",
                "feeBasisPoints",
                "'feeBasisPoints':3.5",
                "feeBasisPoints",
                "'schedule':'hourly'",
                "schedule",
                "'payouts':{'BTC':null}",
                "payouts.BTC",
                "'payouts':{'BTC':{'payto':[]}}",
                "payouts.BTC.payto",
                "'payouts':{'BTC':{'payTo':null}}",
                "payouts.BTC.payTo",
                "'payouts':{'XYZ':{'threshold':5}}",
                "payouts.XYZ",
                "'payouts':{'BTC':{" + TO_BOB.replace("10000", "9000") + "}}",
                "payouts.BTC.payTo",
                "'payouts':{'BTC':{" + TO_BOB.replace("bcrt1", "ltc1") + "}}",
                "payouts.BTC.payTo[0].address",
                "'payouts':{'BTC':{'payTo':[{'address':'x'}]}}",
                "payouts.BTC.payTo[0].basisPoints");

        fieldByChange.forEach((change, field) -> assertThat(
                        send(400, "PUT", CAROL, "{'version':1," + change + "}").findValuesAsText("field"))
                .as(change)
                .containsExactly(field));
        assertThat(send(400, "PUT", CAROL, "{'held':true}").findValuesAsText("field"))
                .containsExactly("version");
        assertThat(send(400, "PUT", "accounts/Carol", "{'version':0}").findValuesAsText("field"))
                .containsExactly("name");
        send(400, "PUT", CAROL, "{'version':1,'fee':5}");
        send(400, "PUT", CAROL, "{'version':1,'held':null}");

        assertThat(get(CAROL)).isEqualTo(before);
        assertThat(get("accounts").path("total").asInt()).isEqualTo(1);
    }

    @Test
    void retryIsHarmlessButADelayedOneCannotBringBackAnOldAddress() {
        start();
        String first = "{'version':0,'payouts':{'BTC':{" + TO_BOB + "}}}";
        String second = first.replace(":0,", ":1,").replace(RigPool.BOB, RigPool.ALICE);
        assertThat(send(200, "PUT", CAROL, first).path("changed").asBoolean()).isTrue();
        assertThat(send(200, "PUT", CAROL, first).path("changed").asBoolean()).isFalse();

        JsonNode preview = send(200, "PUT", CAROL, second.replace("{'version'", "{'dryRun':true,'version'"));
        assertThat(preview.at("/addressChanges/BTC/effectiveAt").asLong()).isPositive();
        assertThat(get(CAROL).path("version").asInt()).isEqualTo(1);

        send(200, "PUT", CAROL, second);
        assertThat(send(409, "PUT", CAROL, first).path("type").asText()).endsWith(":stale-version");
        assertThat(send(409, "PUT", CAROL, "{'version':3}").path("type").asText())
                .endsWith(":stale-version");
        assertThat(get(CAROL).at("/payouts/BTC/payTo/0/address").asText()).isEqualTo(RigPool.ALICE);
    }

    @Test
    void nameThatHasEarnedIsPublicUntilItIsAdopted() {
        start(builder -> builder.accounts(AccountPolicy.defaults()).authenticator(MinerAuthenticator.everybody()));
        earn("carol");
        assertThat(rig.get("/api/v1/miners/carol").statusCode()).isEqualTo(200);

        assertThat(send(409, "PUT", CAROL, "{'version':0}").path("type").asText())
                .endsWith(":name-in-ledger");
        send(200, "PUT", CAROL, "{'version':0,'adopt':true}");

        assertThat(rig.get("/api/v1/miners/carol").statusCode()).isEqualTo(404);
        assertThat(rig.get("/api/v1/events").body()).contains("block-found").doesNotContain("carol");
    }

    @Test
    void listIsPagedAndSearchedAndMayContainAnAccountCalledResume() {
        start();
        List.of("zed", "resume", "amy").forEach(name -> send(200, "PUT", "accounts/" + name, "{'version':0}"));
        send(200, "PUT", CAROL, "{'version':0,'payouts':{'BTC':{" + TO_BOB + "}}}");

        JsonNode first = get("accounts?limit=3");
        JsonNode second = get("accounts?limit=3&cursor=" + first.path("next").asText());

        assertThat(first.findValuesAsText("name")).containsExactly("amy", "carol", "resume");
        assertThat(second.findValuesAsText("name")).containsExactly("zed");
        assertThat(second.path("next").isNull()).isTrue();
        assertThat(get("accounts?search=" + RigPool.BOB).findValuesAsText("name"))
                .containsExactly("carol");
        assertThat(get("accounts/resume").path("name").asText()).isEqualTo("resume");
        assertThat(send(200, "POST", "accounts/resume", "{}")
                        .path("wasSuspended")
                        .asBoolean(true))
                .isFalse();
    }

    @Test
    void signUpKeyChangesAccountsButNotTheLedger() {
        start();
        String key = send(201, "POST", "keys", "{'name':'sign-up','scopes':['accounts:write']}")
                .path("key")
                .asText();

        sendAs(key, 200, "PUT", CAROL, "{'version':0}");
        sendAs(key, 201, "POST", CAROL + "/watcher", null);
        assertThat(sendAs(key, 200, "GET", CAROL, null).path("watcher").asBoolean())
                .isTrue();
        sendAs(key, 403, "POST", CAROL + "/settle", "{'total':0}");
        sendAs(key, 403, "POST", "accounts/resume", "{}");
        sendAs(key, 403, "GET", "ledger/feed", null);
    }

    @Test
    @Tag(Tags.SLOW)
    void feedMirrorsASettlementAndARebateThatWereEachSentTwice() {
        start();
        send(200, "PUT", CAROL, "{'version':0,'feeBasisPoints':1000}");
        long earned = earn("carol");
        String rebate = "{'from':'pool:fee','to':'carol','amount':30,'reason':'rebate','reference':'r-1'}";

        assertThat(send(200, "POST", CAROL + "/settle", "{'total':700,'dryRun':true}")
                        .path("payable")
                        .asLong())
                .isEqualTo(earned - 700);
        assertThat(send(200, "POST", CAROL + "/settle", "{'total':500}")
                        .path("amount")
                        .asLong())
                .isEqualTo(500);
        assertThat(send(200, "POST", CAROL + "/settle", "{'total':500}")
                        .path("amount")
                        .asLong(-1))
                .isZero();
        send(409, "POST", CAROL + "/settle", "{'total':" + (earned + 1) + "}");
        assertThat(send(200, "POST", "ledger/correct", rebate).path("repeated").asBoolean(true))
                .isFalse();
        assertThat(send(200, "POST", "ledger/correct", rebate).path("repeated").asBoolean())
                .isTrue();

        await().untilAsserted(() -> assertThat(mirroredPayable("carol")).isEqualTo(earned - 500 + 30));
    }

    private long mirroredPayable(String account) {
        long payable = 0;
        String position = "start";
        for (boolean more = true; more; ) {
            JsonNode page = get("ledger/feed?limit=2&after=" + position);
            for (JsonNode entry : page.path("items")) {
                payable += entry.path("account").asText().equals(account)
                        ? entry.path("payable").asLong()
                        : 0;
            }
            position = page.path("position").asText();
            more = page.path("more").asBoolean();
        }
        return payable;
    }

    @Test
    void feedRejectsThePositionOfAnotherHistory() {
        start();
        earn(RigPool.BOB);
        String foreign = get("ledger/feed?limit=1000").path("position").asText();
        stop();
        start();

        assertThat(send(409, "GET", "ledger/feed?after=" + foreign, null)
                        .path("type")
                        .asText())
                .endsWith(":position-diverged");
    }

    @Test
    @Tag(Tags.SLOW)
    void planShowsTheTransferThatARunWouldMake() {
        start();
        send(200, "PUT", CAROL, "{'version':0,'payouts':{'BTC':{" + TO_BOB + "}}}");
        long earned = earn("carol");

        HttpResponse<String> response = rig.admin("GET", ADMIN + "payout", null);
        JsonNode plan = GatewayRig.json(response).path("plan");

        assertThat(DOCUMENT.errors("GET " + ADMIN + "payout", response)).isEmpty();
        assertThat(plan.path("transferred").asLong()).isEqualTo(earned);
        assertThat(plan.path("transfers").findValuesAsText("account")).containsExactly("carol", RigPool.BOB);
    }

    @Test
    @Tag(Tags.SLOW)
    void estimatesUseTheAccountsOwnFeeAndAddressDelay() {
        start(builder -> builder.payments(new FakeWallet(), PaymentPolicy.defaults()));
        send(200, "PUT", CAROL, "{'version':0,'feeBasisPoints':10000}");
        JsonNode changed = send(200, "PUT", CAROL, "{'version':1,'payouts':{'BTC':{" + TO_BOB + "}}}");
        send(200, "PUT", "accounts/dave", "{'version':0}");
        HashrateSnapshot rate = new HashrateSnapshot(1, 1, 1, 1);
        rig.source.extraWorkers = Stream.of("carol", "dave")
                .map(name -> new WorkerSnapshot(name.length(), name + ".rig", name, true, null, null, 1, 0, 1, rate))
                .toList();

        await().until(() -> miner("dave").path("dayEarnings").asLong() > 0);

        assertThat(miner("carol").path("dayEarnings").asLong(-1)).isZero();
        await().untilAsserted(() -> assertThat(miner("carol").at("/nextPayout/at"))
                .isEqualTo(changed.at("/addressChanges/BTC/effectiveAt")));
    }

    @Test
    @Tag(Tags.SLOW)
    void bookingChargesTheAccountThatTheOperatorNames() {
        start();
        List.of("carol", "dave")
                .forEach(name ->
                        send(200, "PUT", "accounts/" + name, "{'version':0,'payouts':{'BTC':{" + TO_BOB + "}}}"));
        long earned = earn("carol");
        byte[] script =
                Address.parse(RigPool.BOB, pool.pool.coins().get(0).chain()).script();
        pool.wallet.now = System::currentTimeMillis;
        pool.wallet.pay(List.of(new TxOutPoint(pool.mature, 0)), List.of(new PaymentOutput(script, 20_000)));
        PayoutRun payouts = pool.pool.payouts().orElseThrow();
        assertThat(payouts.runNow().join().state()).isEqualTo(PayoutStatus.State.HELD);
        payouts.hold("so that the due run does not pay the rest");
        String charge = "{'charge':[{'address':'" + RigPool.BOB + "','account':'carol'}]}";

        assertThat(send(400, "POST", "payout/book", charge.replace("account", "name"))
                        .findValuesAsText("field"))
                .containsExactly("charge[0].name");
        assertThat(rig.admin("POST", ADMIN + "payout/book", charge.replace('\'', '"'))
                        .statusCode())
                .isBetween(200, 202);

        await().untilAsserted(() -> assertThat(mirroredPayable("carol")).isEqualTo(earned - 20_000));
    }

    @Test
    void addressCheckFollowsTheLoginsSetting() {
        start(builder -> builder.accounts(AccountPolicy.defaults().withLogins(Logins.NAMES)));
        send(200, "PUT", CAROL, "{'version':0}");

        assertThat(GatewayRig.json(rig.get("/api/v1/pool")).path("logins").asText())
                .isEqualTo("names");
        assertThat(rig.get("/api/v1/addresses/" + RigPool.BOB).body()).contains("with the name of their account");
        assertThat(rig.admin("GET", "/api/v1/addresses/Carol.rig", null).body()).contains("\"account\":\"carol\"");
    }

    @Test
    void poolShowsThePriceAndTheFeesOfFpps() {
        start(builder -> builder.payout(PayoutTerms.parse("fpps:reserve=100000000000")));
        await().until(() -> GatewayRig.json(rig.get("/api/v1/pool"))
                        .at("/coins/0/hashPrice")
                        .asDouble()
                > 0);
        assertThat(DOCUMENT.errors("GET /api/v1/pool", rig.get("/api/v1/pool"))).isEmpty();
        await().until(() -> GatewayRig.json(rig.get("/api/v1/pool"))
                .at("/coins/0/dayFeesPercent")
                .isNumber());
    }

    @Test
    @Tag(Tags.SLOW)
    void signUpKeyCannotChangeAnAddressThatHasMined() {
        start();
        String key = send(201, "POST", "keys", "{'name':'sign-up','scopes':['accounts:write']}")
                .path("key")
                .asText();
        String address = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
        earn(address);
        String change = "{'version':0,'feeBasisPoints':5000,'held':true}";

        for (String spelling : List.of(address, address.toUpperCase(Locale.ROOT))) {
            assertThat(sendAs(key, 403, "PUT", "accounts/" + spelling, change)
                            .path("detail")
                            .asText())
                    .contains("admin:write");
        }

        assertThat(pool.pool.accounts().count()).isZero();
        sendAs(key, 200, "PUT", "accounts/" + RigPool.BOB, change);
    }

    @Test
    @Tag(Tags.SLOW)
    void minerIsToldOfARaisedFeeAndAHoldWithoutACredential() {
        start(builder -> builder.payout(PayoutTerms.parse("prop:fee=2%")));
        earn(RigPool.ALICE);
        String page = "/api/v1/miners/" + RigPool.ALICE;

        send(200, "PUT", "accounts/" + RigPool.ALICE, "{'version':0,'feeBasisPoints':100}");
        assertThat(GatewayRig.json(rig.get(page)).path("terms").isNull())
                .as("a discount stays private")
                .isTrue();

        send(200, "PUT", "accounts/" + RigPool.ALICE, "{'version':1,'feeBasisPoints':5000,'held':true}");
        assertThat(GatewayRig.json(rig.get(page)).path("terms")).hasToString("{\"feeBasisPoints\":5000,\"held\":true}");
    }

    @Test
    void lastAdminKeyIsDeletedOnlyByItsSuccessor() {
        start();
        String first = get("keys").at("/items/0/id").asText();
        String scopes = "'scopes':['read','admin:read','admin:write']";

        assertThat(send(409, "DELETE", "keys/" + first, null).path("detail").asText())
                .contains("no admin key would remain");

        String second = send(201, "POST", "keys", "{'name':'second'," + scopes + "}")
                .path("key")
                .asText();
        assertThat(rig.send("DELETE", ADMIN + "keys/" + first, second, null).statusCode())
                .isEqualTo(204);
        assertThat(sendAs(second, 200, "GET", "credential", null).path("scopes"))
                .hasToString("[\"read\",\"admin:read\",\"admin:write\"]");
    }

    @Test
    void reasonMayBeInAnyLanguageButOnOneLine() {
        start(builder -> builder.payout(PayoutTerms.parse("prop:fee=2%")));
        earn(RigPool.ALICE);
        String reason = "Rückerstattung für März, Alice’s 退款 🚀" + "退".repeat(400);
        String correction =
                "{'from':'pool:fee','to':'" + RigPool.ALICE + "','amount':7,'reference':'once','reason':'%s'}";

        send(200, "POST", "ledger/correct", correction.formatted(reason));

        assertThat(send(200, "POST", "ledger/correct", correction.formatted(reason))
                        .path("repeated")
                        .asBoolean())
                .isTrue();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> rig.admin("GET", "/api/v1/miners/" + RigPool.ALICE + "/statement", null)
                        .body()
                        .contains("für März, Alice’s 退款"));
        for (String hidden : List.of("\\n", "\\u0085", "\\u2028", "\\u202e", "\\ud83d", "\\ufffd")) {
            send(400, "POST", "ledger/correct", correction.formatted("a" + hidden + "b"));
        }
    }
}

package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.TxOutPoint;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every operation is documented, and every response matches its documentation. An operation without a test case fails.
 */
class OpenApiTest {
    private static final OpenApiDocument DOCUMENT = new OpenApiDocument();
    private static final String LIVE = "GET /api/v1/live";
    private static final String ACCEPT_LOSS = "POST /api/v1/admin/regions/{server}/accept-loss";
    private static final String NETWORK = "198.51.100.0/24";

    private static GatewayRig rig;

    /** @param path the concrete request path for the operation's path template */
    private record Case(
            String operation, String path, @Nullable String body, int status) {}

    private static final List<Case> CASES = new ArrayList<>();

    private static void get(String template, String path, int status) {
        CASES.add(new Case("GET " + template, path, null, status));
    }

    private static void get(String path) {
        get(path, path, 200);
    }

    private static void addCase(String method, String template, String path, @Nullable String body, int status) {
        CASES.add(new Case(method + " " + template, path, body, status));
    }

    @BeforeAll
    static void open() {
        rig = GatewayRig.open(PublicAccess.MINERS);
        publishEveryEventType();
        poolCases();
        minerCases();
        adminCases();
        payoutCases();
        credentialCases();
        accountCases();
    }

    @AfterAll
    static void close() {
        rig.close();
    }

    private static void publishEveryEventType() {
        Hash256 hash = rig.pool.mature;
        rig.source.publish(new PoolEvent.BlockFound(1, 9, hash, "alice", 50));
        rig.source.publish(new PoolEvent.BlockSubmitted(2, 9, hash, true, List.of("node: accepted")));
        rig.source.publish(new PoolEvent.BlockStatusChanged(3, 9, hash, PoolEvent.Status.ORPHANED));
        rig.source.publish(new PoolEvent.MergedBlock(3, "dogecoin", 5, hash, "FOUND", 50));
        rig.source.publish(new PoolEvent.UpstreamBlock(3, "big", 5, hash));
        rig.source.publish(new PoolEvent.SourceChanged(3, "big"));
        rig.source.publish(new PoolEvent.JobIssued(4, "a1", 10, true));
        rig.source.publish(new PoolEvent.StateChanged(5, "DRAINING"));
        await().until(() -> rig.admin("GET", "/api/v1/events", null).body().contains("alarm"));
    }

    private static void poolCases() {
        for (String path : List.of(
                "pool",
                "nodes",
                "components",
                "blocks",
                "rounds",
                "luck",
                "backups",
                "upstreams",
                "regions",
                "merged",
                "hashrate",
                "payments")) {
            get("/api/v1/" + path);
        }
        get("/api/v1/site");
        get("/api/v1/events");
        get("/api/v1/events", "/api/v1/events?after=x", 400);
        get("/api/v1/blocks", "/api/v1/blocks?limit=501", 400);
        get("/api/v1/blocks", "/api/v1/blocks?status=LOST,", 400);
        get("/api/v1/blocks", "/api/v1/blocks?cursor=nonsense", 400);
        get("/api/v1/blocks/{hash}", "/api/v1/blocks/" + rig.pool.found, 200);
        get("/api/v1/blocks/{hash}", "/api/v1/blocks/" + "0".repeat(64), 404);
        get("/api/v1/blocks/{hash}", "/api/v1/blocks/xyz", 400);
        get("/api/v1/blocks/{hash}/credits", "/api/v1/blocks/" + rig.pool.mature + "/credits", 200);
        get("/api/v1/rounds", "/api/v1/rounds?cursor=AAAA", 400);
        get("/api/v1/hashrate", "/api/v1/hashrate?account=" + RigPool.BOB, 200);
        get("/api/v1/hashrate", "/api/v1/hashrate?from=1700000000005&to=1700000000001", 400);
        get("/api/v1/openapi.json");
        get("/health/live");
        get("/health/ready");
        get("/users/{account}", "/users/" + RigPool.ALICE, 200);
        get("/users/{account}", "/users/nobody", 404);
        get("/api/client/{account}", "/api/client/" + RigPool.ALICE, 200);
        get("/pool/pool.status");
        List.of("/api/pool", "/api/info", "/api/network", "/api/v1/leaderboard", "/api/v1/devices")
                .forEach(OpenApiTest::get);
        get("/api/v1/hashrate", "/api/v1/hashrate?range=all", 200);
        get("/api/v1/hashrate", "/api/v1/hashrate?range=year", 400);
        get("/api/v1/hashrate", "/api/v1/hashrate?range=day&from=5", 400);
        get("/api/v1/workers/{name}/hashrate", "/api/v1/workers/" + RigPool.ALICE_RIG + "/hashrate?range=week", 200);
        get("/api/v1/workers/{name}/hashrate", "/api/v1/workers/nobody/hashrate", 404);
        get("/health/startup");
        get("/metrics");
    }

    private static void minerCases() {
        get("/api/v1/miners");
        get("/api/v1/miners", "/api/v1/miners?sort=wealth", 400);
        for (String part :
                List.of("", "/workers", "/payments", "/credits", "/statement", "/days", "/hashrate", "/merged")) {
            String template = "/api/v1/miners/{account}" + part;
            get(template, "/api/v1/miners/" + RigPool.ALICE + part, 200);
            get(template, "/api/v1/miners/nobody" + part, 404);
        }
        get("/api/v1/addresses/{address}", "/api/v1/addresses/" + RigPool.ALICE_RIG, 200);
        get("/api/v1/addresses/{address}", "/api/v1/addresses/nobody", 200);
        String report = "/api/v1/admin/report";
        get(report, report, 200);
        get(report, report + "?format=csv", 200);
        get(report, report + "?month=2020-13", 400);
        String statement = "/api/v1/miners/{account}/statement";
        get(statement, "/api/v1/miners/" + RigPool.ALICE + "/statement?format=csv&from=2020-01-01", 200);
        get(statement, "/api/v1/miners/" + RigPool.ALICE + "/statement?from=2020-02-30", 400);
        get(statement, "/api/v1/miners/" + RigPool.ALICE + "/statement?from=2020-01-05&to=2020-01-01", 400);
        get("/api/v1/workers");
        get("/api/v1/workers", "/api/v1/workers?search=" + "x".repeat(300), 400);
        get("/api/v1/workers/{name}", "/api/v1/workers/" + GatewayRig.encode(RigPool.HOSTILE_RIG), 200);
        get("/api/v1/workers/{name}", "/api/v1/workers/nobody", 404);
    }

    private static void adminCases() {
        String admin = "/api/v1/admin/";
        addCase("POST", admin + "bans", admin + "bans", "{\"network\":\"" + NETWORK + "\",\"seconds\":60}", 201);
        addCase("POST", admin + "bans", admin + "bans", "{\"network\":\"everybody\",\"seconds\":60}", 400);
        get(admin + "bans");
        addCase("DELETE", admin + "bans/{network}", admin + "bans/" + GatewayRig.encode(NETWORK), null, 204);
        addCase("DELETE", admin + "bans/{network}", admin + "bans/" + GatewayRig.encode(NETWORK), null, 404);
        get(admin + "guard/{subject}", admin + "guard/" + RigControl.KNOWN, 200);
        get(admin + "guard/{subject}", admin + "guard/nobody", 404);
        get(admin + "alarms");
        get(admin + "activity");
        get(admin + "activity", admin + "activity?source=nobody", 400);
        get(admin + "credential");
        get(admin + "balances");
        get(admin + "earnings");
        get(admin + "ledger/feed");
        get(admin + "ledger/feed", admin + "ledger/feed?after=nonsense", 400);
        String difficulty = admin + "workers/{name}/difficulty";
        String rigs = admin + "workers/" + GatewayRig.encode(RigPool.HOSTILE_RIG) + "/difficulty";
        addCase("PUT", difficulty, rigs, "{\"difficulty\":\"0.5\"}", 200);
        addCase("PUT", difficulty, rigs, "{\"difficulty\":0.5}", 200);
        addCase("PUT", difficulty, rigs, "{\"difficulty\":\"-1\"}", 400);
        addCase("PUT", difficulty, rigs, "{\"difficulty\":", 400);
        addCase("PUT", difficulty, admin + "workers/nobody/difficulty", "{\"difficulty\":\"1\"}", 404);
        get(admin + "pins");
        get(admin + "address-changes");
        get(admin + "fleet");
        String dismiss = admin + "fleet/dismiss";
        addCase("POST", dismiss, dismiss, "{\"worker\":\"nobody\"}", 200);
        addCase("POST", dismiss, dismiss, "{}", 400);
        get(admin + "workers/{name}", admin + "workers/" + GatewayRig.encode(RigPool.HOSTILE_RIG), 200);
        get(admin + "workers/{name}", admin + "workers/nobody", 404);
        addCase("DELETE", difficulty, rigs, null, 200);
    }

    private static void payoutCases() {
        String admin = "/api/v1/admin/";
        get(admin + "payout");
        addCase(
                "POST",
                admin + "payout/preview/{id}/approve",
                admin + "payout/preview/0/approve",
                "{\"deferExcess\":true}",
                409);
        get(admin + "payout", admin + "payout?coin=NONE", 404);
        for (String action : List.of("run", "approve", "release")) {
            addCase("POST", admin + "payout/" + action, admin + "payout/" + action, null, 200);
        }
        addCase("POST", admin + "payout/hold", admin + "payout/hold", "{\"reason\":\"to look at it\"}", 200);
        addCase("POST", admin + "payout/release", admin + "payout/release", null, 200);
        for (String action : List.of("raise", "cancel")) {
            addCase("POST", admin + "payout/" + action, admin + "payout/" + action, "{\"payment\":99}", 409);
            addCase("POST", admin + "payout/" + action, admin + "payout/" + action, "{\"payment\":\"x\"}", 400);
        }
        addCase("POST", admin + "payout/book", admin + "payout/book", "{}", 200);
        addCase("POST", admin + "payout/book", admin + "payout/book", "{\"txid\":\"ab\"}", 400);
        addCase("POST", admin + "payout/book", admin + "payout/book", "{\"dryRun\":true}", 200);
        addCase("POST", admin + "payout/book", admin + "payout/book", "{\"txids\":[]}", 400);
        addCase("POST", admin + "payout/raise", admin + "payout/raise", "{\"payment\":1,\"dryRun\":true}", 200);
        addCase("POST", admin + "payout/cancel", admin + "payout/cancel", "{\"payment\":1,\"dryRun\":true}", 409);
        addCase("POST", admin + "payout/ignore", admin + "payout/ignore", "{\"reason\":\"a present\"}", 200);
        addCase("POST", admin + "payout/ignore", admin + "payout/ignore", "{}", 400);
        String toNobody = "{\"txid\":\"" + "1f".repeat(32) + "\",\"amounts\":{\"nobody\":1}}";
        addCase("POST", admin + "payout/paid", admin + "payout/paid", toNobody, 409);
        addCase("POST", admin + "drain", admin + "drain", null, 202);
        String correct = admin + "ledger/correct";
        addCase("POST", correct, correct, correction("pool:reserve", 5, true), 200);
        addCase("POST", correct, correct, correction("pool:reserve", 5, false), 200);
        addCase("POST", correct, correct, correction("pool:reserve", 0, false), 400);
        addCase("POST", correct, correct + "?coin=DOGE", correction("pool:reserve", 5, true), 404);
        addCase("POST", correct, correct, correction("pool:fee", 5, false), 409);
        String withdraw = admin + "ledger/withdraw";
        addCase("POST", withdraw, withdraw, "{\"amount\":5,\"reason\":\"no fees yet\"}", 409);
        String deposit = admin + "ledger/deposit";
        addCase("POST", deposit, deposit, "{\"amount\":5,\"reason\":\"own coins\",\"dryRun\":true}", 200);
        addCase("POST", deposit, deposit, "{\"to\":\"alice\",\"amount\":5,\"reason\":\"own coins\"}", 400);
        get(admin + "ledger/rewards");
        String share = admin + "ledger/share";
        addCase("POST", share, share, "{\"method\":\"scheme\",\"reason\":\"none is lost\"}", 409);
        addCase("POST", share, share, "{\"method\":\"scheme\",\"amounts\":{\"a\":1},\"reason\":\"both\"}", 400);
        addCase("POST", admin + "ledger/confirm-new", admin + "ledger/confirm-new", "{}", 200);
        addCase("POST", admin + "ledger/close-restore", admin + "ledger/close-restore", "{}", 200);
        String reconcile = admin + "ledger/reconcile";
        get(reconcile);
        addCase("POST", reconcile, reconcile, "{\"dryRun\":true}", 200);
        addCase("POST", reconcile, reconcile, "{}", 400);
        addCase("POST", reconcile, reconcile, "{\"approve\":\"none\"}", 409);
        String assign = admin + "ledger/assign";
        addCase("POST", assign, assign, EarningsJournal.assignment(EarningsJournal.DAY, false), 409);
        String writeOff = admin + "ledger/write-off";
        addCase("POST", writeOff, writeOff, EarningsJournal.writeOff(EarningsJournal.DAY, false), 409);
        String reverse = admin + "ledger/reverse";
        addCase("POST", reverse, reverse, "{\"block\":\"" + rig.pool.mature + "\",\"reason\":\"not lost\"}", 409);
    }

    private static void credentialCases() {
        String admin = "/api/v1/admin/";
        addCase("POST", admin + "keys", admin + "keys", "{\"name\":\"stats\",\"scopes\":[\"read\"]}", 201);
        addCase("POST", admin + "keys", admin + "keys", "{\"name\":\"stats\",\"scopes\":[\"root\"]}", 400);
        get(admin + "keys");
        get(admin + "tokens");
        addCase("DELETE", admin + "keys/{id}", admin + "keys/0123456789ab", null, 404);
        addCase(
                "POST",
                admin + "regions/{server}/accept-loss",
                admin + "regions/eu1/accept-loss",
                "{\"dryRun\":true}",
                409);
        addCase("POST", admin + "tokens", admin + "tokens", "{\"scopes\":[\"read\"],\"seconds\":60}", 201);
        addCase("DELETE", admin + "tokens/{id}", admin + "tokens/some-id", null, 204);
    }

    /** These change nothing, because other tests share the pool. */
    private static void accountCases() {
        String accounts = "/api/v1/admin/accounts";
        get(accounts);
        get(accounts, accounts + "?format=csv", 200);
        // The file is "name,fee\nbob,1%".
        addCase(
                "POST",
                accounts + "/import",
                accounts + "/import",
                "{\"file\":\"bmFtZSxmZWUKYm9iLDEl\",\"dryRun\":true}",
                200);
        addCase("POST", accounts + "/import", accounts + "/import", "{\"file\":\"\"}", 400);
        get(accounts + "/{name}", accounts + "/nobody", 404);
        addCase("PUT", accounts + "/{name}", accounts + "/carol", "{\"version\":0,\"dryRun\":true}", 200);
        addCase("PUT", accounts + "/{name}", accounts + "/carol", "{\"version\":1}", 409);
        addCase("PUT", accounts + "/{name}", accounts + "/carol", "{\"version\":0,\"held\":1}", 400);
        addCase("POST", accounts + "/{name}/settle", accounts + "/nobody/settle", "{\"total\":0}", 404);
        addCase("POST", accounts + "/resume", accounts + "/resume", "{\"dryRun\":true}", 200);
        get("/api/v1/watcher", "/api/v1/watcher", 403);
    }

    private static void checkAccountActions(Map<String, Set<String>> seen) {
        RigPool rigPool = RigPool.withWallet(builder -> builder);
        try (GatewayRig gatewayRig = GatewayRig.over(rigPool)) {
            String account = "/api/v1/admin/accounts/{name}";
            String payTo =
                    "\"payouts\":{\"BTC\":{\"payTo\":[{\"address\":\"" + RigPool.BOB + "\",\"basisPoints\":10000}]}}";
            List<Case> cases = List.of(
                    carols("PUT " + account, "{\"version\":0,\"feeBasisPoints\":350}", 200),
                    carols("POST " + account + "/settle", "{\"total\":0}", 200),
                    carols("PUT " + account, "{\"version\":1," + payTo + "}", 200),
                    carols("POST " + account + "/watcher", null, 201),
                    carols("DELETE " + account + "/watcher", null, 204),
                    carols("GET " + account, null, 200),
                    carols("GET /api/v1/admin/accounts", null, 200),
                    carols("GET /api/v1/miners/{account}", null, 200));
            for (Case c : cases) {
                check(gatewayRig, c.operation, c.path, c.body, c.status);
                seen.put(c.operation, Set.of(String.valueOf(c.status)));
            }
            String watcher =
                    "otw_" + rigPool.pool.accounts().newWatcherSecret("carol").join();
            HttpResponse<String> watched = gatewayRig.getAs(watcher, "/api/v1/watcher");
            assertThat(DOCUMENT.errors("GET /api/v1/watcher", watched)).isEmpty();
            seen.put("GET /api/v1/watcher", Set.of(String.valueOf(watched.statusCode())));
        } finally {
            rigPool.pool.close();
        }
    }

    private static void checkSelfService(Path data, Map<String, Set<String>> seen) throws IOException {
        try (AlertsRig customers = new AlertsRig(data)) {
            String owner = customers.newLink("alice");
            BiConsumer<String, String> check = (operation, body) -> {
                String id = GatewayRig.json(customers.http.getAs(owner, AlertsRig.CONTACTS))
                        .at("/items/0/id")
                        .asText();
                String[] request =
                        operation.replace("{name}", "alice").replace("{id}", id).split(" ", 2);
                String credential = isOwners(operation) ? owner : customers.http.adminKey;
                HttpResponse<String> response = customers.http.send(request[0], request[1], credential, body);
                assertThat(DOCUMENT.errors(operation, response)).isEmpty();
                seen.put(operation, Set.of(String.valueOf(response.statusCode())));
            };
            check.accept("GET /api/v1/owner", null);
            check.accept("PUT /api/v1/owner", "{\"version\":2,\"schedule\":\"DAILY\"}");
            check.accept("POST /api/v1/owner/contacts", "{\"address\":\"a@home.example\"}");
            check.accept(
                    "POST /api/v1/owner/contacts/confirm",
                    "{\"code\":\"" + customers.awaitCode("a@home.example") + "\"}");
            check.accept("GET /api/v1/owner/contacts", null);
            check.accept("POST /api/v1/owner/contacts/{id}/unsubscribe", null);
            check.accept("GET /api/v1/admin/accounts/{name}/contacts", null);
            check.accept("DELETE /api/v1/admin/accounts/{name}/contacts/{id}", null);
            check.accept("POST /api/v1/admin/accounts/links", "{\"kind\":\"WATCHER\"}");
            check.accept("POST /api/v1/admin/accounts/{name}/approve", "{\"address\":\"" + RigPool.ALICE + "\"}");
            check.accept("GET /api/v1/admin/accounts/{name}/history", null);
        }
    }

    private static boolean isOwners(String operation) {
        return operation.contains(" /api/v1/owner");
    }

    private static void checkRegions(Map<String, Set<String>> seen) {
        try (RegionsRig regions = new RegionsRig()) {
            for (String path : List.of("/api/v1/regions", "/api/v1/pool", "/api/v1/workers", "/api/v1/blocks")) {
                check(regions.main, "GET " + path, path, null, 200);
                check(regions.eu, "GET " + path, path, null, 200);
            }
            check(regions.main, ACCEPT_LOSS, "/api/v1/admin/regions/eu1/accept-loss", "{}", 200);
            seen.put(ACCEPT_LOSS, Set.of("200"));
        }
    }

    private static Case carols(String operation, @Nullable String body, int status) {
        return new Case(operation, operation.split(" ", 2)[1].replaceAll("\\{[a-z]+}", "carol"), body, status);
    }

    private static String correction(String from, long amount, boolean dryRun) {
        return "{\"from\":\"" + from + "\",\"to\":\"" + RigPool.BOB + "\",\"amount\":" + amount
                + ",\"reason\":\"a test\",\"dryRun\":" + dryRun + "}";
    }

    @Test
    @Tag(Tags.SLOW)
    void everyResponseMatchesTheOpenApiDocument(@TempDir Path data) throws IOException {
        Map<String, Set<String>> seen = new TreeMap<>();
        for (Case c : CASES) {
            check(c.operation, c.path, c.body, c.status);
            seen.computeIfAbsent(c.operation, o -> new TreeSet<>()).add(String.valueOf(c.status));
        }
        String keys = "/api/v1/admin/keys";
        String id = GatewayRig.json(rig.admin("POST", keys, "{\"name\":\"x\",\"scopes\":[\"read\"]}"))
                .get("id")
                .textValue();
        check("DELETE " + keys + "/{id}", keys + "/" + id, null, 204);
        seen.computeIfAbsent("DELETE " + keys + "/{id}", o -> new TreeSet<>()).add("204");
        checkPaymentActions(seen);
        checkBoundApproval(seen);
        checkLedgerActions(seen);
        checkRecoveredRewards(seen);
        checkAccountActions(seen);
        checkSelfService(data, seen);
        checkRegions(seen);
        Set<String> operations = DOCUMENT.operations();
        operations.remove(LIVE);
        assertThat(seen.keySet()).as("operations with a case").isEqualTo(operations);
        operations.forEach(operation -> assertThat(seen.get(operation))
                .as(operation)
                .containsAnyElementsOf(DOCUMENT.successStatuses(operation)));
    }

    private static void checkBoundApproval(Map<String, Set<String>> seen) {
        RigPool rigPool = RigPool.withWallet(builder -> builder);
        try (GatewayRig gatewayRig = GatewayRig.over(rigPool)) {
            rigPool.mineMature(RigPool.ALICE_RIG);
            String path = "/api/v1/admin/payout/preview";
            String id = GatewayRig.json(gatewayRig.admin("GET", path, null))
                    .at("/preview/id")
                    .asText();
            for (String operation : List.of(
                    "GET ", "GET /{id}/payees", "GET /{id}/transfers", "GET /{id}/skipped", "POST /{id}/approve")) {
                String template = operation.replace(" ", " " + path);
                check(gatewayRig, template, template.split(" ", 2)[1].replace("{id}", id), null, 200);
                seen.put(template, Set.of("200"));
            }
            check(gatewayRig, "POST " + path + "/{id}/approve", path + "/" + id + "/approve", null, 409);
            check(gatewayRig, "GET " + path + "/{id}/payees", path + "/" + id + "/payees", null, 404);
        } finally {
            rigPool.pool.close();
        }
    }

    /** Bumps the fee of a pending payment, then cancels it after its inputs have been spent elsewhere. */
    private static void checkPaymentActions(Map<String, Set<String>> seen) {
        RigPool rigPool = new RigPool(true);
        try (GatewayRig gatewayRig = GatewayRig.over(rigPool)) {
            String actionsPath = "/api/v1/admin/payout/";
            List<TxOutPoint> inputs = rigPool.wallet.transactions().get(0).inputs();
            check(gatewayRig, "POST " + actionsPath + "raise", actionsPath + "raise", "{\"payment\":1}", 200);
            rigPool.wallet.raiseMempoolMinFee(Long.MAX_VALUE);
            rigPool.wallet.spendElsewhere(inputs);
            rigPool.wallet.mine(PaymentPolicy.defaults().confirmations());
            check(gatewayRig, "POST " + actionsPath + "cancel", actionsPath + "cancel", "{\"payment\":1}", 200);
            List.of("raise", "cancel")
                    .forEach(action -> seen.computeIfAbsent("POST " + actionsPath + action, o -> new TreeSet<>())
                            .add("200"));
        } finally {
            rigPool.pool.close();
        }
    }

    /** These need a pool with fee income, a lost block and an unassigned upstream payment. */
    private static void checkLedgerActions(Map<String, Set<String>> seen) {
        RigPool rigPool = new RigPool(
                false,
                builder -> builder.payout(PayoutTerms.parse("prop:fee=100")).journal(EarningsJournal.create()));
        try (GatewayRig gatewayRig = GatewayRig.over(rigPool)) {
            rigPool.mineMature(RigPool.ALICE_RIG);
            String paid = "/api/v1/admin/payout/paid";
            String payment = "{\"txid\":\"" + "1f".repeat(32) + "\",\"amounts\":{\"" + RigPool.ALICE + "\":1}";
            check(gatewayRig, "POST " + paid, paid, payment + ",\"dryRun\":true}", 200);
            check(gatewayRig, "POST " + paid, paid, payment + "}", 200);
            check(gatewayRig, "POST " + paid, paid, payment + "}", 409);
            check(gatewayRig, "POST " + paid, paid, payment + ",\"dryRun\":true}", 409);
            check(gatewayRig, "POST " + paid, paid, payment.replace(":1}", ":0.5}") + "}", 400);
            seen.put("POST " + paid, Set.of("200"));
            rigPool.loseMature();
            Map<String, String> bodies = new LinkedHashMap<>();
            bodies.put("withdraw", "{\"amount\":1,\"reason\":\"rent\"}");
            bodies.put("reverse", "{\"block\":\"" + rigPool.mature + "\",\"reason\":\"reorg\"}");
            bodies.put("write-off", EarningsJournal.writeOff(EarningsJournal.DAY, false));
            bodies.put("assign", EarningsJournal.assignment(EarningsJournal.DAY, false));
            check(gatewayRig, "GET /api/v1/admin/earnings", "/api/v1/admin/earnings", null, 200);
            bodies.forEach((name, body) -> {
                String path = "/api/v1/admin/ledger/" + name;
                check(gatewayRig, "POST " + path, path, body, 200);
                check(gatewayRig, "POST " + path, path, "{}", 400);
                seen.put("POST " + path, Set.of("200"));
            });
        } finally {
            rigPool.pool.close();
        }
    }

    private static void checkRecoveredRewards(Map<String, Set<String>> seen) {
        InMemoryJournal journal = new InMemoryJournal();
        journal.retain(1);
        journal.append(FundsRecord.rewardRecovered(1, Hash256.ofDisplay("2e".repeat(32)), 7, 50));
        journal.append(FundsRecord.restoreOpened(2, 1));
        journal.flush();
        RigPool rigPool = new RigPool(false, builder -> builder.journal(journal));
        try (GatewayRig gatewayRig = GatewayRig.over(rigPool)) {
            String rewards = "/api/v1/admin/ledger/rewards";
            String share = "/api/v1/admin/ledger/share";
            String close = "/api/v1/admin/ledger/close-restore";
            check(gatewayRig, "GET " + rewards, rewards, null, 200);
            check(gatewayRig, "GET /api/v1/admin/balances", "/api/v1/admin/balances", null, 200);
            check(gatewayRig, "POST " + close, close, "{}", 200);
            check(gatewayRig, "POST " + share, share, "{\"method\":\"write-off\",\"reason\":\"no records\"}", 200);
            seen.put("POST " + share, Set.of("200"));
        } finally {
            rigPool.pool.close();
        }
    }

    private static void check(String operation, String path, @Nullable String body, int status) {
        check(rig, operation, path, body, status);
    }

    private static void check(GatewayRig gatewayRig, String operation, String path, @Nullable String body, int status) {
        String method = operation.substring(0, operation.indexOf(' '));
        HttpResponse<String> response = gatewayRig.admin(method, path, body);
        assertThat(response.statusCode())
                .as(operation + " " + path + ": " + response.body())
                .isEqualTo(status);
        assertThat(DOCUMENT.errors(operation, response))
                .as(operation + " " + response.body())
                .isEmpty();
    }

    /** A generated client takes them as positional arguments. */
    @ParameterizedTest
    @CsvSource({
        "blocks, limit cursor coin status",
        "miners/{account}/statement, coin from to format",
        "miners/{account}/hashrate, from to coin range",
        "admin/payout/preview/{id}/payees, coin limit cursor search",
        "admin/payout/preview/{id}/transfers, coin limit cursor search",
        "admin/activity, limit cursor search source outcome from to",
        "admin/accounts, limit cursor search filter sort order format coin"
    })
    void releasedParametersKeepTheirOrder(String path, String names) {
        assertThat(String.join(" ", DOCUMENT.queryKeys("GET /api/v1/" + path))).startsWith(names);
    }

    @Test
    void routesAndDocumentedOperationsMatch() {
        Set<String> routes = new TreeSet<>(Set.of(LIVE));
        for (ApiRoute route : rig.gateway.routes()) {
            assertThat(routes.add(route.method() + " " + route.path())).isTrue();
        }
        assertThat(DOCUMENT.operations()).isEqualTo(routes);
        for (ApiRoute route : rig.gateway.routes()) {
            assertThat(route.summary()).as(route.path()).isNotBlank();
            assertThat(DOCUMENT.successStatuses(route.method() + " " + route.path()))
                    .as(route.path())
                    .isNotEmpty();
            assertThat(DOCUMENT.queryKeys(route.method() + " " + route.path()))
                    .as(route.path())
                    .isEqualTo(route.query())
                    .doesNotHaveDuplicates();
        }
        assertThat(DOCUMENT.json().findValuesAsText("operationId")).doesNotHaveDuplicates();
    }

    /** Ignoring a misspelled key such as {@code --dry-run}, the command-line spelling, would really move the funds. */
    @Test
    void rejectsBodyWithUnknownKey(@TempDir Path data) throws IOException {
        try (AlertsRig customers = new AlertsRig(data)) {
            String owner = customers.newLink("alice");
            assertThat(DOCUMENT.operations())
                    .filteredOn(operation -> !DOCUMENT.bodyKeys(operation).isEmpty())
                    .isNotEmpty()
                    .allSatisfy(operation -> {
                        String[] request =
                                operation.replaceAll("\\{\\w+}", "alice").split(" ", 2);
                        String credential = isOwners(operation) ? owner : customers.http.adminKey;
                        HttpResponse<String> response =
                                customers.http.send(request[0], request[1], credential, "{\"dry-run\":true}");
                        assertThat(response.statusCode()).isEqualTo(400);
                        assertThat(GatewayRig.json(response).get("detail").textValue())
                                .startsWith("The body has 'dry-run', which this route does not know. It takes ")
                                .contains(DOCUMENT.bodyKeys(operation));
                    });
        }
    }

    @Test
    void unknownPathAndWrongMethodReturnDocumentedErrors() {
        HttpResponse<String> nothing = rig.get("/api/v1/nothing");
        assertThat(nothing.statusCode()).isEqualTo(404);
        assertThat(GatewayRig.json(nothing).get("type").textValue()).isEqualTo("urn:otedama:problem:not-found");
        assertThat(GatewayRig.json(nothing).get("instance").textValue()).isEqualTo("/api/v1/nothing");
        HttpResponse<String> method = rig.send("PUT", "/api/v1/pool", null, "{}");
        assertThat(method.statusCode()).isEqualTo(405);
        assertThat(method.headers().firstValue("Allow")).contains("GET, HEAD");
    }

    @Test
    void schemasForbidAdditionalProperties() {
        DOCUMENT.json()
                .at("/components/schemas")
                .properties()
                .forEach(schema -> assertThat(schema.getValue().get("additionalProperties"))
                        .as(schema.getKey())
                        .hasToString("false"));
    }

    @Test
    void validatorDetectsSchemaMismatch() {
        HttpResponse<String> pool = rig.get("/api/v1/pool");
        assertThat(DOCUMENT.errors("GET /api/v1/luck", pool)).isNotEmpty();
    }
}

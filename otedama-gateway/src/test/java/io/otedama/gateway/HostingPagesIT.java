package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.gateway.auth.Watchers;
import io.otedama.session.Worker;
import io.otedama.spi.PoolControl;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The customer's page and the console of a private hosting pool, on a desktop and on a phone. */
class HostingPagesIT extends BrowserSession {
    private HostingRig rig;

    @BeforeEach
    void start() {
        rig = new HostingRig();
    }

    @AfterEach
    void stop() {
        browser.get("about:blank");
        rig.close();
    }

    private void open(String route) {
        page.open(rig.http.uri("/#/" + route).toString());
    }

    private void assertOnTheFirstScreen(String... selectors) {
        page.assertVisibleWithoutScrolling(selectors);
        page.phone(false);
        page.assertFitsThePhone();
        page.assertVisibleWithoutScrolling(selectors);
        page.desktop(false);
    }

    /** Connects a worker that has been hashing for ten minutes. */
    private void hash(String name) {
        Worker worker = rig.pool.connect(name).worker;
        long now = System.currentTimeMillis();
        for (int second = 600; second >= 0; second--) {
            worker.statistics().accepted(now - second * 1_000L, 0, (long) 200e12);
        }
    }

    @Test
    void aCustomerSeesTheKeyFiguresFirstTheRestInTabsAndNothingAboutBlocks() {
        List.of("acme.s21-01", "acme.s21-02").forEach(this::hash);
        rig.pool.pool.payouts().orElseThrow().runNow().join();
        open("owner/" + rig.ownerSecret("acme"));

        page.awaitText("[data-tile=workers]", "2 of 3");
        page.awaitText(".days", "Today");
        assertThat(page.text("[data-note=uptime]")).containsPattern("yesterday.6\\d\\.\\d\\d%");
        assertThat(page.text(".days")).as("beside a day's hashrate").doesNotContain("BTC");
        assertOnTheFirstScreen(
                "[data-tile=miner-hashrate]",
                "[data-tile=workers]",
                "[data-note=payable]",
                "[data-note=payout]",
                "[role=tablist]");
        Map<String, String> tabs = new LinkedHashMap<>();
        tabs.put("Hashrate", "Hashrate of this account");
        tabs.put("Workers", "Hall-Å");
        tabs.put("Settings", "3.5%");
        tabs.put("Earnings", "Network fee");
        tabs.forEach((tab, content) -> {
            page.chooseTab(tab);
            page.awaitText("[role=tabpanel]:not([hidden])", content);
            assertThat(page.text("body"))
                    .containsOnlyOnce("nsettled")
                    .contains("Nordic Hosting", "noc@example.org")
                    .doesNotContainIgnoringCase(
                            "block", "luck", "best share", "PROP", "No earnings", "%C3", "Overview", "your fee");
            page.checkBothWidths("hosting-customer-" + tab);
        });
        assertThat(page.column("Hashrate")).as("of the dead worker").contains("0\u202fH/s");
        assertThat(page.text("[data-tile=per-day]")).contains("0.00034");
        assertThat(page.column("For work on")).hasSize(2);

        String earned = page.text("[data-tile=period-net]");
        page.find("[aria-label=Earnings] [aria-label=Period] button:last-child").sendKeys(Keys.ENTER);
        page.awaitText("[aria-label=Earnings] .days", "No earnings in this period");
        page.find("[role=tab][aria-selected=true]").sendKeys(Keys.ARROW_RIGHT);
        page.awaitText("main", "Request a new");
        open("statement/BTC/acme");
        page.awaitText("[data-tile=credits]", earned);
        open("worker/" + GatewayRig.encode("acme.Hall-%C3%85"));
        page.awaitText("main", "acme.Hall-Å");
        assertThat(page.formatted("f.asTyped('%E7%9F%BF %3C %E2%80%AE %C3%85%85 %EF%BB%BF')"))
                .isEqualTo("矿 %3C %E2%80%AE %C3%85%85 %EF%BB%BF");
        open("payments");
        page.awaitText("main", "Daily hashrate");
        assertThat(page.count(".notice")).isZero();
        assertThat(page.consoleErrors()).isEmpty();
    }

    @Test
    void aVisitorNeedsALinkWhichThenShowsThePoolsFeeAndItsOutage() {
        open("");
        page.awaitText("h1", "This pool is private");
        assertThat(page.count(".notice, #nav a:not([hidden])")).isZero();
        page.checkBothWidths("hosting-visitor");

        page.script(
                "location.hash = '#/watch/' + arguments[0]",
                rig.accounts.newWatcherSecret("berg").join());
        page.chooseTab("Settings");
        page.awaitText("main", text -> text.matches("(?s).*Pool fee\\s+2%.*"));
        rig.loseUpstream();
        page.awaitText("#troubles", "pool");
        assertThat(page.text("body")).doesNotContain(HostingRig.UPSTREAM);
        page.screenshots("hosting-outage");

        rig.accounts.revokeWatcher("berg").join();
        page.awaitText("main", "has been revoked");
    }

    @Test
    void theOperatorSignsInAfterTryingACustomersLink() {
        open("owner/" + rig.ownerSecret("berg"));
        page.awaitText("main", "Daily hashrate");

        page.find("#token-open").click();
        page.find("#token-input").sendKeys(rig.http.adminKey, Keys.ENTER);

        open("operator");
        page.awaitText(".fleet", "1 offline");
    }

    @Test
    void theConsoleHasOneMenuWhichListsTheWorkersAndStaysOnTheirPages() {
        String menus =
                "return [...document.querySelectorAll('nav')].filter((menu) => menu.offsetHeight).map((menu) => menu.id)";
        hash("acme.s21-01");
        page.phone(false);
        page.signIn(rig.http.uri("/").toString(), rig.http.adminKey, "workers");
        page.awaitText("main tbody", "acme.s21-01");
        assertThat(page.script(menus)).isEqualTo(List.of("console-nav"));
        assertThat((Long) page.script("return document.querySelector('.top').offsetHeight"))
                .isLessThan(110);
        page.assertFitsThePhone();

        page.script("document.querySelector('td[data-label=Worker] a').click()");
        page.awaitText("main", "Why this difficulty?");
        assertThat(page.script(menus)).isEqualTo(List.of("console-nav"));
        page.reload();
        page.awaitText("main", "Why this difficulty?");
        page.awaitText("#console-nav", "Workers");
        assertThat(page.script(menus)).isEqualTo(List.of("console-nav"));
        page.find("#public-pages").click();
        page.awaitText("h1", "Overview");
        assertThat(page.script(menus)).isEqualTo(List.of("nav"));
    }

    @Test
    void theConsoleBeginsWithItsFiguresAddressRequestsAndTheFleetHoweverManyAlarmsThereAre() {
        List.of("acme.s21-01", "acme.s21-02", "berg.s19").forEach(this::hash);
        CustomersRig.ok(rig.http.send(
                "PUT",
                "/api/v1/owner",
                Watchers.OWNER_PREFIX + rig.ownerSecret("acme"),
                "{\"version\":2,\"payouts\":{\"BTC\":{\"payTo\":[{\"address\":\"" + RigPool.BOB
                        + "\",\"basisPoints\":10000}]}}}"));
        for (String kind : List.of("STALE_STORM", "SHARE_FLOOD", "HASHRATE_JUMP", "DUPLICATE_STORM")) {
            rig.http.source.control.alarms.add(
                    new PoolControl.Alarm(System.currentTimeMillis(), kind, "acme.Hall-%C3%85", "in the last minute"));
        }
        page.signIn(rig.http.uri("/").toString(), rig.http.adminKey);

        page.awaitText(".address-changes", "acme has requested a new BTC address");
        page.awaitText(".fleet", "1 offline");
        page.awaitText(".problems:has(.alarm)", "Hall-Å");
        assertThat(page.text("body")).doesNotContain("Blocks", "%C3");
        page.awaitText("[data-tile=owed]", "BTC");
        assertOnTheFirstScreen("[data-tile=hashrate]", "[data-tile=workers]", "[data-tile=fees]", ".address-changes");
        page.assertVisibleWithoutScrolling(".fleet summary");
        page.checkBothWidths("hosting-console");

        page.find(".address-changes a").click();
        DashboardDialog.open(page, "approve-address").finish();
        assertThat(rig.read("admin/address-changes").get("total").asInt()).isZero();
    }
}

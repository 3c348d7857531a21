package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.list;

import io.otedama.chain.SeededRandom;
import io.otedama.testkit.Tags;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the dashboard's layout and accessibility in a real browser, at desktop and phone sizes. Screenshots are saved
 * as build output.
 */
@Tag(Tags.LONG)
class DashboardAppearanceIT extends BrowserSession {
    private static final String LTC = "{ticker: 'LTC', decimals: 8}";

    /** The pages to check in the dark theme. Together they use every colour. */
    private static final List<String> DARK_THEME_PAGES = List.of("overview", "blocks", "miner");

    @Test
    void newPoolShowsEmptyStates() {
        try (ScriptedGateway gateway = new ScriptedGateway(ScriptedPool.empty())) {
            page.open(gateway.url());
            page.awaitText(LIVE, "Live");
            page.awaitText("[data-tile=hashrate]", text -> text.matches("0[ \u202f]H/s"));
            page.awaitText(
                    "main",
                    text -> text.contains("No blocks found yet.")
                            && text.contains("No hashrate in this period.")
                            && text.contains("no work yet"));
            assertThat(page.accessibilityViolations()).isEmpty();
            page.screenshot("empty-light");
            gateway.pool.hashrate(3e12);
            gateway.push("pool", "pool", gateway.pool.pool());
            page.awaitText("[data-tile=hashrate]", "3.00");
            page.find(".chart canvas");
            page.screenshot("first-share-light");
            for (String[] emptyState : new String[][] {
                {"workers", "No workers yet."},
                {"blocks", "No blocks found yet."},
                {"payments", "No payments yet."},
                {"events", "No events yet."}
            }) {
                page.open(gateway.url() + "#/" + emptyState[0]);
                page.awaitText("main", emptyState[1]);
            }
            assertThat(page.consoleErrors()).isEmpty();
        }
    }

    @Test
    void numbersAreExactAndShort() {
        try (ScriptedGateway gateway = new ScriptedGateway(ScriptedPool.empty())) {
            page.open(gateway.url());
            assertThat(page.formatted(
                            "[8400000000000001, 1, 0, -250000000, 1e300, null].map(v => a.coins(v, " + LTC + "))"))
                    .isEqualTo(List.of(
                            "84,000,000.00000001 LTC",
                            "0.00000001 LTC",
                            "0.00000000 LTC",
                            "−2.50000000 LTC",
                            "–",
                            "–"));
            assertThat(
                            page.formatted(
                                    "a.parseJson('[9223372036854775807, -9007199254740993, 5]').map(v => a.amount(v, {ticker: 'X', decimals: 12}))"))
                    .isEqualTo(List.of("9,223,372.036854775807 X", "−9,007.199254740993 X", "0.000000000005 X"));
            assertThat(page.formatted("JSON.stringify(a.parseJson('{\"a:9223372036854775807\":12345678901234567.5}'))"))
                    .isEqualTo("{\"a:9223372036854775807\":12345678901234568}");
            assertThat(page.formatted(
                            "['90071992.54740993', '.5', '1,5', '2 ltc', '2 BTC', '2 mLTC', '1,500', '0', '0.000000001'].map(v => a.toJson({v: a.parseCoins(v, "
                                    + LTC + ")})).join('')"))
                    .isEqualTo("{\"v\":9007199254740993}{\"v\":50000000}{\"v\":150000000}{\"v\":200000000}"
                            + "{\"v\":null}".repeat(5));
            String xec = "{ticker: 'XEC', decimals: 8, symbol: 'MXEC'}";
            assertThat(page.formatted("['0.5', '0.5 MXEC', '5000 XEC'].map(v => a.amount(a.parseCoins(v, " + xec + "), "
                            + xec + "))"))
                    .isEqualTo(List.of("0.5 MXEC", "0.5 MXEC", "–"));
            assertThat(page.formatted("[1, 86400, 86400e4, 86400e9].map(seconds => f.odds(86400, seconds))"))
                    .isEqualTo(List.of("> 99.9%", "63.2%", "1 in 10,000", "1 in 1 billion"));
            assertThat(page.formatted(
                            "[0, 7, 999, 999.6, 1234, 12345, 99.96e12, 1e15, 3.2e24, null, 'x'].map(f.hashrate)"))
                    .asInstanceOf(list(String.class))
                    .extracting(text -> text.replace('\u202f', ' '))
                    .containsExactly(
                            "0 H/s",
                            "7 H/s",
                            "999 H/s",
                            "1.00 kH/s",
                            "1.23 kH/s",
                            "12.3 kH/s",
                            "100 TH/s",
                            "1.00 PH/s",
                            "3.20 YH/s",
                            "–",
                            "–");
            assertThat(page.formatted("f.si('340282366920938463463374607431768211455').replace(/\\s/, ' ')"))
                    .isEqualTo("3.40e+14 Y");
            assertThat(page.formatted("[-1e3, -59e3, -61e3, -7300e3, -90000e3].map(ago => f.relative(1e9 + ago, 1e9))"))
                    .isEqualTo(List.of("just now", "59 sec. ago", "1 min. ago", "2 hr. ago", "1 day ago"));
            assertThat(page.formatted(
                            "[a.amount(1e9, " + LTC + "), a.about(123456, " + LTC + "), f.wait(3e11), f.wait(null)]"))
                    .isEqualTo(List.of("10 LTC", "≈\u00a00.00123 LTC", "9,500 years", "–"));
            assertThat(page.formatted("f.encode('a/b?c#\\ud800')")).isEqualTo("a%2Fb%3Fc%23%EF%BF%BD");
        }
    }

    @Test
    void poolWithoutAStoreShowsAnExplanationInsteadOfAnError() {
        try (ScriptedGateway gateway = new ScriptedGateway(ScriptedPool.of(20))) {
            gateway.disableStore();
            for (String one : List.of("blocks", "payments", "miner/" + ScriptedPool.address(1))) {
                page.open(gateway.url() + "#/" + one);
                page.awaitText("main", "without a data directory");
                assertThat(page.count(".notice")).as(one).isZero();
            }
            page.awaitText("[data-tile=payable]", "–");
            page.awaitRows(10);
        }
    }

    @Test
    void mergedCoinWithUnreachableDaemonIsShownAsDown() {
        try (ScriptedGateway gateway = new ScriptedGateway(ScriptedPool.of(1))) {
            JsonObject coin = new JsonObject()
                    .put("chain", "dogecoin")
                    .put("ticker", "DOGE")
                    .put("orphaned", 0)
                    .put("height", 0)
                    .put("workAt", System.currentTimeMillis() - 2 * ScriptedPool.DAY)
                    .put("blocks", 1)
                    .put("lastBlock", new JsonObject().put("height", 5_000_000).put("status", "MATURE"))
                    .put("lastError", "127.0.0.1:22555 does not answer");
            gateway.pool.addMergedCoins();
            gateway.pool.merged.add(coin);
            page.open(gateway.url());
            page.awaitText("main", text -> text.matches("(?s).*dogecoin\\s+Down\\s.*"));
            coin.put("height", 5_000_001);
            page.open(gateway.url());
            page.awaitText("main", text -> text.matches("(?s).*dogecoin\\s+Mining\\s.*"));
        }
    }

    @Test
    void themeIsChosenAndRemembered() {
        try (ScriptedGateway gateway = new ScriptedGateway(ScriptedPool.of(20))) {
            page.open(gateway.url());
            page.awaitText(LIVE, "Live");
            page.find("#theme").click();
            page.awaitText("#theme", "dark");
            String dark = backgroundColour();
            page.open(gateway.url());
            page.awaitText("#theme", "dark");
            assertThat(backgroundColour()).isEqualTo(dark);
            page.find("#theme").click();
            page.awaitText("#theme", "light");
            assertThat(backgroundColour()).isNotEqualTo(dark);
            page.find("#theme").click();
            page.desktop(true);
            page.awaitText("#theme", "auto");
            assertThat(backgroundColour()).isEqualTo(dark);
        }
    }

    private String backgroundColour() {
        return page.script("return getComputedStyle(document.body).backgroundColor")
                .toString();
    }

    @Test
    void everyPageIsAccessibleOnDesktopAndPhone() {
        try (ScriptedGateway gateway = new ScriptedGateway(ScriptedPool.of(5_000))) {
            gateway.pool.addMergedCoins();
            Set<String> dark = darkThemePages();
            String miner = "miner/" + ScriptedPool.address(7);
            for (String[] one : new String[][] {
                {"", "overview"},
                {"blocks", "blocks"},
                {"workers", "workers"},
                {"payments", "payments"},
                {"events", "events"},
                {miner, "miner"},
                {"worker/" + ScriptedPool.address(7) + ".rig01", "worker"}
            }) {
                page.desktop(false);
                page.open(gateway.url() + "#/" + one[0]);
                page.awaitText(LIVE, "Live");
                page.find("main h1");
                Awaitility.await(one[1]).until(() -> !page.text("main").contains("Loading"));
                assertAccessible(one[1] + "-light");
                if (dark.contains(one[1])) {
                    page.desktop(true);
                    assertAccessible(one[1] + "-dark");
                }
                page.phone(false);
                page.assertFitsThePhone();
                if (dark.contains(one[1])) {
                    page.screenshot(one[1] + "-phone");
                }
            }
            assertThat(page.consoleErrors()).isEmpty();
        }
    }

    /** Returns one random page in a normal build, and all of them with the {@code long-runs} profile. */
    private static Set<String> darkThemePages() {
        List<String> pages = new ArrayList<>(DARK_THEME_PAGES);
        Collections.shuffle(pages, SeededRandom.forTest(DashboardAppearanceIT.class));
        return Set.copyOf(pages.subList(0, SeededRandom.rounds(1, pages.size())));
    }

    private void assertAccessible(String screenshotName) {
        page.screenshot(screenshotName);
        assertThat(screenshotName.endsWith("-dark") ? page.colourViolations() : page.accessibilityViolations())
                .as(screenshotName)
                .isEmpty();
        // A notice about a slow response disappears with the next response.
        Awaitility.await(screenshotName).until(() -> page.count(".notice") == 0);
        assertThat(page.count("h1")).isEqualTo(1);
        assertThat(page.count("main")).isEqualTo(1);
        assertThat(page.count("table:not(:has(caption))")).isZero();
    }
}

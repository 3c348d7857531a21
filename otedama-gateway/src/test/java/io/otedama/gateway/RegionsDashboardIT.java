package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.RegionStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The dashboards of a main pool and of a regional server, in a real browser. */
class RegionsDashboardIT extends BrowserSession {
    @Test
    void theMainPoolShowsItsRegions() {
        try (RegionsRig rig = new RegionsRig()) {
            String direct = "127.0.0.1:" + rig.eu.port();
            String balancer = "127.0.0.1:" + rig.main.port();
            rig.main.source.extraRegions = List.of(
                    new RegionStatus("eu2", direct, true, 40, 1e14, 7, true, 500, 9),
                    new RegionStatus("asia-0", balancer, true, 1_200, 4e15, 7, true, 95_000, 9),
                    new RegionStatus("asia-1", balancer, true, 900, 3e15, 6, false, 800, 9));
            page.open(rig.main.uri("/").toString());
            page.awaitText("main", text -> text.contains("No contact"));
            assertThat(page.text("main")).contains("Online", "Lagging", "On another tip", "1,200");
            String choices = "[aria-label='Port or region'] button";
            assertThat(page.count(choices))
                    .as("the main pool, eu2 and one load balancer")
                    .isEqualTo(3);
            page.script("document.querySelectorAll(\"" + choices + "\")[1].click()");
            page.awaitText(".connect", text -> text.contains("stratum+tcp://" + direct));
            assertThat(page.accessibilityViolations()).isEmpty();
            page.screenshot("regions-light");
            page.phone(false);
            page.assertFitsThePhone();

            page.desktop(false);
            page.open(rig.main.uri("/#/workers").toString());
            page.awaitText("main", text -> text.contains("All workers") && text.contains("eu1"));
            page.open(rig.main.uri("/#/blocks").toString());
            page.awaitText("td[data-label=Region]", "eu1");
            page.screenshot("blocks-region-desktop");
            page.phone(false);
            page.assertFitsThePhone();
            page.screenshot("blocks-region-phone");

            page.signIn(rig.main.uri("/").toString(), rig.main.adminKey);
            page.open(rig.main.uri("/#/worker/" + RigPool.ALICE_RIG).toString());
            page.awaitText(".worker-admin", "mines through the regional server eu1");
            assertThat(page.count("[data-order]"))
                    .as("a pin or a ban would not reach it")
                    .isZero();
            assertThat(page.consoleErrors()).isEmpty();
        }
    }

    @Test
    void aRegionalServerPointsToTheMainPool() {
        try (RegionsRig rig = new RegionsRig()) {
            for (String path : List.of("/#/miner/" + RigPool.ALICE, "/#/")) {
                page.open(rig.eu.uri(path).toString());
                page.awaitText("main", text -> text.contains("Regional server eu1"));
                assertThat(page.text("main")).doesNotContain("Rewards go to", "Unpaid balance");
            }
            page.awaitText(".connect", text -> text.contains("By the main pool"));
            page.screenshot("regional-server-light");
        }
    }
}

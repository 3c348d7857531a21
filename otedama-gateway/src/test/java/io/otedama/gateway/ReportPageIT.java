package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.account.Account;
import io.otedama.account.Payout;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator reads and saves the report, and follows it to a customer's statement. */
class ReportPageIT extends BrowserSession {
    @Test
    void reportShowsTheCommissionAtBothWidths(@TempDir Path downloads) {
        try (CustomersRig rig = ReportRouteTest.poolWithACommission()) {
            browser.executeCdpCommand(
                    "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", downloads.toString()));
            page.signIn(rig.http.uri("/").toString(), rig.http.adminKey, "report");
            page.awaitText(".report", "=1+1<img src=x>");
            showPeriod("2020-01-01", "2020-01-31");
            page.awaitText("[data-tile=commission]", "0 BTC");
            showPeriod("2020-01-01", "2099-12-31");
            page.awaitText("[data-tile=commission]", "1.75");
            assertThat(page.text(".report .paged")).contains("50.00000000", "1.75000000", "48.25000000");
            page.checkBothWidths("report");

            page.find("#report-csv").click();
            await().atMost(DashboardPage.TIMEOUT)
                    .untilAsserted(() -> assertThat(downloads.resolve("report-BTC-2020-01-01-2099-12-31.csv"))
                            .content()
                            .contains("CUSTOMER,acme"));
            page.type("#report-search", "acme");
            page.awaitText(".report .paged", text -> !text.contains("berg"));
            page.find(".report .paged a").click();
            page.awaitText("main", "earned 50 BTC gross, less a pool fee of 1.75 BTC");
            page.checkBothWidths("statement-fee");
        }
    }

    @Test
    void anUnconfirmedPaymentIsStillOwed() {
        try (CustomersRig rig = new CustomersRig(
                accounts -> accounts.put(Account.named("acme").withPayout("BTC", Payout.to(RigPool.BOB)))
                        .join(),
                Map.of("acme", 25_000_000L),
                gateway -> gateway)) {
            var unused = rig.pool.pool.payouts().orElseThrow().runNow().join();
            await().until(() -> rig.pool.store.account(RigPool.BOB).isPresent());
            page.signIn(rig.http.uri("/").toString(), rig.http.adminKey, "report");

            page.awaitText("[data-note=closing]", "plus 0.25 BTC");
        }
    }

    private void showPeriod(String from, String to) {
        page.script(
                "const { from, to } = document.querySelector('[aria-label=Period]').elements; [from.value, to.value] = arguments",
                from,
                to);
        page.find("[aria-label=Period] [type=submit]").click();
    }
}

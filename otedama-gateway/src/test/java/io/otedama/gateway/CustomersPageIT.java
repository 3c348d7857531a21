package io.otedama.gateway;

import static io.otedama.gateway.CustomersRig.workers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.chain.Target;
import io.otedama.testkit.FakeMiner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** An operator finds out how the customers are doing, and exports and imports their accounts. */
class CustomersPageIT extends BrowserSession {
    private CustomersRig rig;

    @BeforeEach
    void start() {
        rig = new CustomersRig(
                accounts -> accounts.putAll(List.of(
                                Account.named("00123"),
                                Account.named("acme").withFee(350).withPayout("BTC", Payout.to(RigPool.ALICE)),
                                Account.named("nordic-hydro").withPayout("BTC", Payout.to(RigPool.ALICE)),
                                Account.named("sunfarm").withHeld(true)))
                        .join(),
                Map.of("acme", 1_250_000L, "nordic-hydro", 48_300_000L, "sunfarm", 215_000_000L),
                UnaryOperator.identity());
        rig.http.source.extraWorkers = Stream.of(
                        workers("acme", 12, 3), workers("nordic-hydro", 240, 0), workers("sunfarm", 35, 1))
                .flatMap(List::stream)
                .toList();
    }

    @AfterEach
    void stop() {
        rig.close();
    }

    private void signIn(String key) {
        page.signIn(rig.http.uri("/").toString(), key, "customers");
        awaitAccounts("00123", "acme", "nordic-hydro", "sunfarm");
    }

    private void awaitAccounts(String... names) {
        await().atMost(DashboardPage.TIMEOUT)
                .untilAsserted(() -> assertThat(page.column("Account")).containsExactly(names));
    }

    private void checkBothWidths(String name) {
        assertThat(page.accessibilityViolations()).isEmpty();
        page.screenshot(name + "-desktop");
        page.phone(false);
        page.assertFitsThePhone();
        assertThat(page.accessibilityViolations()).isEmpty();
        page.screenshot(name + "-phone");
    }

    @Test
    void theListShowsWhoIsOwedMostAndWhoseWorkersAreOffline() {
        signIn(rig.http.adminKey);
        page.find("th[data-spot=c] .sort").click();
        awaitAccounts("sunfarm", "nordic-hydro", "acme", "00123");
        assertThat(page.column("Unpaid")).startsWith("2.15000000 BTC");
        assertThat(page.column("Hashrate").get(1)).matches("48(\\.0+)?\\hPH/s");
        checkBothWidths("customers-list");

        page.find("#account-filter [value=offline]").click();
        page.find("th[data-spot=d] .sort").click();
        awaitAccounts("acme", "sunfarm");
        assertThat(page.column("Offline")).containsExactly("3", "1");
        assertThat(page.text("#account-total")).isEqualTo("2 of 4 accounts");

        page.desktop(false);
        page.find("td[data-label=Account] a").sendKeys(Keys.ENTER);
        page.awaitText("[data-tile=payable-0]", "0.0125 BTC");
        assertThat(page.text("[data-tile=offline]")).isEqualTo("3");
        checkBothWidths("customers-account");
    }

    @Test
    void aNewFeeIsPreviewedWithTheWorkThatItAppliesTo() throws InterruptedException {
        FakeMiner miner = rig.pool.connect("00123.rig");
        var job = rig.pool.frontEnd.ingress().currentJob();
        miner.submit(miner.solve(job, 1, Target.MAX, job.networkTarget()));
        signIn(rig.http.adminKey);
        page.find("td[data-label=Account] a").sendKeys(Keys.ENTER);
        DashboardDialog dialog = DashboardDialog.open(page, "edit-account");
        page.find(".ask [name=feeBasisPoints]").sendKeys("5");
        dialog.submit();

        page.awaitText(".ask .summary", "unsettled work of 00123");
        assertThat(rig.accounts.find("00123").orElseThrow().feeBasisPoints()).isNull();
        checkBothWidths("customers-fee-preview");
    }

    @Test
    void openingBalancesArePreviewedWithTheirTotal(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("moving.csv"),
                "Our customers\n\nname,<i>Company</i>,opening balance\nBERG,Berg AG,0.25\nacme,Acme,0.04\nTotal,,0.29\n");
        signIn(rig.http.adminKey);
        DashboardDialog dialog = DashboardDialog.open(page, "import-accounts");
        page.find(".ask [name=file]").sendKeys(file.toString());
        dialog.submit();

        page.awaitText(".ask .summary", "Opening balances of 0.29 BTC for 2 accounts");
        assertThat(dialog.summary()).contains("0.25000000 BTC", "ignored: <i>Company</i>", "line 6 'Total 0.29'");
        checkBothWidths("customers-import-balances");
        dialog.finish();

        awaitAccounts("00123", "acme", "berg", "nordic-hydro", "sunfarm");
    }

    @Test
    void anEditedExportIsPreviewedAndImported(@TempDir Path directory) throws IOException {
        browser.executeCdpCommand(
                "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", directory.toString()));
        signIn(rig.key("accounts:write"));
        assertThat(page.text("main")).doesNotContain("Unpaid", "Hashrate", "offline");
        page.find("#account-export").click();
        Path file = directory.resolve("accounts.csv");
        await().atMost(DashboardPage.TIMEOUT)
                .untilAsserted(() -> assertThat(file).content().isEqualTo(rig.export()));
        String edited = "\ufeff"
                + Files.readString(file)
                        .replace("3.5%,every-run,no,no," + RigPool.ALICE, "2%,every-run,no,no," + RigPool.BOB);

        Files.writeString(file, edited + "newco,,<img src=x>,hourly\r\n", StandardCharsets.UTF_16LE);
        DashboardDialog dialog = DashboardDialog.open(page, "import-accounts");
        page.find(".ask [name=file]").sendKeys(file.toString());
        assertThat(dialog.submitForError()).contains("Nothing was changed");
        assertThat(page.text(".import-problems"))
                .contains("Line 6, column fee: '<img src=x>'", "Line 6, column schedule");
        checkBothWidths("customers-import-errors");

        page.desktop(false);
        Files.writeString(file, edited + "newco,,1.5%,weekly\r\n", StandardCharsets.UTF_16LE);
        page.find(".ask [name=file]").sendKeys(file.toString());
        dialog.submit();
        page.awaitText(".ask .summary", "newco");
        assertThat(dialog.summary()).contains("fee: 3.5% → 2%", RigPool.BOB, "No BTC payouts until");
        assertThat(rig.accounts.count()).as("accounts after a preview").isEqualTo(4);
        checkBothWidths("customers-import-preview");
        dialog.finish();

        awaitAccounts("00123", "acme", "newco", "nordic-hydro", "sunfarm");
        assertThat(rig.accounts.addressChanges("acme")).containsKey("BTC");
    }
}

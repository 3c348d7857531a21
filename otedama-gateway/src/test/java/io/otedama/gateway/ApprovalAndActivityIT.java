package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Correction;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.gateway.view.PoolSource;
import io.otedama.payout.PayoutTerms;
import io.otedama.testkit.FakeAddresses;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The console answers "What exactly am I approving?" and "Who did that?". */
class ApprovalAndActivityIT extends BrowserSession {
    private static final String PAYEES = ".approval .payees";

    private RigPool pool;
    private GatewayRig rig;

    @AfterEach
    void stop() {
        rig.close();
        pool.pool.close();
    }

    private void start(String scheme) {
        pool = RigPool.withWallet(builder -> builder.payout(PayoutTerms.parse(scheme)));
        pool.wallet.now = System::currentTimeMillis;
        pool.mineMature(RigPool.ALICE_RIG);
        rig = new GatewayRig(pool, builder -> builder.pool(PoolSource.of(pool.pool)));
    }

    private void credit(String account, long amount) {
        pool.pool.coins().get(0).corrections().write(new Correction("pool:fee", account, amount, "rebate"));
    }

    private long received(String address) {
        return pool.wallet.received(
                Address.parse(address, Network.BITCOIN_REGTEST).script());
    }

    private void checkAtBothWidths(String screenshot) {
        assertThat(page.accessibilityViolations()).isEmpty();
        page.screenshot(screenshot + "-desktop");
        page.phone(true);
        page.assertFitsThePhone();
        assertThat(page.accessibilityViolations()).isEmpty();
        page.screenshot(screenshot + "-phone");
    }

    @Test
    void operatorFindsEveryPayeeAndAnOutdatedApprovalSendsNothing() {
        start("prop:fee=100");
        for (int miner = 2; miner <= 25; miner++) {
            credit(FakeAddresses.of(miner), 100_000L * miner);
        }
        pool.pool
                .accounts()
                .put(Account.named("bob").withPayout("BTC", Payout.to(RigPool.BOB)))
                .join();
        credit("bob", 10_000_000);
        pool.pool.accounts().put(Account.named("carol")).join();
        credit("carol", 2_000_000);
        page.signIn(rig.uri("/").toString(), rig.adminKey, "payouts");

        DashboardDialog dialog = DashboardDialog.open(page, "approve");
        page.awaitText(".approval", text -> text.contains(RigPool.ALICE) && text.contains("bob"));
        assertThat(dialog.summary())
                .contains(
                        "49.924 BTC to 26 payees in 1 transaction",
                        "(estimate)",
                        "would cost more than",
                        "0.1 BTC for 1 named account");
        page.awaitText(".approval", text -> text.contains("carol") && text.contains("No payout address"));
        assertThat(page.text(".approval .paged")).as("the first table").contains("bob");
        checkAtBothWidths("payout-preview");

        dialog.click(".payees .pager button:last-child");
        page.awaitText(PAYEES, FakeAddresses.of(17));
        page.type("[name=payee]", FakeAddresses.of(2) + Keys.ENTER);
        page.awaitText(PAYEES, text -> text.contains("0.00200000") && !text.contains(FakeAddresses.of(17)));
        assertThat(pool.wallet.transactions())
                .as("after Enter in the search field")
                .isEmpty();

        credit(FakeAddresses.of(99), 500_000);
        assertThat(dialog.submitForError()).contains("Nothing was sent", FakeAddresses.of(99), "0.00500000 BTC");
        page.screenshot("payout-rejected-phone");
        assertThat(pool.wallet.transactions()).isEmpty();

        dialog.click("[name=deferExcess]").submit();
        assertThat(dialog.summary()).contains("Approved");
        pool.wallet.mine(1);
        assertThat(received(RigPool.BOB)).isEqualTo(10_000_000);
        assertThat(received(FakeAddresses.of(99))).isZero();
    }

    @Test
    void perShareSchemeDefersGrowthByDefault() {
        start("pps:reserve=1000000000000");
        page.signIn(rig.uri("/").toString(), rig.adminKey, "payouts");

        DashboardDialog.open(page, "approve");

        assertThat(page.find("[name=deferExcess]").isSelected()).isTrue();
    }

    @Test
    void operatorSeesWhoMadeEachChange() {
        start("prop:fee=100");
        String name = "<img src=x onerror=alert(1)>";
        String key = GatewayRig.json(rig.admin(
                        "POST", "/api/v1/admin/keys", "{\"name\":\"" + name + "\",\"scopes\":[\"admin:write\"]}"))
                .get("key")
                .asText();
        credit(RigPool.BOB, 100_000);
        rig.send("POST", "/api/v1/admin/bans", key, "{\"network\":\"203.0.113.0/24\",\"seconds\":600}");
        rig.send("POST", "/api/v1/admin/payout/cancel", key, "{\"payment\":7}");
        page.signIn(rig.uri("/").toString(), rig.adminKey, "payouts");
        DashboardDialog.open(page, "approve").finish();
        DashboardDialog.open(page, "hold").type(Map.of("reason", "audit")).finish();

        page.openTab("activity");
        page.awaitText("main", "Pause payouts");
        assertThat(page.column("Change"))
                .hasSize(6)
                .element(1)
                .asString()
                .contains("Approve a previewed payout", "49.50100000 BTC to 2 payees");
        checkAtBothWidths("activity");

        page.type("main [name=search]", "203.0.113");
        await().until(() -> page.column("Who").size() == 1);
        assertThat(page.column("Who").get(0)).startsWith(name + "API key");
        assertThat(page.count("main img")).isZero();
    }
}

package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Accounts;
import io.otedama.account.Account;
import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.account.Payout;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.testkit.FaultyJournal;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** An operator manages the customer accounts of a real pool in the dashboard, and a customer watches one of them. */
class CustomerAccountsIT extends BrowserSession {
    private static final String CUSTOMER = "acme";

    private RigPool pool;
    private GatewayRig rig;
    private Accounts accounts;

    private void start(FaultyJournal journal, PublicAccess access) {
        pool = RigPool.withWallet(builder ->
                builder.journal(journal).accounts(AccountPolicy.defaults().withLogins(Logins.BOTH)));
        rig = new GatewayRig(pool, builder -> builder.access(access));
        accounts = pool.pool.accounts();
    }

    @AfterEach
    void stop() {
        rig.close();
        pool.pool.close();
    }

    private String url() {
        return rig.uri("/").toString();
    }

    private Account customer() {
        return accounts.find(CUSTOMER).orElseThrow();
    }

    @Test
    void operatorCreatesASplitAndUndoesAnAddressChangeWithoutOverwritingOthers() {
        start(new FaultyJournal(), PublicAccess.MINERS);
        page.phone(false);
        page.signIn(url(), rig.adminKey, "customers");
        DashboardDialog creation = DashboardDialog.open(page, "create-account")
                .type(Map.of("name", CUSTOMER, "feeBasisPoints", "1,15 %", "threshold", "0.005"))
                .click(".add")
                .type(Map.of("address", RigPool.ALICE, "basisPoints", "90"));
        assertThat(creation.submitForError()).contains("add up to 90%");
        creation.click(".add");
        page.press(RigPool.BOB + "x", Keys.TAB, "10");
        assertThat(creation.submitForError()).startsWith("Address: ").doesNotContain("payTo");
        assertThat(page.count(".ask .row:last-child [name=address][aria-invalid]:focus"))
                .isEqualTo(1);
        assertThat(page.count(".ask [aria-invalid]")).isEqualTo(1);
        page.type(".ask [aria-invalid]", RigPool.BOB);
        page.assertFitsThePhone();
        assertThat(page.accessibilityViolations()).isEmpty();
        page.screenshot("accounts-create-phone");
        assertThat(creation.submit().summary()).contains("1.15%", "10% to " + RigPool.BOB);
        assertThat(accounts.count()).as("accounts after a preview").isZero();
        creation.finish();
        Payout split = Payout.to(RigPool.BOB, 1000).and(RigPool.ALICE, 9000).withThreshold(500_000);
        assertThat(customer())
                .isEqualTo(Account.named(CUSTOMER)
                        .withFee(115)
                        .withPayout("BTC", split)
                        .withVersion(1));

        page.desktop(false);
        DashboardDialog edit = DashboardDialog.open(page, "edit-account").type(Map.of("feeBasisPoints", ""));
        accounts.put(customer().withPayout("BTC", Payout.to(RigPool.BOB).withThreshold(500_000)))
                .join();
        assertThat(edit.submitForError()).contains("changed by someone else");
        edit.back();
        page.awaitText("main .address-change", "90% to " + RigPool.ALICE);
        assertThat(page.text("main .address-change"))
                .containsSubsequence("will then be paid to", RigPool.BOB, "Before the change", RigPool.ALICE);
        assertThat(page.accessibilityViolations()).isEmpty();
        page.screenshot("accounts-address-change");
        DashboardDialog undo = DashboardDialog.open(page, "undo-change");
        assertThat(undo.summary()).contains("Restores the previous addresses");
        undo.finish();
        page.awaitText("main", text -> !text.contains("take effect"));
        assertThat(accounts.addressChanges(CUSTOMER)).isEmpty();

        DashboardDialog.open(page, "edit-account")
                .type(Map.of("feeBasisPoints", ""))
                .finish();
        page.awaitText("main", "Default (");
        DashboardDialog.open(page, "hold-account").finish();
        assertThat(customer())
                .isEqualTo(Account.named(CUSTOMER)
                        .withPayout("BTC", split)
                        .withHeld(true)
                        .withVersion(5));

        page.openTab("customers");
        page.awaitText("td[data-label=Status]", "Payouts on hold");
        page.screenshot("accounts-list");
        page.type("#account-search", "nobody");
        page.awaitText("main", "Nothing matches this search.");
    }

    @Test
    void customerSeesASettlementThroughAWatcherLinkUntilItIsRevoked() {
        start(new FaultyJournal(), PublicAccess.NONE);
        accounts.put(Account.named(CUSTOMER)).join();
        pool.mineMature(CUSTOMER + ".rig");
        page.signIn(url(), rig.adminKey, "customers");
        page.find("td[data-label=Account] a").sendKeys(Keys.ENTER);

        DashboardDialog settlement = DashboardDialog.open(page, "settle")
                .type(Map.of("amount", "20"))
                .submit();
        page.loseNextResponse();
        assertThat(settlement.submitForError()).contains("may or may not");
        assertThat(settlement.back().submit().summary()).as("a second preview").contains("already been recorded");
        settlement.finish();
        DashboardDialog watcher = DashboardDialog.open(page, "create-watcher").submit();
        String link = page.text(DashboardDialog.ROOT + " .secret code");
        watcher.finish();
        await().until(() -> pool.pool
                .query()
                .orElseThrow()
                .account(CUSTOMER)
                .filter(stored -> stored.paid() > 0)
                .isPresent());

        page.script("sessionStorage.clear()");
        page.phone(false);
        page.open(link);
        page.awaitText("[data-tile=payable]", "30 BTC");
        page.chooseTab("Settings");
        page.awaitText("main", "The balance accumulates");
        page.awaitText(LIVE, "Live");
        assertThat(page.count("#nav-miner:not([hidden]), #nav-operator[hidden]"))
                .isEqualTo(2);
        assertThat(page.count(".notice")).isZero();
        page.assertFitsThePhone();
        assertThat(page.accessibilityViolations()).isEmpty();
        page.screenshot("accounts-watcher-phone");
        page.chooseTab("Earnings");
        page.find("a[href^='#/statement']").sendKeys(Keys.ENTER);
        page.awaitText("main", "Settled outside the pool");

        accounts.revokeWatcher(CUSTOMER).join();
        page.open(link);
        page.awaitText("main", "has been revoked");
    }

    @Test
    void operatorResumesPayoutsAfterARestore() {
        FaultyJournal journal = new FaultyJournal();
        start(journal, PublicAccess.MINERS);
        accounts.put(Account.named(CUSTOMER).withPayout("BTC", Payout.to(RigPool.BOB)))
                .join();
        stop();
        journal.append(PaymentNoteRecord.restored(1));
        journal.flush();
        start(journal, PublicAccess.MINERS);
        page.signIn(url(), rig.adminKey, "customers");
        DashboardDialog.open(page, "resume").finish();
        page.awaitText("main", text -> !text.contains("Resume them"));
        assertThat(accounts.resumeTransfers().join()).as("still suspended").isFalse();
    }

    @Test
    void minersSeeWhatDelaysOrReducesTheirPayouts() {
        start(new FaultyJournal(), PublicAccess.MINERS);
        Account customer = accounts.put(Account.named(CUSTOMER).withPayout("BTC", Payout.to(RigPool.ALICE)))
                .join();
        accounts.put(customer.withPayout("BTC", Payout.to(RigPool.BOB))).join();
        accounts.put(Account.named(RigPool.ALICE).withFee(5000).withHeld(true)).join();
        pool.connect(RigPool.ALICE_RIG);

        page.open(url() + "#/miner/" + RigPool.ALICE);
        page.awaitText("main", "Your BTC fee is 50%");
        page.awaitText("[data-tile=payout]", "On hold");

        page.open(url() + "#/watch/" + accounts.newWatcherSecret(CUSTOMER).join());
        page.awaitText("[data-tile=payout]", "Paused");
        assertThat(page.text("main .address-change"))
                .containsSubsequence(RigPool.BOB, "contact the operator", RigPool.ALICE);
    }
}

package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An operator edits and approves the sheet of a restored ledger on the Finances page. */
class ReconciliationSheetIT extends BrowserSession {
    private static final String ACCOUNTS = "[data-list=Accounts]";
    private static final String EDITS = "[data-list='Your edits']";

    private RestoredRig rig;

    @AfterEach
    void stop() {
        rig.close();
    }

    private void signIn(int furtherMiners) {
        rig = new RestoredRig(furtherMiners);
        page.signIn(rig.gateway.uri("/").toString(), rig.gateway.adminKey, "finances");
        page.awaitText(".sheet", "may be the money of carol or dave");
    }

    private void attributeTheSharedAddress() {
        DashboardDialog dialog = DashboardDialog.open(page, "edit-address").type(Map.of("amount", "0.4"));
        page.screenshot("console-sheet-address");
        dialog.finish();
        page.awaitText(".sheet", "ready for approval");
    }

    private DashboardDialog editAccount(String name) {
        page.type(ACCOUNTS + " [type=search]", name);
        page.awaitText(ACCOUNTS + " tbody", text -> text.startsWith(name));
        return DashboardDialog.open(page, "edit-account");
    }

    @Test
    void aSheetOfThousandsIsEditedAndApprovedOnce() {
        signIn(3_000);
        assertThat(page.count("[data-order=reconcile], [data-order=share], [data-order=close-restore]"))
                .isZero();
        assertThat(page.count(ACCOUNTS + " tbody tr")).isEqualTo(25);
        assertThat(page.accessibilityViolations()).isEmpty();
        page.screenshot("console-sheet");
        attributeTheSharedAddress();

        DashboardDialog carol = editAccount("carol").type(Map.of("correction", "-1,000"));
        assertThat(carol.submitForError()).startsWith("Correction in BTC: ");
        carol.type(Map.of("correction", "-0,01", "part", "0.5")).finish();
        page.awaitText(".sheet", "Edit these cells");
        editAccount("pool:fee").type(Map.of("part", "-0.5")).finish();
        page.awaitText(".sheet", "ready for approval");

        DashboardDialog payment = DashboardDialog.open(page, "add-payment")
                .type(Map.of("txid", "4d".repeat(32), "account", "eve", "amount", "0.1"));
        assertThat(payment.submitForError()).contains("'eve' is neither an account nor an address");
        payment.type(Map.of("account", "dave")).finish();
        page.openTab("payouts");
        page.openTab("finances");
        page.awaitText(EDITS, "0.1 BTC to dave");

        DashboardDialog approval = DashboardDialog.open(page, "reconcile");
        assertThat(approval.summary()).contains("Nothing has been changed", "2.2 BTC");
        page.screenshot("console-sheet-approval");
        page.loseNextResponse();
        assertThat(approval.submitForError()).contains("safe to send it again");
        assertThat(approval.submit().summary()).contains("already approved");
        approval.finish();

        page.awaitText("main", text -> !text.contains("reconciliation"));
        assertThat(rig.treasury().openRestore().join()).isEmpty();
        // The further miners keep 3 BTC, carol 0.5 - 0.4 - 0.01 + 0.5, and dave 0.5 - 0.2 - 0.1.
        assertThat(rig.treasury().finances().join().payable()).isEqualTo(379_000_000);
    }

    @Test
    void onAPhoneAnEditIsUndoneAndAStaleSheetIsNotApproved() {
        page.phone(false);
        signIn(0);
        attributeTheSharedAddress();
        DashboardDialog.open(page, "add-account")
                .type(Map.of("account", RestoredRig.miner(1), "correction", "0.02"))
                .finish();
        page.awaitText(ACCOUNTS, RestoredRig.miner(1));
        DashboardDialog.open(page, "edit-transaction").finish();
        page.awaitText(EDITS, ": payment");
        page.assertFitsThePhone();
        assertThat(page.accessibilityViolations()).isEmpty();
        page.screenshot("console-sheet-phone");
        DashboardDialog.open(page, "undo-edit").finish();
        page.awaitText(ACCOUNTS, text -> !text.contains(RestoredRig.miner(1)));

        DashboardDialog approval = DashboardDialog.open(page, "reconcile");
        rig.send(RigPool.ALICE, 1_000_000);
        assertThat(approval.submitForError()).contains("nothing was booked");
        page.awaitText(".sheet", "Wallet transactions (3)");
        assertThat(approval.submitForError())
                .as("the dialog keeps the sheet that it showed")
                .contains("nothing was booked");
        approval.back();

        DashboardDialog.open(page, "reconcile").finish();
        assertThat(rig.treasury().openRestore().join()).isEmpty();
    }
}

package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Reconciliation.Edits;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.gateway.csv.SheetImport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        browser.navigate().refresh();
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
    void aPaymentThatAppearsAfterTheApprovalOpensASecondSheet() {
        signIn(1);
        attributeTheSharedAddress();
        DashboardDialog.open(page, "reconcile").finish();
        page.openTab("payouts");
        rig.revealPaymentWithoutPayees(15_000_000);

        page.open(rig.gateway.uri("/") + "#/operator");
        page.awaitText(".problems", "Open Finances");
        page.screenshots("console-second-sheet-issue");
        page.openTab("finances");
        page.awaitText(".sheet", "This is sheet 2");
        DashboardDialog.open(page, "add-payee")
                .type(Map.of("account", RigPool.ALICE, "amount", "0.1"))
                .finish();
        page.awaitText(".sheet", "the other 0.05 BTC");
        page.awaitText(ACCOUNTS, "earlier excess 0.50000000");
        assertThat(page.accessibilityViolations()).isEmpty();
        page.screenshots("console-second-sheet");
        DashboardDialog.open(page, "add-payee")
                .type(Map.of("account", "carol", "amount", "0.05"))
                .finish();
        DashboardDialog.open(page, "reconcile").finish();

        assertThat(rig.treasury().reconciliation(Edits.NONE)).isEmpty();
        // The further miner keeps 0.001 BTC, carol 0.5 - 0.4 - 0.05, and dave 0.5 - 0.2.
        assertThat(rig.treasury().finances().join().payable()).isEqualTo(35_100_000);
    }

    @Test
    void editsThatOutgrowARequestAreKeptAndDownloadedForTheCommand(@TempDir Path downloads) {
        signIn(0);
        attributeTheSharedAddress();
        editFirstAccountAndTransaction();
        long payments = addPaymentsUpToTheLimit();
        page.find("[data-sheet=recompute]").click();
        page.awaitText(EDITS, "Your edits (" + (payments + 4) + ")");

        DashboardDialog oneMore = DashboardDialog.open(page, "add-payment")
                .type(Map.of("txid", "4d".repeat(32), "account", "dave", "amount", "0.1"));
        assertThat(oneMore.submitForError()).contains("Download the edits", "ledger reconcile --edits edits.csv");
        page.screenshots("console-sheet-too-large");
        oneMore.back();
        assertThat(page.script("return dispatchEvent(new Event('beforeunload', {cancelable: true}))"))
                .as("leaves the page without asking")
                .isEqualTo(false);
        browser.executeCdpCommand(
                "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", downloads.toString()));
        page.find("[data-sheet=download]").click();

        Path file = downloads.resolve("edits.csv");
        await().until(() -> Files.exists(file) && Files.size(file) > 0);
        Edits edits = SheetImport.read(file, Network.BITCOIN_REGTEST);
        assertThat(edits.payments()).hasSize((int) payments);
        assertThat(edits.transactions()).hasSize(1);
        assertThat(rig.treasury().reconciliation(edits).orElseThrow().id())
                .isNotEmpty()
                .isEqualTo(page.script("return window.draft.sheet.id"));
    }

    private void editFirstAccountAndTransaction() {
        DashboardDialog.open(page, "edit-account")
                .type(Map.of("correction", "-0.001", "part", "0"))
                .finish();
        DashboardDialog.open(page, "edit-transaction").finish();
    }

    /** Stands for hundreds of dialogs, and returns the number of payments that the pool has accepted. */
    private long addPaymentsUpToTheLimit() {
        return (Long) page.script("""
                return import('/assets/sheet-draft.js').then(async ({SheetDraft}) => {
                  const draft = window.draft = new SheetDraft({ticker: 'BTC'}, () => {});
                  await draft.recompute();
                  for (let length = 512; length >= 1; length /= 2) {
                    const lines = Array.from({length}, (_, i) =>
                      ({txid: String(length + i).padStart(64, 'a'), account: 'dave', amount: 1000n}));
                    await draft.edit('payments', () => false, lines).catch(() => {});
                  }
                  return draft.edits.payments.length;
                });""");
    }

    @Test
    void moneroAmountsAndAddressesFitTheirCells() {
        signIn(0);
        page.script("""
                return Promise.all(['api', 'sheet'].map(name => import(`/assets/${name}.js`))).then(async ([api, view]) => {
                  const {sheet} = await api.get('admin/ledger/reconcile');
                  const amount = 123456789012345;
                  sheet.rows = [{account: '4A'.repeat(53), restored: amount, paid: amount, correction: -amount,
                    proposed: amount, part: -amount, balance: amount, earlierExcess: amount}];
                  Object.assign(sheet.transactions[0], {amount, kind: null});
                  const context = {signal: new AbortController().signal, reached() {}};
                  const panel = view.sheetPanel(context, {ticker: 'XMR', decimals: 12}, {sheet, edits: sheet.edits});
                  document.querySelector('main').replaceChildren(panel.node);
                  panel.show();
                });""");
        page.awaitText(ACCOUNTS, "123.456789012345 XMR");

        page.screenshot("console-sheet-monero");
        page.phone(false);
        page.screenshot("console-sheet-monero-phone");
        assertThat(page.script("""
                return [...document.querySelectorAll('.sheet td')]
                  .filter(cell => cell.scrollWidth > cell.clientWidth || cell.getBoundingClientRect().right > arguments[0])
                  .map(cell => cell.innerText).join()""", DashboardPage.PHONE_WIDTH)).isEqualTo("");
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
        Hash256 later = rig.send(RigPool.ALICE, 1_000_000);
        assertThat(approval.submitForError()).contains("nothing was booked");
        page.awaitText(".sheet", "Wallet transactions (3)");
        assertThat(approval.submitForError())
                .as("the dialog keeps the sheet that it showed")
                .contains("nothing was booked");
        approval.back();
        page.awaitText(".sheet", later + " was not confirmed");
        DashboardDialog.open(page, "edit-transaction", later.toString().substring(0, 6))
                .click("[name=kind] option:last-child")
                .finish();
        page.awaitText(EDITS, ": later");
        DashboardDialog.open(page, "reconcile").finish();
        assertThat(rig.treasury().openRestore().join()).isEmpty();
    }
}

package io.otedama;

import static io.otedama.RestoreRig.ALICE;
import static io.otedama.RestoreRig.BOB;
import static io.otedama.RestoreRig.COIN;
import static io.otedama.RestoreRig.FEE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.account.Payout;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.operator.AccountEdit;
import io.otedama.operator.ImportAccountsAction;
import io.otedama.operator.ImportAccountsAction.Report;
import io.otedama.operator.ImportAccountsAction.Row;
import io.otedama.operator.OpeningTotals;
import io.otedama.spi.EarningsRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.OpeningBalancesRecord;
import io.otedama.spi.OpeningBalancesRecord.Credit;
import io.otedama.spi.RecordType;
import io.otedama.spi.WalletReceipt;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.Tags;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The opening balances of an account import, in a whole pool with a wallet. */
class ImportedBalancesTest {
    private final RestoreRig rig = new RestoreRig();

    @AfterEach
    void close() {
        rig.close();
    }

    private static Row row(String name, long balance) {
        List<Payout.Part> payTo = name.equals("ann") ? Payout.to(ALICE).payTo() : null;
        return new Row(
                2, name, 0, false, List.of(new AccountEdit("BTC", null, payTo, null, null, null, null)), balance);
    }

    private Report apply(Row... rows) {
        return rig.treasury().operatorLedger().apply(new ImportAccountsAction(List.of(rows), 10));
    }

    private void assertRejected(String message, Row... rows) {
        long accounts = rig.pool.pool.accounts().count();
        long balance = rig.payable(rows[0].name());
        assertThatThrownBy(() -> apply(rows)).hasMessageContaining(message);
        assertThat(rig.pool.pool.accounts().count()).isEqualTo(accounts);
        assertThat(rig.payable(rows[0].name())).isEqualTo(balance);
    }

    @Test
    void aBalanceIsPreviewedPaidAndNeverCreditedAgain() {
        rig.start();
        rig.wallet.fund(10 * COIN);
        Row[] file = {row("ann", 2 * COIN), row(BOB, COIN), row("nil", 0)};

        Report preview = rig.treasury().operatorLedger().preview(new ImportAccountsAction(List.of(file), 10));
        assertThat(preview.openingBalances()).isEqualTo(new OpeningTotals("BTC", 8, 2, 0, 3 * COIN, 0));
        assertThat(rig.payable("ann")).isZero();
        assertThat(apply(file)).isEqualTo(preview);
        rig.pay();
        rig.start();

        assertThat(apply(file).openingBalances()).isEqualTo(new OpeningTotals("BTC", 8, 0, 2, 0, 0));
        assertRejected("already has the opening balance 2 BTC", row("new", 1), row("ann", 3 * COIN));
        assertRejected("ledger correct", row("ann", 0));
        assertRejected("--reference opening-", row("ann", 0));
        rig.pay();
        assertThat(List.of(rig.received(ALICE), rig.received(BOB))).containsExactly(2 * COIN, COIN);
        assertThat(rig.surplus()).isEqualTo(7 * COIN);
        rig.assertReplays();
    }

    /** Under another name, the balance would be credited again. */
    @Test
    void aRepeatedRowWhoseAccountHasChangedIsToBeDeletedAndNotRenamed() {
        rig.start();
        rig.wallet.fund(10 * COIN);
        apply(row("ann", COIN));
        Accounts accounts = rig.pool.pool.accounts();
        accounts.put(accounts.find("ann").orElseThrow().withPayout("BTC", Payout.to(BOB)))
                .join();

        assertRejected("Delete the row if it is for that customer", row("ann", COIN));
    }

    @Test
    void onlyUnexplainedCoinsAndFeesCoverThem() {
        rig.scheme = "pps:reserve=" + 5 * COIN;
        rig.wallet.fund(8 * COIN);
        rig.start();
        rig.credit(BOB, 4 * COIN);
        rig.treasury().deposit(new Deposit(FEE, 2 * COIN, "booked first"));

        assertRejected("Send 0.00000001 BTC", row("ann", 3 * COIN), row("ben", 1));
        assertRejected("more than the ledger can hold", row("ann", Long.MAX_VALUE), row("ben", Long.MAX_VALUE));
        assertRejected("is negative", row("ann", 4 * COIN), row("ben", -COIN));
        assertThat(apply(row("ann", 3 * COIN)).openingBalances().fromFees()).isEqualTo(2 * COIN);

        assertThat(List.of(rig.payable(FEE), rig.surplus())).containsOnly(0L);
    }

    @Test
    void anUpstreamsPaymentThatIsNotFinalYetCoversNothing() {
        rig.start();
        rig.gate().write(EarningsRecord.of(rig.now(), 1, RestoreRig.CAROL, "daily", 100));
        Hash256 txid = RestoreRig.hash(1);
        synchronized (rig.wallet) {
            rig.wallet.incoming.put(
                    txid, new WalletReceipt(txid, RestoreRig.CAROL, 5 * COIN, txid, rig.height, rig.now(), false, 1));
        }
        rig.wallet.fund(6 * COIN);

        assertRejected("has only 1 BTC", row("ann", COIN + 1));
    }

    @Test
    void concurrentImportsDoNotShareTheSameCoins() {
        rig.start();
        rig.wallet.fund(3 * COIN);

        IntStream.range(0, 8)
                .mapToObj(i ->
                        CompletableFuture.runAsync(() -> apply(row("c" + i, COIN)), task -> new Thread(task).start()))
                .toList()
                .forEach(attempt -> attempt.exceptionally(rejected -> null).join());

        assertThat(rig.pool.pool.accounts().count()).isEqualTo(3);
        assertThat(rig.surplus()).isZero();
    }

    @Test
    void aWalletThatIsUnreadableOrMissingPermitsOnlyARepeat() {
        rig.start();
        rig.wallet.fund(COIN);
        assertThat(apply(row("ann", COIN)).warnings())
                .singleElement()
                .asString()
                .contains("transaction fees");
        rig.wallet.fund(COIN);
        rig.treasury().deposit(new Deposit(FEE, COIN, "booked first"));

        rig.wallet.lag = "it is rescanning";
        assertRejected("it is rescanning", row("ben", 1));
        assertThat(apply(row("ann", COIN)).unchanged()).isOne();

        rig.hasWallet = false;
        rig.start();
        assertRejected("must be covered by a wallet", row("ben", 1));
    }

    @Test
    void aSignUpServiceCreditsNothing() {
        rig.start();
        rig.wallet.fund(COIN);

        assertThatThrownBy(() -> rig.treasury()
                        .operatorLedger()
                        .apply(new ImportAccountsAction(List.of(row("ann", 1)), 1, false)))
                .hasMessageContaining("needs admin:write");
    }

    /** A journal that ends after any record is what a kill leaves. */
    @Test
    @Tag(Tags.SLOW)
    void anImportThatIsCutOffCreditsAllOrNoneAndCanBeRepeated() {
        rig.start();
        rig.wallet.fund(COIN);
        Row[] file = IntStream.rangeClosed(0, 2 * OpeningBalancesRecord.CREDITS_PER_PART)
                .mapToObj(i -> row("c" + i, 1))
                .toArray(Row[]::new);
        apply(file);
        FaultyJournal whole = rig.pool.journal;
        long end = lastPart(whole);

        for (long last = end - 4; last <= end; last++) {
            rig.pool.close();
            rig.pool.journal = whole;
            rig.pool.truncateJournal(last);
            rig.start();
            assertThat(COIN - rig.surplus()).as("cut after %d", last).isEqualTo(last == end ? file.length : 0);
            rig.assertReplays();
            apply(file);
            assertThat(COIN - rig.surplus()).isEqualTo(file.length);
        }
    }

    private static long lastPart(FaultyJournal journal) {
        long last = 0;
        try (JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                last = cursor.record().type() == RecordType.OPENING_BALANCES
                        ? cursor.record().sequence()
                        : last;
            }
        }
        return last;
    }

    @Test
    void theLedgerItselfRejectsARepeatAndAMissingPart() {
        rig.start();
        List<Credit> credits = IntStream.rangeClosed(0, OpeningBalancesRecord.CREDITS_PER_PART)
                .mapToObj(i -> new Credit("c" + i, 1))
                .toList();
        Supplier<List<OpeningBalancesRecord>> parts = () -> OpeningBalancesRecord.partsOf(rig.now(), credits, 0);

        assertThatThrownBy(() -> rig.gate().publish(parts.get().get(1)).join()).hasCauseInstanceOf(PoolException.class);
        parts.get().forEach(rig.gate()::write);
        assertThatThrownBy(() ->
                        parts.get().forEach(part -> rig.gate().publish(part).join()))
                .hasCauseInstanceOf(PoolException.class);

        assertThat(rig.payable("chain")).isEqualTo(-credits.size());
    }

    @Test
    void anOldCopyThatLacksTheImportDoesNotPayItTwice() {
        rig.start();
        rig.mine(BOB, 1);
        rig.backUp();
        rig.wallet.fund(3 * COIN);
        apply(row("ann", 2 * COIN), row("ben", COIN / 2));
        rig.loseBlock(50 * COIN, Map.of());

        assertRejected("during a restore", row("ann", 2 * COIN));
        assertThat(rig.sheet().notes()).anyMatch(note -> note.contains("opening balances"));
        rig.register("ann", Payout.to(ALICE));
        rig.approve(rig.sheet(new Reconciliation.AccountEdit("ann", 2 * COIN, null)));
        assertRejected("may have been credited before", row("ann", 2 * COIN));
        assertRejected("--reference opening-", row("ann", 2 * COIN));

        assertThat(apply(row("ben", COIN / 2)).openingBalances().credited()).isOne();
        assertThat(List.of(rig.payable("ann"), rig.payable(BOB))).containsExactly(0L, 45 * COIN);
    }

    @Test
    void anOldCopyWithoutIncomeReconcilesPaidBalancesAsCorrections() {
        rig.start();
        rig.backUp();
        rig.wallet.fund(3 * COIN);
        apply(row("ann", 2 * COIN));
        rig.pay();
        rig.restore();

        rig.register("ann", Payout.to(ALICE));
        rig.approve(rig.sheet(new Reconciliation.AccountEdit("ann", 2 * COIN, null)));
        rig.treasury().deposit(new Deposit(FEE, 3 * COIN, "the funding"));

        assertThat(List.of(rig.payable("ann"), rig.surplus())).containsOnly(0L);
    }
}

package io.otedama;

import static io.otedama.RestoreRig.ALICE;
import static io.otedama.RestoreRig.BOB;
import static io.otedama.RestoreRig.BOUNDARY;
import static io.otedama.RestoreRig.CAROL;
import static io.otedama.RestoreRig.COIN;
import static io.otedama.RestoreRig.FEE;
import static io.otedama.RestoreRig.RESERVE;
import static io.otedama.RestoreRig.hash;
import static io.otedama.RestoreRig.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.otedama.Reconciliation.AccountEdit;
import io.otedama.Reconciliation.Edits;
import io.otedama.Reconciliation.Kind;
import io.otedama.Reconciliation.ManualPayment;
import io.otedama.Reconciliation.Row;
import io.otedama.Reconciliation.Transaction;
import io.otedama.Reconciliation.TransactionEdit;
import io.otedama.account.Payout;
import io.otedama.chain.Hash256;
import io.otedama.coin.OfflineReplay;
import io.otedama.error.ConfigurationException;
import io.otedama.payment.Charge;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.EarningsRecord;
import io.otedama.spi.EntryKind;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.OverpaymentRecord;
import io.otedama.spi.OverpaymentRecord.Timing;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.WalletReceipt;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first sheet of a restore, in a pool whose miners log in with their addresses. */
class ReconciliationTest {
    private static final Map<String, Long> ONLY_ALICE_PAID = Map.of(ALICE, 6 * COIN);

    private final RestoreRig rig = new RestoreRig();

    @AfterEach
    void close() {
        rig.close();
    }

    /** Alice has half of the work and is owed one coin. Bob and Carol have a quarter each. */
    private void backUp() {
        rig.start();
        rig.mine(ALICE, 2);
        rig.mine(BOB, 1);
        rig.mine(CAROL, 1);
        rig.credit(ALICE, COIN);
        rig.backUp();
    }

    @Test
    void oneApprovalCreditsTheLostIncomeBooksThePaymentsAndEndsTheHold() {
        backUp();
        Hash256 block = rig.loseBlock(10 * COIN, ONLY_ALICE_PAID);
        assertThat(rig.pay().state()).isEqualTo(State.HELD);
        assertThat(rig.issue("RESTORE_OPEN").remedy()).contains("ledger reconcile");
        assertThat(rig.issue("PAYMENTS_UNBOOKED").remedy()).contains("ledger reconcile");

        Reconciliation sheet = rig.sheet();

        assertThat(sheet.income()).extracting(Reconciliation.Income::reference).containsExactly(block.toString());
        assertThat(sheet.transactions()).extracting(Transaction::kind).containsExactly(Kind.PAYMENT);
        assertThat(row(sheet, ALICE)).isEqualTo(new Row(ALICE, COIN, 7 * COIN, 0, 6 * COIN, 6 * COIN, 0, 0));
        assertThat(row(sheet, BOB).balance()).isEqualTo(3 * COIN / 2);
        assertThat(row(sheet, FEE).part()).isEqualTo(COIN);
        assertThat(sheet.wallet().difference()).isZero();

        rig.approve(sheet);
        assertThat(rig.pay().state()).isEqualTo(State.IDLE);

        assertThat(List.of(rig.received(ALICE), rig.received(BOB), rig.received(CAROL)))
                .containsExactly(7 * COIN, 3 * COIN / 2, 3 * COIN / 2);
        assertThat(rig.surplus()).isZero();
        assertThat(rig.issue("RESTORE_OPEN")).isNull();
        assertThat(rig.treasury().reconciliation(Edits.NONE)).isEmpty();
        assertThat(statementOf(ALICE))
                .isEqualTo(Map.of(
                        EntryKind.CORRECTION, COIN, EntryKind.LOST_INCOME, 6 * COIN, EntryKind.PAYMENT, -7 * COIN));
        rig.assertReplays();
    }

    private Map<EntryKind, Long> statementOf(String account) {
        Map<EntryKind, Long> totals = new EnumMap<>(EntryKind.class);
        new OfflineReplay(rig.pool.journal, null)
                .observe((accounting, record, entries) -> entries.stream()
                        .filter(entry -> entry.amounts().containsKey(account))
                        .forEach(entry -> totals.merge(
                                entry.event().kind(), entry.amounts().get(account), Long::sum)))
                .close();
        return totals;
    }

    @Test
    void afterTheApprovalACorrectionChangesABalanceByExactlyItsAmount() {
        backUp();
        rig.loseBlock(4 * COIN, Map.of(ALICE, 3 * COIN));
        rig.approve(rig.sheet());

        rig.correct(FEE, ALICE, 1_000);

        assertThat(rig.payable(ALICE)).isEqualTo(1_000);
    }

    @Test
    void thePoolBearsADeficitAndLaterEarningsAreNeverTouched() {
        backUp();
        rig.wallet.fund(10 * COIN);
        rig.loseBlock(2 * COIN, ONLY_ALICE_PAID);
        Reconciliation sheet = rig.sheet();

        rig.mine(ALICE, 4);
        rig.matureBlock(hash(1), BOUNDARY + 1, 1, 40 * COIN);
        rig.approve(sheet);

        assertThat(row(sheet, FEE).part()).isEqualTo(-4 * COIN);
        assertThat(rig.payable(ALICE)).as("three quarters of the new block").isEqualTo(27 * COIN);
    }

    @Test
    void theSheetWaitsForTheBackupsBlocksTheLostRewardsAndTheWallet() {
        rig.start();
        rig.mine(ALICE, 1);
        rig.recordBlock(hash(1), BOUNDARY - 20, 1, 10 * COIN, Status.FOUND, Status.IN_CHAIN);
        rig.setConfirmations(hash(1), 5);
        rig.backUp();
        Hash256 lost = rig.loseBlock(20 * COIN, Map.of(ALICE, 9 * COIN));
        rig.setConfirmations(lost, 5);

        assertThat(rig.sheet().waitsFor()).hasSize(2).allMatch(wait -> wait.contains("mature"));
        assertThatThrownBy(() -> rig.treasury().reconcile("", Edits.NONE)).hasMessageContaining("not complete");

        rig.setConfirmations(lost, 500);
        rig.recordBlock(hash(1), BOUNDARY - 20, 1, 10 * COIN, Status.MATURE);
        rig.wallet.lag = "the wallet is rescanning";
        assertThat(rig.sheet().waitsFor()).singleElement().asString().contains("rescanning");

        rig.wallet.lag = null;
        assertThat(row(rig.sheet(), ALICE).restored()).isEqualTo(9 * COIN);
        assertThat(row(rig.sheet(), ALICE).balance()).isEqualTo(18 * COIN);
    }

    @Test
    void anApprovalIsBoundToItsSheetAndCanBeRepeated() {
        backUp();
        rig.loseBlock(10 * COIN, ONLY_ALICE_PAID);
        Reconciliation stale = rig.sheet();
        Edits edited = rig.edits(new AccountEdit(BOB, 5, null));

        assertThatThrownBy(() -> rig.treasury().reconcile(stale.id(), edited)).hasMessageContaining("not the id");
        rig.correct(FEE, BOB, 5);
        assertThatThrownBy(() -> rig.approve(stale)).hasMessageContaining("not the id");
        Reconciliation beforeReward = rig.sheet();
        rig.reward(BOUNDARY - 105, COIN);
        assertThatThrownBy(() -> rig.approve(beforeReward)).hasMessageContaining("not the id");

        Reconciliation current = rig.sheet();
        rig.approve(current);
        rig.approve(current);
        assertThat(rig.payable(BOB)).isEqualTo(row(current, BOB).balance());
    }

    @Test
    void editsOfAnotherRestoreAreRejected() {
        backUp();
        rig.loseBlock(10 * COIN, ONLY_ALICE_PAID);
        Reconciliation first = rig.sheet(new AccountEdit(BOB, 5, null));

        rig.restore();

        assertThatThrownBy(() -> rig.approve(first)).isInstanceOf(ConfigurationException.class);
        assertThatThrownBy(() -> rig.treasury().reconcile(first.id(), rig.edits(new AccountEdit(BOB, 5, null))))
                .hasMessageContaining("not the id");
    }

    @Test
    void editedPartsMustAddUpAndOverdrawNobody() {
        backUp();
        rig.loseBlock(10 * COIN, ONLY_ALICE_PAID);
        AccountEdit bob = new AccountEdit(BOB, 0, 2 * COIN);

        assertThat(rig.sheet(bob).problems()).singleElement().asString().contains(FEE + " to 0.5 BTC");
        assertThat(rig.sheet(new AccountEdit(ALICE, 0, 11 * COIN / 2), bob).problems())
                .singleElement()
                .asString()
                .contains("at least 6 BTC");
        assertThat(rig.sheet(new AccountEdit(BOB, 2 * COIN, null)).problems())
                .singleElement()
                .asString()
                .contains("would lack");

        rig.approve(rig.sheet(bob, new AccountEdit(CAROL, 0, COIN)));
        assertThat(List.of(rig.payable(BOB), rig.payable(CAROL))).containsExactly(2 * COIN, COIN);
    }

    @Test
    void malformedEditsNameTheirLine() {
        backUp();
        rig.loseBlock(10 * COIN, ONLY_ALICE_PAID);
        String paid = rig.sheet().transactions().get(0).txid();
        String unknown = hash(7).toString();

        Map.of(
                        List.of(new AccountEdit("nobody", 1, null)), "account nobody",
                        List.of(new AccountEdit("chain", 1, null)), "account chain",
                        List.of(new AccountEdit(FEE, 1, null)), "account " + FEE,
                        List.of(new AccountEdit(BOB, Long.MIN_VALUE, null)), "Check its unit",
                        List.of(new AccountEdit(BOB, 1, null), new AccountEdit(BOB, 2, null)), "twice",
                        List.of(new TransactionEdit(unknown, Kind.IGNORE, "")), "transaction " + unknown,
                        List.of(new TransactionEdit(paid, Kind.WITHDRAWAL, BOB)), "own accounts",
                        List.of(new ManualPayment("1E+5", BOB, 1)), "payment 1E+5",
                        List.of(new ManualPayment(unknown, BOB, 0)), "payment " + unknown,
                        List.of(new ManualPayment(paid, BOB, 1)), "payment " + paid)
                .forEach((lines, message) -> assertThatThrownBy(() -> rig.sheet(lines.toArray()))
                        .isInstanceOf(ConfigurationException.class)
                        .hasMessageContaining(message));
    }

    @Test
    void aRepeatedCorrectionThatTheWalletPaidTakesNothingFromTheOtherMiners() {
        String refunded = FakeAddresses.of(4);
        backUp();
        rig.loseBlock(10 * COIN, Map.of(refunded, COIN / 2));

        Reconciliation sheet = rig.sheet(new AccountEdit(refunded, COIN / 2, null));
        rig.approve(sheet);

        assertThat(rig.payable(refunded)).isZero();
        assertThat(rig.payable(BOB)).isEqualTo(9 * COIN / 4);
        assertThat(sheet.wallet().difference()).isZero();
    }

    @Test
    void minersWhoBoreTheFeeAreDebitedWithIt() {
        rig.policy = rig.policy.withFeePayer(FeePayer.OUTPUTS);
        backUp();
        rig.loseBlock(10 * COIN, Map.of(ALICE, 6 * COIN, BOB, COIN));

        Reconciliation sheet = rig.sheet();
        rig.approve(sheet);
        rig.pay();

        assertThat(List.of(row(sheet, ALICE).paid(), row(sheet, BOB).paid())).containsExactly(7 * COIN, COIN);
        assertThat(rig.payable(FEE)).isEqualTo(COIN);
        assertThat(rig.surplus()).isZero();
    }

    @Test
    void eachTransactionHasAProposedKindThatTheOperatorCanChange() {
        String own = FakeAddresses.of(8);
        rig.wallet.ownAddresses.add(own);
        backUp();
        rig.pool.close();
        Hash256 withdrawal = rig.send(FakeAddresses.of(7), 500, 10);
        Hash256 transfer = rig.send(own, 700, 20);
        Hash256 manual = rig.send(ALICE, COIN / 2, 30);
        Hash256 booked = rig.send(FakeAddresses.of(6), 900, 40);
        rig.restore();

        assertThat(rig.sheet().transactions())
                .extracting(Transaction::txid, Transaction::kind)
                .containsExactly(
                        tuple(withdrawal.toString(), Kind.WITHDRAWAL),
                        tuple(transfer.toString(), Kind.TRANSFER),
                        tuple(manual.toString(), Kind.PAYMENT),
                        tuple(booked.toString(), Kind.WITHDRAWAL));
        rig.approve(rig.sheet(
                new TransactionEdit(withdrawal.toString(), Kind.WITHDRAWAL, RESERVE),
                new TransactionEdit(booked.toString(), Kind.IGNORE, "")));

        assertThat(rig.payouts().refresh().join().state()).isEqualTo(State.IDLE);
        assertThat(List.of(rig.payable(RESERVE), rig.payable(FEE), rig.payable(ALICE)))
                .containsExactly(-510L, -50L, COIN / 2);
    }

    @Test
    void aTransferThatTheHistoryOmitsIsListedAlthoughALostPaymentHasSpentIt() {
        backUp();
        Hash256 transfer = rig.wallet.spendAll(1_800);
        rig.wallet.unlisted.add(transfer);
        rig.wallet.mine(1);
        rig.loseBlock(10 * COIN, ONLY_ALICE_PAID);

        Reconciliation sheet = rig.sheet();

        assertThat(sheet.transactions()).extracting(Transaction::kind).containsExactly(Kind.TRANSFER, Kind.PAYMENT);
        assertThat(sheet.wallet().difference()).isZero();
        rig.approve(sheet);
        rig.start();
        assertThat(rig.pay().state()).isEqualTo(State.IDLE);
        assertThat(rig.surplus()).isZero();
    }

    @Test
    void unknownPayeesBlockTheApprovalUntilTheOperatorListsThem() {
        backUp();
        rig.wallet.fund(10 * COIN);
        rig.divide(ALICE, 6 * COIN);
        rig.pay();
        Hash256 txid = rig.wallet.transactions().get(0).txid();
        rig.wallet.payeesUnknown.add(txid);
        rig.reward(BOUNDARY - 110, 10 * COIN);
        rig.restore();

        assertThat(rig.sheet().problems()).singleElement().asString().contains(txid.toString(), "payment line");
        rig.approve(rig.sheet(new ManualPayment(txid.toString(), ALICE, 7 * COIN)));

        assertThat(rig.pay().state()).isEqualTo(State.IDLE);
        assertThat(rig.received(ALICE)).isEqualTo(7 * COIN);
        assertThat(rig.surplus()).isZero();
    }

    @Test
    void minersWhoBearTheFeesAlsoBearThatOfAPaymentWhichTheWalletHasForgotten() {
        rig.policy = rig.policy.withFeePayer(FeePayer.OUTPUTS);
        rig.wallet.reportsOrigins = true;
        backUp();
        rig.pool.close();
        Hash256 txid = rig.send(ALICE, COIN - 10, 10);
        rig.wallet.payeesUnknown.add(txid);
        rig.restore();

        Reconciliation sheet = rig.sheet(new ManualPayment(txid.toString(), ALICE, COIN - 10));

        assertThat(row(sheet, ALICE).paid()).isEqualTo(COIN);
        assertThat(row(sheet, FEE).paid()).isZero();
    }

    @Test
    void aPoolWithoutAWalletRepeatsItsManualPaymentsOnTheSheet() {
        rig.hasWallet = false;
        backUp();
        rig.restore();
        ManualPayment payment = new ManualPayment(hash(5).toString(), ALICE, 3 * COIN);

        Reconciliation sheet = rig.sheet(payment);
        rig.approve(sheet);

        assertThat(sheet.wallet()).isNull();
        assertThat(statementOf(ALICE)).containsEntry(EntryKind.PAYMENT, -3 * COIN);
        assertThat(rig.payable(ALICE)).isZero();
        assertThat(rig.issue("RESTORE_OPEN")).isNull();
    }

    @Test
    void underAPerShareSchemeTheReserveReceivesTheRewardsAndCoversThePayments() {
        rig.scheme = "pps:fee=0,reserve=" + 100 * COIN;
        backUp();
        rig.loseBlock(10 * COIN, ONLY_ALICE_PAID);
        rig.mine(ALICE, 8);
        rig.pool.node.pushBlock(BOUNDARY + 2, 1);
        OutcomeRig.awaitThat(() -> rig.payable(ALICE) > row(rig.sheet(), ALICE).restored());
        Reconciliation sheet = rig.sheet();
        long later = rig.payable(ALICE) - row(sheet, ALICE).restored();

        rig.approve(sheet);

        assertThat(later).isPositive().isEqualTo(rig.payable(ALICE));
        assertThat(row(sheet, RESERVE).part())
                .isEqualTo(10 * COIN - row(sheet, ALICE).part());
        assertThat(row(sheet, FEE).part()).isZero();
    }

    /** A Monero wallet dates a confirmed transaction by its block. */
    @Test
    void aPaymentWithUnknownPayeesIsOnTheSheetAlthoughItIsDatedAfterTheRestore() {
        backUp();
        rig.wallet.fund(COIN);
        rig.pool.close();
        rig.wallet.now =
                () -> rig.pool.clock.epochMillis() + Duration.ofHours(1).toMillis() + 1_000;
        Hash256 txid = rig.send(ALICE, COIN / 2, 10);
        rig.wallet.payeesUnknown.add(txid);
        rig.restore();

        assertThat(rig.sheet().problems()).singleElement().asString().contains(txid.toString());
        assertThat(rig.sheet(new TransactionEdit(txid.toString(), Kind.WITHDRAWAL, FEE))
                        .notes())
                .anyMatch(note -> note.contains(txid.toString()) && note.contains("ledger withdraw"));
    }

    @Test
    void underAPerShareSchemeTheReserveBearsALostWithdrawal() {
        rig.scheme = "pps:fee=0,reserve=" + 100 * COIN;
        backUp();
        rig.wallet.fund(COIN);
        rig.pool.close();
        rig.send(FakeAddresses.of(7), 500, 10);
        rig.restore();

        Reconciliation sheet = rig.sheet();

        assertThat(sheet.transactions()).extracting(Transaction::account).containsExactly(RESERVE);
        assertThat(row(sheet, RESERVE).paid()).isEqualTo(510);
    }

    @Test
    void aSoloRewardWithoutAKnownFinderNeedsTheOperatorsDecision() {
        rig.scheme = "solo:direct=no,fee=10%";
        backUp();
        rig.loseBlock(10 * COIN, Map.of());

        assertThat(rig.sheet().problems()).singleElement().asString().contains("who earned 9 BTC");
        rig.approve(rig.sheet(new AccountEdit(BOB, 0, 9 * COIN), new AccountEdit(FEE, 0, COIN)));

        assertThat(rig.payable(BOB)).isEqualTo(9 * COIN);
    }

    @Test
    void aMergedCoinsRewardIsEstimatedAlthoughThePrimaryCoinbasesPayMiners() {
        rig.scheme = "tides:fee=10%";
        backUp();
        rig.loseBlock(10 * COIN, Map.of());

        Reconciliation sheet = rig.sheetOfMergedCoin();

        assertThat(sheet.problems()).isEmpty();
        assertThat(row(sheet, FEE).part()).isEqualTo(COIN);
        assertThat(row(sheet, ALICE).part()
                        + row(sheet, BOB).part()
                        + row(sheet, CAROL).part())
                .isEqualTo(9 * COIN);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 72})
    void aLostUpstreamPaymentIsDividedOnceAndALaterOneIsNotOnTheSheet(int clockLeadHours) {
        String account = FakeAddresses.of(8);
        rig.start();
        rig.gate().write(EarningsRecord.of(rig.now(), 1, account, "daily", 100));
        rig.mine(ALICE, 1);
        rig.mine(BOB, 1);
        rig.backUp();
        rig.wallet.fund(10 * COIN);
        rig.divide(ALICE, 6 * COIN);
        rig.pay();
        receive(account, BOUNDARY - 50, 10 * COIN, rig.now());
        rig.restore();
        receive(
                account,
                BOUNDARY + 1,
                COIN,
                rig.now() - Duration.ofHours(clockLeadHours).toMillis());

        rig.approve(rig.sheet());
        rig.pay();

        assertThat(List.of(rig.received(ALICE), rig.received(BOB))).containsExactly(6 * COIN, 3 * COIN);
        assertThat(rig.payable("pool:unassigned")).isEqualTo(COIN);
        assertThat(rig.treasury().reconciliation(Edits.NONE)).isEmpty();
        rig.assertReplays();
    }

    private void receive(String address, int height, long amount, long blockMillis) {
        Hash256 id = hash(height);
        rig.setConfirmations(id, 50);
        rig.wallet.incoming.put(id, new WalletReceipt(id, address, amount, id, height, blockMillis, false, 50));
    }

    @Test
    void aReplacedPaymentOfTheBackupIsCancelledFirst() {
        backUp();
        rig.wallet.fund(COIN);
        rig.payouts().runNow().join();
        rig.backUp();
        rig.pool.close();
        var pending = rig.wallet.transactions().get(0);
        rig.wallet.reorgOut(pending.txid(), false);
        rig.send(pending.inputs(), ALICE, COIN - 1_000);
        rig.restore();

        assertThat(rig.sheet().waitsFor()).singleElement().asString().contains("payout cancel 1");
        assertThat(rig.sheet().operations()).containsExactly("PAYOUT_CANCEL");
        rig.payouts().cancel(1).join();
        assertThat(rig.pay().state()).isEqualTo(State.HELD);
        rig.approve(rig.sheet());

        assertThat(rig.payable(ALICE)).isEqualTo(1_000);
    }

    @Test
    void aManualPaymentAfterTheRestoreIsLeftToItsOwnBookingAndIsNeverOffset() {
        backUp();
        rig.loseBlock(10 * COIN, ONLY_ALICE_PAID);
        assertThat(rig.sheet().transactions()).hasSize(1);
        Hash256 later = rig.send(BOB, 5 * COIN, 0);

        assertThat(rig.sheet().problems()).singleElement().asString().contains(later.toString(), "later");
        rig.approve(rig.sheet(new TransactionEdit(later.toString(), Kind.LATER, "")));
        assertThat(rig.pay().reason()).contains("payout book");
        rig.payouts().bookSends(List.of()).join();
        rig.correct(FEE, BOB, 1_000);

        assertThat(rig.payable(BOB)).isEqualTo(1_000);
    }

    @Test
    void theProcedureThatBooksFirstOwnsTheRestore() {
        backUp();
        rig.loseBlock(10 * COIN, ONLY_ALICE_PAID);
        Reconciliation sheet = rig.sheet();

        rig.payouts().bookSends(List.of()).join();

        assertThatThrownBy(rig::sheet).hasMessageContaining("ledger close-restore");
        assertThatThrownBy(() -> rig.approve(sheet)).hasMessageContaining("ledger close-restore");
        assertThat(rig.issue("RESTORE_OPEN").remedy()).contains("close-restore");
    }

    /** @param isOldFormat whether the copy is of a release that journaled only the overpayment */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBookingBeforeTheFirstStartAlsoOwnsTheRestore(boolean isOldFormat) {
        backUp();
        rig.pool.close();
        FaultyJournal journal = rig.pool.journal;
        journal.restoredSequence = journal.durableSequence();
        if (!isOldFormat) {
            journal.append(FundsRecord.lostPayment(rig.now(), hash(5), rig.now(), 3 * COIN, 2 * COIN));
        }
        journal.append(OverpaymentRecord.of(rig.now(), hash(5), new Timing(1, 1, 0), Map.of(ALICE, 2 * COIN)));
        journal.append(PaymentNoteRecord.restored(rig.now()));
        journal.append(PaymentNoteRecord.reconciled(rig.now()));
        journal.flush();

        rig.start();

        assertThatThrownBy(rig::sheet).hasMessageContaining("ledger close-restore");
        assertThat(rig.treasury().openRestore().join().orElseThrow().excess()).isEqualTo(2 * COIN);
    }

    @Test
    void aCopyThatLacksNoPaymentDoesNotWaitForItsBlocks() {
        rig.start();
        rig.mine(ALICE, 1);
        rig.recordBlock(hash(1), BOUNDARY - 20, 1, 10 * COIN, Status.FOUND, Status.IN_CHAIN);
        rig.setConfirmations(hash(1), 5);
        rig.backUp();
        rig.restore();

        assertThat(rig.sheet(new ManualPayment(hash(5).toString(), ALICE, COIN)).waitsFor())
                .hasSize(1);
        rig.approve(rig.sheet());
        rig.recordBlock(hash(1), BOUNDARY - 20, 1, 10 * COIN, Status.MATURE);

        assertThat(rig.issue("RESTORE_OPEN")).isNull();
        assertThat(rig.payable(ALICE)).isEqualTo(9 * COIN);
    }

    @Test
    @Tag(Tags.SLOW)
    void aPaymentThatNoRecordCouldHoldIsRejectedBeforeTheApproval() {
        backUp();
        rig.restore();

        Reconciliation sheet = rig.sheet(IntStream.range(100, 30_100)
                .mapToObj(i -> new ManualPayment(hash(5).toString(), FakeAddresses.of(i), 1))
                .toArray());

        assertThat(sheet.problems()).singleElement().asString().contains(hash(5).toString(), "too large");
    }

    @Test
    void aRewardAboveTheTipOfALaggingNodeIsOnTheSheet() {
        backUp();
        rig.reward(BOUNDARY + 20, 10 * COIN);
        rig.restore();
        OutcomeRig.awaitThat(() -> !rig.treasury().recoveredRewards().isEmpty());

        assertThat(rig.sheet().income()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void moneyThatWasUnassignedInTheBackupIsDividedOnlyIfItMayHaveBeenPaid(boolean hasLostPayment) {
        String account = FakeAddresses.of(8);
        backUp();
        rig.gate().write(EarningsRecord.of(rig.now(), 1, account, "daily", 100));
        receive(account, BOUNDARY - 50, 10 * COIN, rig.now());
        rig.payouts().refresh().join();
        rig.backUp();
        if (hasLostPayment) {
            rig.send(ALICE, COIN, 0);
        }
        rig.restore();

        Reconciliation sheet = rig.sheet();
        rig.approve(sheet);

        assertThat(sheet.notes().stream().anyMatch(note -> note.contains("pool:unassigned")))
                .isEqualTo(hasLostPayment);
        assertThat(rig.payable("pool:unassigned")).isEqualTo(hasLostPayment ? 0 : 10 * COIN);
        assertThat(rig.treasury().reconciliation(Edits.NONE)).isEmpty();
    }

    @Test
    void theSheetWaitsWhileItIsOpenWhichTransactionsWillConfirm() {
        rig.wallet.reportsHeights = true;
        backUp();
        rig.wallet.fund(COIN);
        rig.payouts().runNow().join();
        rig.pool.close();
        Hash256 withdrawal = rig.wallet.payLessFee(new PaymentOutput(RestoreRig.script(FakeAddresses.of(7)), 500), 10);
        Hash256 rival = rig.wallet.pay(
                rig.wallet.transactions().get(0).inputs(), List.of(new PaymentOutput(RestoreRig.script(ALICE), COIN)));
        rig.restore();

        assertThat(rig.sheet().waitsFor())
                .satisfiesExactly(
                        wait -> assertThat(wait).contains(rival.toString(), "same input"),
                        wait -> assertThat(wait).contains(withdrawal.toString(), "confirm"));
    }

    @Test
    void aPoolThatWasNeverRestoredOffsetsNothing() {
        rig.start();
        rig.register("dave", Payout.to(CAROL));
        rig.credit(ALICE, COIN);
        rig.send(ALICE, 3 * COIN, 0);
        rig.pool.clock.advance(Duration.ofHours(1));
        rig.start();

        rig.payouts()
                .bookSends(List.of(), List.of(new Charge(ALICE, Charge.POOL)))
                .join();
        rig.correct(FEE, ALICE, 1_000);

        assertThat(rig.payable(ALICE)).isEqualTo(1_000);
        assertThat(rig.treasury().reconciliation(Edits.NONE)).isEmpty();
    }
}

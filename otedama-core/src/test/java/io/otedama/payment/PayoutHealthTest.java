package io.otedama.payment;

import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.accounting.SafetyHold;
import io.otedama.chain.Hash256;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.health.HealthCode;
import io.otedama.internal.WalletBehindException;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.payment.repair.SendsNotInJournal;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.RecordType;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Stalled payments report a cause and a remedy, in text that is safe to show publicly. */
@Timeout(60)
class PayoutHealthTest {
    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);

    @BeforeEach
    void creditMiner() throws Exception {
        rig.credit(1, 50_000);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void assertDegraded(String cause, String remedy) {
        rig.dueRound();
        ComponentHealth health = rig.run.health();
        assertThat(health.status()).isEqualTo(Status.DEGRADED);
        assertThat(health.cause()).contains(cause).doesNotContainPattern("[0-9]");
        assertThat(health.remedy()).contains(remedy).endsWith(".").doesNotContainPattern("[0-9]");
    }

    @ParameterizedTest
    @CsvSource({
        "LOCKED, the wallet is locked, passphrase",
        "UNREACHABLE, unreachable, daemon",
        "NOT_ASKED, unreachable, daemon",
        "INSUFFICIENT_FUNDS, insufficient funds, Fund",
        "REFUSED, rejects, detail"
    })
    void reportsFailingWallet(Reason reason, String cause, String remedy) {
        rig.wallet.before = call -> {
            throw new WalletException(reason, "at 10.0.0.1");
        };
        assertDegraded(cause, remedy);
        rig.wallet.before = call -> {};
        rig.round();
        assertThat(rig.run.health().cause()).isEmpty();
        assertThat(rig.run.health().remedy()).isEmpty();
    }

    private void failWith(RuntimeException failure) {
        rig.wallet.before = call -> {
            throw failure;
        };
        rig.dueRound();
    }

    private void repairWallet() {
        rig.wallet.before = call -> {};
        rig.round();
        assertThat(rig.run.health().code()).isEmpty();
    }

    @Test
    void everyFailureOfTheWalletEndsWithItsCause() {
        failWith(new WalletException(Reason.LOCKED, "locked"));
        raised(HealthCode.WALLET_LOCKED, () -> rig.run.health()).endsAfter(this::repairWallet);
        failWith(new WalletException(Reason.UNREACHABLE, "down"));
        raised(HealthCode.WALLET_UNREACHABLE, () -> rig.run.health()).endsAfter(this::repairWallet);
        failWith(new WalletException(Reason.REFUSED, "no"));
        raised(HealthCode.WALLET_REJECTS_PAYMENT, () -> rig.run.health()).endsAfter(this::repairWallet);
        failWith(new WalletException(Reason.NOT_ASKED, "no space", new FileSystemException("wallet.locks")));
        raised(HealthCode.PAYMENT_FILE_UNWRITABLE, () -> rig.run.health()).endsAfter(this::repairWallet);
        failWith(new IllegalStateException("a bug"));
        raised(HealthCode.PAYMENTS_FAILING, () -> rig.run.health()).endsAfter(this::repairWallet);
    }

    @Test
    void failingJournalIsReportedUntilItAcceptsThePayment() {
        rig.journal.failAppend = append -> true;
        rig.dueRound();
        var failing = raised(HealthCode.PAYMENT_JOURNAL_FAILING, () -> rig.run.health());

        rig.journal.failAppend = append -> false;
        rig.round();
        failing.assertEnded();
    }

    @Test
    void roundThatHangsIsReportedUntilItReturns() {
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        rig.run.start();
        var unused = rig.run.inspect(wallet -> entered.complete(null) && released.join() == null);
        entered.join();
        rig.clock.advance(Duration.ofMinutes(11));

        raised(HealthCode.PAYMENTS_STALLED, () -> rig.run.health()).endsAfter(() -> released.complete(null));
        rig.run.close();
    }

    @Test
    void reportsInsufficientFunds() throws Exception {
        rig.credit(2, 50_000_000);
        assertDegraded("insufficient funds", "Fund");
    }

    @Test
    void reindexingDaemonIsBehindRatherThanUnreachable() {
        rig.wallet.before = call -> {
            throw new WalletBehindException(Reason.UNREACHABLE, "reindexing");
        };
        assertDegraded("not caught up", "Wait");
    }

    @Test
    void reportsWalletThatIsNotSynced() {
        rig.wallet.lag = "block 7 of 9";
        assertDegraded("not caught up", "Wait");

        var behind = raised(HealthCode.WALLET_BEHIND, () -> rig.run.health());
        rig.wallet.lag = null;
        rig.round();
        behind.assertEnded();
    }

    @Test
    void reportsOperatorHold() {
        rig.run.hold("until 12:00");
        assertDegraded("held by the operator", "release");

        var paused = raised(HealthCode.PAYMENTS_PAUSED, () -> rig.run.health());
        rig.run.release();
        rig.round();
        paused.assertEnded();
    }

    @Test
    void reportsTransactionMissingFromJournal() {
        rig.sendExternally(1, 7_000);
        assertDegraded("not in the journal", "payout book");
    }

    @Test
    void reportsUtxoSpentElsewhere() {
        rig.dueRound();
        rig.wallet.restart();
        rig.wallet.spendElsewhere(rig.query(accounting ->
                List.copyOf(PaymentTransactions.inputs(accounting.payments().open()))));
        assertDegraded("spent elsewhere", "payout cancel");
    }

    @Test
    void aConflictDoesNotHideAnotherUnbookedTransaction() {
        rig.dueRound();
        rig.wallet.restart();
        rig.wallet.spendElsewhere(PaymentTransactions.inputs(rig.pendingTransaction()));
        Hash256 txid = rig.sendExternally(1, 7_000);
        rig.run.start();
        // The funds check reads the wallet like this.
        assertThat(rig.run.inspect(WalletAccess::hasUnbookedTransactions).join())
                .isTrue();
        assertThat(rig.run.refresh().join().reason()).doesNotContain(txid.toString());

        rig.clock.advance(SendsNotInJournal.BOOKING_TIME);
        rig.run.refresh().join();

        assertThat(rig.run.health().code()).isEqualTo("PAYMENT_INPUT_SPENT");
        assertThat(rig.run.health().detail()).contains("an input of payment 1", txid.toString());
        rig.run.close();
    }

    @Test
    void cancellationNamesTheVersionThatHasReplacedTheOthers() {
        rig.dueRound();
        Transaction first = rig.pendingTransaction();
        rig.runCommand(run -> run.raise(1));
        Transaction bumped = rig.query(ledger -> ledger.payments().open().get(0).newest());

        assertThatThrownBy(() -> rig.runCommand(run -> run.cancel(1)))
                .hasMessageContaining(bumped.txid() + " may still confirm");

        rig.abandon(first);
        rig.abandon(bumped);
        rig.runCommand(run -> run.cancel(1));
        List<Hash256> cancelled = new ArrayList<>();
        try (JournalCursor cursor = rig.journal.readFrom(1)) {
            while (cursor.next()) {
                if (cursor.record().type() == RecordType.PAYMENT_STATUS) {
                    PaymentStatusRecord status = PaymentStatusRecord.of(cursor.record());
                    if (status.status() == PaymentStatusRecord.Status.CANCELLED) {
                        cancelled.add(status.txid());
                    }
                }
            }
        }
        assertThat(cancelled).containsExactly(bumped.txid());
    }

    @Test
    void aPauseDoesNotHideAUtxoSpentElsewhere() {
        rig.dueRound();
        rig.wallet.restart();
        rig.wallet.spendElsewhere(PaymentTransactions.inputs(rig.pendingTransaction()));
        rig.run.hold("audit");

        assertThat(rig.round().reason()).contains("held by the operator: audit", "an input of payment 1");
        assertThat(rig.run.health().code()).isEqualTo("PAYMENT_INPUT_SPENT");

        rig.wallet.mine(3);
        assertThat(rig.runCommand(run -> run.cancel(1)).reason())
                .contains("held by the operator: audit")
                .doesNotContain("spent elsewhere");
    }

    @ParameterizedTest
    @EnumSource(names = {"PAYMENT_ABANDONED", "PAYMENT_INPUT_REORGANISED", "PAYMENT_STUCK", "PAYMENT_UNCONFIRMED"})
    void aPauseHidesNoProblemOfAnOpenPayment(HealthCode problem) {
        rig.dueRound();
        Hash256 txid = rig.pendingTransaction().txid();
        rig.run.hold("audit");
        switch (problem) {
            case PAYMENT_ABANDONED -> {
                rig.wallet.dropFromMempool(txid);
                rig.wallet.abandoned.add(txid);
            }
            case PAYMENT_INPUT_REORGANISED -> {
                rig.wallet.mine(1);
                rig.wallet.reorgOut(txid, true);
                rig.wallet.mine(1);
            }
            case PAYMENT_STUCK -> rig.wallet.stuck = "flush it";
            default -> {
                rig.wallet.allowsReplacement = false;
                rig.clock.advance(PaymentVersions.FIRST_BUMP_AGE);
            }
        }

        PayoutStatus status = rig.round();

        assertThat(rig.run.health().code()).isEqualTo(problem.name());
        assertThat(status.state()).isEqualTo(PayoutStatus.State.HELD);
        assertThat(status.reason()).startsWith("held by the operator: audit").contains("payment 1");
    }

    @Test
    void thePoolsHoldNamesTheProblemOfAnOpenPayment() {
        rig.dueRound();
        rig.wallet.restart();
        rig.wallet.spendElsewhere(PaymentTransactions.inputs(rig.pendingTransaction()));
        assertThat(rig.run.rounds().operatorHold().place(SafetyHold.LEDGER_DIVERGED))
                .isTrue();

        rig.round();

        assertThat(rig.run.health().code()).isEqualTo("PAYMENTS_HELD_BY_POOL");
        assertThat(rig.run.health().detail()).contains("ledger verify", "an input of payment 1");
    }

    @Test
    void aPauseDoesNotHideThatTheWalletLacksAPayment() throws Exception {
        rig.bootWithNewestRules();
        rig.settle(1);
        rig.run.hold("restoring the wallet");
        rig.wallet.forgotten.add(rig.wallet.transactions().get(0).txid());

        assertThat(rig.round().reason()).startsWith("held by the operator: restoring the wallet");
        var lacking = raised(HealthCode.WALLET_LACKS_PAYMENTS, rig.run::health);

        rig.wallet.forgotten.clear();
        rig.round();
        lacking.assertEnded();
        assertThat(rig.run.health().code()).isEqualTo("PAYMENTS_PAUSED");
    }

    @Test
    void aPauseRepeatsAPassedComparisonOnlyAfterAnInterval() throws Exception {
        rig.bootWithNewestRules();
        rig.settle(1);
        rig.run.hold("for a week");
        rig.round();
        rig.wallet.forgotten.add(rig.wallet.transactions().get(0).txid());

        rig.round();
        assertThat(rig.run.health().code()).isEqualTo("PAYMENTS_PAUSED");

        rig.clock.advance(PayoutRounds.HELD_COMPARISON_INTERVAL);
        rig.round();
        assertThat(rig.run.health().code()).isEqualTo("WALLET_LACKS_PAYMENTS");
    }

    @Test
    void aManualPaymentDuringAPauseIsReportedOnlyOnceItsBookingIsOverdue() {
        rig.run.hold("paying by hand");
        rig.round();
        rig.sendExternally(1, 7_000);
        rig.clock.advance(PayoutRounds.HELD_COMPARISON_INTERVAL);

        rig.round();
        assertThat(rig.run.health().code()).isEqualTo("PAYMENTS_PAUSED");

        rig.clock.advance(SendsNotInJournal.BOOKING_TIME);
        rig.round();
        assertThat(rig.run.health().code()).isEqualTo("PAYMENTS_UNBOOKED");
    }

    /** New payments are still made. */
    @Test
    void reportsPaymentThatDoesNotConfirm() {
        rig.dueRound();
        rig.wallet.allowsReplacement = false;
        rig.clock.advance(PaymentVersions.FIRST_BUMP_AGE);
        assertDegraded("not confirming", "payout raise");

        var unconfirmed = raised(HealthCode.PAYMENT_UNCONFIRMED, () -> rig.run.health());
        rig.wallet.mine(3);
        rig.round();
        unconfirmed.assertEnded();
    }

    @Test
    void abandonedPaymentIsReportedUntilItIsCancelled() {
        rig.dueRound();
        rig.abandon(rig.pendingTransaction());
        rig.round();

        raised(HealthCode.PAYMENT_ABANDONED, () -> rig.run.health())
                .endsAfter(() -> rig.runCommand(run -> run.cancel(1)));
    }

    @Test
    void paymentWhoseInputLeftTheChainIsReportedUntilItIsCancelled() {
        rig.dueRound();
        rig.wallet.mine(1);
        rig.wallet.reorgOut(rig.pendingTransaction().txid(), true);
        rig.wallet.mine(1);
        rig.round();
        var gone = raised(HealthCode.PAYMENT_INPUT_REORGANISED, () -> rig.run.health());

        rig.wallet.mine(10);
        rig.runCommand(run -> run.cancel(1));
        gone.assertEnded();
    }

    @Test
    void aFullDiskIsNotBlamedOnTheWallet() {
        rig.wallet.before = call -> {
            throw new WalletException(Reason.NOT_ASKED, "no space", new FileSystemException("wallet.locks"));
        };
        assertDegraded("cannot be written", "disk space");
    }

    /** On Monero, that is part of every run with more payees than one transaction holds. */
    @Test
    void waitingForTheChangeOfARecentPaymentIsNoIssueForAnHour() throws Exception {
        rig.credit(1, 9_500_000);
        rig.dueRound();
        rig.credit(2, 50_000);

        rig.runCommand(run -> {
            var status = run.runNow();
            assertThat(status.join().reason()).contains("change");
            assertThat(run.health().status()).isEqualTo(Status.UP);
            return status;
        });
        assertDegraded("waiting for the wallet", "resume automatically");
        var busy = raised(HealthCode.WALLET_BUSY, () -> rig.run.health());

        rig.credit(2, 9_500_000); // more than the change
        assertDegraded("insufficient funds", "Fund");

        rig.wallet.fund(9_500_000);
        rig.wallet.mine(3);
        rig.round();
        busy.assertEnded();
        assertThat(rig.run.health().code()).isEmpty();
    }

    @Test
    void aShortfallStaysInHealthWhileAPartialPayoutIsUnconfirmed() throws Exception {
        rig.credit(2, 9_400_000);
        rig.credit(3, 9_500_000); // The wallet has ten million.
        assertDegraded("insufficient funds", "Fund");

        for (int confirmations = 0; confirmations < 3; confirmations++) {
            rig.round();
            assertThat(rig.run.health().status()).isEqualTo(Status.DEGRADED);
            assertThat(rig.run.health().cause()).contains("insufficient funds");
            rig.wallet.mine(1);
        }
    }

    @Test
    void aShortfallIsReportedAgainByTheFirstRunAfterARestart() throws Exception {
        rig.credit(2, 9_400_000);
        rig.credit(3, 9_500_000);
        rig.dueRound();
        rig.reboot();

        rig.runCommand(run -> run.runNow().thenApply(status -> {
            assertThat(run.health().cause()).contains("insufficient funds");
            return status;
        }));
    }

    /** A pool without a fee, whose miners pay the transaction fees, has exactly what it owes. */
    @Test
    void changeThatEqualsTheRestOfTheRunIsNoShortfall() throws Exception {
        rig.credit(1, 9_500_000);
        rig.dueRound();
        rig.credit(2, rig.wallet.funds());
        rig.reboot();

        assertThat(rig.runCommand(PayoutRun::runNow).reason()).contains("change");
    }

    @Test
    void aShortfallEndsOnceADepositAndThePendingChangeCoverIt() throws Exception {
        rig.credit(2, 9_400_000);
        rig.credit(3, 9_500_000);
        assertDegraded("insufficient funds", "Fund");
        var empty = raised(HealthCode.WALLET_INSUFFICIENT_FUNDS, () -> rig.run.health());

        rig.wallet.fund(9_400_000);

        assertThat(rig.round().reason()).contains("change");
        empty.assertEnded();
        assertThat(rig.run.health().status()).isEqualTo(Status.UP);
    }

    /** {@code payout book} rejects such a transaction. */
    @Test
    void sendWithUnknownPayeesMustBeRecordedManually() throws Exception {
        Hash256 txid = rig.sendExternally(1, 50_000);
        rig.wallet.payeesUnknown.add(txid);
        assertDegraded("no record of its payees", "payout paid");

        var unknown = raised(HealthCode.PAYMENT_PAYEES_UNKNOWN, () -> rig.run.health());
        rig.wallet.mine(3);
        rig.runCommand(run -> run.ignoreSends(List.of(txid), "no payout"));
        unknown.assertEnded();
    }

    /** The next payment needs its change, but that wait will not end by itself. */
    @Test
    void aStuckPaymentIsReportedWhileOthersWaitForItsChange() throws Exception {
        rig.credit(1, 9_500_000);
        rig.dueRound();
        rig.wallet.stuck = "flush it";
        rig.credit(2, 50_000);

        rig.runCommand(run -> {
            var status = run.runNow();
            assertThat(status.join().reason()).contains("payment 1", "flush it", "change");
            assertThat(run.health().cause()).contains("stuck in the mempool");
            return status;
        });
        assertDegraded("stuck in the mempool", "detail");

        var stuck = raised(HealthCode.PAYMENT_STUCK, () -> rig.run.health());
        rig.wallet.stuck = null;
        rig.wallet.mine(3);
        rig.round();
        stuck.assertEnded();
    }

    @Test
    void theReasonForAFailedFeeBumpStaysInTheStatus() {
        rig.dueRound();
        rig.wallet.allowsReplacement = false;
        rig.clock.advance(PaymentVersions.FIRST_BUMP_AGE);
        rig.round();
        rig.clock.advance(Duration.ofSeconds(30));

        assertThat(rig.round().reason()).contains("txn-mempool-conflict");
    }

    @Test
    void errorDoesNotAdviseAbandoningIfWalletCannot() {
        rig.dueRound();
        rig.wallet.rebroadcasts = false;
        rig.wallet.stuck = "flush it";

        assertThatThrownBy(() -> rig.runCommand(run -> run.cancel(1)))
                .hasMessageContaining("cannot be cancelled")
                .hasMessageContaining("flush it")
                .hasMessageNotContaining("Abandon");
    }

    @Test
    void aWalletThatCannotSignIsReportedBeforeAnybodyIsOwed() {
        try (PayoutRig empty = new PayoutRig(PayoutRig.POLICY)) {
            empty.wallet.isViewOnly = true;
            empty.round();
            ComponentHealth health = empty.run.health();
            assertThat(health.status()).isEqualTo(Status.DEGRADED);
            assertThat(health.cause()).contains("cannot sign");
            assertThat(health.detail()).contains("view-only");
            var cannotSign = raised(HealthCode.WALLET_CANNOT_SIGN, empty.run::health);

            empty.wallet.isViewOnly = false;
            empty.round();
            cannotSign.assertEnded();
            assertThat(empty.run.health().status()).isEqualTo(Status.UP);
        }
    }

    @Test
    void paymentOfAnotherWalletIsReportedUntilThatWalletIsBack() {
        rig.dueRound();
        rig.wallet.restart();
        rig.wallet.isAnotherWallet = true;
        rig.round();
        var other = raised(HealthCode.PAYMENT_FROM_OTHER_WALLET, () -> rig.run.health());

        rig.wallet.isAnotherWallet = false;
        rig.round();
        other.assertEnded();
    }

    /** A reorganisation has returned the transaction that funded the cancelled payment to the mempool. */
    @Test
    void payoutsWaitUntilTheInputOfACancelledPaymentIsConfirmed() throws Exception {
        var parent = rig.wallet.spendAll(1_000);
        byte[] rawParent = rig.wallet.find(parent).orElseThrow().raw();
        rig.wallet.mine(3);
        rig.dueRound();
        rig.wallet.raiseMempoolMinFee(Long.MAX_VALUE);
        rig.wallet.minFee = 0;
        rig.wallet.abandoned.add(
                rig.query(ledger -> ledger.payments().open().get(0).newest().txid()));
        rig.runCommand(run -> {
            run.hold("the test makes the next run");
            return run.cancel(1);
        });
        rig.wallet.reorgOut(parent, false);
        assertThat(rig.wallet.broadcast(rawParent, parent).isSuccess()).isTrue();
        rig.dueRound();
        var waiting = raised(HealthCode.CANCELLED_PAYMENT_MAY_CONFIRM, rig.run::health);

        rig.wallet.mine(1);
        rig.dueRound();

        waiting.assertEnded();
        assertThat(rig.received(1)).isEqualTo(50_000);
    }
}

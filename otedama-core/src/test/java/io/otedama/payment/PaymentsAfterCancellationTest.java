package io.otedama.payment;

import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.health.HealthCode;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.spi.TxOutPoint;
import io.otedama.testkit.FakeTransaction;
import io.otedama.testkit.FakeWallet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A payment to two miners has left the mempool and was abandoned, but another node may still mine it. */
@Timeout(60)
class PaymentsAfterCancellationTest {
    private static final long OWED = 50_000;

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private Transaction abandoned;
    private long beforePayment;

    /** Where the pool can learn of the cancelled transaction. */
    enum Source {
        JOURNAL,
        WALLET
    }

    @BeforeEach
    void payEvictAndAbandon() throws Exception {
        rig.credit(1, OWED);
        rig.credit(2, OWED);
        beforePayment = rig.journal.durableSequence();
        rig.dueRound();
        abandoned = rig.query(ledger -> ledger.payments().open().get(0).newest());
        rig.wallet.raiseMempoolMinFee(Long.MAX_VALUE);
        rig.wallet.minFee = 0;
        rig.wallet.abandoned.add(abandoned.txid());
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void cancel() {
        rig.runCommand(run -> {
            run.hold("the test makes the next run");
            return run.cancel(1);
        });
    }

    /** Runs payouts twice, with a restart in between, paying each miner in a separate transaction. */
    private void runInSeveralTransactions(Source source) {
        cancel();
        if (source == Source.WALLET) {
            rig.restoreCopy(beforePayment);
        }
        rig.wallet.listsAbandoned = source == Source.WALLET;
        rig.wallet.maxOutputs = 1;
        rig.dueRound();
        rig.reboot();
        rig.dueRound();
    }

    private void mineAbandonedInsteadOf(Hash256 rival) {
        rig.wallet.reorgOut(rival, false);
        mineAbandoned();
    }

    private void mineAbandoned() {
        rig.wallet.abandoned.clear();
        assertThat(rig.wallet.broadcast(abandoned.raw(), abandoned.txid()).isSuccess())
                .isTrue();
        rig.wallet.mine(3);
    }

    @ParameterizedTest
    @EnumSource
    void noDoublePaymentIfCancelledPaymentConfirmsAfterMultiTransactionRun(Source source) {
        runInSeveralTransactions(source);
        List<FakeTransaction> rivals = rig.wallet.transactions().stream()
                .filter(t -> t.inputs().containsAll(PaymentTransactions.inputs(abandoned)))
                .toList();
        assertThat(rivals).hasSize(1);

        mineAbandonedInsteadOf(rivals.get(0).txid());

        assertThat(List.of(rig.received(1), rig.received(2))).containsOnly(OWED);
    }

    @ParameterizedTest
    @EnumSource
    void theRestOfTheRunIsPaidWhenItsFirstTransactionIsFinal(Source source) {
        runInSeveralTransactions(source);
        rig.wallet.mine(2);
        assertThat(rig.round().reason()).contains(abandoned.txid().toString());
        assertThat(rig.run.health().remedy()).contains("resume automatically");
        assertThat(rig.received(1) + rig.received(2)).isEqualTo(OWED);

        rig.wallet.mine(1);
        assertThat(rig.round().state()).isEqualTo(State.IDLE);
        rig.wallet.mine(3);
        rig.round();

        rig.assertSettled(2);
    }

    @Test
    void paysAgainAfterReorgRemovesTheInputOfTwoCancelledPayments() throws Exception {
        cancel();
        rig.credit(3, OWED);
        rig.dueRound();
        Payment second = rig.query(ledger -> ledger.payments().open().get(0));
        rig.wallet.mine(1);
        rig.wallet.reorgOut(second.newest().txid(), true);
        rig.wallet.mine(3);
        rig.round();

        rig.runCommand(run -> run.cancel(second.id()));
        rig.dueRound();
        rig.wallet.mine(3);

        assertThat(List.of(rig.received(1), rig.received(2), rig.received(3))).containsOnly(OWED);
    }

    @Test
    void noDoublePaymentIfCancelledPaymentDisplacesWithdrawal() {
        cancel();
        Hash256 withdrawal = rig.wallet.spendElsewhere(PaymentTransactions.inputs(abandoned));
        rig.dueRound();

        mineAbandonedInsteadOf(withdrawal);

        assertThat(List.of(rig.received(1), rig.received(2))).containsOnly(OWED);
    }

    @Test
    void payoutsWaitUntilTheyCanSpendACancelledInput() {
        cancel();
        List<TxOutPoint> inputs = PaymentTransactions.inputs(abandoned);
        rig.wallet.lock(inputs);

        String reason = rig.dueRound().reason();

        assertThat(rig.wallet.transactions()).isEmpty();
        assertThat(reason).contains(inputs.get(0).toString(), "lockunspent", "payout ignore " + abandoned.txid());
        var waiting = raised(HealthCode.CANCELLED_PAYMENT_MAY_CONFIRM, rig.run::health);

        rig.wallet.unlock(inputs);
        assertThat(rig.wallet.hasLocks()).isFalse();
        rig.settle(2);
        waiting.assertEnded();
    }

    /** The wait can last for days, and a signer counts what it signs. */
    @Test
    void nothingIsSignedWhileTheOperatorLocksTheCancelledInputs() {
        cancel();
        rig.wallet.lock(PaymentTransactions.inputs(abandoned));
        rig.wallet.changeProcess();
        List<TxOutPoint> signed = new ArrayList<>();
        rig.wallet.announcesLocks = true;
        rig.round();
        assertThat(rig.wallet.announceLocks(signed::addAll)).isTrue();

        var round = CompletableFuture.supplyAsync(rig::dueRound);
        await().until(() -> {
            rig.clock.advance(Duration.ofSeconds(5)); // A new lock may be another payer's.
            return round.isDone();
        });

        assertThat(rig.run.health().code()).isEqualTo("CANCELLED_PAYMENT_MAY_CONFIRM");
        assertThat(signed).isEmpty();
    }

    /** The input may be in a former wallet whose keys are lost. */
    @Test
    void theOperatorCanAcceptTheRiskAndStillLearnsOfAReturn() {
        cancel();
        rig.wallet.lock(PaymentTransactions.inputs(abandoned));

        rig.runCommand(run -> run.ignoreSends(List.of(), "all that is waiting"));
        rig.dueRound();
        assertThat(rig.wallet.transactions()).isEmpty();

        rig.runCommand(run -> run.ignoreSends(List.of(abandoned.txid()), "the keys are lost"));
        rig.settle(2);

        mineAbandoned();
        assertThat(rig.dueRound().reason()).contains("payout book " + abandoned.txid());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCancelledPaymentThatHasReturnedCannotBeIgnored(boolean isNamed) {
        cancel();
        mineAbandoned();
        List<Hash256> selection = isNamed ? List.of(abandoned.txid()) : List.of();

        assertThatThrownBy(() -> rig.runCommand(run -> run.ignoreSends(selection, "not a payout")))
                .hasMessageContainingAll("paid twice", "payout book " + abandoned.txid());

        rig.runCommand(run -> run.bookSends(selection));
        rig.settle(2);
    }

    private void changeWallet() {
        rig.wallet.ofFormerWallet.addAll(PaymentTransactions.inputs(abandoned));
        rig.wallet.forgotten.add(abandoned.txid());
        rig.wallet.abandoned.clear();
        rig.wallet.fund(10 * OWED);
        rig.reboot();
    }

    @Test
    void aSpendFromAFormerWalletHoldsPayoutsUntilTheOperatorDeclaresItFinal() {
        cancel();
        changeWallet();
        rig.wallet.forgotten.add(rig.wallet.spendElsewhere(PaymentTransactions.inputs(abandoned)));

        String reason = rig.dueRound().reason();

        assertThat(List.of(rig.received(1), rig.received(2))).containsOnly(0L);
        assertThat(reason).contains("is final", "payout ignore " + abandoned.txid());
        var waiting = raised(HealthCode.CANCELLED_PAYMENT_MAY_CONFIRM, rig.run::health);

        rig.wallet.mine(3);
        rig.runCommand(run -> run.ignoreSends(List.of(abandoned.txid()), "input-spent"));
        rig.reboot();
        rig.dueRound();

        waiting.assertEnded();
        assertThat(List.of(rig.received(1), rig.received(2))).containsOnly(OWED);
    }

    /** A node finds another wallet's transaction only through an unspent output. */
    @Test
    void aFormerWalletsPaymentWhoseOutputsAreAllSpentCanBeBooked() throws Exception {
        cancel();
        mineAbandoned();
        changeWallet();
        rig.bootWithNewestRules();
        rig.wallet.withoutUnspentOutputs.add(abandoned.txid());
        rig.run.release();

        assertThat(rig.dueRound().reason()).contains("payout paid " + abandoned.txid());
        var waiting = raised(HealthCode.CANCELLED_PAYMENT_MAY_CONFIRM, rig.run::health);

        rig.recordManualPayment(abandoned.txid(), 1, OWED);
        rig.recordManualPayment(abandoned.txid(), 2, OWED);
        rig.credit(3, OWED);
        rig.dueRound();
        rig.wallet.mine(1);

        assertThat(List.of(rig.received(1), rig.received(2), rig.received(3))).containsOnly(OWED);
        waiting.assertEnded();
    }

    @Test
    void aChangeOfWalletHoldsNothingOnceAFinalPaymentHasSpentTheInput() throws Exception {
        cancel();
        rig.credit(3, OWED);
        rig.dueRound();
        rig.wallet.mine(3);
        rig.round();
        changeWallet();
        rig.credit(4, OWED);

        rig.dueRound();

        assertThat(rig.received(4)).isEqualTo(OWED);
    }

    @Test
    void aChangeOfWalletHoldsNothingIfTheInputWasSpentBeforeTheCancellation() {
        rig.wallet.spendElsewhere(PaymentTransactions.inputs(abandoned));
        rig.wallet.mine(3);
        rig.round();
        cancel();
        changeWallet();

        rig.dueRound();

        assertThat(List.of(rig.received(1), rig.received(2))).containsOnly(OWED);
    }

    private void returnFromFormerWallet() {
        cancel();
        mineAbandoned();
        rig.wallet.forgotten.add(abandoned.txid());
    }

    @Test
    void aPaymentThatReturnsFromAFormerWalletIsNotRepeated() {
        returnFromFormerWallet();

        rig.dueRound();
        assertThat(rig.dueRound().reason()).contains("payout paid " + abandoned.txid());
        assertThat(List.of(rig.received(1), rig.received(2))).containsOnly(OWED);
        var waiting = raised(HealthCode.CANCELLED_PAYMENT_MAY_CONFIRM, rig.run::health);

        rig.recordManualPayment(abandoned.txid(), 1, OWED);
        rig.recordManualPayment(abandoned.txid(), 2, OWED);
        rig.dueRound();
        waiting.assertEnded();
    }

    @Test
    void aFormerWalletsPaymentHoldsPayoutsUntilAllOfItIsBooked() throws Exception {
        rig.bootWithNewestRules();
        returnFromFormerWallet();
        rig.run.release();
        rig.credit(3, OWED);
        rig.dueRound();

        rig.recordManualPayment(abandoned.txid(), 1, OWED);
        rig.dueRound();
        assertThat(rig.run.health().code()).isEqualTo("CANCELLED_PAYMENT_MAY_CONFIRM");

        rig.recordManualPayment(abandoned.txid(), 2, OWED);
        rig.dueRound();
        rig.wallet.mine(1);
        assertThat(List.of(rig.received(1), rig.received(2), rig.received(3))).containsOnly(OWED);
    }

    @Test
    void aFormerWalletsPaymentThatIsBookedStopsNoLaterOne() throws Exception {
        returnFromFormerWallet();
        rig.recordManualPayment(abandoned.txid(), 1, OWED);
        rig.recordManualPayment(abandoned.txid(), 2, OWED);
        rig.reboot();
        rig.credit(3, OWED);

        rig.dueRound();
        rig.wallet.mine(1);

        assertThat(List.of(rig.received(1), rig.received(2), rig.received(3))).containsOnly(OWED);
    }

    /** Its miners may have been paid again already, and then have no balance to book it against. */
    @Test
    void aPaymentThatReturnsFromAFormerWalletCanBeIgnored() {
        returnFromFormerWallet();
        rig.dueRound();
        var waiting = raised(HealthCode.CANCELLED_PAYMENT_MAY_CONFIRM, rig.run::health);

        rig.runCommand(run -> run.ignoreSends(List.of(abandoned.txid()), "the pool bears it"));
        rig.dueRound();

        waiting.assertEnded();
    }

    /** Such a transaction cannot be booked, so ignoring it is the last step of booking it by hand. */
    @Test
    void aReturnedPaymentWithUnknownPayeesCanBeIgnored() {
        cancel();
        mineAbandoned();
        rig.wallet.payeesUnknown.add(abandoned.txid());

        PayoutStatus status = rig.runCommand(run -> run.ignoreSends(List.of(abandoned.txid()), "reviewed"));

        assertThat(status.explained()).isOne();
    }

    /** Every wallet call fails from the moment the cancellation is durable. */
    @Test
    void aCrashRightAfterTheCancellationLeavesNoInputLocked() {
        rig.wallet.before = call -> {
            if (rig.balance(1, Bucket.PAYABLE) == OWED) {
                throw FakeWallet.unreachable(call);
            }
        };
        rig.runCommand(
                run -> run.cancel(1).exceptionallyCompose(crash -> CompletableFuture.completedFuture(run.status())));

        assertThat(rig.balance(1, Bucket.PAYABLE)).isEqualTo(OWED);
        assertThat(rig.wallet.hasLocks()).isFalse();
    }
}

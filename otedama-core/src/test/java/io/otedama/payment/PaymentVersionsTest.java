package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.testkit.FakeTransaction;
import io.otedama.testkit.FakeWallet;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A payment whose fee is bumped, by the operator or by the pool, has several transactions but is paid once. */
@Timeout(60)
class PaymentVersionsTest {
    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);

    @AfterEach
    void close() {
        rig.close();
    }

    private List<Payment> openPayments() {
        return rig.query(accounting -> accounting.payments().open());
    }

    private Hash256 newestTxid() {
        List<FakeTransaction> all = rig.wallet.transactions();
        return all.get(all.size() - 1).txid();
    }

    private void settle(int miners) {
        rig.wallet.mine(3);
        rig.round();
        rig.assertSettled(miners);
    }

    @Test
    void operatorFeeBumpIsRecognisedAsSamePayment() throws Exception {
        rig.credit(1, 50_000);
        rig.credit(2, 60_000);
        rig.dueRound();
        Hash256 bumped = rig.wallet.bumpFee(newestTxid(), 5_000);
        assertThat(rig.round().state()).isEqualTo(State.IDLE);
        assertThat(openPayments().get(0).transactions())
                .extracting(t -> t.txid())
                .hasSize(2)
                .endsWith(bumped);
        rig.credit(1, 70_000); // New payments are still made.
        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);
        settle(2);
        assertThat(rig.received(1)).isEqualTo(120_000);
    }

    /** Litecoin Core lists its history slowly for as long as a large payment is in the mempool. */
    @Test
    void stuckPaymentIsBumpedAlthoughHistoryIsSlow() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        Hash256 original = newestTxid();
        rig.wallet.onRead = this::outlastPermit;
        rig.clock.advance(PaymentVersions.FIRST_BUMP_AGE);
        rig.round();
        assertThat(newestTxid())
                .isNotEqualTo(original)
                .isEqualTo(openPayments().get(0).newest().txid());
        settle(1);
    }

    @Test
    void journaledReplacementIsBroadcastAlthoughHistoryIsSlow() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        Hash256 original = newestTxid();
        rig.wallet.onRead = () -> rig.wallet.allowsReplacement = false;
        rig.clock.advance(PaymentVersions.FIRST_BUMP_AGE);
        rig.round();
        assertThat(newestTxid()).isEqualTo(original);

        rig.wallet.allowsReplacement = true;
        rig.wallet.onRead = this::outlastPermit;
        rig.round();
        assertThat(newestTxid())
                .isNotEqualTo(original)
                .isEqualTo(openPayments().get(0).newest().txid());
        settle(1);
    }

    /** With no version in the mempool, somebody else may have paid the miners while the check was running. */
    @Test
    void replacementOfEvictedPaymentIsNotBroadcastAfterSlowCheck() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        Hash256 original = newestTxid();
        rig.wallet.onRead = () -> {
            outlastPermit();
            rig.wallet.restart();
        };
        rig.clock.advance(PaymentVersions.FIRST_BUMP_AGE);
        rig.round();
        Hash256 replacement = openPayments().get(0).newest().txid();
        assertThat(replacement).isNotEqualTo(original);
        assertThat(rig.wallet.find(replacement)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBumpAboveItsLimitWaitsForTheOperator(boolean isEvicted) throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        rig.wallet.minFee = rig.policy.maxBumpFee() + 1;
        if (isEvicted) {
            rig.wallet.restart();
        }
        rig.clock.advance(PaymentVersions.FIRST_BUMP_AGE);
        rig.round();

        assertThat(openPayments().get(0).transactions()).hasSize(1);
        assertThat(rig.run.health().code()).isEqualTo("PAYMENT_UNCONFIRMED");
        assertThat(rig.run.health().detail()).contains("payments.maxBumpFee", "payout raise 1");

        rig.runCommand(run -> run.raise(1));
        assertThat(openPayments().get(0).transactions()).hasSize(2);
        settle(1);
    }

    @Test
    void theLimitCoversAllBumpsOfAPaymentAndIsReportedWhileARunAwaitsApproval() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        rig.policy = rig.policy.withApproval(PaymentPolicy.Approval.HELD);
        rig.reboot();
        rig.credit(2, 50_000);
        rig.wallet.minFee = rig.policy.maxBumpFee();
        for (int due = 0; due < 2; due++) {
            rig.clock.advance(PaymentVersions.FIRST_BUMP_AGE);
            assertThat(rig.round().state()).isEqualTo(State.AWAITING_APPROVAL);
            assertThat(openPayments().get(0).transactions()).hasSize(2);
        }

        assertThat(rig.run.health().code()).isEqualTo("PAYMENT_UNCONFIRMED");
    }

    private void outlastPermit() {
        rig.clock.advance(BroadcastCheck.PERMIT_VALIDITY.plusSeconds(1));
    }

    @Test
    void repeatedOrLateFeeBumpsAreRecognised() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        Hash256 second = rig.wallet.bumpFee(newestTxid(), 5_000);
        rig.round();
        rig.wallet.bumpFee(second, 5_000);
        rig.reboot();
        rig.wallet.mine(5); // The transaction is deeply confirmed before the pool checks.
        rig.round(); // This round recognises the replacement.
        assertThat(rig.round().openPayments()).isZero();
        rig.assertSettled(1);
        long pool = rig.query(accounting -> accounting.ledger().balance(AccountTable.POOL, Bucket.PAYABLE));
        assertThat(pool).as("the pool bears the dearer fee").isLessThan(-60_000);
    }

    @Test
    void paymentIsNotCancelledWhileConflictingTransactionPaysOneOfItsPayees() throws Exception {
        rig.credit(1, 50_000);
        rig.credit(2, 60_000);
        rig.dueRound();
        Payment payment = openPayments().get(0);
        FakeTransaction first = rig.wallet.transactions().get(0);
        PaymentOutput half = first.outputs().get(0);
        rig.wallet.raiseMempoolMinFee(Long.MAX_VALUE);
        rig.wallet.pay(first.inputs(), List.of(half)); // The rival pays one of the two payees.
        rig.wallet.mine(3);
        PayoutStatus status = rig.round();
        assertThat(status.state()).isEqualTo(State.HELD);
        rig.run.start();
        assertThatThrownBy(() -> rig.run.cancel(payment.id()).get(10, TimeUnit.SECONDS))
                .hasMessageContaining("pays 1 of its payees");
        assertThat(rig.balance(1, Bucket.PAYING) + rig.balance(2, Bucket.PAYING))
                .isEqualTo(110_000);

        rig.wallet.minFee = 0;
        assertThat(status.reason()).contains("payout book", "3 confirmations");
        assertThat(rig.run.bookSends(List.of()).get(10, TimeUnit.SECONDS).state())
                .isEqualTo(State.IDLE);
        rig.run.close();
        rig.dueRound(); // This pays the miner that the rival left out.
        settle(2);
        assertThat(rig.received(1)).isEqualTo(50_000);
    }

    @Test
    void poolBumpsFeeOfPaymentEvictedFromMempool() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        rig.wallet.raiseMempoolMinFee(10_000);
        assertThat(rig.wallet.transactions()).isEmpty();
        rig.credit(2, 60_000);
        assertThat(rig.dueRound().state()).isNotEqualTo(State.HELD);
        rig.round();
        assertThat(openPayments()).hasSize(2).allMatch(p -> p.status() == Status.BROADCAST);
        assertThat(rig.round().reason()).isEmpty();
        settle(2);
    }

    @Test
    void unbumpablePaymentDoesNotHoldOthers() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        rig.wallet.raiseMempoolMinFee(2_000_000); // The minimum fee exceeds the value of the payment's UTXO.
        PayoutStatus status = rig.round();
        assertThat(status.state()).isEqualTo(State.IDLE);
        assertThat(status.reason()).contains("is refused by the node: mempool min fee not met");
        assertThat(rig.run.health().status()).isEqualTo(ComponentHealth.Status.DEGRADED);
        rig.round();
        assertThat(rig.errors).hasSizeBetween(1, 2); // The error is reported, but not repeated.

        rig.wallet.minFee = 0;
        rig.credit(2, 60_000);
        assertThat(rig.dueRound().reason()).isEmpty();
        settle(2);
    }

    @Test
    void longUnconfirmedPaymentIsBumpedUpToVersionLimit() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        rig.clock.advance(PaymentVersions.FIRST_BUMP_AGE.minusSeconds(1));
        rig.round();
        assertThat(openPayments().get(0).transactions()).hasSize(1);
        for (int day = 0; day < 10; day++) {
            rig.clock.advance(Duration.ofDays(1));
            rig.round();
        }
        assertThat(openPayments().get(0).transactions()).hasSize(PaymentTransactions.MAX_VERSIONS);
        assertThat(rig.wallet.transactions()).hasSize(1);
        settle(1);
    }

    @Test
    void originalVersionStaysWhenReplacementIsRejected() throws Exception {
        rig.wallet.allowsReplacement = false;
        rig.credit(1, 50_000);
        rig.dueRound();
        rig.clock.advance(PaymentVersions.FIRST_BUMP_AGE);
        PayoutStatus status = rig.round();
        assertThat(status.state()).isEqualTo(State.IDLE);
        assertThat(status.reason()).contains("cannot be bumped: txn-mempool-conflict");
        assertThat(openPayments().get(0).transactions()).hasSize(1);
        settle(1);
    }

    @Test
    void operatorCanBumpFeeOfAnyUnconfirmedPayment() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        long id = openPayments().get(0).id();
        rig.run.start();
        assertThat(rig.run.raise(id).get(10, TimeUnit.SECONDS).openPayments()).isEqualTo(1);
        assertThat(openPayments().get(0).transactions()).hasSize(2);
        rig.wallet.mine(1);
        assertThatThrownBy(() -> rig.run.raise(id).get(10, TimeUnit.SECONDS))
                .hasMessageContaining("in a block already");
        assertThatThrownBy(() -> rig.run.raise(99).get(10, TimeUnit.SECONDS))
                .hasMessageContaining("no open payment 99");
        rig.run.close();
        settle(1);
    }

    @Test
    void utxoOfUnsentFeeBumpIsUnlocked() throws Exception {
        long funds = fundsWhenBumpIsDue();
        rig.wallet.lag = "it reads its blocks again";

        rig.round();

        assertThat(openPayments().get(0).transactions()).hasSize(1);
        assertThat(rig.wallet.spendable()).isEqualTo(funds);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ledgerDecidesUtxoLockAfterJournalTimeout(boolean isJournaled) throws Exception {
        long funds = fundsWhenBumpIsDue();
        rig.payThrough(record -> {
            CompletableFuture<Long> response =
                    isJournaled ? rig.pipeline.publish(record) : CompletableFuture.completedFuture(0L);
            return response.thenCompose(sequence -> CompletableFuture.failedFuture(new TimeoutException()));
        });
        rig.round();
        assertThat(rig.wallet.spendable()).as("while nobody knows").isLessThan(funds);

        rig.round();

        assertThat(openPayments().get(0).transactions()).hasSize(isJournaled ? 2 : 1);
        assertThat(rig.wallet.spendable()).isEqualTo(isJournaled ? funds - 1_000_000 : funds);
    }

    private long fundsWhenBumpIsDue() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        rig.wallet.feeBumpAddsInput = true;
        rig.clock.advance(PaymentVersions.FIRST_BUMP_AGE);
        return rig.wallet.spendable();
    }

    /** The pool crashes between journaling and broadcasting, so the next start sends the transaction. */
    @Test
    void journaledButUnsentFeeBumpIsSentLater() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        rig.clock.advance(PaymentVersions.FIRST_BUMP_AGE);
        long before = rig.wallet.calls();
        rig.wallet.before = call -> {
            // The wallet calls so far are lock, state, list sends, bump and list sends; the next is the broadcast.
            if (call == before + 6) {
                throw FakeWallet.unreachable(call);
            }
        };
        rig.round();
        rig.wallet.before = call -> {};
        Payment payment = openPayments().get(0);
        assertThat(payment.transactions()).hasSize(2);
        assertThat(newestTxid()).isEqualTo(payment.transactions().get(0).txid());
        rig.reboot();
        rig.round();
        assertThat(newestTxid()).isEqualTo(payment.transactions().get(1).txid());
        settle(1);
    }
}

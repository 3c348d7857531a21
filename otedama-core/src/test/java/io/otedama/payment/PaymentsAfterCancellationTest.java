package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.testkit.FakeTransaction;
import io.otedama.testkit.FakeWallet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
    void noDoublePaymentIfCancelledPaymentDisplacesWithdrawal() {
        cancel();
        Hash256 withdrawal = rig.wallet.spendElsewhere(PaymentTransactions.inputs(abandoned));
        rig.dueRound();

        mineAbandonedInsteadOf(withdrawal);

        assertThat(List.of(rig.received(1), rig.received(2))).containsOnly(OWED);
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

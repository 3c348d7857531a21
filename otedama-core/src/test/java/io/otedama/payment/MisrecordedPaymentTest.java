package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.ledger.Bucket;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.TxOutPoint;
import io.otedama.testkit.FakeAddresses;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests manual payments whose record in the ledger disagrees with the wallet. */
@Timeout(60)
class MisrecordedPaymentTest {
    private static final List<TxOutPoint> UTXO = List.of(new TxOutPoint(Hash256.ZERO, 1));

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);

    @BeforeEach
    void creditMiners() throws Exception {
        rig.bootWithNewestRules();
        rig.credit(1, 50_000);
        rig.credit(2, 60_000);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private Hash256 send(PaymentOutput... outputs) {
        return rig.wallet.pay(UTXO, List.of(outputs));
    }

    private void assertHeld(String... parts) {
        PayoutStatus status = rig.dueRound();
        assertThat(status.state()).isEqualTo(State.HELD);
        assertThat(status.reason()).contains(parts);
    }

    /** The record overstates a miner's amount, or names a miner that the transaction does not pay. */
    @ParameterizedTest
    @ValueSource(longs = {6_000, 0})
    void amountRecordedButNotPaidIsOwedAgain(long paid) throws Exception {
        Hash256 txid = send(PayoutRig.output(1, 50_000), PayoutRig.output(paid > 0 ? 2 : 9, 6_000));
        rig.recordManualPayment(txid, 1, 50_000);
        rig.recordManualPayment(txid, 2, 60_000);
        rig.pruneJournal();
        assertHeld(txid.toString(), FakeAddresses.of(2), "payout book");
        assertThat(rig.runCommand(run -> run.bookSends(List.of(txid))).explained())
                .isEqualTo(1);
        rig.settle(2);
    }

    @Test
    void swappedAmountsAreCorrectedByOneCommand() throws Exception {
        rig.credit(1, 10_000);
        Hash256 txid = send(PayoutRig.output(1, 50_000), PayoutRig.output(2, 60_000));
        rig.recordManualPayment(txid, 1, 60_000);
        rig.recordManualPayment(txid, 2, 50_000);
        assertThat(rig.runCommand(run -> run.bookSends(List.of())).explained()).isEqualTo(1);
        rig.settle(2);
    }

    @Test
    void feeDeductedFromPayeeIsNotMismatch() {

        Hash256 txid = rig.wallet.payLessFee(PayoutRig.output(1, 50_000), 300);
        rig.recordManualPayment(txid, 1, 50_000);
        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);
    }

    @Test
    void ignoredMismatchKeepsRecordedAmount() throws Exception {
        Hash256 txid = send(PayoutRig.output(1, 20_000));
        rig.recordManualPayment(txid, 1, 50_000);
        rig.runCommand(run -> run.ignoreSends(List.of(txid), "the rest in cash"));
        rig.pruneJournal();
        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);
        assertThat(rig.received(1)).isEqualTo(20_000);
    }

    @Test
    void manualPaymentThatCanNoLongerConfirmIsOwedAgain() {
        Hash256 txid = send(PayoutRig.output(1, 50_000));
        rig.recordManualPayment(txid, 1, 50_000);
        rig.wallet.mine(3);
        assertThat(rig.round().state()).isEqualTo(State.IDLE);
        rig.wallet.reorgOut(txid, true);
        assertHeld(txid.toString(), "neither the chain nor the mempool");
        assertThatThrownBy(() -> rig.runCommand(run -> run.bookSends(List.of())))
                .hasMessageContaining("may still confirm");
        rig.wallet.mine(3);
        rig.runCommand(run -> run.bookSends(List.of()));
        rig.settle(2);
    }

    /** The wallet's history is read only back to the pool's last payment, which is newer. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void undoneManualPaymentThatConfirmsLaterIsNotPaidAgain(boolean restarts) throws Exception {
        Hash256 txid = send(PayoutRig.output(1, 50_000));
        rig.recordManualPayment(txid, 1, 50_000);
        rig.settle(2);
        rig.wallet.reorgOut(txid, false);
        rig.wallet.abandoned.add(txid);
        rig.reboot();
        rig.run.start();
        rig.run.bookSends(List.of(txid)).join();
        rig.run.close();
        if (restarts) {
            rig.reboot();
        }

        rig.wallet.abandoned.remove(txid);
        send(PayoutRig.output(1, 50_000));
        rig.wallet.mine(3);

        assertHeld(txid.toString());
        rig.reboot();
        rig.runCommand(run -> run.bookSends(List.of()));
        rig.settle(2);
        assertThat(rig.received(1)).isEqualTo(50_000);
    }

    @Test
    void manualPaymentThatReappearsEndsHold() {
        Hash256 txid = send(PayoutRig.output(1, 50_000));
        rig.recordManualPayment(txid, 1, 50_000);
        rig.wallet.reorgOut(txid, false);
        assertHeld(txid.toString());
        send(PayoutRig.output(1, 50_000));
        rig.settle(2);
    }

    /** The transaction's fee was bumped after it was recorded. */
    @ParameterizedTest
    @ValueSource(longs = {0, 70_000})
    void replacedManualPaymentCountsOnce(long earnedSince) throws Exception {
        Hash256 first = send(PayoutRig.output(1, 50_000));
        rig.recordManualPayment(first, 1, 50_000);
        rig.wallet.restart();
        Hash256 second = send(PayoutRig.output(1, 50_000), PayoutRig.output(9, 1_000));
        rig.wallet.mine(3);
        if (earnedSince > 0) {
            rig.credit(1, earnedSince);
        }
        assertThatThrownBy(() -> rig.runCommand(run -> run.bookSends(List.of(second))))
                .hasMessageContaining("book or ignore transaction " + first);
        rig.runCommand(run -> run.bookSends(List.of()));
        rig.settle(2);
    }

    @Test
    void correctionInterruptedByCrashCanBeRepeated() throws Exception {
        Hash256 txid = send(PayoutRig.output(1, 20_000));
        rig.recordManualPayment(txid, 1, 50_000);
        rig.publish(new PaymentStatusRecord()
                .encode(PayoutRig.bytes(), rig.clock.epochMillis(), 1, PaymentStatusRecord.Status.UNDONE, 0, txid));
        rig.reboot();
        assertHeld(txid.toString(), "payout book");
        rig.runCommand(run -> run.bookSends(List.of()));
        rig.settle(2);
    }

    /** The operator replaced one of the pool's payments, and recorded that with {@code payout paid}. */
    @ParameterizedTest
    @ValueSource(longs = {0, 5_000})
    void manuallyRecordedReplacementCountsOnce(long more) throws Exception {
        rig.dueRound();
        List<TxOutPoint> coins = rig.query(accounting ->
                List.copyOf(PaymentTransactions.inputs(accounting.payments().open())));
        rig.credit(1, 80_000);
        rig.credit(2, 80_000);
        rig.wallet.restart();
        Hash256 txid = rig.wallet.pay(coins, List.of(PayoutRig.output(1, 50_000 + more), PayoutRig.output(2, 60_000)));
        rig.recordManualPayment(txid, 1, 50_000 + more);
        rig.recordManualPayment(txid, 2, 60_000);
        rig.wallet.mine(3);
        rig.round();
        rig.round();
        rig.runCommand(run -> more == 0 ? run.bookSends(List.of()) : run.cancel(1));
        rig.settle(2);
        assertThat(rig.balance(1, Bucket.PAID)).isEqualTo(130_000);
    }
}

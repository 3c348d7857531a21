package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Network;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.spi.FeeRate;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentIntentRecord.Input;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.testkit.FakeAddresses;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Many payments at once, and payments with more than one transaction. */
@Timeout(300)
class PaymentLimitsTest {
    private static List<Payment> openPayments(PayoutRig rig) {
        return rig.query(accounting -> accounting.payments().open());
    }

    @Test
    void paymentBeyondOpenPaymentLimitWaits() throws Exception {
        int miners = PaymentLedger.MAX_OPEN + 1;
        try (PayoutRig rig = new PayoutRig(PayoutRig.POLICY.withMaxOutputs(1))) {
            for (int miner = 1; miner <= miners; miner++) {
                rig.wallet.fund(1_000_000);
                rig.credit(miner, 20_000);
            }
            PayoutStatus full = rig.dueRound();
            assertThat(full.state()).isEqualTo(State.RETRYING);
            assertThat(full.reason()).startsWith(PaymentLedger.MAX_OPEN + " payments are unconfirmed");
            assertThat(openPayments(rig)).hasSize(PaymentLedger.MAX_OPEN);
            assertThat(rig.received(miners)).isZero();

            rig.wallet.mine(3);
            assertThat(rig.round().state()).isEqualTo(State.IDLE);
            rig.wallet.mine(3);
            rig.round();
            rig.assertSettled(miners);
        }
    }

    /** Journals a replacement with the same payees and UTXO and a higher fee, as another version of the payment. */
    private static PreparedTransaction replace(PayoutRig rig, Payment payment) throws Exception {
        rig.wallet.unlock(List.copyOf(PaymentTransactions.inputs(List.of(payment))));
        PayoutPlan.Payee payee = new PaymentPlanner(PayoutRig.POLICY, Network.BITCOIN_REGTEST)
                .plan(List.of(new PaymentPlanner.Owed(
                        payment.outputs().get(0).account(),
                        FakeAddresses.of(1),
                        payment.outputs().get(0).debited())))
                .batches()
                .get(0)
                .payees()
                .get(0);
        PreparedTransaction bumped = rig.wallet.prepare(
                new TransactionPlan(List.of(payee.output()), FeeRate.fixed(50_000), FeePayer.WALLET, 1_000_000));
        List<Input> inputs = bumped.inputs().stream()
                .map(i -> new Input(i.txid(), i.index()))
                .toList();
        ByteBuffer bytes = ByteBuffer.allocate(PaymentIntentRecord.bytes(inputs.size(), 1, bumped.raw().length))
                .order(ByteOrder.LITTLE_ENDIAN);
        PaymentIntentRecord record = new PaymentIntentRecord()
                .encode(bytes, 0, payment.id(), bumped.txid(), bumped.fee(), inputs, payment.outputs(), bumped.raw());
        rig.pipeline.publish(record, null).get();
        return bumped;
    }

    @Test
    void aPaymentIsPaidWhenAnyOfItsTransactionsConfirms() throws Exception {
        try (PayoutRig rig = new PayoutRig(PayoutRig.POLICY)) {
            rig.credit(1, 50_000);
            rig.dueRound();
            Payment first = openPayments(rig).get(0);
            rig.wallet.restart();
            PreparedTransaction bumped = replace(rig, first);
            assertThat(openPayments(rig).get(0).transactions()).hasSize(2);

            // No node knows either version, so the newest is sent.
            assertThat(rig.round().state()).isEqualTo(State.IDLE);
            assertThat(rig.wallet.transactions()).hasSize(1);
            assertThat(rig.wallet.transactions().get(0).txid()).isEqualTo(bumped.txid());
            assertThat(rig.round().state()).isEqualTo(State.IDLE); // The first version lost to its own replacement.
            rig.wallet.mine(3);
            rig.round();
            rig.assertSettled(1);
        }
    }

    @Test
    void olderVersionMayConfirmInsteadOfReplacement() throws Exception {
        try (PayoutRig rig = new PayoutRig(PayoutRig.POLICY)) {
            rig.credit(1, 50_000);
            rig.dueRound();
            Payment first = openPayments(rig).get(0);
            rig.wallet.restart();
            replace(rig, first);
            rig.wallet.broadcast(
                    first.transactions().get(0).raw(),
                    first.transactions().get(0).txid());
            assertThat(rig.round().state()).isEqualTo(State.IDLE);
            rig.wallet.mine(3);
            rig.round();
            rig.assertSettled(1);
        }
    }
}

package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.ledger.Bucket;
import io.otedama.payment.PayoutStatus.State;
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
class WrongBookingTest {
    private static final List<TxOutPoint> COIN = List.of(new TxOutPoint(Hash256.ZERO, 1));

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);

    @BeforeEach
    void owe() throws Exception {
        rig.beginNewestRules();
        rig.owe(1, 50_000);
        rig.owe(2, 60_000);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private Hash256 send(PaymentOutput... outputs) {
        return rig.wallet.pay(COIN, List.of(outputs));
    }

    private void assertHeld(String... parts) {
        PayoutStatus status = rig.dueRound();
        assertThat(status.state()).isEqualTo(State.HELD);
        assertThat(status.reason()).contains(parts);
    }

    /** The record overstates a miner's amount, or names a miner that the transaction does not pay. */
    @ParameterizedTest
    @ValueSource(longs = {6_000, 0})
    void whatWasBookedAndNotPaidIsOwedAgain(long paid) throws Exception {
        Hash256 txid = send(PayoutRig.output(1, 50_000), PayoutRig.output(paid > 0 ? 2 : 9, 6_000));
        rig.paidByHand(txid, 1, 50_000);
        rig.paidByHand(txid, 2, 60_000);
        rig.deleteRecords();
        assertHeld(txid.toString(), FakeAddresses.of(2), "payout book");
        assertThat(rig.order(run -> run.bookSends(List.of(txid))).explained()).isEqualTo(1);
        rig.settle(2);
    }

    @Test
    void amountsThatWereMixedUpAreCorrectedByOneOrder() throws Exception {
        rig.owe(1, 10_000);
        Hash256 txid = send(PayoutRig.output(1, 50_000), PayoutRig.output(2, 60_000));
        rig.paidByHand(txid, 1, 60_000);
        rig.paidByHand(txid, 2, 50_000);
        assertThat(rig.order(run -> run.bookSends(List.of())).explained()).isEqualTo(1);
        rig.settle(2);
    }

    @Test
    void minersMayHaveBorneTheFee() {

        Hash256 txid = rig.wallet.payLessFee(PayoutRig.output(1, 50_000), 300);
        rig.paidByHand(txid, 1, 50_000);
        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);
    }

    @Test
    void whatWasPaidInAnotherWayStaysBookedWhenItIsIgnored() throws Exception {
        Hash256 txid = send(PayoutRig.output(1, 20_000));
        rig.paidByHand(txid, 1, 50_000);
        rig.order(run -> run.ignoreSends(List.of(txid), "the rest in cash"));
        rig.deleteRecords();
        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);
        assertThat(rig.received(1)).isEqualTo(20_000);
    }

    @Test
    void oneThatLeftTheChainIsOwedAgainWhenItCannotComeBack() {
        Hash256 txid = send(PayoutRig.output(1, 50_000));
        rig.paidByHand(txid, 1, 50_000);
        rig.wallet.mine(3);
        assertThat(rig.round().state()).isEqualTo(State.IDLE);
        rig.wallet.takeBack(txid, true);
        assertHeld(txid.toString(), "neither the chain nor the mempool");
        assertThatThrownBy(() -> rig.order(run -> run.bookSends(List.of()))).hasMessageContaining("may still confirm");
        rig.wallet.mine(3);
        rig.order(run -> run.bookSends(List.of()));
        rig.settle(2);
    }

    @Test
    void oneThatComesBackEndsTheHold() {
        Hash256 txid = send(PayoutRig.output(1, 50_000));
        rig.paidByHand(txid, 1, 50_000);
        rig.wallet.takeBack(txid, false);
        assertHeld(txid.toString());
        send(PayoutRig.output(1, 50_000));
        rig.settle(2);
    }

    /** The transaction's fee was bumped after it was recorded. */
    @ParameterizedTest
    @ValueSource(longs = {0, 70_000})
    void oneThatWasReplacedCountsOnce(long earnedSince) throws Exception {
        Hash256 first = send(PayoutRig.output(1, 50_000));
        rig.paidByHand(first, 1, 50_000);
        rig.wallet.restart();
        Hash256 second = send(PayoutRig.output(1, 50_000), PayoutRig.output(9, 1_000));
        rig.wallet.mine(3);
        if (earnedSince > 0) {
            rig.owe(1, earnedSince);
        }
        assertThatThrownBy(() -> rig.order(run -> run.bookSends(List.of(second))))
                .hasMessageContaining("book or ignore transaction " + first);
        rig.order(run -> run.bookSends(List.of()));
        rig.settle(2);
    }

    @Test
    void aCorrectionThatAKillCutIsRepeated() throws Exception {
        Hash256 txid = send(PayoutRig.output(1, 20_000));
        rig.paidByHand(txid, 1, 50_000);
        rig.publish(new PaymentStatusRecord()
                .encode(PayoutRig.bytes(), rig.clock.epochMillis(), 1, PaymentStatusRecord.Status.UNDONE, 0, txid));
        rig.reboot();
        assertHeld(txid.toString(), "payout book");
        rig.order(run -> run.bookSends(List.of()));
        rig.settle(2);
    }

    /** The operator replaced one of the pool's payments, and recorded that with {@code payout paid}. */
    @ParameterizedTest
    @ValueSource(longs = {0, 5_000})
    void aReplacementThatWasBookedByHandCountsOnce(long more) throws Exception {
        rig.dueRound();
        List<TxOutPoint> coins = rig.ask(
                books -> List.copyOf(PaymentTransactions.inputs(books.payments().open())));
        rig.owe(1, 80_000);
        rig.owe(2, 80_000);
        rig.wallet.restart();
        Hash256 txid = rig.wallet.pay(coins, List.of(PayoutRig.output(1, 50_000 + more), PayoutRig.output(2, 60_000)));
        rig.paidByHand(txid, 1, 50_000 + more);
        rig.paidByHand(txid, 2, 60_000);
        rig.wallet.mine(3);
        rig.round();
        rig.round();
        rig.order(run -> more == 0 ? run.bookSends(List.of()) : run.cancel(1));
        rig.settle(2);
        assertThat(rig.balance(1, Bucket.PAID)).isEqualTo(130_000);
    }
}

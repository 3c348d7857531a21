package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.history.PaymentRows;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.RecordType;
import io.otedama.spi.StoredPayment;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.FakeAddresses;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests finished payments that matter again: only part of one was recorded, its records were pruned, or a reorg undid
 * it.
 */
@Timeout(60)
class EndedPaymentsTest {
    private PayoutRig rig = new PayoutRig(PayoutRig.POLICY);

    @AfterEach
    void close() {
        rig.close();
    }

    private Hash256 payBothByHand() throws Exception {
        rig.owe(1, 50_000);
        rig.owe(2, 60_000);
        return rig.wallet.pay(
                List.of(new TxOutPoint(Hash256.ZERO, 1)),
                List.of(PayoutRig.output(1, 50_000), PayoutRig.output(2, 60_000)));
    }

    private Transaction payAndConfirm(int miner, long amount) throws Exception {
        rig.owe(miner, amount);
        rig.dueRound();
        Transaction sent =
                rig.ask(books -> books.payments().open().get(0).transactions().get(0));
        rig.wallet.mine(3);
        assertThat(rig.round().openPayments()).isZero();
        return sent;
    }

    /** Returns the payment rows that a replay serves over HTTP. */
    private List<StoredPayment> rows() {
        try (Accounting books = new Accounting(rig.journal);
                JournalCursor records = rig.journal.readFrom(1)) {
            PaymentRows rows = new PaymentRows(books);
            while (records.next()) {
                RecordType type = records.record().type();
                if (type == RecordType.PAYMENT_INTENT || type == RecordType.PAYMENT_STATUS) {
                    rows.apply(records.record());
                } else {
                    books.apply(records.record());
                }
            }
            return rows.rows();
        }
    }

    /** The operator's list omits a miner, or understates an amount. */
    @ParameterizedTest
    @ValueSource(longs = {0, 6_000})
    void whatAnOrderLeftOutOfATransactionIsNotPaidAgain(long booked) throws Exception {
        Hash256 txid = payBothByHand();
        rig.paidByHand(txid, 1, 50_000);
        if (booked > 0) {
            rig.paidByHand(txid, 2, booked);
        }
        assertThat(rig.dueRound().reason()).contains(txid.toString(), "payout book");
        assertThat(rig.received(2)).isEqualTo(60_000);
        assertThat(rig.order(run -> run.bookSends(List.of())).explained()).isEqualTo(1);
        rig.settle(2);
        rig.owe(2, 60_000);
        assertThatThrownBy(() -> rig.paidByHand(txid, 2, 60_000)).hasMessageContaining("in the journal already");
    }

    @Test
    void aTransactionThatWasBookedInTwoOrdersHoldsNothing() throws Exception {
        Hash256 txid = payBothByHand();
        rig.paidByHand(txid, 1, 50_000);
        rig.paidByHand(txid, 2, 60_000);
        rig.settle(2);
    }

    @Test
    void aReplacementThatPaysOneMoreMinerIsNoVersionOfThePayment() throws Exception {
        rig.owe(1, 50_000);
        rig.dueRound();
        List<TxOutPoint> coins = rig.ask(
                books -> List.copyOf(PaymentTransactions.inputs(books.payments().open())));
        rig.owe(2, 60_000);
        rig.wallet.restart();
        List<PaymentOutput> both = List.of(PayoutRig.output(1, 50_000), PayoutRig.output(2, 60_000));
        Hash256 txid = rig.wallet.pay(coins, both);
        rig.wallet.mine(3);
        assertThat(rig.dueRound().state()).isEqualTo(State.HELD);
        rig.order(run -> run.bookSends(List.of(txid)));
        rig.settle(2);
    }

    @Test
    void whatWasPaidByHandStaysKnownWhenItsRecordsAreDeleted() throws Exception {
        rig.beginNewestRules();
        rig.wallet.tellsHeights = true;
        rig.owe(1, 100_000);
        Hash256 txid = rig.sendElsewhere(1, 50_000); // The transaction stays unconfirmed throughout.
        rig.paidByHand(txid, 1, 50_000);
        rig.deleteRecords();
        assertThatThrownBy(() -> rig.paidByHand(txid, 1, 50_000)).hasMessageContaining("in the journal already");
        rig.settle(1);
    }

    @Test
    void anIgnoredTransactionStaysSoWhenItsRecordIsDeleted() throws Exception {
        rig.beginNewestRules();
        rig.wallet.tellsHeights = true;
        rig.owe(1, 50_000);
        rig.sendElsewhere(1, 7_000);
        rig.order(run -> run.ignoreSends(List.of(), "a present"));
        rig.deleteRecords();
        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);
        assertThat(rig.received(1)).isEqualTo(57_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anIgnoredBlockStaysSoWhenItsRecordIsDeleted(boolean byAnOlderVersion) throws Exception {
        if (!byAnOlderVersion) {
            rig.beginNewestRules();
        }
        String miner = FakeAddresses.of(1);
        long now = rig.clock.epochMillis();
        rig.publish(new WorkerRecord().encode(PayoutRig.bytes(), now, 1, miner, miner));
        rig.publish(new ConfigRecord().encodeKeeping(PayoutRig.bytes(), now, "solo", "direct=no", 0, 0, ""));
        rig.publish(
                new BlockRecord().encode(PayoutRig.bytes(), now, Status.MATURE, 7, Hash256.ZERO, 1, 1, 0, 50_000, 0));
        rig.chain = block -> BlockPosition.STALE;
        assertThatThrownBy(() -> rig.order(run -> run.ignoreSends(List.of(), "our loss")))
                .as("all are transactions")
                .hasMessageContaining("must be named explicitly");
        rig.order(run -> run.ignoreSends(List.of(Hash256.ZERO), "our loss"));
        if (byAnOlderVersion) {
            rig.beginNewestRules();
            rig.round();
        }
        rig.deleteRecords();
        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);
        assertThat(rig.received(1)).isEqualTo(50_000);
    }

    @Test
    void anOrderWithNothingToDoSaysSo() throws Exception {
        rig.owe(1, 50_000);
        assertThat(rig.order(run -> run.bookSends(List.of())).reason()).startsWith("nothing was done");
        assertThatThrownBy(() ->
                        new HandPayments(rig.pipeline, Network.BITCOIN_REGTEST, rig.clock).book(Hash256.ZERO, Map.of()))
                .hasMessageContaining("no miner was given");
        rig.wallet.lag = "the wallet is behind its chain";
        assertThatThrownBy(() -> rig.order(run -> run.bookSends(List.of()))).hasMessageContaining(rig.wallet.lag);
    }

    /** A later payment is confirmed again on the new branch. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aConfirmedPaymentWhoseCoinIsGoneIsHeldAndOwedAgain(boolean afterAStart) throws Exception {
        rig.beginNewestRules();
        Transaction first = payAndConfirm(1, 50_000);
        Transaction second = payAndConfirm(2, 60_000);
        rig.round();
        rig.wallet.takeBack(first.txid(), true);
        rig.wallet.takeBack(second.txid(), false);
        rig.wallet.broadcast(second.raw(), second.txid());
        rig.wallet.mine(3);
        if (afterAStart) {
            rig.deleteRecords();
        }
        PayoutStatus held = rig.round();
        assertThat(held.state()).isEqualTo(State.HELD);
        assertThat(held.reason()).contains("reorganisation", "payout cancel 1");
        assertThat(rig.balance(1, Bucket.PAID)).isZero();
        assertThat(rig.balance(1, Bucket.PAYING)).isEqualTo(50_000);
        rig.order(run -> run.cancel(1));
        rig.settle(2);
    }

    @Test
    void aConfirmedPaymentThatLeftTheChainIsSentAgainAndCountsOnce() throws Exception {
        rig.beginNewestRules();
        Transaction sent = payAndConfirm(1, 50_000);
        rig.wallet.takeBack(sent.txid(), false);
        rig.wallet.lag = "the wallet reads its blocks again";
        rig.round();
        assertThat(rig.balance(1, Bucket.PAID)).as("that is no reorganisation").isEqualTo(50_000);
        rig.wallet.lag = null;
        assertThat(rig.round().openPayments()).isEqualTo(1);
        assertThat(rows()).extracting(StoredPayment::status).containsExactly(StoredPayment.Status.BROADCAST);
        rig.settle(1);
        assertThat(rig.<Long>ask(books -> books.payments().confirmed())).isEqualTo(1);
    }

    /** The operator need not know who paid the fee, if the amounts show it. */
    @ParameterizedTest
    @EnumSource
    void theFeeThatMinersHaveBorneIsNotOwedAfterARestore(FeePayer named) throws Exception {
        rig.close();
        PaymentPolicy usual = PayoutRig.POLICY;
        rig = new PayoutRig(usual.withFee(usual.feeRate(), FeePayer.OUTPUTS, usual.maxFee()));
        rig.owe(1, 50_001);
        rig.owe(2, 77_777);
        long copy = rig.journal.durableSequence();
        rig.dueRound();
        rig.wallet.mine(3);
        rig.policy = usual.withFee(usual.feeRate(), named, usual.maxFee());
        rig.restoreCopy(copy);
        long since = named == FeePayer.OUTPUTS ? 1_234 : 0;
        if (since > 0) {
            rig.owe(2, since);
        }
        rig.clock.advance(Duration.ofMinutes(1));
        rig.order(run -> run.bookSends(List.of()));
        assertThat(rig.balance(1, Bucket.PAYABLE)).isZero();
        assertThat(rig.balance(2, Bucket.PAYABLE)).isEqualTo(since);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWalletThatLacksAConfirmedPaymentHoldsPayouts(boolean isRescanned) throws Exception {
        rig.beginNewestRules();
        Hash256 txid = payAndConfirm(1, 50_000).txid();
        rig.wallet.forgotten.add(txid);
        rig.owe(1, 60_000);
        PayoutStatus held = rig.dueRound();
        assertThat(held.state()).isEqualTo(State.HELD);
        assertThat(held.reason()).contains(txid.toString(), "rescanblockchain");
        assertThat(rig.received(1)).isEqualTo(50_000);
        if (isRescanned) {
            rig.wallet.forgotten.clear();
        } else {
            rig.order(run -> run.ignoreSends(List.of(txid), "another wallet made it"));
        }
        rig.settle(1);
    }

    @Test
    void aPaymentThatBothTheChainAndARestoredWalletLostIsSentAgain() throws Exception {
        rig.beginNewestRules();
        Hash256 txid = payAndConfirm(1, 50_000).txid();
        rig.wallet.takeBack(txid, false);
        rig.wallet.forgotten.add(txid);
        rig.reboot();
        rig.settle(1);
    }
}

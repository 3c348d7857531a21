package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.address;
import static io.otedama.payment.NamedAccounts.to;
import static io.otedama.payment.PayoutRig.output;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.spi.TxOutPoint;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A transaction that repeats a dead payment must be debited from that payment's money. If it were booked as an excess,
 * cancelling the payment afterwards would pay its miners a second time.
 */
@Timeout(60)
class DeadPaymentsTest {
    private static final long OWED = 50_000;

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private final NamedAccounts accounts = new NamedAccounts(rig);

    enum Cause {
        WITHDRAWAL,
        REORGANISATION,
        REORGANISATION_AFTER_FINAL
    }

    @BeforeEach
    void createAccount() throws Exception {
        rig.bootWithNewestRules();
        accounts.payTo("alice", to(1));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void aWalletThatIsBehindDeclaresNoPaymentDead() throws Exception {
        rig.credit(address(1), OWED);
        rig.dueRound();
        removeInput(rig.pendingTransaction(), Cause.REORGANISATION);
        rig.wallet.mine(3);
        rig.wallet.lag = "reindexing";

        assertThat(rig.round().reason()).contains("reindexing").doesNotContain("payout cancel");
        assertThatThrownBy(() -> rig.runCommand(run -> run.cancel(1))).hasMessageContaining("reindexing");
    }

    @ParameterizedTest
    @CsvSource({
        "WITHDRAWAL, true",
        "WITHDRAWAL, false",
        "REORGANISATION, true",
        "REORGANISATION, false",
        "REORGANISATION_AFTER_FINAL, true",
        "REORGANISATION_AFTER_FINAL, false"
    })
    void aRestoredPaymentThatHasLostItsInputIsCancelledBeforeBooking(Cause cause, boolean isNamed) throws Exception {
        rig.credit(isNamed ? "alice" : address(1), OWED);
        rig.dueRound();
        Transaction dead = rig.pendingTransaction();
        if (cause == Cause.REORGANISATION_AFTER_FINAL) {
            accounts.pay();
        }
        rig.backUp();
        List<Hash256> withdrawals = removeInput(dead, cause);
        rig.wallet.mine(3);
        rig.runCommand(run -> run.cancel(1));
        ignore(withdrawals);
        accounts.pay();
        rig.restore();
        ignore(withdrawals);

        assertThatThrownBy(() -> book(List.of())).hasMessageContaining("payout cancel 1");

        rig.runCommand(run -> run.cancel(1));
        book(List.of());
        accounts.resume();
        accounts.pay();
        assertThat(rig.received(1)).isEqualTo(OWED);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aManualPaymentToAnotherAddressOfTheAccountReplacesItsPayment(int addressChanges) throws Exception {
        rig.credit("alice", OWED);
        rig.dueRound();
        rig.abandon(rig.pendingTransaction());
        for (int left = addressChanges; left > 0; left--) {
            accounts.move("alice", to(1 + left));
        }
        rig.sendExternally(2, OWED);
        rig.wallet.mine(3);
        rig.reboot();

        book(List.of(addressChanges == 0 ? new Charge(address(2), "alice") : new Charge(Charge.LISTED, "payTo")));

        accounts.pay();
        assertThat(List.of(rig.received(1), rig.received(2))).containsExactly(0L, OWED);
        assertThat(accounts.payable("alice")).isZero();
    }

    @Test
    void laterEarningsDoNotHideThatAManualPaymentRepeatedAnEvictedOne() throws Exception {
        rig.credit(2, OWED);
        rig.dueRound();
        rig.wallet.restart();
        rig.sendExternally(2, OWED);
        assertThat(rig.round().state()).isEqualTo(State.HELD);
        rig.creditAdditionally(2, OWED);

        assertThatThrownBy(() -> book(List.of())).hasMessageContaining("abandontransaction");
    }

    @Test
    void aRepeatThatIsOlderThanTheConflictingTransactionIsPaidOnce() throws Exception {
        rig.credit("alice", OWED);
        rig.credit(2, OWED);
        rig.dueRound();
        Transaction dead = rig.pendingTransaction();
        rig.abandon(dead);
        rig.sendExternally(1, OWED);
        rig.wallet.pay(PaymentTransactions.inputs(dead), List.of(output(2, OWED)));
        rig.wallet.mine(3);

        book(List.of());

        accounts.pay();
        assertThat(List.of(rig.received(1), rig.received(2))).containsOnly(OWED);
    }

    @Test
    void aTransactionWithUnknownPayeesWaitsForTheCancellationToo() throws Exception {
        rig.credit("alice", OWED);
        rig.dueRound();
        rig.wallet.reorgOut(rig.pendingTransaction().txid(), true);
        Hash256 repeat = rig.sendExternally(1, OWED);
        rig.wallet.payeesUnknown.add(repeat);
        rig.wallet.mine(3);

        assertThatThrownBy(() -> book(List.of())).hasMessageContaining("payout cancel 1");
        assertThatThrownBy(() -> ignore(List.of(repeat))).hasMessageContaining("payout cancel 1");
    }

    /** A wallet reports no depth for an input that may return, such as the change of an evicted transaction. */
    @Test
    void aPaymentWhoseInputMayReturnBlocksNoOtherBookingAndCanBeAbandoned() throws Exception {
        rig.credit("alice", OWED);
        rig.dueRound();
        Hash256 child = rig.pendingTransaction().txid();
        rig.wallet.reorgOut(child, true);
        rig.credit(2, OWED);
        rig.sendExternally(2, OWED);

        book(List.of());
        assertThatThrownBy(() -> rig.runCommand(run -> run.cancel(1))).hasMessageContaining("Abandon it");
        rig.wallet.abandoned.add(child);
        assertThat(rig.round().reason()).contains("was abandoned").doesNotContain("spent elsewhere");
        rig.runCommand(run -> run.cancel(1));

        accounts.pay();
        assertThat(List.of(rig.received(1), rig.received(2))).containsOnly(OWED);
    }

    @Test
    void healthNamesThePaymentWhoseChangeIsMissing() throws Exception {
        rig.credit(2, 9_400_000); // This needs every UTXO of the wallet.
        rig.dueRound();
        Hash256 parent = rig.pendingTransaction().txid();
        rig.wallet.mine(1);
        rig.credit(3, OWED);
        rig.dueRound();
        rig.wallet.reorgOut(rig.wallet.transactions().get(1).txid(), true);
        rig.wallet.reorgOut(parent, false);

        assertThat(rig.round().reason()).contains("payment 2", "change of payment 1");
    }

    /** The next payment cannot spend an input that is not confirmed, and so cannot exclude the cancelled one. */
    @Test
    void aCancelledPaymentIsNotRepeatedWhileItsInputMayReturn() throws Exception {
        rig.wallet.prefersNewUtxos = true;
        rig.credit(2, 9_400_000); // This needs every UTXO of the wallet.
        accounts.pay();
        Hash256 first = rig.wallet.transactions().get(0).txid();
        rig.credit(3, OWED);
        rig.dueRound();
        Transaction child = rig.pendingTransaction();
        assertThat(PaymentTransactions.inputs(child))
                .extracting(TxOutPoint::txid)
                .containsOnly(first);
        rig.wallet.reorgOut(child.txid(), false);
        rig.wallet.reorgOut(first, false);
        rig.wallet.abandoned.add(child.txid());
        rig.wallet.fund(1_000_000);
        rig.runCommand(run -> run.cancel(2));

        assertThat(rig.dueRound().reason()).contains(child.txid().toString(), first.toString());
        assertThat(rig.received(3)).isZero();

        rig.wallet.mine(3);
        rig.round();
        assertThat(rig.received(3)).isEqualTo(OWED);
        assertThat(PaymentTransactions.inputs(rig.pendingTransaction()))
                .containsAnyElementsOf(PaymentTransactions.inputs(child));
    }

    /** The reorganisation may be undone, and the cancelled transaction with it. */
    @Test
    void theNextPaymentSpendsTheInputsThatAReorganisationHasLeft() throws Exception {
        rig.credit(2, OWED);
        rig.dueRound();
        Transaction dead = rig.pendingTransaction();
        rig.wallet.loseAnotherInputOf(dead.txid());
        rig.wallet.mine(3);
        rig.runCommand(run -> run.cancel(1));
        rig.wallet.prefersNewUtxos = true;
        rig.credit(2, 1_000);

        rig.dueRound();

        assertThat(PaymentTransactions.inputs(rig.pendingTransaction()))
                .containsAnyElementsOf(PaymentTransactions.inputs(dead));
    }

    /** Returns the withdrawal that has spent it, if any. */
    private List<Hash256> removeInput(Transaction payment, Cause cause) {
        if (cause == Cause.WITHDRAWAL) {
            rig.abandon(payment);
            return List.of(rig.wallet.pay(PaymentTransactions.inputs(payment), List.of(output(9, 900_000))));
        }
        rig.wallet.mine(1);
        rig.wallet.reorgOut(payment.txid(), true);
        return List.of();
    }

    private void ignore(List<Hash256> withdrawals) {
        if (!withdrawals.isEmpty() && rig.round().state() == State.HELD) {
            rig.runCommand(run -> run.ignoreSends(withdrawals, "a withdrawal"));
        }
    }

    private void book(List<Charge> charges) {
        rig.runCommand(run -> run.bookSends(List.of(), charges));
    }
}

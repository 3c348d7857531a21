package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.address;
import static io.otedama.payment.NamedAccounts.to;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.spi.TxOutPoint;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Booking a transaction cancels the payments that it has replaced. A rejected booking must leave them open, or their
 * miners are owed again what the transaction has paid.
 */
@Timeout(60)
class RejectedBookingsTest {
    private static final long OWED = 50_000;
    private static final int SHARED = 3;

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private final NamedAccounts accounts = new NamedAccounts(rig);

    @BeforeEach
    void makeAPayment() throws Exception {
        rig.bootWithNewestRules();
        rig.credit(1, OWED);
        rig.dueRound();
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMissingChargeCancelsNothing(boolean spendsSameInputs) throws Exception {
        accounts.payTo("alice", to(SHARED));
        accounts.payTo("bob", to(SHARED));
        rig.credit("alice", OWED);
        Transaction replaced = rig.pendingTransaction();
        rig.abandon(replaced);
        rig.wallet.pay(
                spendsSameInputs ? PaymentTransactions.inputs(replaced) : List.of(new TxOutPoint(Hash256.ZERO, 1)),
                List.of(PayoutRig.output(1, OWED), PayoutRig.output(SHARED, OWED)));
        rig.wallet.mine(3);

        assertThatThrownBy(() -> book(List.of())).hasMessageContaining("--charge");

        assertThat(open()).extracting(Payment::id).containsExactly(1L);
        assertThat(rig.balance(1, Bucket.PAYABLE)).isZero();

        book(List.of(new Charge(address(SHARED), "alice")));
        accounts.pay();
        assertThat(open()).isEmpty();
        assertThat(List.of(rig.received(1), rig.received(SHARED))).containsOnly(OWED);
    }

    @Test
    void aPaymentThatMayStillConfirmKeepsTheOthersOpen() throws Exception {
        rig.credit(2, OWED);
        rig.dueRound();
        List<TxOutPoint> inputsOfFirst = PaymentTransactions.inputs(rig.pendingTransaction());
        rig.wallet.restart();
        rig.wallet.pay(inputsOfFirst, List.of(PayoutRig.output(1, OWED), PayoutRig.output(2, OWED)));
        rig.wallet.mine(3);

        assertThatThrownBy(() -> book(List.of())).hasMessageContaining("abandontransaction");

        assertThat(open()).extracting(Payment::id).containsExactly(1L, 2L);
    }

    private void book(List<Charge> charges) {
        rig.runCommand(run -> run.bookSends(List.of(), charges));
    }

    private List<Payment> open() {
        return rig.query(accounting -> List.copyOf(accounting.payments().open()));
    }
}

package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.to;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.payment.context.PaymentTransactions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A payout address has no ledger account before its first transfer, and a backup may not even list it. A transaction
 * to such an address still pays a miner.
 */
@Timeout(60)
class UnknownPayoutAddressTest {
    private static final long OWED = 50_000;
    private static final int MINER = 1;
    private static final int LISTED = 2;
    private static final int UNLISTED = 3;

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private final NamedAccounts accounts = new NamedAccounts(rig);

    @BeforeEach
    void createAccount() throws Exception {
        rig.bootWithNewestRules();
        accounts.payTo("alice", to(LISTED));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void aManualReplacementThatAlsoPaysAnAccountIsNotAFeeBump() throws Exception {
        Transaction pending = payMiner();
        rig.credit("alice", OWED);
        rig.wallet.restart();
        rig.wallet.pay(
                PaymentTransactions.inputs(pending),
                List.of(PayoutRig.output(MINER, OWED), PayoutRig.output(LISTED, OWED)));
        rig.wallet.mine(3);

        assertHeldForBooking();

        rig.runCommand(run -> run.bookSends(List.of()));
        assertPaidOnce(LISTED);
    }

    /** The payment after a cancellation spends the same inputs, and includes the same outputs. */
    @ParameterizedTest
    @ValueSource(ints = {LISTED, UNLISTED})
    void aLostPaymentThatFollowedACancellationIsNotAFeeBump(int address) throws Exception {
        Transaction pending = payMiner();
        rig.credit("alice", OWED);
        rig.backUp();
        rig.abandon(pending);
        rig.runCommand(run -> run.cancel(1));
        moveAliceTo(address);
        accounts.pay();

        rig.restore();
        moveAliceTo(address);
        assertHeldForBooking();

        rig.runCommand(run -> run.bookSends(List.of()));
        accounts.resume();
        assertPaidOnce(address);
    }

    @ParameterizedTest
    @ValueSource(ints = {LISTED, UNLISTED})
    void theNextPaymentSpendsTheInputsOfALostAndAbandonedOne(int address) throws Exception {
        rig.credit("alice", OWED);
        rig.backUp();
        moveAliceTo(address);
        rig.dueRound();
        Transaction lost = rig.pendingTransaction();
        rig.abandon(lost);

        rig.restore();
        rig.wallet.fund(1_000_000);
        rig.wallet.prefersNewUtxos = true;
        moveAliceTo(UNLISTED + 1);
        rig.round();
        accounts.resume();
        rig.dueRound();

        assertThat(PaymentTransactions.inputs(rig.pendingTransaction())).containsAll(PaymentTransactions.inputs(lost));
    }

    private Transaction payMiner() throws Exception {
        rig.credit(MINER, OWED);
        rig.dueRound();
        return rig.pendingTransaction();
    }

    /** The round before the change sees only the addresses that the ledger had until then. */
    private void moveAliceTo(int address) {
        rig.round();
        accounts.move("alice", to(address));
    }

    private void assertHeldForBooking() {
        PayoutStatus status = rig.dueRound();
        assertThat(status.state()).isEqualTo(State.HELD);
        assertThat(status.reason()).contains("payout book");
    }

    private void assertPaidOnce(int address) {
        accounts.pay();
        assertThat(List.of(rig.received(MINER), rig.received(address))).containsOnly(OWED);
        assertThat(accounts.payable("alice")).isZero();
    }
}

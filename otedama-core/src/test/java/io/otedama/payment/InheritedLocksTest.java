package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.payment.context.PaymentTransactions;
import io.otedama.testkit.FakeWallet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cluster's next leader has only the journal to tell its predecessor's UTXO locks from the operator's. */
@Timeout(60)
class InheritedLocksTest {
    private static final long UTXO = 1_000_000;

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);

    @BeforeEach
    void credit() throws Exception {
        rig.wallet.announcesLocks = true;
        rig.bootWithNewestRules();
    }

    @AfterEach
    void close() {
        rig.close();
    }

    /** The wallet locks the inputs, and its response never arrives. */
    private void failWhileSigning(long amount) throws Exception {
        rig.credit(1, amount);
        rig.wallet.after = call -> {
            if (rig.wallet.hasLocks()) {
                throw FakeWallet.unreachable(call);
            }
        };
        rig.dueRound();
        rig.wallet.after = call -> {};
        assertThat(rig.wallet.hasLocks()).isTrue();
    }

    private void changeLeader() {
        rig.wallet.changeProcess();
        rig.reboot();
        rig.run.hold("the test makes no run");
        rig.round();
    }

    @Test
    void theNextLeaderUnlocksTheInputsOfAPaymentThatWasNeverJournaled() throws Exception {
        for (int i = 0; i < 90; i++) {
            rig.wallet.fund(UTXO);
        }
        failWhileSigning(95 * UTXO); // These inputs need several notes.

        changeLeader();

        assertThat(rig.wallet.spendable()).isEqualTo(100 * UTXO);
    }

    @Test
    void aUtxoThatTheOperatorLocksAfterAFailedAttemptStaysLocked() throws Exception {
        failWhileSigning(50_000);
        rig.run.hold("the test makes no run");
        rig.round();

        changeLeader();

        assertThat(rig.wallet.spendable()).isEqualTo(9 * UTXO);
    }

    @Test
    void theInputsOfAJournaledPaymentStayLocked() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();

        changeLeader();

        assertThat(rig.wallet.lockedByOthers())
                .containsExactlyElementsOf(PaymentTransactions.inputs(rig.pendingTransaction()));
    }
}

package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.ledger.PaymentBook.Payment;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A payment is in the journal, but the node has rejected every broadcast, so the wallet has no record of it. */
@Timeout(60)
class WalletFundsTest {
    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private List<Payment> open = List.of();
    private long fundsAfterPayment;

    @BeforeEach
    void journalPayment() throws Exception {
        long funds = rig.wallet.funds();
        rig.wallet.rejectionReason = "mempool full";
        rig.credit(1, 50_000);
        rig.dueRound();
        open = rig.query(accounting -> accounting.payments().open());
        assertThat(rig.wallet.find(open.get(0).newest().txid())).isEmpty();
        fundsAfterPayment = funds - 50_000 - open.get(0).newest().fee();
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void fundsIncludeItsChange() {
        assertThat(WalletFunds.of(rig.wallet, open)).isEqualTo(fundsAfterPayment);
    }

    @Test
    void itsInputsDoNotCountAfterTheWalletHasLostItsLocks() {
        rig.wallet.restart();
        assertThat(WalletFunds.of(rig.wallet, open)).isEqualTo(fundsAfterPayment);
    }

    @Test
    void stoppedPoolCountsItsChangeWhileItsInputsAreLocked() {
        assertThat(WalletFunds.ofStoppedPool(rig.wallet, open)).isEqualTo(fundsAfterPayment);
    }

    @Test
    void stoppedPoolLeavesOutItsInputsWithoutLockingThem() {
        rig.wallet.restart();
        assertThat(WalletFunds.ofStoppedPool(rig.wallet, open)).isEqualTo(fundsAfterPayment);
        assertThat(rig.wallet.hasLocks()).isFalse();
    }
}

package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.DELAY;
import static io.otedama.payment.NamedAccounts.address;
import static io.otedama.payment.NamedAccounts.split;
import static io.otedama.payment.NamedAccounts.to;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.payment.PayoutPlan.Skipped;
import io.otedama.payment.PayoutPlan.Skipped.Reason;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.ComponentHealth;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A hold or a change of addresses also stops the money that was transferred, unless a payment includes it. */
@Timeout(60)
class StoppedTransfersTest {
    /** More than the wallet has at first. */
    private static final long LARGE = 50_000_000;

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY.withDust(546));
    private final NamedAccounts accounts = new NamedAccounts(rig);

    @BeforeEach
    void start() throws Exception {
        rig.bootWithNewestRules();
        accounts.payTo("alice", to(1));
    }

    @AfterEach
    void close() {
        try (rig) {
            accounts.assertReplays();
        }
    }

    private void transferWithoutFunds() throws Exception {
        rig.credit("alice", LARGE);
        assertThat(rig.dueRound().state()).isEqualTo(State.RETRYING);
        assertThat(accounts.payout("alice").unpaidTransfers()).isEqualTo(Map.of(address(1), LARGE));
        rig.wallet.fund(2 * LARGE);
    }

    private void assertReceived(long first, long second) {
        assertThat(List.of(rig.received(1), rig.received(2))).containsExactly(first, second);
    }

    @Test
    void aHoldStopsOnlyThatNamesMoneyAtASharedAddress() throws Exception {
        transferWithoutFunds();
        accounts.payTo("bob", to(1));
        rig.credit("bob", 30_000);
        rig.credit(1, 20_000);
        accounts.hold("alice", true);

        PayoutPlan plan = rig.run.plan();
        assertThat(plan.total()).isEqualTo(50_000);
        assertThat(plan.skipped()).containsExactly(new Skipped("alice", LARGE, Reason.HELD));
        accounts.pay();
        assertReceived(50_000, 0);
        assertThat(accounts.payout("bob").unpaidTransfers()).isEmpty();
        assertThat(rig.run.health().status()).isEqualTo(ComponentHealth.Status.UP);

        accounts.hold("alice", false);
        accounts.pay();
        assertReceived(50_000 + LARGE, 0);
    }

    @Test
    void aWaitingTransferFollowsTheNewAddressAfterTheDelay() throws Exception {
        transferWithoutFunds();
        accounts.payTo("alice", to(2));

        assertThat(rig.round().state()).isEqualTo(State.IDLE);
        assertReceived(0, 0);
        assertThat(accounts.payout("alice").payable()).isEqualTo(LARGE);

        rig.clock.advance(DELAY);
        accounts.pay();
        assertReceived(0, LARGE);
    }

    @Test
    void anAddressThatStaysListedWaitsForTheDelayToo() throws Exception {
        transferWithoutFunds();
        accounts.payTo("alice", split(1, 1_000, 2));
        accounts.pay();
        assertReceived(0, 0);

        rig.clock.advance(DELAY);
        accounts.pay();
        assertReceived(LARGE / 10, LARGE / 10 * 9);
    }

    @Test
    void theOldAddressIsNotPaidIfTheDelayEndedWhileThePoolWasStopped() throws Exception {
        transferWithoutFunds();
        accounts.payTo("alice", to(2));
        rig.clock.advance(DELAY);
        rig.reboot();

        assertThat(rig.run.plan().transfers())
                .containsExactly(new PayoutPlan.Transfer("alice", 2, Map.of(address(2), LARGE)));
        accounts.pay();
        assertReceived(0, LARGE);
    }

    @Test
    void aCancelledPaymentIsNotRepeatedToAReplacedAddress() throws Exception {
        rig.credit("alice", 20_000);
        rig.dueRound();
        accounts.payTo("alice", to(2));
        rig.clock.advance(DELAY);
        Hash256 txid = rig.wallet.transactions().get(0).txid();
        rig.wallet.reorgOut(txid, true);
        rig.wallet.abandoned.add(txid);
        rig.wallet.mine(3);
        rig.round();
        rig.runCommand(run -> run.cancel(1));

        accounts.pay();
        assertReceived(0, 20_000);
    }

    @Test
    void aDustPartLeavesAnAddressThatIsNoLongerListed() throws Exception {
        accounts.payTo("bob", split(1, 9_800, 2));
        rig.credit("bob", 20_000);
        accounts.pay();
        accounts.payTo("bob", to(1));
        rig.credit(2, 5_000);

        assertThat(rig.run.plan().skipped()).contains(new Skipped(address(2), 5_000, Reason.BELOW_THRESHOLD));
        rig.round();
        assertThat(accounts.payable("bob")).isEqualTo(400);
    }

    @Test
    void aHoldThatArrivesWhileThePaymentIsPreparedStopsIt() throws Exception {
        transferWithoutFunds();
        rig.wallet.before = call -> {
            if (rig.wallet.hasLocks()) {
                accounts.hold("alice", true);
            }
        };
        rig.round();
        accounts.pay();

        assertReceived(0, 0);
        assertThat(accounts.payable("alice")).isEqualTo(LARGE);
    }
}

package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.DELAY;
import static io.otedama.payment.NamedAccounts.address;
import static io.otedama.payment.NamedAccounts.split;
import static io.otedama.payment.NamedAccounts.to;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.payment.PayoutStatus.State;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A split keeps its proportions although a booking or a return concerns only some of its addresses. */
@Timeout(60)
class EvenSplitsTest {
    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private final NamedAccounts accounts = new NamedAccounts(rig);

    @BeforeEach
    void start() throws Exception {
        rig.wallet.reportsHeights = true;
        rig.bootWithNewestRules();
        accounts.payTo("alice", split(1, 5_000, 2));
    }

    @AfterEach
    void close() {
        try (rig) {
            accounts.assertReplays();
        }
    }

    private void bookAndResume() {
        assertThat(rig.runCommand(run -> run.bookSends(List.of(), List.of(new Charge(Charge.LISTED, Charge.PAY_TO))))
                        .state())
                .isEqualTo(State.IDLE);
        accounts.resume();
    }

    private void payOnlyTheFirstAddress() throws Exception {
        rig.credit("alice", 100_000);
        rig.backUp();
        accounts.hold(address(2), true);
        accounts.pay();
        assertReceived(50_000, 0);
    }

    private void assertReceived(long first, long second) {
        assertThat(List.of(rig.received(1), rig.received(2))).containsExactly(first, second);
    }

    @Test
    void theRestOfABookedSplitGoesToTheUnpaidAddress() throws Exception {
        payOnlyTheFirstAddress();
        rig.restore();
        bookAndResume();
        accounts.pay();
        assertReceived(50_000, 50_000);

        rig.credit("alice", 40_000);
        accounts.pay();
        assertReceived(70_000, 70_000);
    }

    @Test
    void aChangeOfPartsStartsAfresh() throws Exception {
        payOnlyTheFirstAddress();
        rig.restore();
        bookAndResume();
        accounts.payTo("alice", split(1, 2_000, 2));
        rig.clock.advance(DELAY);
        accounts.pay();

        assertReceived(60_000, 40_000);
    }

    @Test
    void aPaymentUnderEarlierAddressesIsNotEvenedOut() throws Exception {
        accounts.payTo("bob", to(3));
        rig.credit("bob", 100_000);
        rig.backUp();
        accounts.pay();
        rig.restore();
        accounts.payTo("bob", split(3, 5_000, 4));
        bookAndResume();
        rig.clock.advance(DELAY);
        rig.credit("bob", 40_000);
        accounts.pay();

        assertThat(List.of(rig.received(3), rig.received(4))).containsExactly(120_000L, 20_000L);
    }

    @Test
    void aBookingBeyondTheBalanceLeavesNothingToEvenOut() throws Exception {
        rig.credit("alice", 60_000);
        rig.backUp();
        rig.credit("alice", 40_000);
        accounts.pay();
        rig.restore();
        bookAndResume();
        rig.credit("alice", 40_000 + 20_000); // The first amount is offset as a repeat.
        accounts.pay();

        assertReceived(60_000, 60_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReturnedPartGoesBackToItsAddressOnceAHoldOrAChangeIsUndone(boolean isHold) throws Exception {
        payOnlyTheFirstAddress();
        if (isHold) {
            accounts.hold("alice", true);
        } else {
            accounts.payTo("alice", to(3));
        }
        rig.round();
        assertThat(accounts.payable("alice")).isEqualTo(50_000);
        accounts.hold("alice", false);
        accounts.payTo("alice", split(1, 5_000, 2));
        accounts.hold(address(2), false);

        assertThat(rig.run.plan().transfers().get(0).amounts()).isEqualTo(Map.of(address(2), 50_000L));
        accounts.pay();
        assertReceived(50_000, 50_000);
    }
}

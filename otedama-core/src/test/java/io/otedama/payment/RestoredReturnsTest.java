package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.DELAY;
import static io.otedama.payment.NamedAccounts.address;
import static io.otedama.payment.NamedAccounts.split;
import static io.otedama.payment.NamedAccounts.to;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.account.Payout;
import io.otedama.error.JournalException;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.RecordType;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A transfer that is unpaid in a backup is paid once, although it has since returned and gone to another address. */
@Timeout(60)
class RestoredReturnsTest {
    /** More than the wallet has at first. */
    private static final long LARGE = 50_000_000;

    private static final Charge LISTED = new Charge(Charge.LISTED, Charge.PAY_TO);

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY.withThreshold(LARGE / 2));
    private final NamedAccounts accounts = new NamedAccounts(rig);

    @BeforeEach
    void start() throws Exception {
        rig.wallet.reportsHeights = true;
        rig.bootWithNewestRules();
    }

    @AfterEach
    void close() {
        try (rig) {
            accounts.assertReplays();
        }
    }

    private void backUpAnUnpaidTransfer(Payout payout) throws Exception {
        accounts.payTo("alice", payout);
        rig.credit("alice", LARGE);
        assertThat(rig.dueRound().state()).isEqualTo(State.RETRYING);
        assertThat(accounts.payable("alice")).isZero();
        rig.backUp();
        rig.wallet.fund(4 * LARGE);
    }

    private void changeAndPay(Payout payout) {
        accounts.payTo("alice", payout);
        rig.round();
        rig.clock.advance(DELAY);
        accounts.pay();
    }

    private void book(Charge charge) {
        assertThat(rig.runCommand(run -> run.bookSends(List.of(), List.of(charge)))
                        .state())
                .isEqualTo(State.IDLE);
    }

    private void resumeAndPay() {
        accounts.resume();
        rig.round();
        rig.clock.advance(DELAY);
        accounts.pay();
    }

    private void assertReceived(long first, long second) {
        assertThat(List.of(rig.received(1), rig.received(2))).containsExactly(first, second);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPaymentToTheNewAddressTakesTheTransferAtTheOldOne(boolean isChangeRepeated) throws Exception {
        backUpAnUnpaidTransfer(to(1));
        changeAndPay(to(2));
        rig.restore();
        if (isChangeRepeated) {
            accounts.payTo("alice", to(2));
        }
        book(isChangeRepeated ? LISTED : new Charge(address(2), "alice"));
        resumeAndPay();

        assertReceived(0, LARGE);
        rig.assertSettled(2);
    }

    @Test
    void aPaymentUnderNewPartsTakesWhatTheOtherAddressDidNotReceive() throws Exception {
        backUpAnUnpaidTransfer(split(1, 5_000, 2));
        changeAndPay(split(1, 2_000, 2));
        rig.restore();
        accounts.payTo("alice", split(1, 2_000, 2));
        book(LISTED);
        resumeAndPay();

        assertReceived(LARGE / 5, LARGE / 5 * 4);
        rig.assertSettled(2);
    }

    @Test
    void aTransferThatNoChangeHasStoppedStaysOwed() throws Exception {
        accounts.hold(address(1), true);
        backUpAnUnpaidTransfer(split(1, 5_000, 2));
        rig.credit("alice", LARGE);
        accounts.pay();
        rig.restore();
        book(LISTED);
        accounts.hold(address(1), false);
        resumeAndPay();

        assertReceived(LARGE / 2, LARGE);
    }

    @ParameterizedTest
    @EnumSource(names = {"CORRECTION", "TRANSFER", "PAYMENT_INTENT"})
    void aBookingThatIsInterruptedAtAnyRecordCanBeRepeated(RecordType failing) throws Exception {
        backUpAnUnpaidTransfer(to(1));
        changeAndPay(to(2));
        rig.restore();
        accounts.payTo("alice", to(2));
        rig.payThrough(record -> record.type() == failing
                ? CompletableFuture.failedFuture(new JournalException("the disk is full"))
                : rig.pipeline.publish(record));
        assertThatThrownBy(() -> book(LISTED)).hasMessageContaining("journal");

        book(LISTED);
        resumeAndPay();

        assertReceived(0, LARGE);
        rig.assertSettled(2);
    }
}

package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.to;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.account.Schedule;
import io.otedama.spi.PaymentNoteRecord;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Times that were stored while the clock was ahead do not delay payouts once it is corrected. */
@Timeout(60)
class WrongClockTest {
    private static final Duration ERROR = Duration.ofDays(365);

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private final NamedAccounts accounts = new NamedAccounts(rig);

    @BeforeEach
    void start() throws Exception {
        rig.bootWithNewestRules();
        rig.clock.shiftWallClock(ERROR);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void correctClock() {
        rig.clock.shiftWallClock(ERROR.negated());
    }

    private void payDailyAccount() throws Exception {
        accounts.put(accounts.get("alice").withPayout("BTC", to(1)).withSchedule(Schedule.DAILY));
        rig.credit("alice", 20_000);
        accounts.pay();
        rig.credit("alice", 30_000);
    }

    @Test
    void aScheduleStartsAgain() throws Exception {
        payDailyAccount();
        correctClock();

        accounts.pay();
        assertThat(rig.received(1)).isEqualTo(50_000);

        rig.credit("alice", 40_000);
        assertThat(rig.run.plan().transfers()).isEmpty();
    }

    @Test
    void aSmallStepBackDoesNotLiftASchedule() throws Exception {
        payDailyAccount();
        rig.clock.shiftWallClock(Duration.ofMinutes(-5));

        assertThat(rig.run.plan().transfers()).isEmpty();
    }

    @Test
    void aRunIsDueAfterARestart() throws Exception {
        rig.credit(1, 20_000);
        accounts.pay();
        rig.credit(1, 30_000);
        correctClock();
        rig.reboot();

        assertThat(rig.round().completedRuns()).isEqualTo(1);
    }

    @Test
    void aRejectedPayeeIsTriedAgain() throws Exception {
        rig.credit(1, 20_000);
        int account = rig.query(ledger -> ledger.accounts().find(NamedAccounts.address(1)));
        rig.publish(new PaymentNoteRecord().encodeRefused(PayoutRig.bytes(), rig.clock.epochMillis(), account, "no"));
        assertThat(rig.run.plan().payees()).isZero();

        correctClock();

        assertThat(rig.run.plan().payees()).isEqualTo(1);
    }

    @Test
    void aFeeIsBumpedAtTheUsualAge() throws Exception {
        rig.credit(1, 20_000);
        rig.dueRound();
        correctClock();

        rig.round();
        rig.clock.advance(PaymentVersions.FIRST_BUMP_AGE.minusMinutes(1));
        rig.round();
        assertThat(versions()).isEqualTo(1);

        rig.clock.advance(Duration.ofMinutes(1));
        rig.round();
        assertThat(versions()).isEqualTo(2);
    }

    @Test
    void aClockThatWasBrieflyBehindBumpsNoFee() throws Exception {
        rig.credit(1, 20_000);
        rig.dueRound();
        rig.clock.shiftWallClock(ERROR.negated());
        rig.round();

        rig.clock.shiftWallClock(ERROR);
        rig.round();

        assertThat(versions()).isEqualTo(1);
    }

    private int versions() {
        return rig.query(
                ledger -> ledger.payments().open().get(0).transactions().size());
    }
}

package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.address;
import static io.otedama.payment.NamedAccounts.to;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.AccountPayout;
import io.otedama.Correction;
import io.otedama.CorrectionReport;
import io.otedama.account.Account;
import io.otedama.error.ConfigurationException;
import io.otedama.operator.AccountPayoutQuery;
import io.otedama.operator.CorrectionAction;
import io.otedama.spi.CorrectionRecord;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Corrections that involve named accounts, and references that make a correction safe to repeat. */
@Timeout(60)
class AccountCorrectionsTest {
    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private final NamedAccounts accounts = new NamedAccounts(rig);

    @BeforeEach
    void start() throws Exception {
        rig.bootWithNewestRules();
        rig.publish(
                new CorrectionRecord().encode(PayoutRig.bytes(), 0, 100_000, "pool:rounding", "pool:reserve", "funds"));
        accounts.payTo("alice", to(1));
    }

    @AfterEach
    void close() {
        try (rig) {
            accounts.assertReplays();
        }
    }

    private static final Correction REBATE =
            new Correction("pool:reserve", "alice", 20_000L, "rebate").withReference("invoice 7");

    private CorrectionReport correct(Correction correction) {
        return accounts.apply(new CorrectionAction(correction));
    }

    @Test
    void aRepeatedReferenceMovesNothing() throws Exception {
        CorrectionReport first = correct(REBATE);
        accounts.pay();
        rig.pruneJournal();
        CorrectionReport second = correct(REBATE);

        assertThat(first.repeated()).isFalse();
        assertThat(second.repeated()).isTrue();
        assertThat(second.record()).isEqualTo(first.record());
        assertThat(accounts.payable("alice")).isZero();
        assertThat(rig.received(1)).isEqualTo(20_000);
    }

    @Test
    void aReferenceCannotStandForAnotherCorrection() {
        correct(REBATE);

        assertThatThrownBy(
                        () -> correct(new Correction("pool:reserve", "alice", 1L, "rebate").withReference("invoice 7")))
                .hasMessageContaining("already used to move 0.0002 BTC");
        assertThatThrownBy(() -> correct(
                        new Correction("pool:reserve", address(2), 20_000L, "rebate").withReference("invoice 7")))
                .hasMessageContaining("already used");
        assertThatThrownBy(() -> REBATE.withReference("two\nlines")).isInstanceOf(ConfigurationException.class);
    }

    @Test
    void theLedgerItselfRejectsARepeatedReference() {
        correct(REBATE);
        CorrectionRecord again = new CorrectionRecord()
                .encode(PayoutRig.bytes(), 0, 20_000, "pool:reserve", "alice", "rebate")
                .withReference("invoice 7");

        assertThatThrownBy(() -> rig.publish(again)).hasMessageContaining("rejected");
        assertThat(accounts.payable("alice")).isEqualTo(20_000);
    }

    @Test
    void aNamedAccountIsDebitedOnlyWhileItIsHeld() {
        correct(REBATE);
        Correction chargeback = new Correction("alice", "pool:reserve", 5_000L, "chargeback");

        assertThatThrownBy(() -> correct(chargeback)).hasMessageContaining("Put it on hold");
        accounts.hold("alice", true);
        assertThat(correct(chargeback).from().after()).isEqualTo(15_000);
    }

    @Test
    void anAddressCannotLoseItsOwnEarningsOrAnotherAccountsTransfer() throws Exception {
        accounts.put(Account.named("mallory"));
        accounts.hold(address(1), true);
        rig.credit(1, 30_000);
        correct(REBATE);
        accounts.pay();

        assertThatThrownBy(() -> correct(new Correction(address(1), "mallory", null, "redirect")))
                .hasMessageContaining("has 0 BTC from mallory");
        assertThatThrownBy(() -> correct(new Correction("pool:reserve", "nobody", 1L, "typo")))
                .hasMessageContaining("registered account");
        AccountPayout alice = accounts.apply(new AccountPayoutQuery("alice"));
        assertThat(alice.transferred()).isEqualTo(20_000);
        assertThat(alice.unpaidTransfers()).isEqualTo(Map.of(address(1), 20_000L));
    }

    @Test
    void theLedgerRejectsAReturnThatAPaymentHasOvertaken() throws Exception {
        correct(REBATE);
        rig.dueRound();
        rig.credit(1, 30_000);
        CorrectionRecord late = new CorrectionRecord()
                .encode(PayoutRig.bytes(), 0, 20_000, address(1), "alice", "returned")
                .asReturn();

        assertThatThrownBy(() -> rig.publish(late)).hasMessageContaining("rejected");
        assertThat(accounts.payable(address(1))).isEqualTo(30_000);
    }
}

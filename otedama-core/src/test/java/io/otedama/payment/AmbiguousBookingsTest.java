package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.address;
import static io.otedama.payment.NamedAccounts.split;
import static io.otedama.payment.NamedAccounts.to;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.otedama.Correction;
import io.otedama.operator.CorrectionAction;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.PaymentNoteRecord;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** The remedies for restores after which a wallet transaction does not show whose money it paid. */
@Timeout(60)
class AmbiguousBookingsTest {
    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private final NamedAccounts accounts = new NamedAccounts(rig);
    private final Logger logger = (Logger) LoggerFactory.getLogger(CorrectionAction.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private long backup;

    @BeforeEach
    void start() throws Exception {
        log.start();
        logger.addAppender(log);
        rig.wallet.reportsHeights = true;
        rig.bootWithNewestRules();
    }

    @AfterEach
    void close() {
        logger.detachAppender(log);
        try (rig) {
            accounts.assertReplays();
        }
    }

    @Test
    void aChargeKeepsWhatAPayoutAddressEarnedItselfApartFromTheName() throws Exception {
        accounts.payTo("alice", to(1));
        rig.credit("alice", 50_000);
        backUp();
        rig.credit(1, 20_000);
        accounts.pay();

        restoreAndBook(new Charge(address(1), Charge.POOL, 20_000L), new Charge(address(1), "alice"));
        rig.credit(1, 20_000);
        accounts.resume();
        accounts.pay();

        assertThat(rig.received(1)).isEqualTo(70_000);
        assertThat(accounts.payable("alice")).isZero();
    }

    @Test
    void aCorrectionCompletesASplitOfWhichOnePartWasPaid() throws Exception {
        accounts.payTo("alice", split(1, 5_000, 2));
        accounts.hold(address(2), true);
        rig.credit("alice", 100_000);
        backUp();
        accounts.pay();

        restoreAndBook();
        accounts.hold("alice", true);
        accounts.apply(new CorrectionAction(new Correction("alice", address(2), 50_000L, "rest of the split")));
        accounts.hold("alice", false);
        accounts.hold(address(2), false);
        accounts.resume();
        accounts.pay();

        assertThat(List.of(rig.received(1), rig.received(2))).containsOnly(50_000L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCreditThatItsTransferWillOffsetIsLogged(boolean isAdditional) throws Exception {
        rig.publish(
                new CorrectionRecord().encode(PayoutRig.bytes(), 0, 20_000, "pool:rounding", "pool:reserve", "funds"));
        backUp();
        rig.credit(1, 50_000);
        accounts.pay();
        restoreAndBook();

        accounts.payTo("bob", to(1));
        accounts.apply(new CorrectionAction(new Correction("pool:reserve", "bob", 20_000L, "rebate", isAdditional)));
        accounts.pay();

        assertThat(rig.received(1)).isEqualTo(isAdditional ? 70_000 : 50_000);
        assertThat(log.list)
                .hasSize(isAdditional ? 0 : 1)
                .allSatisfy(line -> assertThat(line.getFormattedMessage()).contains("0.00020000", "bob", "additional"));
    }

    private void backUp() {
        backup = rig.journal.durableSequence();
        rig.clock.advance(Duration.ofMinutes(1));
    }

    private void restoreAndBook(Charge... charges) throws Exception {
        rig.clock.advance(Duration.ofMinutes(1));
        rig.restoreBackup(backup);
        rig.bootWithNewestRules();
        rig.publish(PaymentNoteRecord.restored(rig.clock.epochMillis()));
        assertThat(rig.runCommand(run -> run.bookSends(List.of(), List.of(charges)))
                        .state())
                .isEqualTo(State.IDLE);
    }
}

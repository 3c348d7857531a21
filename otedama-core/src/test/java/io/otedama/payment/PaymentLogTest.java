package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Payments are logged for the operator. */
class PaymentLogTest {
    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.otedama.payment");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void captureLog() {
        lines.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(lines);
    }

    @AfterEach
    void close() {
        logger.detachAppender(lines);
        logger.setLevel(null);
        rig.close();
    }

    private List<String> loggedMessages() {
        return List.copyOf(lines.list).stream()
                .map(ILoggingEvent::getFormattedMessage)
                .map(message -> message.replaceFirst(" chain=\"[\\w-]+\" txid=\"\\p{XDigit}{64}\"$", " (txid)"))
                .toList();
    }

    @Test
    void paymentIsLoggedWhenSentAndWhenConfirmed() throws Exception {
        rig.credit(1, 50_000);
        rig.credit(2, 60_000);
        rig.dueRound();
        assertThat(loggedMessages()).containsExactly("payment 1 sends 0.00110000 to 2 accounts (txid)");
        rig.round();
        rig.wallet.mine(3);
        rig.round();
        assertThat(loggedMessages())
                .containsExactly("payment 1 sends 0.00110000 to 2 accounts (txid)", "payment 1 is CONFIRMED (txid)");
    }
}

package io.otedama.recovery.frozen.coin;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.otedama.chain.Network;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class OffsetCreditsTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger(OffsetCredits.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final OffsetCredits credits = new OffsetCredits(Network.BITCOIN_REGTEST);

    @BeforeEach
    void followLog() {
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void detach() {
        logger.detachAppender(log);
    }

    @Test
    void logGivesEveryAmountInTheUnitOfLedgerCorrect() {
        credits.update(Map.of("alice", 280_000L));
        credits.updateDoubled(Map.of("bob", 280_000L));
        credits.updateReduced(Map.of("carol", 280_000L));

        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.contains("0.00280000 BTC"))
                .hasSize(3)
                .allMatch(line -> line.contains("(280000 base units)"));
    }
}

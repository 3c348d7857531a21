package io.otedama.security;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.otedama.internal.Log;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RepeatLogTest {
    private final Logger logger = new LoggerContext().getLogger("test");
    private final ListAppender<ILoggingEvent> appender = new ListAppender<>();
    private final Queue<Runnable> scheduledTasks = new ArrayDeque<>();
    private final RepeatLog log = new RepeatLog(Log.of(logger), scheduledTasks::add);

    @BeforeEach
    void attachAppender() {
        appender.start();
        logger.addAppender(appender);
    }

    private void advanceOneMinute() {
        List<Runnable> due = List.copyOf(scheduledTasks);
        scheduledTasks.clear();
        due.forEach(Runnable::run);
    }

    private List<String> drainMessages() {
        List<String> messages =
                appender.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        appender.list.clear();
        return messages;
    }

    @Test
    void repeatedMessageIsLoggedOnceThenSummarizedEveryMinuteUntilItStops() {
        for (int i = 1; i <= 1000; i++) {
            log.warn("full", "disk full, share " + i);
        }
        assertThat(drainMessages()).containsExactly("disk full, share 1");
        advanceOneMinute();
        assertThat(drainMessages())
                .containsExactly("999 more occurrences within a minute; latest: disk full, share 1000");
        log.warn("full", "disk full, share 1001");
        advanceOneMinute();
        assertThat(drainMessages())
                .containsExactly("1 more occurrences within a minute; latest: disk full, share 1001");
        advanceOneMinute();
        assertThat(drainMessages()).containsExactly("no further occurrences for a minute; last: disk full, share 1001");
        advanceOneMinute();
        assertThat(drainMessages()).isEmpty();
        log.warn("full", "disk full again");
        assertThat(drainMessages()).containsExactly("disk full again");
    }

    /** A summary logged a minute later would land in another test, which may assert that no error was logged. */
    @Test
    void testLoggingConfigurationSuppressesSummaries() {
        Logger shared = (Logger) LoggerFactory.getLogger(RepeatLogTest.class);
        RepeatLog repeats = new RepeatLog(Log.of(shared), scheduledTasks::add);
        shared.addAppender(appender);
        repeats.error("x", "failed", null);
        repeats.error("x", "failed", null);
        advanceOneMinute();
        advanceOneMinute();
        shared.detachAppender(appender);
        assertThat(drainMessages()).containsExactly("failed");
    }

    @Test
    void singleOccurrenceLogsOneLine() {
        log.info("a", "refused 'x {}'");
        advanceOneMinute();
        advanceOneMinute();
        assertThat(drainMessages()).containsExactly("refused 'x {}'");
        assertThat(scheduledTasks).isEmpty();
    }

    @Test
    void thousandDistinctMessagesProduceFewLines() {
        for (int i = 0; i < 1000; i++) {
            log.info("worker " + i, "refused " + i);
        }
        assertThat(drainMessages()).hasSize(RepeatLog.MAX_KINDS + 1);
        advanceOneMinute();
        assertThat(drainMessages())
                .containsExactly(
                        (999 - RepeatLog.MAX_KINDS) + " more occurrences within a minute; latest: refused 999");
    }

    @Test
    void stackTraceIsLoggedOnlyOnFirstOccurrence() {
        log.error("x", "failed", new IllegalStateException("bug"));
        log.error("x", "failed", new IllegalStateException("bug"));
        advanceOneMinute();
        assertThat(appender.list).hasSize(2);
        assertThat(appender.list.get(0).getThrowableProxy()).isNotNull();
        assertThat(appender.list.get(1).getThrowableProxy()).isNull();
    }

    @Test
    void disabledLevelKeepsNoState() {
        logger.setLevel(Level.WARN);
        log.info("a", "b");
        assertThat(scheduledTasks).isEmpty();
    }

    @Test
    void cleanKeepsFullAddressesAndPreventsLogInjection() {
        assertThat(RepeatLog.clean("bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4.rig 1"))
                .isEqualTo("bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4.rig 1");
        assertThat(RepeatLog.clean("a\nb\u001b")).isEqualTo("a?b?");
        assertThat(RepeatLog.clean("c".repeat(300))).hasSize(259).endsWith("c...");
    }
}

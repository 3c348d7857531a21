package io.otedama.security;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RepeatLogTest {
    private final Logger logger = new LoggerContext().getLogger("test");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final Queue<Runnable> minute = new ArrayDeque<>();
    private final RepeatLog log = new RepeatLog(logger, minute::add);

    @BeforeEach
    void listen() {
        lines.start();
        logger.addAppender(lines);
    }

    private void aMinutePasses() {
        List<Runnable> due = List.copyOf(minute);
        minute.clear();
        due.forEach(Runnable::run);
    }

    private List<String> told() {
        List<String> told =
                lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        lines.list.clear();
        return told;
    }

    @Test
    void whatRepeatsIsToldOnceThenOnceAMinuteThenThatThereIsNoMore() {
        for (int i = 1; i <= 1000; i++) {
            log.warn("full", "disk full, share " + i);
        }
        assertThat(told()).containsExactly("disk full, share 1");
        aMinutePasses();
        assertThat(told()).containsExactly("999 more occurrences within a minute; latest: disk full, share 1000");
        log.warn("full", "disk full, share 1001");
        aMinutePasses();
        assertThat(told()).containsExactly("1 more occurrences within a minute; latest: disk full, share 1001");
        aMinutePasses();
        assertThat(told()).containsExactly("no further occurrences for a minute; last: disk full, share 1001");
        aMinutePasses();
        assertThat(told()).isEmpty();
        log.warn("full", "disk full again");
        assertThat(told()).containsExactly("disk full again");
    }

    /** A summary logged a minute later would land in another test, which may assert that no error was logged. */
    @Test
    void theLogOfTheTestsHasTheFirstLineAlone() {
        Logger shared = (Logger) LoggerFactory.getLogger(RepeatLogTest.class);
        RepeatLog repeats = new RepeatLog(shared, minute::add);
        shared.addAppender(lines);
        repeats.error("x", "failed", null);
        repeats.error("x", "failed", null);
        aMinutePasses();
        aMinutePasses();
        shared.detachAppender(lines);
        assertThat(told()).containsExactly("failed");
    }

    @Test
    void whatHappensOnceIsOneLine() {
        log.info("a", "refused 'x {}'");
        aMinutePasses();
        aMinutePasses();
        assertThat(told()).containsExactly("refused 'x {}'");
        assertThat(minute).isEmpty();
    }

    @Test
    void aThousandStrangersAreAFewLines() {
        for (int i = 0; i < 1000; i++) {
            log.info("worker " + i, "refused " + i);
        }
        assertThat(told()).hasSize(RepeatLog.MAX_KINDS + 1);
        aMinutePasses();
        assertThat(told())
                .containsExactly(
                        (999 - RepeatLog.MAX_KINDS) + " more occurrences within a minute; latest: refused 999");
    }

    @Test
    void aStackTraceIsThereTheFirstTimeOnly() {
        log.error("x", "failed", new IllegalStateException("bug"));
        log.error("x", "failed", new IllegalStateException("bug"));
        aMinutePasses();
        assertThat(lines.list).hasSize(2);
        assertThat(lines.list.get(0).getThrowableProxy()).isNotNull();
        assertThat(lines.list.get(1).getThrowableProxy()).isNull();
    }

    @Test
    void nothingIsKeptOfWhatNobodyReads() {
        logger.setLevel(Level.WARN);
        log.info("a", "b");
        assertThat(minute).isEmpty();
    }

    @Test
    void aNameIsWholeAndCannotForgeALine() {
        assertThat(RepeatLog.clean("bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4.rig 1"))
                .isEqualTo("bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4.rig 1");
        assertThat(RepeatLog.clean("a\nb\u001b")).isEqualTo("a?b?");
        assertThat(RepeatLog.clean("c".repeat(300))).hasSize(259).endsWith("c...");
    }
}

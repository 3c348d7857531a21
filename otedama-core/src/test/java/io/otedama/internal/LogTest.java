package io.otedama.internal;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.spi.FilterReply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.slf4j.Marker;

/** Covers SLF4J 2. {@code MinimumVersionsIT} runs a whole pool on SLF4J 1.7. */
class LogTest {
    private final LoggerContext context = new LoggerContext();
    private final Log log = Log.of(context.getLogger("test"));
    private final List<ILoggingEvent> lines = new ArrayList<>();

    @Test
    void keepsLocationFormatFieldsAndCause() {
        onLine(ILoggingEvent::getCallerData);

        logBothForms();

        assertThat(lines).hasSize(2).allSatisfy(line -> {
            assertThat(line.getCallerData()[0].getMethodName()).isEqualTo("logBothForms");
            assertThat(line.getLevel()).isEqualTo(Level.WARN);
            assertThat(line.getThrowableProxy().getMessage()).isEqualTo("cause");
        });
        assertThat(lines).extracting(ILoggingEvent::getMessage).containsExactly("block {}", "block {}{}");
        assertThat(lines)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly("block 7", "block 7 node=\"a\"");
        assertThat(lines.get(1).getKeyValuePairs()).hasToString("[node=\"a\"]");
    }

    @Test
    void aValueCannotForgeAFieldInTheMessage() {
        onLine(line -> {});

        log.atWarn().addKeyValue("worker", "{}\\\" block=\"00").log("found");

        assertThat(lines.get(0).getFormattedMessage()).isEqualTo("found worker=\"{}\\\\\\\" block=\\\"00\"");
    }

    @Test
    void continuesAfterAnErrorInAnAppender() {
        onLine(line -> {
            throw new NoSuchMethodError("appender");
        });

        logBothForms();

        assertThat(lines).hasSize(2);
    }

    @Test
    void resumesWhenAFilterStopsThrowing() {
        onLine(line -> {});
        context.addTurboFilter(new TurboFilter() {
            @Override
            public FilterReply decide(
                    Marker marker, Logger logger, Level level, String format, Object[] values, Throwable cause) {
                throw new IllegalStateException("filter");
            }
        });
        logBothForms();
        context.resetTurboFilterList();
        log.info("repaired");

        assertThat(lines).last().extracting(ILoggingEvent::getMessage).isEqualTo("repaired");
    }

    private void logBothForms() {
        log.warn("block {}", 7, new IllegalStateException("cause"));
        log.atWarn().addKeyValue("node", "a").log("block {}", 7, new IllegalStateException("cause"));
    }

    private void onLine(Consumer<ILoggingEvent> action) {
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent line) {
                lines.add(line);
                action.accept(line);
            }
        };
        appender.start();
        context.getLogger("test").addAppender(appender);
    }
}

package io.otedama.pool.console;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.read.ListAppender;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class PoolLogNameTest {
    @Test
    void logLineNamesThePoolOfItsThread() throws Exception {
        Logger log = (Logger) LoggerFactory.getLogger(PoolLogNameTest.class);
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        log.addAppender(logged);
        PoolLogName.install();

        Thread poolThread = PoolLogName.callAs("pool 2", () -> new Thread(() -> log.warn("found {}", 7)));
        poolThread.start();
        poolThread.join();
        log.warn("together");

        log.detachAppender(logged);
        assertThat(format(logged.list))
                .satisfiesExactly(
                        line -> assertThat(line).endsWith(" WARN  PoolLogNameTest - pool 2: found 7\n"),
                        line -> assertThat(line).endsWith(" WARN  PoolLogNameTest - together\n"));
    }

    private static List<String> format(List<ILoggingEvent> events) {
        LoggerContext context = new LoggerContext();
        LogSetup.apply(context);
        OutputStreamAppender<ILoggingEvent> appender =
                (OutputStreamAppender<ILoggingEvent>) context.getLogger("ROOT").getAppender(LogFormat.APPENDER);
        List<String> lines = events.stream()
                .map(event -> new String(appender.getEncoder().encode(event), StandardCharsets.UTF_8))
                .toList();
        context.stop();
        return lines;
    }
}

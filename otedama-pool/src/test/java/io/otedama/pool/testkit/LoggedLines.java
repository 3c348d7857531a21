package io.otedama.pool.testkit;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** Captures what an operator would read in the log. */
public final class LoggedLines {
    private LoggedLines() {}

    /** Runs the action and returns what this thread logs at INFO or above. */
    public static String of(Runnable action) {
        return of(Thread.currentThread().getName(), action);
    }

    /** Runs the action and returns what threads with the given name log at INFO or above in the meantime. */
    public static String of(String thread, Runnable action) {
        Logger logger = (Logger) LoggerFactory.getLogger("io.otedama");
        ListAppender<ILoggingEvent> logged = new ListAppender<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getThreadName().equals(thread)
                        || event.getThreadName().startsWith(thread + "@")) {
                    super.append(event);
                }
            }
        };
        Level previousLevel = logger.getLevel();
        logged.start();
        logger.addAppender(logged);
        logger.setLevel(Level.INFO);
        try {
            action.run();
        } finally {
            logger.setLevel(previousLevel);
            logger.detachAppender(logged);
        }
        return logged.list.stream().map(ILoggingEvent::getFormattedMessage).collect(Collectors.joining("\n"));
    }
}

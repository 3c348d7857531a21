package io.otedama.testkit;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.otedama.security.RepeatLog;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Filters the summary lines of a {@link RepeatLog} out of the test JVM's log. They appear one and two minutes after the
 * original line, when another test is running and would mistake them for its own. The original line is not filtered.
 */
public final class LateLogLines extends TurboFilter implements BeforeAllCallback {
    private static final Pattern SUMMARY_LINE =
            Pattern.compile("(\\d+ more occurrences within|no further occurrences for) a minute; ");

    /** Installs the filter for each test class, because Spring resets the logging context. */
    @Override
    public void beforeAll(ExtensionContext test) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext log
                && log.getTurboFilterList().stream().noneMatch(LateLogLines.class::isInstance)) {
            log.addTurboFilter(this);
        }
    }

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String text, Object[] values, Throwable thrown) {
        return text != null
                        && text.contains(" a minute; ")
                        && SUMMARY_LINE.matcher(text).lookingAt()
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }
}

package io.otedama.internal;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.spi.CallerBoundaryAware;
import org.slf4j.spi.DefaultLoggingEventBuilder;
import org.slf4j.spi.LocationAwareLogger;
import org.slf4j.spi.LoggingEventAware;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * The logger of all modules. It writes to SLF4J 1.7 or 2 with the caller's location, and never throws: the binding,
 * appenders and filters belong to the application, and their failure must not interrupt a block's submission or a
 * payment. Formats and a trailing {@link Throwable} work as in SLF4J. Thread-safe.
 */
@SuppressWarnings("exports") // every module that logs reads org.slf4j
public final class Log {
    /** Discards every line. */
    public static final Log NONE = new Log(NOPLogger.NOP_LOGGER);

    private static final boolean SLF4J_2 = Libraries.hasClass(Logger.class, "org.slf4j.spi.CallerBoundaryAware");
    private static final AtomicBoolean FAILURE_REPORTED = new AtomicBoolean();

    private final Logger logger;

    private Log(Logger logger) {
        this.logger = logger;
    }

    public static Log of(Class<?> type) {
        return of(type.getName());
    }

    public static Log of(String name) {
        try {
            return new Log(LoggerFactory.getLogger(name));
        } catch (Throwable e) {
            reportFailure(e);
            return NONE;
        }
    }

    public static Log of(Logger logger) {
        return new Log(logger);
    }

    public boolean isEnabled(Level level) {
        try {
            return switch (level) {
                case ERROR -> logger.isErrorEnabled();
                case WARN -> logger.isWarnEnabled();
                case INFO -> logger.isInfoEnabled();
                case DEBUG -> logger.isDebugEnabled();
                case TRACE -> logger.isTraceEnabled();
            };
        } catch (Throwable e) {
            reportFailure(e);
            return false;
        }
    }

    public void trace(@Nullable String format, @Nullable Object... arguments) {
        write(Log.class, Level.TRACE, Map.of(), format, arguments);
    }

    public void debug(@Nullable String format, @Nullable Object... arguments) {
        write(Log.class, Level.DEBUG, Map.of(), format, arguments);
    }

    public void info(@Nullable String format, @Nullable Object... arguments) {
        write(Log.class, Level.INFO, Map.of(), format, arguments);
    }

    public void warn(@Nullable String format, @Nullable Object... arguments) {
        write(Log.class, Level.WARN, Map.of(), format, arguments);
    }

    public void error(@Nullable String format, @Nullable Object... arguments) {
        write(Log.class, Level.ERROR, Map.of(), format, arguments);
    }

    public Line atInfo() {
        return atLevel(Level.INFO);
    }

    public Line atWarn() {
        return atLevel(Level.WARN);
    }

    public Line atLevel(Level level) {
        return new Line(level);
    }

    /** A line with fields. They follow the message, because most log patterns print nothing else. A backend that keeps
     * key-value pairs gets them as such too. Not thread-safe. */
    public final class Line {
        private final Level level;
        private final Map<String, @Nullable Object> fields = new LinkedHashMap<>();

        private Line(Level level) {
            this.level = level;
        }

        public Line addKeyValue(String key, @Nullable Object value) {
            fields.put(key, value);
            return this;
        }

        public void log(String format, @Nullable Object... arguments) {
            write(Line.class, level, fields, format, arguments);
        }
    }

    /** @param boundary the class whose caller is the location of the line */
    private void write(
            Class<?> boundary, Level level, Map<String, ?> fields, @Nullable String format, @Nullable Object[] values) {
        if (!isEnabled(level)) {
            return;
        }
        try {
            Throwable cause = values.length > 0 && values[values.length - 1] instanceof Throwable last ? last : null;
            @Nullable Object[] arguments = cause == null ? values : Arrays.copyOf(values, values.length - 1);
            if (!fields.isEmpty()) {
                format += "{}";
                arguments = Arrays.copyOf(arguments, arguments.length + 1);
                arguments[arguments.length - 1] = textOf(fields);
            }
            if (SLF4J_2 && !fields.isEmpty()) {
                Slf4j2.write(logger, boundary, level, fields, format, arguments, cause);
            } else if (SLF4J_2 && logger instanceof LocationAwareLogger located) {
                located.log(null, boundary.getName(), level.toInt(), format, arguments, cause);
            } else {
                // Several bindings of SLF4J 1.7 ignore the arguments of a call with a location.
                writeText(
                        boundary,
                        level,
                        String.valueOf(MessageFormatter.arrayFormat(format, arguments, null)
                                .getMessage()),
                        cause);
            }
        } catch (Throwable e) {
            reportFailure(e);
        }
    }

    private static String textOf(Map<String, ?> fields) {
        StringBuilder text = new StringBuilder();
        fields.forEach((key, value) -> text.append(field(key, value)));
        return text.toString();
    }

    /** Returns a field as it follows a message. Quotes are escaped, so that a worker's name cannot forge another field. */
    public static String field(String key, @Nullable Object value) {
        return " " + key + "=\"" + String.valueOf(value).replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private void writeText(Class<?> boundary, Level level, String text, @Nullable Throwable cause) {
        if (logger instanceof LocationAwareLogger located) {
            located.log(null, boundary.getName(), level.toInt(), text, null, cause);
            return;
        }
        switch (level) {
            case ERROR -> logger.error(text, cause);
            case WARN -> logger.warn(text, cause);
            case INFO -> logger.info(text, cause);
            case DEBUG -> logger.debug(text, cause);
            case TRACE -> logger.trace(text, cause);
        }
    }

    /** Uses standard error, as SLF4J does for its own problems, because the log is what failed. */
    private static void reportFailure(Throwable failure) {
        if (FAILURE_REPORTED.compareAndSet(false, true)) {
            try {
                System.err.println("Otedama: logging failed, so log lines are being lost; the pool continues. Check the"
                        + " application's SLF4J binding, appenders and filters. This is reported only once.");
                failure.printStackTrace(System.err);
            } catch (Throwable ignored) {
                // The application has redirected standard error to its log.
            }
        }
    }

    /** The only user of SLF4J 2's API. It is not loaded with SLF4J 1.7. */
    private static final class Slf4j2 {
        static void write(
                Logger logger,
                Class<?> boundary,
                Level level,
                Map<String, ?> fields,
                @Nullable String format,
                @Nullable Object[] arguments,
                @Nullable Throwable cause) {
            LoggingEventBuilder line = logger.makeLoggingEventBuilder(level);
            if (line instanceof CallerBoundaryAware located) {
                located.setCallerBoundary(boundary.getName());
            }
            // For a backend without pairs, SLF4J would put them in front of the message, which has them already.
            if (logger instanceof LoggingEventAware || !(line instanceof DefaultLoggingEventBuilder)) {
                for (Map.Entry<String, ?> field : fields.entrySet()) {
                    line = line.addKeyValue(field.getKey(), field.getValue());
                }
            }
            line.setCause(cause).log(format, arguments);
        }
    }
}

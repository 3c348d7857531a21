package io.otedama.pool.console;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.NopStatusListener;
import org.slf4j.LoggerFactory;

/**
 * The Logback configuration of the runnable jar, registered as a Logback service. It is written in code because
 * parsing a {@code logback.xml} would take a tenth of the startup time. An operator's own configuration file takes
 * precedence.
 */
public final class LogSetup extends ContextAwareBase implements Configurator {
    /**
     * The start of the log pattern. If several pools run in one process, it ends with the name of the pool that logs.
     */
    private static final String PREFIX_PATTERN = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} - %replace(%X{"
            + PoolLogName.KEY + "}: ){'^: $', ''}";

    /**
     * The message pattern. Line breaks and terminal control characters become '?', so an event stays on one line
     * whatever a miner sent.
     */
    private static final String MESSAGE_PATTERN =
            "%replace(%replace(%fields){'[\\p{C}\\p{Zl}\\p{Zp}]', '?'}){' +$', ''}%n";

    /**
     * The exception pattern. An exception's message is indented after its class name, so that it cannot forge a log
     * line.
     */
    private static final String EXCEPTION_PATTERN =
            "%replace(%replace(%ex){'[\\p{C}\\p{Zl}\\p{Zp}&&[^\\n\\t]]', '?'}){'\\n(?=[^\\t])', '$0    '}%nopex";

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (System.getProperty("logback.configurationFile") != null
                || LogSetup.class.getResource("/logback.xml") != null
                || LogSetup.class.getResource("/logback-test.xml") != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        apply(context);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** Applies the log level and format from the command line. Does nothing if the logging back end is not Logback. */
    public static void adjust(String level, LogFormat format) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.toLevel(level));
            RatisLogFilter.addTo(context);
            format.apply(context);
        }
    }

    static void apply(LoggerContext context) {
        context.getStatusManager().add(new NopStatusListener());
        // The store itself reports why its server is unreachable.
        context.getLogger("com.zaxxer.hikari").setLevel(Level.ERROR);
        context.getLogger("io.netty").setLevel(Level.WARN);
        context.getLogger("org.apache.hc").setLevel(Level.WARN);
        context.getLogger("org.apache.kafka").setLevel(Level.OFF); // The transport reports each failure once.
        context.getLogger("org.apache.ratis").setLevel(Level.ERROR); // An unreachable cluster node would flood the log.
        // The store itself reports why the library cannot be loaded.
        context.getLogger("org.sqlite.SQLiteJDBCLoader").setLevel(Level.OFF);
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.INFO);
        root.addAppender(standardError(context));
    }

    /** Creates the appender for standard error; standard output is reserved for scripts. */
    private static ConsoleAppender<ILoggingEvent> standardError(LoggerContext context) {
        PatternLayout layout = new PatternLayout();
        layout.setContext(context);
        layout.getInstanceConverterMap().put("fields", LogFields::new);
        layout.setPattern(PREFIX_PATTERN + MESSAGE_PATTERN + EXCEPTION_PATTERN);
        layout.start();
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(context);
        appender.setName(LogFormat.APPENDER);
        appender.setTarget("System.err");
        appender.setLayout(layout);
        appender.start();
        return appender;
    }
}

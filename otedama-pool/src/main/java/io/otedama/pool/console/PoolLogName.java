package io.otedama.pool.console;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.Marker;

/**
 * Tags each log line with the name of its pool when several pools run in one process. Threads inherit the name from
 * the thread that created them.
 */
public final class PoolLogName extends TurboFilter {
    /** The MDC key. {@link LogSetup} prints its value before the message; in JSON it is a field. */
    static final String KEY = "pool";

    private static final InheritableThreadLocal<@Nullable String> POOL_NAME = new InheritableThreadLocal<>();

    private PoolLogName() {}

    /**
     * Installs the filter, so that later log lines carry pool names. Does nothing if the logging back end is not
     * Logback.
     */
    public static void install() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                && context.getTurboFilterList().stream().noneMatch(PoolLogName.class::isInstance)) {
            context.addTurboFilter(new PoolLogName());
        }
    }

    /** Runs an action so that its log lines, and those of the threads it starts, are tagged with a pool's name. */
    public static <T> T callAs(String pool, Supplier<T> action) {
        String previous = POOL_NAME.get();
        POOL_NAME.set(pool);
        try {
            return action.get();
        } finally {
            POOL_NAME.set(previous);
        }
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] values,
            @Nullable Throwable thrown) {
        String poolName = POOL_NAME.get();
        if (poolName == null) {
            MDC.remove(KEY);
        } else {
            MDC.put(KEY, poolName);
        }
        return FilterReply.NEUTRAL;
    }
}

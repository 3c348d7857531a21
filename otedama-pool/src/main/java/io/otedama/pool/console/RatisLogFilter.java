package io.otedama.pool.console;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/**
 * Suppresses a harmless error that Ratis logs during shutdown. A stopping cluster node closes its port last, so it
 * briefly rejects the leader's requests. The leader reports that node as unreachable anyway.
 */
public final class RatisLogFilter extends TurboFilter {
    /** The exception is matched by name, because most pools run without Ratis. */
    private static final String NOT_READY = "org.apache.ratis.protocol.exceptions.ServerNotReadyException";

    private RatisLogFilter() {}

    /** Installs the filter, unless it is already installed. */
    public static void addTo(LoggerContext context) {
        if (context.getTurboFilterList().stream().noneMatch(RatisLogFilter.class::isInstance)) {
            context.addTurboFilter(new RatisLogFilter());
        }
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            @Nullable Object @Nullable [] values,
            @Nullable Throwable thrown) {
        Object cause = values == null || values.length == 0 ? thrown : values[values.length - 1];
        boolean notReady = cause != null && cause.getClass().getName().equals(NOT_READY);
        return notReady && logger.getName().startsWith("org.apache.ratis.") ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}

package io.otedama.host;

import io.otedama.error.ErrorHandler;
import io.otedama.error.PoolException;
import io.otedama.internal.JournalEndedException;
import io.otedama.internal.Log;
import io.otedama.security.RepeatLog;

/**
 * The default error handler, which logs errors. Expected ones, such as a full disk or an unreachable node, take one
 * line and repeat at most once a minute; unexpected ones include a stack trace. Thread-safe.
 */
public final class LoggedErrors implements ErrorHandler {
    private static final Log LOG = Log.of(LoggedErrors.class);

    private final RepeatLog repeats = new RepeatLog(LOG);

    @Override
    public void onError(String where, Throwable error, boolean fatal) {
        Throwable unexpected = error instanceof PoolException ? null : error;
        String text = where + " failed" + (fatal ? ", stopping the pool: " : ": ") + error.getMessage();
        if (fatal) {
            LOG.error("{}", text, unexpected);
        } else if (JournalEndedException.isCauseOf(error)) {
            LOG.debug("{}", text);
        } else {
            repeats.error(where + error.getClass().getName(), text, unexpected);
        }
    }
}

package io.otedama.host;

import io.otedama.error.ErrorHandler;
import io.otedama.error.PoolException;
import io.otedama.internal.JournalEndedException;
import io.otedama.security.RepeatLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a pool does about errors unless told otherwise. A full disk or a node that is away is a sentence, said again once a minute;
 * a stack trace is for what nobody expected. Any thread.
 */
public final class LoggedErrors implements ErrorHandler {
    private static final Logger LOG = LoggerFactory.getLogger(LoggedErrors.class);

    private final RepeatLog repeats = new RepeatLog(LOG);

    @Override
    public void onError(String where, Throwable error, boolean fatal) {
        Throwable unexpected = error instanceof PoolException ? null : error;
        String text = where + " failed" + (fatal ? ", the pool stops: " : ": ") + error.getMessage();
        if (fatal) {
            LOG.error("{}", text, unexpected);
        } else if (JournalEndedException.isCauseOf(error)) {
            LOG.debug("{}", text);
        } else {
            repeats.error(where + error.getClass().getName(), text, unexpected);
        }
    }
}

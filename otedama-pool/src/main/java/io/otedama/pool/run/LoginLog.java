package io.otedama.pool.run;

import io.otedama.event.PoolEvent;
import io.otedama.internal.Log;
import io.otedama.security.RepeatLog;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Logs the first login of each worker, which tells its owner that the miner has reached the pool. Beyond a few lines a minute,
 * logins are only counted. Not thread-safe.
 */
final class LoginLog {
    private static final int LINES_PER_MINUTE = 10;
    private static final long MINUTE_MS = 60_000;
    private static final int MAX_REMEMBERED = 4_096;

    private final Log log;
    private final RepeatLog overflow;

    /** The most recent names, oldest first. */
    private final Set<String> known = new LinkedHashSet<>();

    private long minute;
    private int lines;

    LoginLog(Log log) {
        this.log = log;
        this.overflow = new RepeatLog(log);
    }

    void onLogin(PoolEvent.MinerLoggedIn login) {
        if (!known.add(login.worker())) {
            return;
        }
        if (known.size() > MAX_REMEMBERED) {
            known.remove(known.iterator().next());
        }
        if (login.epochMillis() / MINUTE_MS != minute) {
            minute = login.epochMillis() / MINUTE_MS;
            lines = 0;
        }
        String text = "Worker '" + RepeatLog.clean(login.worker()) + "' logged in from " + login.address()
                + (login.userAgent().isEmpty() ? "" : " with " + login.userAgent());
        if (lines++ < LINES_PER_MINUTE) {
            log.info("{}", text);
        } else {
            overflow.info("login", text);
        }
    }
}

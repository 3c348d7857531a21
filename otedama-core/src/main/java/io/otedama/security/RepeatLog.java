package io.otedama.security;

import io.otedama.annotation.Internal;
import io.otedama.internal.Timeouts;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * A logger that collapses repeated messages, so that neither clients nor a failing component can fill the disk. The
 * first message of a kind is logged at once. Repeats are summarised once a minute with their count and latest text, and
 * a last line follows when a minute passes without one. Thread-safe; it has no thread of its own.
 */
@Internal
public final class RepeatLog {
    /** The maximum number of message kinds tracked at a time. Further kinds are counted together. */
    public static final int MAX_KINDS = 32;

    private static final int MAX_NAME = 256;
    private static final String OTHERS = "";

    private final Logger log;
    private final Executor minuteLater;
    private final Map<String, Repeats> kinds = new HashMap<>();

    /** The suppressed repeats of one kind of log message. */
    private static final class Repeats {
        private final Level level;
        private String latest;
        private long untold;
        private boolean repeated;

        Repeats(Level level, String first) {
            this.level = level;
            this.latest = first;
        }
    }

    public RepeatLog(Logger log) {
        this(log, Timeouts.after(TimeUnit.MINUTES.toMillis(1)));
    }

    /** @param minuteLater an executor that runs each task after a delay of one minute */
    RepeatLog(Logger log, Executor minuteLater) {
        this.log = log;
        this.minuteLater = minuteLater;
    }

    /**
     * Logs a message at info level, collapsing repeats.
     *
     * @param kind the key by which repeats are recognised; their texts may differ
     */
    public void info(String kind, String text) {
        say(Level.INFO, kind, text, null);
    }

    /** Like {@link #info}, at warning level. */
    public void warn(String kind, String text) {
        say(Level.WARN, kind, text, null);
    }

    /**
     * Like {@link #info}, at error level.
     *
     * @param unexpected an exception whose stack trace is logged with the first occurrence; null for an expected
     *     failure
     */
    public void error(String kind, String text, @Nullable Throwable unexpected) {
        say(Level.ERROR, kind, text, unexpected);
    }

    /** Logs a rejected login. */
    public void refusedWorker(String user, String address, String reason) {
        info(address + ' ' + user, "refused worker '" + clean(user) + "' from " + address + ": " + reason);
    }

    /**
     * Logs a warning about a miner's unrecognised options, collapsed by text since many miners may share the settings.
     *
     * @param remark the warning; nothing is logged if it is empty
     */
    public void unclearWish(String user, String address, String remark) {
        if (!remark.isEmpty()) {
            info(remark, "worker '" + clean(user) + "' from " + address + ": " + clean(remark));
        }
    }

    private void say(Level level, String kind, String text, @Nullable Throwable unexpected) {
        if (!log.isEnabledForLevel(level)) {
            return;
        }
        synchronized (kinds) {
            String followed = kinds.containsKey(kind) || kinds.size() < MAX_KINDS ? kind : OTHERS;
            Repeats known = kinds.get(followed);
            if (known != null) {
                known.latest = text;
                known.untold++;
                return;
            }
            kinds.put(followed, new Repeats(level, text));
            minuteLater.execute(() -> look(followed));
        }
        log.atLevel(level).setCause(unexpected).log(text);
    }

    private void look(String kind) {
        String line = null;
        Level level;
        synchronized (kinds) {
            Repeats known = kinds.get(kind);
            if (known == null) {
                return;
            }
            level = known.level;
            if (known.untold > 0) {
                line = known.untold + " more occurrences within a minute; latest: " + known.latest;
                known.untold = 0;
                known.repeated = true;
                minuteLater.execute(() -> look(kind));
            } else {
                kinds.remove(kind);
                line = known.repeated ? "no further occurrences for a minute; last: " + known.latest : null;
            }
        }
        if (line != null) {
            log.atLevel(level).log(line);
        }
    }

    /** Sanitises untrusted text for a log line, and truncates it to 256 characters. */
    public static String clean(String text) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < text.length() && i < MAX_NAME; i++) {
            char c = text.charAt(i);
            out.append(c >= ' ' && c < 127 ? c : '?');
        }
        return text.length() > MAX_NAME ? out.append("...").toString() : out.toString();
    }
}

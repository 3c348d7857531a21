package io.otedama.spi;

import io.otedama.spi.PoolControl.Ban;
import io.otedama.spi.PoolControl.StandingEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The persisted reputation and ban of one IP address, network or worker. Immutable.
 *
 * @param subject an address or network such as {@code 203.0.113.7}, or a worker at an address: {@code 203.0.113.7
 *     WORKER}. In a cluster or with a continuous backup, one record may have the subject {@code journal SEQUENCE}; store it like any other
 * @param goodMilli the score for valid work, in thousandths of a point
 * @param badMilli the score for misbehaviour, in thousandths of a point
 * @param step the name of the last sanction applied
 * @param atMillis when the scores were computed, in epoch milliseconds
 * @param events the events that changed the score, newest first; at most {@value #MAX_EVENTS}
 * @param ban the current or last ban, kept so that repeat bans last longer; null if there was none
 */
public record GuardRecord(
        String subject,
        long goodMilli,
        long badMilli,
        String step,
        long atMillis,
        List<StandingEvent> events,
        @Nullable Ban ban) {
    /** The maximum length of a subject: the longest network, a space and the longest worker name. */
    public static final int MAX_SUBJECT_CHARS = 60 + SessionStore.MAX_NAME_CHARS;

    /** The maximum number of event kinds stored for one subject. */
    public static final int MAX_EVENTS = 64;

    public GuardRecord {
        events = List.copyOf(events);
    }

    /** Returns a copy with the given ban. */
    public GuardRecord withBan(@Nullable Ban newBan) {
        return new GuardRecord(subject, goodMilli, badMilli, step, atMillis, events, newBan);
    }
}

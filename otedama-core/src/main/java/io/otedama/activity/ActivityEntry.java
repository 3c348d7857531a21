package io.otedama.activity;

import io.otedama.error.BackupPendingException;
import io.otedama.error.PoolException;
import io.otedama.internal.JournalEndedException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * One change in the activity log.
 *
 * @param note what the change did, or why it failed; may be empty
 */
public record ActivityEntry(
        Position position, long epochMillis, Actor actor, Change change, Outcome outcome, String note) {
    /** What became of a change. */
    public enum Outcome {
        DONE,
        /** It was accepted, and continued after the response. */
        STARTED,
        /** It ended with the error in the note. */
        FAILED,
        /** It is in progress, the process died during it, or it may have taken effect despite an error. */
        UNKNOWN;

        static Outcome of(Throwable failure) {
            boolean isRejection = failure instanceof PoolException || failure instanceof IllegalArgumentException;
            return isRejection && !isUnconfirmed(failure) ? FAILED : UNKNOWN;
        }

        /** Whether the caller stopped waiting for a change, which may therefore have been made. */
        private static boolean isUnconfirmed(@Nullable Throwable failure) {
            return failure != null
                    && (failure instanceof BackupPendingException
                            || failure instanceof TimeoutException
                            || failure instanceof InterruptedException
                            || failure instanceof JournalEndedException
                            || isUnconfirmed(failure.getCause()));
        }
    }
}

package io.otedama.internal;

import io.otedama.error.JournalException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the journal stops accepting records because another cluster node is taking over as leader. This is not a
 * fault, and the cluster node logs the reason.
 */
public final class JournalEndedException extends JournalException {
    private static final long serialVersionUID = 1L;

    public JournalEndedException(String message) {
        super(message);
    }

    /** Returns whether a failure, or any of its causes, is of this type. */
    public static boolean isCauseOf(@Nullable Throwable failure) {
        return failure != null && (failure instanceof JournalEndedException || isCauseOf(failure.getCause()));
    }
}

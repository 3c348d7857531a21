package io.otedama.internal;

import io.otedama.error.JournalException;
import org.jspecify.annotations.Nullable;

/** The journal takes nothing more because another machine is to run the pool. Nothing is broken, and its member says why in the log. */
public final class JournalEndedException extends JournalException {
    private static final long serialVersionUID = 1L;

    public JournalEndedException(String message) {
        super(message);
    }

    /** Whether this is what lies behind a failure. */
    public static boolean isCauseOf(@Nullable Throwable failure) {
        return failure != null && (failure instanceof JournalEndedException || isCauseOf(failure.getCause()));
    }
}

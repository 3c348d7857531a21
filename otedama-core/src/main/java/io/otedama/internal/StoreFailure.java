package io.otedama.internal;

import io.otedama.error.StoreException;
import org.jspecify.annotations.Nullable;

/** A query store failure with a known cause and remedy, both as fixed texts that the health check can show publicly. */
public final class StoreFailure extends StoreException {
    private static final long serialVersionUID = 1L;

    private final String problem;
    private final String remedy;

    /** As the other constructor, when no library has failed. */
    public StoreFailure(Object place, String problem, String remedy) {
        this(place, problem, remedy, "", null);
    }

    /**
     * @param place file or schema
     * @param problem what follows its name, such as "is damaged"
     * @param remedy begins with a small letter
     * @param detail what varies; may be empty
     */
    public StoreFailure(Object place, String problem, String remedy, String detail, @Nullable Throwable cause) {
        super(place + " " + problem + ": " + remedy + (detail.isEmpty() ? "" : " (" + detail + ")"));
        initCause(cause);
        this.problem = problem;
        this.remedy = remedy;
    }

    /** Without the place. */
    public String problem() {
        return "the query store " + problem;
    }

    /** As a sentence. */
    public String remedy() {
        return Character.toUpperCase(remedy.charAt(0)) + remedy.substring(1) + '.';
    }
}

package io.otedama.error;

import org.jspecify.annotations.Nullable;

/** A coin node did not do what was asked: unreachable, refusing, answering nonsense. Usually passes; callers retry. */
public class NodeException extends PoolException {
    private static final long serialVersionUID = 1L;

    private static final String LOOK = "Look into its debug.log";

    private final String problem;
    private final String remedy;

    public NodeException(String message) {
        super(message);
        this.problem = message;
        this.remedy = LOOK;
    }

    public NodeException(String message, Throwable cause) {
        this(message, "", LOOK, cause);
    }

    /** Of a failure whose remedy is known. */
    public NodeException(String problem, String remedy, @Nullable Throwable cause) {
        this(problem, "", remedy, cause);
    }

    /**
     * @param question that the message ends with, for a log that has no room for the remedy; may be empty
     */
    public NodeException(String problem, String question, String remedy, @Nullable Throwable cause) {
        super(question.isEmpty() ? problem : problem + "; " + question, cause);
        this.problem = problem;
        this.remedy = remedy;
    }

    /** What is wrong, to stand before the {@link #remedy}. */
    public String problem() {
        return problem;
    }

    /** What an operator can do about it. */
    public String remedy() {
        return remedy;
    }

    /** True when the node says itself that it only needs time: nobody has to change anything. */
    public boolean isTransient() {
        return false;
    }
}

package io.otedama.error;

/**
 * Thrown if the share journal cannot append, persist or read records. Shares in a failed batch are not acknowledged.
 */
public class JournalException extends PoolException {
    private static final long serialVersionUID = 1L;

    public JournalException(String message) {
        super(message);
    }

    public JournalException(String message, Throwable cause) {
        super(message, cause);
    }
}

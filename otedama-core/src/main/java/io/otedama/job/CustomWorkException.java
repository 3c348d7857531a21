package io.otedama.job;

import io.otedama.annotation.Internal;

/** Thrown when the pool rejects miner-selected work. The message is the Stratum V2 error code. */
@Internal
public final class CustomWorkException extends Exception {
    private static final long serialVersionUID = 1L;

    CustomWorkException(String errorCode) {
        super(errorCode, null, false, false); // A stack trace would cost more than the check that failed.
    }

    /** Returns the Stratum V2 error code, spelled as in the reference implementation. */
    public String errorCode() {
        return String.valueOf(getMessage());
    }
}

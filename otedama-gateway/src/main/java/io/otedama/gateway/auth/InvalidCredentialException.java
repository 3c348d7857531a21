package io.otedama.gateway.auth;

import io.otedama.error.PoolException;

/** Thrown for an invalid credential. The message gives the reason without revealing any part of the credential. */
public final class InvalidCredentialException extends PoolException {
    private static final long serialVersionUID = 1L;

    private final boolean guess;

    /** Creates an exception for a credential that may be a guess. */
    public InvalidCredentialException(String message) {
        this(message, true);
    }

    private InvalidCredentialException(String message, boolean guess) {
        super(message);
        this.guess = guess;
    }

    /**
     * Creates an exception for a credential that this pool issued but that is no longer valid. It does not count as a
     * guess.
     */
    public static InvalidCredentialException outdated(String message) {
        return new InvalidCredentialException(message, false);
    }

    /** Returns whether the credential may be a guess, which counts towards throttling its address. */
    public boolean isGuess() {
        return guess;
    }
}

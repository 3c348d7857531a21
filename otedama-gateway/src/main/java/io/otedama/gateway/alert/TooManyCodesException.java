package io.otedama.gateway.alert;

import io.otedama.error.PoolException;
import java.time.Duration;

/** A confirmation code was not sent, because of a rate limit. */
public final class TooManyCodesException extends PoolException {
    private static final long serialVersionUID = 1L;

    private final Duration retryAfter;

    TooManyCodesException(Duration retryAfter) {
        super("Too many confirmation codes were requested. Try again in " + (retryAfter.toMinutes() + 1) + " min");
        this.retryAfter = retryAfter;
    }

    public Duration retryAfter() {
        return retryAfter;
    }
}

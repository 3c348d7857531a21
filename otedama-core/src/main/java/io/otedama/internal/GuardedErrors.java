package io.otedama.internal;

import io.otedama.error.ErrorHandler;

/** Wraps an application's error handler, so that reporting an error never throws. Thread-safe. */
public record GuardedErrors(ErrorHandler handler) implements ErrorHandler {
    private static final Log LOG = Log.of(GuardedErrors.class);

    @Override
    public void onError(String where, Throwable error, boolean fatal) {
        try {
            handler.onError(where, error, fatal);
        } catch (Throwable e) { // Kotlin and other languages also throw checked exceptions here.
            LOG.error("The error handler threw an exception while handling an error in {}: {}", where, error, e);
        }
    }
}

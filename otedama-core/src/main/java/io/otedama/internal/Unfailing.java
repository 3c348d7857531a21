package io.otedama.internal;

import java.util.concurrent.Callable;

/** For calls that declare a failure which their arguments rule out: writing to memory, an algorithm that every Java has. */
public final class Unfailing {
    private Unfailing() {}

    /**
     * What the call throws unchecked is passed on.
     *
     * @param otherwise the message of the {@link IllegalStateException}, should it fail all the same
     */
    public static <T> T call(Callable<T> call, String otherwise) {
        try {
            return call.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(otherwise, e);
        }
    }
}

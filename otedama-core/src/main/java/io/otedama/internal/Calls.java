package io.otedama.internal;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Calls whose exception tells the caller nothing that it can use. */
public final class Calls {
    private Calls() {}

    /**
     * What a parser makes of input that may be anything; empty when it refuses with an {@link IllegalArgumentException}, as those of
     * numbers, hashes and addresses do.
     */
    public static <T> Optional<T> parsed(Supplier<T> parser) {
        try {
            return Optional.of(parser.get());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** A question about input that it parses first; false when that is refused. */
    public static boolean holds(BooleanSupplier question) {
        return parsed(question::getAsBoolean).orElse(false);
    }

    /**
     * For a call that declares a failure which its arguments rule out: writing to memory, an algorithm that every Java has. What it
     * throws unchecked is passed on.
     *
     * @param otherwise the message of the {@link IllegalStateException}, should it fail all the same
     */
    public static <T> T unfailing(Callable<T> call, String otherwise) {
        try {
            return call.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(otherwise, e);
        }
    }
}

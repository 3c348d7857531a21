package io.otedama.internal;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Helpers that spare callers a try-catch block. They turn a parser's exception for invalid input into an empty or false
 * result, or a checked exception that cannot occur into an unchecked one.
 */
public final class Calls {
    private Calls() {}

    /**
     * Runs a parser on untrusted input. Returns empty if it throws {@link IllegalArgumentException}, as the parsers of
     * numbers, hashes and addresses do.
     */
    public static <T> Optional<T> parsed(Supplier<T> parser) {
        try {
            return Optional.of(parser.get());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Runs a check that parses its input first. Returns false if it throws {@link IllegalArgumentException}. */
    public static boolean falseIfInvalid(BooleanSupplier check) {
        return parsed(check::getAsBoolean).orElse(false);
    }

    /**
     * Makes a call whose declared checked exception cannot occur with its arguments, such as writing to memory or
     * loading an algorithm that every JDK has. Unchecked exceptions propagate.
     *
     * @param errorMessage the message of the {@link IllegalStateException} thrown if a checked exception does occur
     */
    public static <T> T withoutCheckedException(Callable<T> call, String errorMessage) {
        try {
            return call.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(errorMessage, e);
        }
    }
}

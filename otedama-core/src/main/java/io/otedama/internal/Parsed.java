package io.otedama.internal;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * For input that may be anything, where the reason of a refusal is of no use. Parsers of numbers, hashes and addresses refuse with an
 * {@link IllegalArgumentException}; any other exception is passed on.
 */
public final class Parsed {
    private Parsed() {}

    /** What a parser makes; empty when it refuses. */
    public static <T> Optional<T> by(Supplier<T> parser) {
        try {
            return Optional.of(parser.get());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** A question about input that it parses first; false when that is refused. */
    public static boolean holds(BooleanSupplier question) {
        return by(question::getAsBoolean).orElse(false);
    }
}

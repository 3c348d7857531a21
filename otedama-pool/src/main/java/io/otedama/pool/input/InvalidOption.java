package io.otedama.pool.input;

import picocli.CommandLine.TypeConversionException;

/**
 * Creates picocli's exception for the parsers that also read settings. A class that throws it by its own type cannot be
 * loaded in an application without picocli.
 */
final class InvalidOption {
    private InvalidOption() {}

    static RuntimeException because(String message) {
        return new TypeConversionException(message);
    }
}

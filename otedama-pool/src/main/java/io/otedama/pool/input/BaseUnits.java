package io.otedama.pool.input;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads an option in base units, and explains their size to someone who has written an amount in coins. */
public final class BaseUnits implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
        Long number = WrittenNumber.parseInteger(text);
        if (number == null) {
            throw new TypeConversionException("'" + text + "' is not a whole number. Write base units in digits alone. "
                    + NumberValue.describeScale());
        }
        return number;
    }
}

package io.otedama.pool.input;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads an option that is a {@link WrittenAmount}. */
public final class AmountOption implements ITypeConverter<WrittenAmount> {
    @Override
    public WrittenAmount convert(String text) {
        try {
            return WrittenAmount.parse(text);
        } catch (ConfigurationException e) {
            ConfigProblem problem = e.problems().get(0);
            throw new TypeConversionException(problem.problem() + ". " + problem.remedy());
        }
    }
}

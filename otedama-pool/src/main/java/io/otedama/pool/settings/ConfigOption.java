package io.otedama.pool.settings;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** The {@code --config} option of a command that cannot work without the pool's settings file. */
@Command(defaultValueProvider = ConfigOption.Default.class)
public final class ConfigOption {
    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            required = true,
            description = "The pool's settings file. " + DefaultSettings.HELP + ".")
    private Path file = Path.of("");

    public Path file() {
        return file;
    }

    /** Makes the option optional where there are {@link DefaultSettings}. */
    static final class Default implements IDefaultValueProvider {
        @Override
        public @Nullable String defaultValue(ArgSpec argument) {
            if (!(argument instanceof OptionSpec option && option.longestName().equals("--config"))) {
                return null;
            }
            DefaultSettings settings = DefaultSettings.find();
            return settings.appliesTo(null, System.getenv()) ? settings.file().toString() : null;
        }
    }
}

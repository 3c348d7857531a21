package io.otedama.pool.data;

import io.otedama.error.ConfigurationException;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.FederationSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the key that other pools write into their lists. */
@Command(
        name = "key",
        description =
                "Shows this pool's key, which other pools write into federation.members. Made when there is none yet.")
public final class FederationKeyCommand implements Callable<Integer> {
    private final CommandOutput output;

    @Option(names = "--data", paramLabel = "DIR", required = true, description = "The data directory of the pool.")
    private Path data = Path.of("");

    public FederationKeyCommand(CommandOutput output) {
        this.output = output;
    }

    @Override
    public Integer call() {
        Path file = DataDirectory.federationKey(data);
        if (Files.isRegularFile(data)) {
            throw new ConfigurationException(
                    "--data", data + " is no directory", "Name the directory that run is given");
        }
        boolean isNew = Files.notExists(file);
        output.contract(FederationSettings.key(file));
        if (isNew) {
            output.note("otedama-pool: this key is new, in " + file + "; the pool needs the same --data");
        }
        return 0;
    }
}

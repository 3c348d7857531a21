package io.otedama.pool.replica;

import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.settings.DataDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Begins a group of machines that run one pool, with the books that this machine has. */
@Command(
        name = "found",
        description =
                "Lets other machines join this one and run its pool with it; prints the line that each of them needs.",
        footer = {"", "That line is a secret: whoever has it can join, and write to the pool's books."})
public final class ReplicaFoundCommand implements Callable<Integer> {
    private final CommandOutput output;

    @Option(names = "--data", paramLabel = "DIR", required = true, description = "The data directory of the pool.")
    private Path data = Path.of("");

    public ReplicaFoundCommand(CommandOutput output) {
        this.output = output;
    }

    @Override
    public Integer call() {
        GroupKey key = Files.exists(DataDirectory.groupKey(data)) ? GroupKey.of(data) : GroupKey.create();
        key.keep(data, true);
        output.contract("otedama-pool replica join --data " + data + " " + key.text());
        return ExitCode.OK;
    }
}

package io.otedama.pool.data;

import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.Json;
import io.otedama.security.Guard;
import io.otedama.spi.GuardRecord;
import io.otedama.storage.guard.FileGuardStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Ends a ban. */
@Command(
        name = "unban",
        description = "Ends a ban and forgives what led to it. For a stopped pool.",
        footer = {
            "",
            "Prints one line 'unbanned: NETWORK'. Exit code 0 when it was banned, 1 when it was not or a pool runs in"
                    + " the directory, 2 when the store cannot be read."
        })
public final class GuardUnbanCommand extends GuardDataCommand {
    @Parameters(
            index = "0",
            paramLabel = "NETWORK",
            description =
                    "As 'guard list' shows it; of a worker from an address, both in quotes: '203.0.113.7 WORKER'.")
    private String network = "";

    public GuardUnbanCommand(CommandOutput output) {
        super(output);
    }

    @Override
    protected int read(Path directory, List<GuardRecord> records) {
        if (isInUse()) {
            output.note("otedama-pool: a pool runs in this directory and would write its bans over this;"
                    + " ask the running pool to unban, or stop it first");
            return ExitCode.FAILURE;
        }
        Guard guard = guard(records);
        Optional<String> banned =
                Stream.of(network, spelled(network)).filter(guard::unban).findFirst();
        if (banned.isEmpty()) {
            output.note("otedama-pool: " + network + " is not banned; 'guard list' shows who is");
            return ExitCode.FAILURE;
        }
        String subject = guard.canonical(banned.get());
        try (FileGuardStore store = FileGuardStore.open(directory)) {
            store.replace(records.stream()
                    .filter(record -> !record.subject().equals(subject))
                    .toList());
        }
        output.contract(isJson() ? Json.line(Map.of("unbanned", subject)) : "unbanned: " + subject);
        return ExitCode.OK;
    }
}

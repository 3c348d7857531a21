package io.otedama.pool.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs commands on one data directory. */
public record DataCommands(Path data) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Runs a {@code payout} subcommand and returns its JSON output. */
    public JsonNode payout(String command, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("payout", command, "--json"));
        arguments.addAll(Arrays.asList(options));
        CommandRun run = run(arguments.toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isZero();
        return JSON.readTree(run.out().get(0));
    }

    public CommandRun run(String... arguments) {
        List<String> all = new ArrayList<>(Arrays.asList(arguments));
        all.addAll(List.of("--data", data.toString()));
        return CommandRun.of(all.toArray(String[]::new));
    }

    /** Runs {@code backup} or {@code restore}, with the backups and their key in one folder. */
    public void copy(String command, Path folder) {
        String backups = folder.resolve("backups").toString();
        CommandRun run = run(command, backups, "--key", folder.resolve("key").toString());
        assertThat(run.exitCode()).as(run.err()).isZero();
    }

    /** Verifies the ledger and returns what each account has earned, whether still owed, in flight or paid. */
    public Map<String, Long> earned() throws IOException {
        CommandRun verify = run("ledger", "verify");
        assertThat(verify.exitCode()).as(verify.err()).isZero();
        Map<String, Long> earned = new TreeMap<>();
        for (JsonNode account :
                JSON.readTree(run("ledger", "show", "--json").out().get(0)).path("accounts")) {
            earned.put(
                    account.path("account").asText(),
                    account.path("payable").asLong() + account.path("paid").asLong());
        }
        return earned;
    }
}

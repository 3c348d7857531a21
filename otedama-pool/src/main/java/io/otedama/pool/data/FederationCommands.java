package io.otedama.pool.data;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.error.ConfigurationException;
import io.otedama.pool.console.CommandGroup;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.console.TextTable;
import io.otedama.pool.run.FederationNotes;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.FederationSettings;
import io.otedama.pool.settings.PoolLocation;
import io.otedama.storage.journal.JournalReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** What a data directory says of the federation. */
@Command(
        name = "federation",
        description = "Pools that bring each other's blocks to their nodes.",
        subcommands = {FederationCommands.Key.class, FederationCommands.Show.class})
public final class FederationCommands extends CommandGroup {
    /** Shows the key that other pools write into their lists. */
    @Command(
            name = "key",
            description =
                    "Shows this pool's key, which other pools write into federation.members. Made when there is none yet.")
    static final class Key extends PoolCommand {
        @Mixin
        private final PoolLocation location = new PoolLocation();

        @Override
        public Integer call() {
            Path data = location.data();
            Path file = DataDirectory.FEDERATION_KEY.in(data);
            if (Files.isRegularFile(data)) {
                throw new ConfigurationException(
                        "--data", data + " is no directory", "Name the directory that run is given");
            }
            boolean isNew = Files.notExists(file);
            output().contract(FederationSettings.key(file));
            if (isNew) {
                output().tell("this key is new, in " + file + "; the pool needs the same --data");
            }
            return 0;
        }
    }

    /** How the other pools are. */
    @Command(
            name = "show",
            description = "Shows this pool's key and how the other pools are. Beside a running pool.",
            footer = {
                "",
                "'state' compares a member's newest block with this pool's, or says why there is no link.",
                "With --json one object: key, listen, members (key, name, address, linked, height, block, detail, well);"
                        + " starting: true until miners can connect."
            })
    static final class Show extends DataCommand {
        @Override
        protected int read(JournalReader journal) {
            Path file = DataDirectory.FEDERATION_NOTES.in(data());
            JsonNode notes;
            try {
                notes = new ObjectMapper().readTree(Files.readString(file));
            } catch (JsonProcessingException e) {
                return fail(ExitCode.UNREADABLE, file + " is damaged; a running pool writes it anew");
            } catch (IOException e) {
                throw new ConfigurationException(
                        "--data",
                        isInUse()
                                ? "the pool that runs here has no federation"
                                : "no pool with a federation has run here, " + file.getFileName() + " cannot be read",
                        "Name other pools in federation.members and start this one");
            }
            boolean starting = notes.path(FederationNotes.STARTING).asBoolean();
            if (!isInUse()) {
                output().note(
                                starting
                                        ? "no pool runs in this directory: the last one ended before miners could connect"
                                        : "no pool runs in this directory: this is how it was before the pool ended");
            } else if (starting) {
                output().note("the pool is starting: the others are known when miners can connect");
            }
            if (isJson()) {
                output().contract(notes.toString());
                return ExitCode.OK;
            }
            output().contract("key: " + notes.path("key").asText());
            if (!starting) {
                show(notes);
            }
            return ExitCode.OK;
        }

        private void show(JsonNode notes) {
            output().contract("listens: " + notes.path("listen").asText("nowhere"));
            TextTable table = new TextTable("member", "address", "linked", ">height", "state");
            for (JsonNode member : notes.path("members")) {
                int height = member.path("height").asInt(-1);
                String address = member.path("address").asText();
                table.row(
                        member.path("key").asText(),
                        address.isEmpty() ? "-" : address,
                        member.path("linked").asBoolean() ? "yes" : "no",
                        height < 0 ? "-" : height,
                        member.path("detail").asText());
            }
            output().table(table);
        }
    }
}

package io.otedama.pool.data;

import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.Json;
import io.otedama.pool.console.TextTable;
import io.otedama.security.Guard;
import io.otedama.spi.GuardRecord;
import io.otedama.spi.PoolControl.Ban;
import io.otedama.spi.PoolControl.Standing;
import io.otedama.spi.PoolControl.StandingEvent;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** What is known of somebody. */
@Command(
        name = "why",
        description = "What the guard knows of an address or a worker, what moved its score, and whether it is banned.",
        footer = {
            "",
            "A score of 0 is unknown, below is bad, above is good; half of it is forgotten every ten minutes.",
            "Points are those of the default settings. Exit code 0, also when nothing is known of it."
        })
public final class GuardWhyCommand extends GuardDataCommand {
    @Parameters(
            index = "0",
            paramLabel = "ADDRESS|WORKER",
            description =
                    "An IP address, a banned network, a worker's user name, or both in quotes: '203.0.113.7 WORKER'.")
    private String subject = "";

    public GuardWhyCommand(CommandOutput output) {
        super(output);
    }

    @Override
    protected int read(Path directory, List<GuardRecord> records) {
        Guard guard = guard(records);
        Optional<Standing> standing = guard.standing(subject).or(() -> guard.standing(spelled(subject)));
        noteIfInUse();
        if (standing.isEmpty()) {
            output.note("nothing is known of " + subject);
        } else if (isJson()) {
            output.contract(Json.line(standing.get()));
        } else {
            show(standing.get());
        }
        return ExitCode.OK;
    }

    private void show(Standing standing) {
        output.contract(standing.subject() + ": score " + standing.score() + ", step " + standing.step());
        Ban ban = standing.ban();
        if (ban != null) {
            output.contract("banned from " + time(ban.sinceMillis()) + " to " + time(ban.untilMillis()) + " as "
                    + ban.network() + ", " + ban.times() + (ban.times() == 1 ? " time: " : " times: ") + ban.reason());
        }
        if (!standing.events().isEmpty()) {
            TextTable table = new TextTable("last", "what", ">times", ">points");
            for (StandingEvent event : standing.events()) {
                table.row(time(event.epochMillis()), event.kind(), event.times(), event.points());
            }
            table.lines().forEach(output::contract);
        }
    }
}

package io.otedama.pool.replica;

import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.TextTable;
import io.otedama.storage.replica.Membership;
import io.otedama.storage.replica.Membership.MemberState;
import io.otedama.storage.replica.ReplicaConfig.Kind;
import java.util.Locale;
import picocli.CommandLine.Command;

/** Shows the machines that run a pool together. */
@Command(name = "status", description = "Shows the members, who leads, and how far each one is.")
public final class ReplicaStatusCommand extends GroupCommand {
    public ReplicaStatusCommand(CommandOutput output) {
        super(output);
    }

    @Override
    protected int run(Membership group) {
        TextTable table = new TextTable("member", "address", "state", ">entries");
        for (MemberState one : group.members()) {
            String state = lower(one.role());
            table.row(
                    one.member().name(),
                    one.member().host() + ":" + one.member().port(),
                    one.member().kind() == Kind.MACHINE
                            ? state
                            : state + " (" + lower(one.member().kind()) + ")",
                    one.applied() < 0 ? "" : String.valueOf(one.applied()));
        }
        table.lines().forEach(output::contract);
        return ExitCode.OK;
    }

    private static String lower(Enum<?> name) {
        return name.name().toLowerCase(Locale.ROOT);
    }
}

package io.otedama.pool.replica;

import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.storage.replica.Membership;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Gives a vote to a machine that has only followed until now. */
@Command(name = "promote", description = "Gives a vote to a member that joined with votes: false, so that it may lead.")
public final class ReplicaPromoteCommand extends GroupCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The member.")
    private String name = "";

    public ReplicaPromoteCommand(CommandOutput output) {
        super(output);
    }

    @Override
    protected int run(Membership group) {
        group.promote(name);
        output.contract("replica: promoted=" + name);
        output.note("otedama-pool: delete `votes: false` from the settings of " + name
                + ", lest it joins without a vote again when its disk was emptied");
        return ExitCode.OK;
    }
}

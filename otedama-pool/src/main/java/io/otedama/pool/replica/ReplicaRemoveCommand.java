package io.otedama.pool.replica;

import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.storage.replica.Membership;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Takes a machine out of a group. */
@Command(
        name = "remove",
        description = "Takes a member out, which may be gone for good: the others no longer count on its vote.")
public final class ReplicaRemoveCommand extends GroupCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The member.")
    private String name = "";

    public ReplicaRemoveCommand(CommandOutput output) {
        super(output);
    }

    @Override
    protected int run(Membership group) {
        group.remove(name);
        output.contract("replica: removed=" + name);
        return ExitCode.OK;
    }
}

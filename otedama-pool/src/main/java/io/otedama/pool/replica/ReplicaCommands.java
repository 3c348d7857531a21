package io.otedama.pool.replica;

import io.otedama.pool.console.CommandGroup;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.console.TextTable;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.storage.replica.Membership;
import io.otedama.storage.replica.Membership.MemberState;
import io.otedama.storage.replica.ReplicaConfig.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that make and change a group. */
@Command(
        name = "replica",
        description = "Machines that run one pool together, so that it outlives any of them.",
        subcommands = {
            ReplicaCommands.Found.class,
            ReplicaJoinCommand.class,
            ReplicaCommands.Status.class,
            ReplicaCommands.Remove.class,
            ReplicaCommands.Promote.class,
            ReplicaWitnessCommand.class
        })
public final class ReplicaCommands extends CommandGroup {
    /** Begins a group of machines that run one pool, with the books that this machine has. */
    @Command(
            name = "found",
            description =
                    "Lets other machines join this one and run its pool with it; prints the line that each of them needs.",
            footer = {"", "That line is a secret: whoever has it can join, and write to the pool's books."})
    static final class Found extends PoolCommand {
        @Option(names = "--data", paramLabel = "DIR", required = true, description = "The data directory of the pool.")
        private Path data = Path.of("");

        @Override
        public Integer call() {
            GroupKey key = Files.exists(DataDirectory.groupKey(data)) ? GroupKey.of(data) : GroupKey.create();
            key.keep(data, true);
            output().contract("otedama-pool replica join --data " + data + " " + key.text());
            return ExitCode.OK;
        }
    }

    /** Shows the machines that run a pool together. */
    @Command(name = "status", description = "Shows the members, who leads, and how far each one is.")
    static final class Status extends GroupCommand {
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
            output().table(table);
            return ExitCode.OK;
        }

        private static String lower(Enum<?> name) {
            return name.name().toLowerCase(Locale.ROOT);
        }
    }

    /** Takes a machine out of a group. */
    @Command(
            name = "remove",
            description = "Takes a member out, which may be gone for good: the others no longer count on its vote.")
    static final class Remove extends GroupCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The member.")
        private String name = "";

        @Override
        protected int run(Membership group) {
            group.remove(name);
            output().contract("replica: removed=" + name);
            return ExitCode.OK;
        }
    }

    /** Gives a vote to a machine that has only followed until now. */
    @Command(
            name = "promote",
            description = "Gives a vote to a member that joined with votes: false, so that it may lead.")
    static final class Promote extends GroupCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The member.")
        private String name = "";

        @Override
        protected int run(Membership group) {
            group.promote(name);
            output().contract("replica: promoted=" + name);
            output().tell("delete `votes: false` from the settings of " + name
                    + ", lest it joins without a vote again when its disk was emptied");
            return ExitCode.OK;
        }
    }
}

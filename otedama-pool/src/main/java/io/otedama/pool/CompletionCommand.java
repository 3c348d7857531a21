package io.otedama.pool;

import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.PoolCommand;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** The {@code completion} command: prints the script that completes commands and options in a shell. */
@Command(
        name = "completion",
        description = "Prints the tab completion script for bash and zsh.",
        footer = {
            "",
            "The Debian package installs it. Elsewhere, save it and source that file in ~/.bashrc or ~/.zshrc.",
            "",
            "Manual: docs/reference/command-line.md#tab-completion"
        })
final class CompletionCommand extends PoolCommand {
    @Override
    public Integer call() {
        CommandLine program = new PoolMain(output(), stopSignal()).commandLine("");
        program.addSubcommand("help", namesOnly(program));
        output().out().print(AutoComplete.bash(program.getCommandName(), program));
        output().out().flush();
        return ExitCode.OK;
    }

    /** Returns the tree of a command's subcommands without their options, which is what may follow {@code help}. */
    private static CommandLine namesOnly(CommandLine command) {
        CommandSpec spec = CommandSpec.create();
        spec.usageMessage().hidden(command.getCommandSpec().usageMessage().hidden());
        CommandLine copy = new CommandLine(spec);
        command.getSubcommands().forEach((name, subcommand) -> copy.addSubcommand(name, namesOnly(subcommand)));
        return copy;
    }
}

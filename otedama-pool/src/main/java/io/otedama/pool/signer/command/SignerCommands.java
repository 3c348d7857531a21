package io.otedama.pool.signer.command;

import io.otedama.pool.console.CommandGroup;
import picocli.CommandLine.Command;

/** The {@code signer} command group. */
@Command(
        name = "signer",
        description = "Guards the pool's wallet on a second host, so that a break-in at the pool cannot empty it.",
        subcommands = {
            SignerInitCommand.class,
            SignerRunCommand.class,
            SignerStatusCommand.class,
            SignerAllowCommand.class,
            SignerMoveCommand.class
        })
public final class SignerCommands extends CommandGroup {}

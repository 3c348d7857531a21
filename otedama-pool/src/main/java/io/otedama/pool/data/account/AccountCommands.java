package io.otedama.pool.data.account;

import io.otedama.pool.console.CommandGroup;
import picocli.CommandLine.Command;

/** The {@code account} command group. */
@Command(
        name = "account",
        description = "Lists and changes customer accounts, in a running or a stopped pool.",
        subcommands = {
            AccountListCommand.class,
            AccountShowCommand.class,
            AccountCreateCommand.class,
            AccountSetCommand.class,
            AccountExportCommand.class,
            AccountImportCommand.class,
            AccountSettleCommand.class,
            AccountWatcherCommand.class,
            AccountLinksCommand.class,
            AccountApproveCommand.class,
            AccountResumeCommand.class
        })
public final class AccountCommands extends CommandGroup {}

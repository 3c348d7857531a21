package io.otedama.operation;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link PrintedCommand} needs in order to reach the pool or signer of this process.
 *
 * @param user the user that commands must switch to; null for the operator's own
 * @param isSigner whether the settings are a signer's
 * @param config the absolute path of the settings file; null for the default
 * @param data the absolute path of the data directory; null if the settings name it
 */
public record Invocation(
        @Nullable String user,
        boolean isSigner,
        @Nullable String config,
        @Nullable String data) {
    private static volatile Invocation ofProcess = new Invocation(null, false, null, null);

    static Invocation ofProcess() {
        return ofProcess;
    }

    /** Only for a program that has the JVM to itself, and before it builds any message, since many are constants. */
    public void applyToProcess() {
        ofProcess = this;
    }

    List<String> prefix() {
        return user == null ? List.of() : List.of("sudo", "-u", user);
    }

    PrintedCommand locate(Operation operation, PrintedCommand command) {
        PrintedCommand configured = with(command, PrintedCommand.CONFIG, config);
        if (isSigner != operation.commandWords().get(0).equals("signer")) {
            return command; // It runs on another host.
        }
        return switch (operation) {
            case COMPLETION, DEMO, DRILL, GATEWAY, INIT, MINE, PROXY -> command;
            case NOTIFY_TEST, REPLICA_PROMOTE, REPLICA_REMOVE, REPLICA_STATUS, SERVICE_IMPORT -> configured;
            default -> with(configured, PrintedCommand.DATA, data);
        };
    }

    private static PrintedCommand with(PrintedCommand command, String option, @Nullable String value) {
        return value == null ? command : command.with(option, value);
    }
}

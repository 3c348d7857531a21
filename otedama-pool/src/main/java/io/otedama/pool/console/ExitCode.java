package io.otedama.pool.console;

/** The exit codes of all commands. */
public final class ExitCode {
    /** The command completed, or stopped on request. */
    public static final int OK = 0;

    /** A runtime failure, such as an unreachable node, a port in use, or a pool that stopped itself. */
    public static final int FAILURE = 1;

    /** The command line or the settings are invalid; nothing was run. */
    public static final int CONFIGURATION = 2;

    /** The ledger does not match the journal. */
    public static final int LEDGER_MISMATCH = 1;

    /** The journal is missing or cannot be read. */
    public static final int UNREADABLE = 2;

    /** The {@code status} command has found no running pool. It is the code of {@code systemctl status}. */
    public static final int STOPPED = 3;

    private ExitCode() {}
}

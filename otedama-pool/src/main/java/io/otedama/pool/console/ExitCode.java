package io.otedama.pool.console;

/** The exit codes of all commands. */
public final class ExitCode {
    /** Done, or stopped because it was asked to. */
    public static final int OK = 0;

    /** It failed while it ran: no node, port in use, the pool stopped itself. */
    public static final int FAILURE = 1;

    /** The command line or the settings are wrong; nothing has run. */
    public static final int CONFIGURATION = 2;

    /** The ledger is not what the journal says it was. */
    public static final int DIFFERS = 1;

    /** The journal cannot be read, or there is none. */
    public static final int UNREADABLE = 2;

    private ExitCode() {}
}

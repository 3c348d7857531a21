package io.otedama.pool.console;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/**
 * The output of a command: lines for scripts go to standard output, and messages for people to standard error.
 * Thread-safe.
 */
public final class CommandOutput {
    /** Of a pool in an application, which prints nothing. */
    public static final CommandOutput NONE = new CommandOutput(
            new PrintStream(OutputStream.nullOutputStream()), new PrintStream(OutputStream.nullOutputStream()), false);

    /** What ends a line or moves a terminal's cursor; JSON has none of them outside its texts. */
    private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x1f\\x7f-\\x9f\\u2028\\u2029]");

    private static final Path STDERR = Path.of("/proc/self/fd/2");

    private static final String OVERWRITE = "\r";
    private static final String CLEAR_REST = "\u001b[K";

    private final AtomicBoolean live = new AtomicBoolean();
    private final PrintStream out;
    private final PrintStream err;
    private final boolean terminal;
    private final String speaker;

    /**
     * @param terminal true when a person watches {@code err}, so that a line may be overwritten
     */
    public CommandOutput(PrintStream out, PrintStream err, boolean terminal) {
        this(out, err, terminal, "");
    }

    private CommandOutput(PrintStream out, PrintStream err, boolean terminal, String speaker) {
        this.out = out;
        this.err = err;
        this.terminal = terminal;
        this.speaker = speaker;
    }

    /** The streams of this process. */
    public static CommandOutput ofProcess() {
        return new CommandOutput(System.out, System.err, isWatched());
    }

    /** Whether a person watches standard error: Java only knows of all three streams together. */
    @SuppressWarnings("SystemConsoleNull") // only asked where null still means what it says
    private static boolean isWatched() {
        if (Files.isSymbolicLink(STDERR)) {
            try {
                String target = Files.readSymbolicLink(STDERR).toString();
                return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty");
            } catch (IOException e) {
                return false;
            }
        }
        // without /proc: present only when no stream is redirected
        return Runtime.version().feature() < 22 && System.console() != null;
    }

    /** For one of several pools: its lines for people begin with its name, and scripts are told nothing. */
    public CommandOutput ofOneAmongSeveral(String name) {
        return new CommandOutput(new PrintStream(OutputStream.nullOutputStream()), err, terminal, name + ": ");
    }

    public PrintStream out() {
        return out;
    }

    public PrintStream err() {
        return err;
    }

    public boolean isTerminal() {
        return terminal;
    }

    /**
     * Prints and flushes a line that scripts may parse. Control characters are escaped, so user input cannot add
     * lines.
     */
    public void contract(String line) {
        endLive();
        out.println(CONTROL.matcher(line)
                .replaceAll(found -> String.format(
                        Locale.ROOT, "\\\\u%04x", (int) found.group().charAt(0))));
        out.flush();
    }

    /** Lines for scripts, as {@link #contract}. */
    public void table(TextTable table) {
        table.lines().forEach(this::contract);
    }

    /** Prints an object as one line of JSON. */
    public void json(Object object) {
        contract(Json.line(object));
    }

    /** A line for a person that begins with the program's name. */
    public void tell(String message) {
        note("otedama-pool: " + message);
    }

    /** A line that is written over and over, for a person at a terminal; writes nothing elsewhere. Every other line ends it. */
    public void live(String text) {
        if (terminal) {
            err.print(OVERWRITE + text + CLEAR_REST);
            err.flush();
            live.set(true);
        }
    }

    /** What is written next gets a line of its own. */
    public void endLive() {
        if (live.getAndSet(false)) {
            err.println();
            err.flush();
        }
    }

    /** A line for a person. */
    public void note(String line) {
        endLive();
        err.println(speaker + line);
        err.flush();
    }
}

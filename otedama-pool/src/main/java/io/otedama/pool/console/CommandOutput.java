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
    /** Discards all output; for a pool embedded in an application. */
    public static final CommandOutput NONE = new CommandOutput(
            new PrintStream(OutputStream.nullOutputStream()), new PrintStream(OutputStream.nullOutputStream()), false);

    /** Matches characters that end a line or control a terminal. JSON output has them only inside strings. */
    private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x1f\\x7f-\\x9f\\u2028\\u2029]");

    private static final Pattern CONTROL_IN_MESSAGE = Pattern.compile("(?!\\t|\\r?\\n)" + CONTROL.pattern());

    private static final Path STDERR = Path.of("/proc/self/fd/2");

    private static final String OVERWRITE = "\r";
    private static final String CLEAR_REST = "\u001b[K";

    private final AtomicBoolean statusLineActive = new AtomicBoolean();
    private final PrintStream out;
    private final PrintStream err;
    private final boolean terminal;
    private final String prefix;

    /** @param terminal whether {@code err} is a terminal, so that a line may be overwritten */
    public CommandOutput(PrintStream out, PrintStream err, boolean terminal) {
        this(out, err, terminal, "");
    }

    private CommandOutput(PrintStream out, PrintStream err, boolean terminal, String prefix) {
        this.out = out;
        this.err = err;
        this.terminal = terminal;
        this.prefix = prefix;
    }

    /** Returns an output on this process's standard streams. */
    public static CommandOutput ofProcess() {
        return new CommandOutput(System.out, System.err, isStderrTerminal());
    }

    /** Returns whether standard error is a terminal. Java's own test covers only all three streams together. */
    // System.console() is only called on Java versions where null means that there is no terminal.
    @SuppressWarnings("SystemConsoleNull")
    private static boolean isStderrTerminal() {
        if (Files.isSymbolicLink(STDERR)) {
            try {
                String target = Files.readSymbolicLink(STDERR).toString();
                return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty");
            } catch (IOException e) {
                return false;
            }
        }
        // Without /proc, fall back to the console, which exists only if no stream is redirected.
        return Runtime.version().feature() < 22 && System.console() != null;
    }

    /**
     * Returns the output for one of several pools in a process: messages are prefixed with the pool's name, and
     * standard output is discarded.
     */
    public CommandOutput withPoolName(String name) {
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
    public void printResult(String line) {
        endStatusLine();
        out.println(escape(CONTROL, line));
        out.flush();
    }

    private static String escape(Pattern characters, String text) {
        return characters
                .matcher(text)
                .replaceAll(match -> String.format(
                        Locale.ROOT, "\\\\u%04x", (int) match.group().charAt(0)));
    }

    /** Prints a table on standard output, line by line through {@link #printResult}. */
    public void table(TextTable table) {
        table.lines().forEach(this::printResult);
    }

    /** Prints an object as one line of JSON. */
    public void json(Object object) {
        printResult(Json.line(object));
    }

    /** Prints a message on standard error, prefixed with the program's name. */
    public void printMessage(String message) {
        note("otedama: " + message);
    }

    /** Prints what may be a mistake, but does not stop the command. */
    public void printWarning(String warning) {
        printMessage("warning: " + warning);
    }

    /**
     * Draws a status line that overwrites the previous one. Does nothing unless standard error is a terminal. Any other
     * output ends the status line.
     */
    public void showStatusLine(String text) {
        if (terminal) {
            err.print(OVERWRITE + text + CLEAR_REST);
            err.flush();
            statusLineActive.set(true);
        }
    }

    /** Ends the status line, if any, so that the next output starts on a new line. */
    public void endStatusLine() {
        if (statusLineActive.getAndSet(false)) {
            err.println();
            err.flush();
        }
    }

    /** Prints one or more lines on standard error. They may quote user input, so other control characters are escaped. */
    public void note(String line) {
        endStatusLine();
        err.println(prefix + escape(CONTROL_IN_MESSAGE, line));
        err.flush();
    }
}

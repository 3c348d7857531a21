package io.otedama.pool.testkit;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.otedama.pool.PoolMain;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.LogFields;
import io.otedama.pool.console.StopSignal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * A command that runs in this process, at a tenth of the cost of a separate process. Everything logged while it runs,
 * from any thread, appears on its standard error.
 */
public final class CommandThread extends RunningCommand {
    private final StopSignal stop = new StopSignal();
    private final CompletableFuture<Integer> exitCode;

    private CommandThread(String... args) {
        CommandOutput output = new CommandOutput(lines(out), lines(err), false);
        this.exitCode = CompletableFuture.supplyAsync(
                () -> {
                    try (LogLines logged = new LogLines(err)) {
                        logged.attach();
                        return new PoolMain(output, stop).execute(args);
                    }
                },
                task -> new Thread(task, args[0]).start());
    }

    public static CommandThread start(String... args) {
        return new CommandThread(args);
    }

    private static PrintStream lines(List<String> lines) {
        return new PrintStream(new LineStream(lines), true, StandardCharsets.UTF_8);
    }

    /** Waits for a line that starts with the prefix and returns the rest of that line. */
    public String awaitLine(String prefix) throws InterruptedException {
        return awaitLine(line -> line.startsWith(prefix)).substring(prefix.length());
    }

    /** Stops the command and returns its complete standard output. */
    public List<String> stopAndGetOutput() {
        close();
        return out();
    }

    @Override
    boolean isFinished() {
        return exitCode.isDone();
    }

    @Override
    public void terminate() {
        stop.request();
    }

    @Override
    public int awaitExit() throws Exception {
        return exitCode.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        terminate();
        exitCode.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** Splits the output into lines. */
    private static final class LineStream extends ByteArrayOutputStream {
        private final List<String> lines;

        private LineStream(List<String> lines) {
            this.lines = lines;
        }

        @Override
        public synchronized void flush() {
            String text = toString(StandardCharsets.UTF_8);
            int end = text.lastIndexOf('\n') + 1;
            if (end > 0) {
                text.substring(0, end).lines().forEach(line -> appendLine(lines, line));
                reset();
                writeBytes(text.substring(end).getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static final class LogLines extends AppenderBase<ILoggingEvent> implements AutoCloseable {
        private final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        private final LogFields fields = new LogFields();
        private final List<String> lines;

        private LogLines(List<String> lines) {
            this.lines = lines;
        }

        private void attach() {
            setContext(root.getLoggerContext());
            start();
            root.addAppender(this);
        }

        @Override
        protected void append(ILoggingEvent event) {
            appendLine(lines, event.getLevel() + " " + fields.convert(event));
            if (event.getThrowableProxy() != null) {
                appendLine(lines, ThrowableProxyUtil.asString(event.getThrowableProxy()));
            }
        }

        @Override
        public void close() {
            root.detachAppender(this);
            stop();
        }
    }
}

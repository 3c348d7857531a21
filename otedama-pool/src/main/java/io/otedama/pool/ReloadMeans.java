package io.otedama.pool;

import io.otedama.operation.Operation;
import io.otedama.pool.settings.ServiceUser;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.ParseResult;

/** Finds out how the pool of this process is reloaded, for {@link io.otedama.operation.Reload}. */
final class ReloadMeans {
    /** The options that a printed command repeats, or does not need. */
    private static final Set<String> PRINTED_OPTIONS = Set.of("--config", "--data", "--replace");

    private ReloadMeans() {}

    /**
     * Returns empty if the pool must be restarted: a replacement would escape another supervisor, and end a container.
     *
     * @param run the {@code run} command
     */
    static Optional<String> of(ParseResult run, boolean isInTerminal) {
        Optional<ProcessHandle> script = serveScript();
        if (script.isPresent()) {
            boolean isService = ServiceUser.isCurrent() && System.getenv("INVOCATION_ID") != null;
            return Optional.of(
                    isService
                            ? "with `sudo systemctl reload otedama`"
                            : "with `kill -HUP " + script.get().pid() + "`");
        }
        boolean isContainersProgram = ProcessHandle.current()
                .parent()
                .filter(parent -> parent.pid() > 1)
                .isEmpty();
        if (!isInTerminal || isContainersProgram) {
            return Optional.empty();
        }
        boolean isPrintable =
                run.matchedOptions().stream().allMatch(option -> PRINTED_OPTIONS.contains(option.longestName()))
                        && System.getenv().keySet().stream().noneMatch(name -> name.startsWith("OTEDAMA_"));
        return Optional.of(
                isPrintable
                        ? "with " + Operation.RUN.command().with("--replace")
                        : "by repeating its command with --replace");
    }

    /** Returns the {@code serve} script, if that has started this process. */
    static Optional<ProcessHandle> serveScript() {
        return ProcessHandle.current()
                .parent()
                .filter(parent -> parent.info()
                        .arguments()
                        .filter(arguments -> arguments.length > 0 && arguments[0].matches("(.*/)?serve"))
                        .isPresent());
    }
}

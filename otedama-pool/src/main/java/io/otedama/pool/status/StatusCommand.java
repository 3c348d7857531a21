package io.otedama.pool.status;

import io.otedama.internal.HeldFile;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.ReadingCommand;
import io.otedama.pool.data.DirectoryCommand;
import io.otedama.pool.settings.DataDirectory;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;

/** The {@code status} command: asks the pool that is running in a data directory how it is doing. */
@Command(
        name = "status",
        description = "Shows the pool's health with remedies, its nodes, workers, hashrate, last block and balances.",
        footer = {
            "",
            "Run it on the pool's host, as the pool's user; it needs no API key. 'Owed' is the miners' mature balance, and"
                    + " 'due' is what a payout run would pay now.",
            "",
            "Exit code 0 if the pool is healthy, 1 if it has a health issue, is starting or does not respond, and 3 if it is"
                    + " stopped.",
            "",
            "Manual: docs/reference/output.md#output-of-status"
        })
public final class StatusCommand extends DirectoryCommand implements ReadingCommand {
    /** Longer than the pool waits for its ledger. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    @Override
    protected int run() {
        StatusResponse response;
        try {
            Path simulation = DataDirectory.simulation(data());
            boolean isSimulated = Files.notExists(DataDirectory.JOURNAL.in(data())) && Files.isDirectory(simulation);
            response = ask(StatusFiles.in(isSimulated ? simulation : data()));
        } catch (IOException e) {
            String remedy =
                    e instanceof AccessDeniedException ? ". Run the command as the pool's user, with sudo -u" : "";
            return fail(ExitCode.UNREADABLE, "cannot reach the pool through " + data() + ": " + e + remedy);
        }
        (isJson() ? List.of(response.json()) : response.screen()).forEach(output()::printResult);
        return response.exitCode();
    }

    private StatusResponse ask(StatusFiles files) throws IOException {
        // To a user who may not look into the directory, a running pool would seem to be stopped.
        if (!Files.notExists(data()) && !Files.isExecutable(data())) {
            throw new AccessDeniedException(data().toString());
        }
        long startNs = System.nanoTime();
        boolean isRequested = false;
        while (isRunning(files)) {
            if (!isRequested) {
                request(files);
                isRequested = true;
            } else if (Files.notExists(files.requested())) {
                try {
                    return StatusResponse.decode(Files.readString(files.result()));
                } catch (NoSuchFileException e) {
                    isRequested = false; // That pool has stopped, and another may be replacing it.
                }
            }
            if (System.nanoTime() - startNs > TIMEOUT.toNanos()) {
                return withoutPool(
                        ExitCode.FAILURE,
                        "unresponsive",
                        "A process is using " + data() + ", but has not responded within " + TIMEOUT.toSeconds()
                                + " s. See its log. Earlier releases report no status.");
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return withoutPool(
                ExitCode.STOPPED,
                "stopped",
                Files.exists(data())
                        ? "The pool in " + data() + " is stopped."
                        : "The pool is stopped: its data directory " + data() + " does not exist yet.");
    }

    private boolean isRunning(StatusFiles files) throws IOException {
        try {
            // During a reload, there is a moment in which neither process has the other locks.
            if (HeldFile.isHeld(DataDirectory.REPLACEMENT_LOCK.in(data())) || HeldFile.isHeld(files.lock())) {
                return true;
            }
        } catch (NoSuchFileException e) {
            // The pool has just deleted it.
        }
        return Files.isDirectory(DataDirectory.JOURNAL.in(data())) && isInUse();
    }

    private static void request(StatusFiles files) throws IOException {
        try {
            Files.createFile(files.requested());
        } catch (FileAlreadyExistsException e) {
            // The response to the other command serves this one too.
        }
    }

    private static StatusResponse withoutPool(int exitCode, String state, String sentence) {
        return new StatusResponse(exitCode, "{\"state\":\"" + state + "\",\"healthy\":false}", List.of(sentence));
    }
}

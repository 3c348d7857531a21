package io.otedama.pool;

import io.otedama.error.ConfigurationException;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps a reload from starting a second pool. A reload finds the old pool through the data directory, so after a change of
 * {@code data} it would find none, and both would pay. The check needs Linux's {@code /proc}, and passes elsewhere.
 */
final class SecondPoolCheck {
    /** A pool that is starting, or is of an earlier release, has only the second of these open. */
    private static final Pattern POOL_LOCK = Pattern.compile("(.*)/(reload-serving-\\d+\\.lock|journal/LOCK)");

    private final Path data;
    private final String key;

    /** @param key {@code data} as the user wrote it */
    SecondPoolCheck(Path data, String key) {
        this.data = data;
        this.key = key;
    }

    /** @throws ConfigurationException if the pool that this one would have to replace is using another directory */
    void run() {
        for (ProcessHandle sibling : processesOfThisService()) {
            otherDirectoryOf(sibling).ifPresent(other -> {
                ConfigurationException rejection = new ConfigurationException(
                        key,
                        "is " + data + ", but the service's pool is running in " + other,
                        "Undo the change, or stop the service, move its data, and start it again");
                new ReloadFiles(other).reportFailure(String.valueOf(rejection.getMessage()));
                throw rejection;
            });
        }
        for (ProcessHandle original : new ReloadFiles(data).copiedPools()) {
            otherDirectoryOf(original).ifPresent(other -> {
                throw new ConfigurationException(
                        key,
                        data + " is a copy of " + other + ", whose pool is still running",
                        "Stop process " + original.pid() + " first, and then copy its directory again");
            });
        }
    }

    /**
     * Outside a service, only the settings file shows that a pool in another directory is the one to replace.
     *
     * @param settings this pool's file
     * @throws ConfigurationException if a pool has taken another directory from that file
     */
    void rejectEditOf(Path settings) {
        if (ReloadMeans.serveScript().isPresent() || new ReloadFiles(data).hasPool()) {
            return;
        }
        for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
            otherDirectoryOf(process)
                    .filter(other -> new ReloadFiles(other).hasPoolOf(settings, process.pid()))
                    .ifPresent(other -> {
                        throw new ConfigurationException(
                                key,
                                "is " + data + ", but the pool of " + settings + " is running in " + other,
                                "Undo the change, or stop process " + process.pid()
                                        + ", move its data, and start the pool again");
                    });
        }
    }

    private static List<ProcessHandle> processesOfThisService() {
        return ReloadMeans.serveScript()
                .map(service -> service.children().toList())
                .orElse(List.of());
    }

    /** Returns empty if the process is no pool, or uses this directory. */
    private Optional<Path> otherDirectoryOf(ProcessHandle process) {
        Path other = null;
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/" + process.pid() + "/fd"))) {
            for (Path descriptor : descriptors) {
                Matcher lock = POOL_LOCK.matcher(target(descriptor));
                if (lock.matches()) {
                    if (haveSameParent(Path.of(lock.group()), data.resolve(lock.group(2)))) {
                        return Optional.empty();
                    }
                    other = other == null ? Path.of(lock.group(1)) : other;
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            return Optional.empty(); // The process has exited, or is another user's.
        }
        return Optional.ofNullable(other);
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException e) {
            return ""; // It was closed in the meantime.
        }
    }

    /** The files themselves come and go with each reload. */
    private static boolean haveSameParent(Path one, Path other) {
        try {
            return Files.isSameFile(one.resolveSibling("."), other.resolveSibling("."));
        } catch (IOException e) {
            return false; // One of the directories does not exist.
        }
    }
}

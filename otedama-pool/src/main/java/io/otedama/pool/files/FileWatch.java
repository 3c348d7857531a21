package io.otedama.pool.files;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import io.otedama.internal.Log;
import io.otedama.internal.TwoSpeedPoll;
import io.otedama.pool.files.DirectoryEvents.Subscription;
import io.otedama.security.RepeatLog;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs a check on its scheduler when files change. While a directory cannot be watched, the check is polled instead. It also runs
 * every second, because a network file system delivers no notification of another host's change. Thread-safe.
 */
public final class FileWatch implements AutoCloseable {
    /** The interval of checks while something is unsettled or cannot be watched. */
    public static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Log LOG = Log.of(FileWatch.class);

    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
    private final RepeatLog repeats = new RepeatLog(LOG);
    private final DirectoryEvents events;
    private final BooleanSupplier check;
    private final TwoSpeedPoll polls;

    /** @param check returns whether it must run again soon, even if nothing changes */
    public FileWatch(ScheduledExecutorService scheduler, BooleanSupplier check) {
        this(scheduler, POLL_INTERVAL, check);
    }

    /** @param pollInterval replaces {@link #POLL_INTERVAL} */
    public FileWatch(ScheduledExecutorService scheduler, Duration pollInterval, BooleanSupplier check) {
        this(DirectoryEvents.OF_PROCESS, scheduler, pollInterval, check);
    }

    FileWatch(
            DirectoryEvents events, ScheduledExecutorService scheduler, Duration pollInterval, BooleanSupplier check) {
        this.events = events;
        this.check = check;
        this.polls = new TwoSpeedPoll(scheduler, pollInterval, this::checkAndWatch);
    }

    /** Checks at once when this file appears. Its directory need not exist yet. */
    public FileWatch onNewFile(Path file) {
        return onNewFile(directoryOf(file), nameOf(file)::equals);
    }

    /** Checks at once when a file with such a name appears. */
    public FileWatch onNewFile(Path directory, Predicate<String> names) {
        return subscribe(directory, Set.of(ENTRY_CREATE), names, polls::pollNow);
    }

    /** Checks shortly after this file or the target of its link has changed, which gives an editor time to finish saving. */
    public FileWatch onEdit(Path file) {
        Stream.of(file.toAbsolutePath(), targetOf(file))
                .distinct()
                .forEach(path -> subscribe(
                        directoryOf(path),
                        Set.of(ENTRY_CREATE, ENTRY_DELETE, ENTRY_MODIFY),
                        nameOf(path)::equals,
                        polls::pollSoon));
        return this;
    }

    private FileWatch subscribe(
            Path directory, Set<WatchEvent.Kind<Path>> kinds, Predicate<String> names, Runnable listener) {
        subscriptions.add(events.subscribe(directory, kinds, names, listener));
        return this;
    }

    private static Path directoryOf(Path file) {
        return file.toAbsolutePath().resolveSibling("");
    }

    private static String nameOf(Path file) {
        return String.valueOf(file.getFileName());
    }

    private static Path targetOf(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException e) {
            return file.toAbsolutePath();
        }
    }

    /** Checks now, and then whenever a file changes. */
    public void start() {
        start(RECHECK_INTERVAL);
    }

    void start(Duration recheckInterval) {
        polls.start(recheckInterval);
        polls.pollNow();
    }

    /** Watches first, so that a change during the check causes another one. */
    private boolean checkAndWatch() {
        try {
            boolean isWatched = true;
            for (Subscription subscription : subscriptions) {
                isWatched &= subscription.ensureWatched();
            }
            return check.getAsBoolean() || !isWatched;
        } catch (RuntimeException | Error e) { // Either would end the periodic checks.
            repeats.error("check", "A check for changed files failed and will be retried", e);
            return true;
        }
    }

    /** Ends the notifications. The periodic checks end with the scheduler. */
    @Override
    public void close() {
        subscriptions.forEach(Subscription::close);
    }
}

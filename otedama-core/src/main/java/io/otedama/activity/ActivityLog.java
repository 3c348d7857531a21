package io.otedama.activity;

import io.otedama.activity.ActivityEntry.Outcome;
import io.otedama.error.PoolException;
import io.otedama.internal.Interrupts;
import io.otedama.internal.Log;
import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records administrative changes, and lists them. A change is written before it is made and its outcome afterwards, so a
 * crash cannot leave a change without an entry. Beyond {@value #MAX_SEGMENTS} segments, the oldest moves to an archive of the same size, without its {@link Retention#RECENT} entries.
 *
 * <p>One change passes several entry points, such as a route and then the ledger. The outermost records it, and the thread's
 * scope keeps the others from doing so again. Work that moves to another thread takes the scope along with {@link #carry}.
 *
 * <p>A log that cannot be written does not prevent a change, because the operator must be able to pause payouts on a full
 * disk. Thread-safe; methods block on disk I/O. Only one process may write a directory at a time.
 */
public final class ActivityLog {
    /** Records a change only in the log that the thread is {@linkplain #attributing attributing} to, if any. */
    public static final ActivityLog NONE = new ActivityLog(null, new Segments.InMemory(), PoolClock.system());

    static final int MAX_SEGMENTS = 64;
    static final int SEGMENT_BYTES = 256 << 10;

    private static final Log LOG = Log.of(ActivityLog.class);

    /** Shared, because a pool and its gateway may each have a log on the same directory. */
    private static final Object LOCK = new Object();

    /**
     * Where the current thread's changes are recorded, and in whose name.
     *
     * @param recording the change that the thread is making, if it has been recorded
     */
    private record Scope(
            ActivityLog log, Actor actor, @Nullable Recording recording) {}

    private static final ThreadLocal<@Nullable Scope> SCOPE = new ThreadLocal<>();

    private final @Nullable Segments segments;
    private final Segments archive;
    private final PoolClock clock;

    private ActivityLog(@Nullable Segments segments, Segments archive, PoolClock clock) {
        this.archive = archive;
        this.segments = segments;
        this.clock = clock;
    }

    /** @param data the data directory; null to keep the log in memory */
    public static ActivityLog in(@Nullable Path data, PoolClock clock) {
        return data == null
                ? new ActivityLog(new Segments.InMemory(), new Segments.InMemory(), clock)
                : new ActivityLog(new ActivityFiles(data), ActivityFiles.archive(data), clock);
    }

    /** Returns whether the log survives a restart. */
    public boolean isStored() {
        return segments instanceof ActivityFiles;
    }

    /** Runs work whose changes go to this log, in this actor's name. */
    public <T> T attributing(Actor actor, Supplier<T> work) {
        return within(new Scope(this, actor, null), work);
    }

    /** Returns work for another thread, whose changes are recorded as if the current thread had made them. */
    public <T> Supplier<T> carry(Supplier<T> work) {
        Scope scope = scope();
        return () -> within(scope, work);
    }

    /** Records a change, and makes it. An interrupt is {@linkplain Interrupts#defer deferred} until it has ended. */
    public <T> T record(Change change, Supplier<T> work) {
        return record(change, work, result -> "");
    }

    /** Like {@link #record(Change, Supplier)}, with a note about the result. */
    public <T> T record(Change change, Supplier<T> work, Function<T, String> note) {
        Scope scope = scope();
        Recording recording = scope.log.begin(scope.actor, change);
        T result = Interrupts.defer(() -> recording.make(work));
        recording.end(Outcome.DONE, note.apply(result));
        return result;
    }

    /** Like {@link #record}, for a change without a result. */
    public void run(Change change, Runnable work) {
        var unused = record(change, () -> {
            work.run();
            return true;
        });
    }

    /** Like {@link #record}, for a change that ends when its future does. */
    public <T> CompletableFuture<T> recordAsync(Change change, Supplier<CompletableFuture<T>> work) {
        Scope scope = scope();
        Recording recording = scope.log.begin(scope.actor, change);
        CompletableFuture<T> recorded = new CompletableFuture<>();
        var unused = recording.make(work).whenComplete((result, failure) -> {
            if (failure == null) {
                recording.end(Outcome.DONE, "");
                recorded.complete(result);
            } else {
                recording.fail(failure);
                recorded.completeExceptionally(failure);
            }
        });
        return recorded;
    }

    /** Records that a change begins, for a caller that reports the outcome itself. */
    public Recording begin(Actor actor, Change change) {
        return begin(actor, change, actor.kind() == Actor.Kind.OWNER ? Retention.RECENT : Retention.ARCHIVED);
    }

    /** Like {@link #begin(Actor, Change)}, for a change that may not be worth archiving. */
    public Recording begin(Actor actor, Change change, Retention retention) {
        // An application may change thousands of accounts in a loop. Without an fsync, only a power loss can lose
        // entries.
        boolean fsync = actor.kind() != Actor.Kind.JAVA;
        return new Recording(
                actor,
                segments == null
                        ? null
                        : append(ActivityLines.change(clock.epochMillis(), actor, change, retention), fsync),
                retention);
    }

    /** A change that has begun. End it once. */
    public final class Recording {
        private final @Nullable Position position;
        private final Retention retention;

        private final Actor actor;
        private volatile String effect = "";

        private Recording(Actor actor, @Nullable Position position, Retention retention) {
            this.actor = actor;
            this.retention = retention;
            this.position = position;
        }

        /** Makes the change. Nothing that the work calls records it again. */
        public <T> T quietly(Supplier<T> work) {
            return within(new Scope(NONE, actor, current().orElse(this)), work);
        }

        /** Returns who makes the change, with the name as the log stores it. */
        public Actor actor() {
            return new Actor(actor.kind(), actor.id(), ActivityLines.clean(actor.name()));
        }

        /** Returns the entry's ID; empty if it could not be written. */
        public String id() {
            return position == null ? "" : position.toString();
        }

        /** Sets the entry's note, unless the change ends with another. */
        public void noteEffect(String text) {
            effect = text;
        }

        private <T> T make(Supplier<T> work) {
            try {
                return quietly(work);
            } catch (RuntimeException e) {
                fail(e);
                throw e;
            }
        }

        /** Ends the change with an error. */
        public void fail(Throwable failure) {
            Throwable cause = failure instanceof CompletionException
                    ? Objects.requireNonNullElse(failure.getCause(), failure)
                    : failure;
            end(Outcome.of(cause), String.valueOf(cause.getMessage()));
        }

        public void end(Outcome outcome, String note) {
            if (position != null) {
                var unused = append(
                        ActivityLines.outcome(position, outcome, note.isEmpty() ? effect : note, retention), false);
            }
        }
    }

    /** Returns the change that the current thread is making, as its outermost entry point has recorded it. */
    public static Optional<Recording> current() {
        return Optional.ofNullable(SCOPE.get()).map(Scope::recording);
    }

    private Scope scope() {
        Scope scope = SCOPE.get();
        return scope == null ? new Scope(this, Actor.javaCaller(), null) : scope;
    }

    private static <T> T within(Scope scope, Supplier<T> work) {
        Scope outer = SCOPE.get();
        SCOPE.set(scope);
        try {
            return work.get();
        } finally {
            SCOPE.set(outer);
        }
    }

    /** Returns null if the line could not be written. */
    private @Nullable Position append(byte[] line, boolean fsync) {
        return Interrupts.<@Nullable Position>defer(() -> write(line, fsync));
    }

    private @Nullable Position write(byte[] line, boolean fsync) {
        Segments store = Objects.requireNonNull(segments);
        synchronized (LOCK) {
            try {
                long segment = segmentWithRoom(store, line.length);
                return new Position(segment, store.append(segment, line, fsync));
            } catch (IOException | UncheckedIOException e) {
                LOG.warn(
                        "Failed to write to the activity log ({}): {}",
                        e.toString(),
                        new String(line, StandardCharsets.UTF_8).strip());
                return null;
            }
        }
    }

    /** A segment is numbered by its time of creation, so that those of several cluster nodes can share a backup. */
    private long segmentWithRoom(Segments store, int bytes) throws IOException {
        List<Long> numbers = store.numbers();
        long newest = numbers.isEmpty() ? 0 : numbers.get(numbers.size() - 1);
        if (!numbers.isEmpty() && store.size(newest) + bytes <= SEGMENT_BYTES) {
            return newest;
        }
        for (int i = 0; i <= numbers.size() - MAX_SEGMENTS; i++) {
            if (!store.equals(archive)) {
                archive(ActivityLines.forArchive(numbers.get(i), store.read(numbers.get(i))));
            }
            store.delete(numbers.get(i));
        }
        return Math.max(clock.epochMillis(), newest + 1);
    }

    private void archive(byte[] lines) throws IOException {
        if (lines.length > 0) {
            var unused = archive.append(segmentWithRoom(archive, lines.length), lines, true);
        }
    }

    /**
     * Returns the newest entries before a position that pass a filter, newest first.
     *
     * @throws PoolException if the log cannot be read
     */
    public List<ActivityEntry> list(Position before, Predicate<ActivityEntry> filter, int limit) {
        List<ActivityEntry> found = new ArrayList<>();
        if (segments == null) {
            return found;
        }
        Map<Position, ActivityLines.Ending> endings = new HashMap<>();
        try {
            for (Segments store : List.of(segments, archive)) {
                List<Long> numbers;
                synchronized (LOCK) {
                    numbers = store.numbers();
                }
                // Later segments are read too, because they may have the outcomes.
                for (int i = numbers.size() - 1; i >= 0 && found.size() < limit; i--) {
                    byte[] content;
                    synchronized (LOCK) {
                        content = store.read(numbers.get(i));
                    }
                    for (ActivityEntry entry : ActivityLines.read(numbers.get(i), content, endings)) {
                        // After a crash or a restore, an entry can be both in its segment and in the archive.
                        Position end = found.isEmpty()
                                ? before
                                : found.get(found.size() - 1).position();
                        if (found.size() < limit && entry.position().isBefore(end) && filter.test(entry)) {
                            found.add(entry);
                        }
                    }
                }
            }
        } catch (IOException | UncheckedIOException e) {
            throw new PoolException("the activity log cannot be read: " + e, e);
        }
        return found;
    }
}

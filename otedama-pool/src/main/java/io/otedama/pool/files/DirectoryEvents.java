package io.otedama.pool.files;

import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.internal.ThreadLabel;
import io.otedama.internal.Threads;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The kernel's notifications of changes in directories. The process has one instance, because each costs two threads and one of
 * the user's 128 inotify instances; it holds them only while somebody subscribes. It works on Linux only: on macOS the JDK
 * emulates notifications with a delay of seconds. Thread-safe.
 */
final class DirectoryEvents {
    static final DirectoryEvents OF_PROCESS =
            new DirectoryEvents(() -> FileSystems.getDefault().newWatchService(), 5_000);

    private static final Log LOG = Log.of(DirectoryEvents.class);
    private static final boolean IS_LINUX = "Linux".equals(System.getProperty("os.name"));

    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
    private final Opener opener;
    private final long requestTimeoutMs;
    private @Nullable WatchService service; // guarded by this
    private boolean isUnavailable; // guarded by this

    interface Opener {
        WatchService open() throws IOException;
    }

    DirectoryEvents(Opener opener, long requestTimeoutMs) {
        this.opener = opener;
        this.requestTimeoutMs = requestTimeoutMs;
    }

    /** An interest in some changes to some files of one directory. */
    final class Subscription implements AutoCloseable {
        private final Path directory;
        private final Set<WatchEvent.Kind<Path>> kinds;
        private final Predicate<String> names;
        private final Runnable listener;
        private volatile @Nullable WatchKey key;

        /** Whether the directory exists but cannot be watched, as when the user's inotify instances are used up. */
        private volatile boolean isRefused;

        private Subscription(
                Path directory, Set<WatchEvent.Kind<Path>> kinds, Predicate<String> names, Runnable listener) {
            this.directory = directory;
            this.kinds = kinds;
            this.names = names;
            this.listener = listener;
        }

        /** Returns whether the directory is watched from now on. It may not exist yet, or may have been replaced. */
        boolean ensureWatched() {
            return isWatched() || (IS_LINUX && !isRefused && register(this));
        }

        private boolean isWatched() {
            WatchKey current = key;
            return current != null && current.isValid();
        }

        private boolean matches(WatchEvent<?> event) {
            return event.kind().equals(StandardWatchEventKinds.OVERFLOW)
                    || (kinds.contains(event.kind())
                            && names.test(event.context().toString()));
        }

        @Override
        public void close() {
            unsubscribe(this);
        }
    }

    /** @param listener must not block; is also called when the directory is deleted */
    Subscription subscribe(
            Path directory, Set<WatchEvent.Kind<Path>> kinds, Predicate<String> names, Runnable listener) {
        Subscription subscription = new Subscription(directory, kinds, names, listener);
        subscriptions.add(subscription);
        return subscription;
    }

    private synchronized boolean register(Subscription subscription) {
        if (isUnavailable || !subscriptions.contains(subscription) || !Files.isDirectory(subscription.directory)) {
            return false;
        }
        try {
            WatchService watcher = open();
            WatchKey key = call(() -> subscription.directory.register(watcher, kindsOf(Stream.of(subscription))));
            subscription.key = key;
            // A directory has one key, whatever path leads to it, and the last registration decides what that reports.
            call(() -> subscription.directory.register(watcher, kindsOf(subscribersOf(key))));
            subscribersOf(key).filter(other -> !other.equals(subscription)).forEach(other -> other.listener.run());
            return true;
        } catch (IOException e) {
            subscription.key = null;
            subscription.isRefused = Files.isDirectory(subscription.directory);
            LOG.debug("Cannot watch {}, so it is polled: {}", subscription.directory, e.toString());
            return false;
        }
    }

    /**
     * Calls the watch service with a time limit. It passes every request to a thread of its own and waits for that uninterruptibly,
     * even if a full heap has ended the thread.
     */
    private <T> T call(Callable<T> request) throws IOException {
        FutureTask<T> result = new FutureTask<>(request);
        try {
            Thread thread = Threads.expendable("otedama-file-request", result);
            thread.start();
            Threads.joinAll(List.of(thread), requestTimeoutMs);
            if (result.isDone()) {
                return result.get();
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (OutOfMemoryError ignored) {
            // No thread could be started.
        }
        giveUp();
        throw new IOException("the watch service does not respond");
    }

    /** Makes all subscribers poll from now on. */
    private void giveUp() {
        isUnavailable = true;
        for (Subscription subscription : subscriptions) {
            subscription.key = null;
            subscription.listener.run();
        }
    }

    private static WatchEvent.Kind<?>[] kindsOf(Stream<Subscription> subscribers) {
        return subscribers.flatMap(subscriber -> subscriber.kinds.stream()).toArray(WatchEvent.Kind<?>[]::new);
    }

    private Stream<Subscription> subscribersOf(WatchKey key) {
        return subscriptions.stream().filter(subscription -> key.equals(subscription.key));
    }

    private WatchService open() throws IOException {
        if (service == null) {
            try {
                WatchService opened = opener.open();
                ThreadLabel.NONE.run(() -> Threads.expendable("otedama-file-events", () -> dispatch(opened))
                        .start());
                service = opened;
            } catch (OutOfMemoryError e) {
                giveUp(); // The JDK leaks an inotify instance each time that it cannot start its thread.
                throw new IOException(e);
            }
        }
        return service;
    }

    private void dispatch(WatchService watcher) {
        try {
            while (true) {
                WatchKey key = watcher.take();
                List<WatchEvent<?>> events = key.pollEvents();
                boolean isGone = !key.reset();
                subscribersOf(key)
                        .filter(subscription -> isGone || events.stream().anyMatch(subscription::matches))
                        .forEach(subscription -> subscription.listener.run());
            }
        } catch (ClosedWatchServiceException ignored) {
            // The last subscription has ended.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            onDispatchEnd(watcher);
        }
    }

    private synchronized void onDispatchEnd(WatchService watcher) {
        if (watcher.equals(service)) { // Otherwise it has been closed.
            giveUp();
        }
    }

    private synchronized void unsubscribe(Subscription subscription) {
        WatchService watcher = service;
        WatchKey key = subscription.key;
        if (!subscriptions.remove(subscription) || watcher == null) {
            return;
        }
        try {
            if (subscriptions.isEmpty()) {
                service = null;
                call(Executors.callable(() -> SafeClose.close(watcher)));
            } else if (key != null && subscribersOf(key).findAny().isEmpty()) {
                call(Executors.callable(key::cancel));
            }
        } catch (IOException e) {
            LOG.debug("Cannot stop watching {}: {}", subscription.directory, e.toString());
        }
    }
}

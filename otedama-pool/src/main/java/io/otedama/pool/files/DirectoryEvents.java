package io.otedama.pool.files;

import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.internal.ThreadLabel;
import io.otedama.internal.Threads;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The kernel's notifications of changes in directories. The process has one instance, because each costs two threads and one of
 * the user's 128 inotify instances; it holds them only while somebody subscribes. It works on Linux only: on macOS the JDK
 * emulates notifications with a delay of seconds. Thread-safe.
 */
final class DirectoryEvents {
    static final DirectoryEvents OF_PROCESS = new DirectoryEvents();

    private static final Log LOG = Log.of(DirectoryEvents.class);
    private static final boolean IS_LINUX = "Linux".equals(System.getProperty("os.name"));

    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
    private @Nullable WatchService service; // guarded by this

    /** An interest in some changes to some files of one directory. */
    final class Subscription implements AutoCloseable {
        private final Path directory;
        private final Set<WatchEvent.Kind<Path>> kinds;
        private final Predicate<String> names;
        private final Runnable listener;
        private volatile @Nullable WatchKey key;

        private Subscription(
                Path directory, Set<WatchEvent.Kind<Path>> kinds, Predicate<String> names, Runnable listener) {
            this.directory = directory;
            this.kinds = kinds;
            this.names = names;
            this.listener = listener;
        }

        /** Returns whether the directory is watched from now on. It may not exist yet, or may have been replaced. */
        boolean ensureWatched() {
            return isWatched() || (IS_LINUX && register(this));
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
        if (!subscriptions.contains(subscription)) {
            return false;
        }
        try {
            WatchService watcher = open();
            WatchKey key = subscription.directory.register(watcher, kindsOf(Stream.of(subscription)));
            subscription.key = key;
            // A directory has one key, whatever path leads to it, and the last registration decides what that reports.
            subscription.directory.register(watcher, kindsOf(subscribersOf(key)));
            subscribersOf(key).filter(other -> !other.equals(subscription)).forEach(other -> other.listener.run());
            return true;
        } catch (IOException | ProviderMismatchException | OutOfMemoryError e) {
            // The user's inotify instances or watches may be used up, or the process may start no further thread.
            LOG.trace("Cannot watch {}, so it is polled: {}", subscription.directory, e.toString());
            return false;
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
            WatchService opened = FileSystems.getDefault().newWatchService();
            try {
                ThreadLabel.NONE.run(() -> Threads.expendable("otedama-file-events", () -> dispatch(opened))
                        .start());
            } catch (OutOfMemoryError e) {
                opened.close();
                throw e;
            }
            service = opened;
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
            close(watcher); // This invalidates the keys, so that after a failure the subscribers register again.
        }
    }

    private synchronized void unsubscribe(Subscription subscription) {
        subscriptions.remove(subscription);
        WatchKey key = subscription.key;
        if (key != null && subscribersOf(key).findAny().isEmpty()) {
            key.cancel();
        }
        if (subscriptions.isEmpty() && service != null) {
            close(service);
        }
    }

    private synchronized void close(WatchService watcher) {
        if (watcher.equals(service)) {
            service = null;
        }
        SafeClose.close(watcher);
    }
}

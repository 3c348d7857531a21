package io.otedama.pool.files;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.files.DirectoryEvents.Subscription;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
@Timeout(value = 120, threadMode = ThreadMode.SEPARATE_THREAD)
class DirectoryEventsTest {
    private final AtomicInteger opened = new AtomicInteger();

    @TempDir
    private Path directory;

    /** Like the JDK's service after its thread has died, it responds to nothing. */
    private static final class DeadService implements WatchService {
        private final Semaphore end = new Semaphore(0);

        @Override
        public void close() {
            end.acquireUninterruptibly();
        }

        @Override
        public WatchKey take() {
            end.acquireUninterruptibly();
            throw new ClosedWatchServiceException();
        }

        @Override
        public WatchKey poll() {
            return take();
        }

        @Override
        public WatchKey poll(long timeout, TimeUnit unit) {
            return take();
        }
    }

    private Subscription subscribe(DirectoryEvents events) {
        return events.subscribe(directory, Set.of(ENTRY_CREATE), name -> true, () -> {});
    }

    @Test
    void serviceThatDoesNotRespondDelaysNoShutdownAndIsGivenUp() {
        DeadService service = new DeadService();
        DirectoryEvents events = new DirectoryEvents(
                () -> {
                    opened.incrementAndGet();
                    return service;
                },
                50);
        try {
            for (int pool = 0; pool < 2; pool++) {
                try (Subscription subscription = subscribe(events)) {
                    assertThat(subscription.ensureWatched()).isFalse();
                }
            }
            assertThat(opened).hasValue(1);
        } finally {
            service.end.release(2);
        }
    }

    @Test
    void serviceWhoseThreadCannotStartIsNotOpenedAgain() {
        DirectoryEvents events = new DirectoryEvents(
                () -> {
                    opened.incrementAndGet();
                    throw new OutOfMemoryError("unable to create native thread");
                },
                50);

        assertThat(subscribe(events).ensureWatched()).isFalse();
        assertThat(subscribe(events).ensureWatched()).isFalse();
        assertThat(opened).hasValue(1);
    }

    @Test
    void directoryIsPolledIfTheUserHasNoInotifyInstanceLeft() {
        DirectoryEvents events = new DirectoryEvents(
                () -> {
                    opened.incrementAndGet();
                    throw new IOException("User limit of inotify instances reached or too many open files");
                },
                50);
        Subscription subscription = subscribe(events);

        assertThat(subscription.ensureWatched()).isFalse();
        assertThat(subscription.ensureWatched()).isFalse();
        assertThat(opened).hasValue(1);
    }
}

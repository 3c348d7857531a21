package io.otedama.pool.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.otedama.internal.Threads;
import io.otedama.storage.backup.DirectoryTarget;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import java.io.IOException;
import java.nio.channels.spi.AbstractInterruptibleChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A target that hangs, fails in part or holds foreign files. */
@Timeout(300)
class GuardedTargetTest {
    private static final byte[] CONTENT = {1};
    private static final int CALLERS = 16;

    private final VirtualClock clock = new VirtualClock(0);
    private final AtomicInteger requests = new AtomicInteger();
    private final CompletableFuture<Void> recovery = new CompletableFuture<>();

    @TempDir
    private Path directory;

    private ObservedTarget remote;
    private GuardedTarget target;

    /** Like a file on a dead mount, it also blocks the thread that interrupts its user. */
    private final class HangingChannel extends AbstractInterruptibleChannel {
        void write() throws IOException {
            requests.incrementAndGet();
            begin();
            recovery.join();
            end(false);
            throw new IOException("too late");
        }

        @Override
        protected void implCloseChannel() {
            recovery.join();
        }
    }

    @BeforeEach
    void open() {
        remote = new ObservedTarget(directory);
        target = new GuardedTarget(remote, Duration.ofDays(1), clock);
    }

    @AfterEach
    void close() {
        recovery.complete(null);
        target.close();
    }

    private void useEveryOperation(String folder) throws IOException {
        target.put(folder + "a", CONTENT);
        target.get(folder + "a");
        target.list(folder, 1);
        target.delete(folder + "b");
    }

    @Test
    @Tag(Tags.SLOW)
    void hangingRequestsEndAndOccupyFewThreadsHoweverOftenTargetIsOpened() throws IOException {
        remote.before = request -> new HangingChannel().write();

        await().until(() -> {
            try (GuardedTarget impatient = new GuardedTarget(remote, Duration.ofMillis(50), clock)) {
                Throwable failure = catchThrowable(() -> impatient.put("log/a", CONTENT));
                assertThat(failure)
                        .hasMessageContaining("Cannot store log/a in " + directory + ": the target did not respond");
                return failure.getMessage().contains("still hang");
            }
        });
        assertThat(requests).hasValueLessThanOrEqualTo(GuardedTarget.MAX_STUCK);

        remote.before = request -> {};
        useEveryOperation("chunks/");
        recovery.complete(null);
        await().ignoreExceptions().untilAsserted(() -> {
            clock.advance(FailureBudget.PAUSE);
            useEveryOperation("log/");
        });
    }

    @Test
    @Tag(Tags.SLOW)
    void closingEndsHangingRequest() {
        remote.before = request -> new HangingChannel().write();
        var failure = CompletableFuture.supplyAsync(() -> catchThrowable(() -> target.get("log/a")));
        await().until(() -> requests.get() == 1);

        target.close();

        assertThat(failure.join()).hasMessageContainingAll("Cannot read log/a", "closed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"put", "get", "list", "delete"})
    void oneFailingOperationIsPacedForAllCallersAndDelaysNothingElse(String operation) throws IOException {
        remote.before = request -> {
            if (request.startsWith(operation + " chunks/") && !recovery.isDone()) {
                requests.incrementAndGet();
                throw new IOException("cap exceeded");
            }
        };
        AtomicBoolean isRetrying = new AtomicBoolean(true);
        List<Thread> callers = Stream.generate(() -> Threads.of("caller", () -> {
                    while (isRetrying.get() && catchThrowable(() -> useEveryOperation("chunks/")) != null) {
                        Thread.onSpinWait();
                    }
                }))
                .limit(CALLERS)
                .toList();
        callers.forEach(Thread::start);

        try {
            for (int pauses = 0; pauses < 3; pauses++) {
                int allowed = FailureBudget.BURST + pauses;
                await().until(() ->
                        requests.get() >= allowed && callers.stream().allMatch(GuardedTargetTest::isPaused));
                useEveryOperation("log/");
                assertThat(requests).hasValue(allowed);
                if (pauses == 2) {
                    recovery.complete(null);
                }
                clock.advance(FailureBudget.PAUSE);
            }
            await().until(() -> callers.stream().noneMatch(Thread::isAlive));
        } finally {
            isRetrying.set(false);
        }
    }

    private static boolean isPaused(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("begin"));
    }

    @Test
    void missingObjectsAreNotPaced() {
        for (int i = 0; i <= FailureBudget.BURST; i++) {
            assertThatThrownBy(() -> target.get("log/a")).isInstanceOf(NoSuchFileException.class);
        }
    }

    @Test
    void everyFailureNamesOperationAndPath() {
        remote.before = request -> {
            throw new AccessDeniedException("/nas/log");
        };
        assertThatThrownBy(() -> target.list("log/", 1))
                .hasMessageStartingWith("Cannot list log/ in " + directory + ": permission denied for /nas/log");

        remote.before = request -> {
            throw new IllegalStateException("no connection");
        };
        assertThatThrownBy(() -> target.delete("log/a"))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("Cannot delete log/a in " + directory, "no connection");
    }

    @Test
    void probeReportsItsFirstFailure() {
        remote.before = request -> {
            requests.incrementAndGet();
            throw new IOException("down");
        };

        assertThatThrownBy(() -> TargetProbe.requireUsable(new BackupStore(remote, null)))
                .hasMessageStartingWith("Cannot store probe/");
        assertThat(requests).hasValue(1);
    }

    /** A link to itself is unreadable even for root. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void unreadableEntryMattersOnlyIfItHasNameOfTheBackup() throws IOException {
        Path log = Files.createDirectory(directory.resolve("log"));
        try (BackupStore store = new BackupStore(new DirectoryTarget(directory), null)) {
            for (String foreign : List.of("@eaDir", "Trash", "abc")) {
                Files.createSymbolicLink(log.resolve(foreign), log.resolve(foreign));
            }
            assertThat(store.logEnd()).isEmpty();

            Path own = log.resolve("f".repeat(16) + "-" + "f".repeat(16));
            Files.createSymbolicLink(own, own);
            assertThatThrownBy(store::logEnd).hasMessageContainingAll("Cannot list log/", own.toString());
        }
    }
}

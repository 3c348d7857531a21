package io.otedama.pool.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class FileWatchTest {
    private static final Duration NEVER = Duration.ofDays(1);
    private static final Duration OFTEN = Duration.ofMillis(1);
    private static final String MISSING = "missing";

    private final ScheduledThreadPoolExecutor scheduler = new ScheduledThreadPoolExecutor(1);
    private final DirectoryEvents events =
            new DirectoryEvents(() -> FileSystems.getDefault().newWatchService(), NEVER.toMillis());
    private final List<FileWatch> watches = new ArrayList<>();
    private final AtomicReference<String> seen = new AtomicReference<>("");

    @TempDir
    private Path directory;

    @BeforeEach
    void forgetCancelledTasks() {
        scheduler.setRemoveOnCancelPolicy(true);
    }

    @AfterEach
    void stop() {
        watches.forEach(FileWatch::close);
        scheduler.shutdownNow();
    }

    private FileWatch watch(Duration pollInterval, BooleanSupplier check) {
        FileWatch watch = new FileWatch(events, scheduler, pollInterval, check);
        watches.add(watch);
        return watch;
    }

    private FileWatch reading(Path file, Duration pollInterval) {
        return watch(pollInterval, () -> {
            try {
                seen.set(Files.exists(file) ? Files.readString(file) : MISSING);
                return false;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Waits for a check that saw this, and until only the recheck remains scheduled. */
    private void awaitAsleepAfter(String content) {
        await().until(() -> seen.get().equals(content)
                && scheduler.submit(() -> scheduler.getQueue().size()).get() == watches.size());
    }

    private void moveIntoPlace(Path file, String content) throws IOException {
        Files.move(Files.writeString(directory.resolve("partial"), content), file);
    }

    @Test
    void newFileIsNoticedWithoutPolling() throws IOException {
        Path file = directory.resolve("request");
        reading(file, NEVER).onNewFile(file).start(NEVER);
        awaitAsleepAfter(MISSING);

        moveIntoPlace(file, "first");

        awaitAsleepAfter("first");
    }

    @Test
    void editsReplacementsAndDeletionsAreNoticedThroughALink() throws IOException {
        Path target = Files.writeString(
                Files.createDirectory(directory.resolve("elsewhere")).resolve("real.yaml"), "first");
        Path link = Files.createSymbolicLink(directory.resolve("pool.yaml"), target);
        reading(link, OFTEN).onEdit(link).start(NEVER);
        awaitAsleepAfter("first");

        Files.writeString(target, "edited");
        awaitAsleepAfter("edited");
        Files.delete(link);
        awaitAsleepAfter(MISSING);
        moveIntoPlace(link, "replaced");
        awaitAsleepAfter("replaced");
    }

    @Test
    void anotherWatchOfTheDirectoryDoesNotEndThisOne() throws IOException {
        Path file = Files.writeString(directory.resolve("pool.yaml"), "first");
        reading(file, OFTEN).onEdit(file).start(NEVER);
        FileWatch other = watch(NEVER, () -> false).onNewFile(directory.resolve("./request"));
        other.start(NEVER);
        awaitAsleepAfter("first");

        Files.writeString(file, "beside the other");
        awaitAsleepAfter("beside the other");
        other.close();
        Files.writeString(file, "after the other");
        await().until(() -> seen.get().equals("after the other"));
    }

    @Test
    void directoryIsPolledOnlyWhileItIsMissing() throws IOException {
        Path data = directory.resolve("data");
        Path file = data.resolve("request");
        reading(file, OFTEN).onNewFile(file).start(NEVER);

        for (String content : List.of("created", "replaced")) {
            Files.createDirectory(data);
            moveIntoPlace(file, content);
            awaitAsleepAfter(content);
            Files.delete(file);
            Files.delete(data);
            await().until(() -> seen.get().equals(MISSING));
        }
    }

    @Test
    void changeWithoutANotificationIsNoticedByTheRecheck() throws IOException {
        Path file = directory.resolve("unwatched");
        reading(file, NEVER).start(OFTEN);
        await().until(() -> seen.get().equals(MISSING));

        moveIntoPlace(file, "first");

        await().until(() -> seen.get().equals("first"));
    }

    @Test
    void checkIsRepeatedUntilItSucceedsAndIsSettled() {
        AtomicInteger checks = new AtomicInteger();
        AtomicBoolean hasFailed = new AtomicBoolean();
        BooleanSupplier check = () -> {
            if (!hasFailed.getAndSet(true)) {
                throw new OutOfMemoryError("simulated");
            }
            seen.set("check " + checks.incrementAndGet());
            return checks.get() < 3;
        };

        watch(OFTEN, check).start(NEVER);

        awaitAsleepAfter("check 3");
        assertThat(checks).hasValue(3);
    }
}

package io.otedama.pool;

import io.otedama.storage.backup.DirectoryTarget;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests of the continuous backup on {@code litecoind}, with two customers' addresses and a directory target. */
@Tag(Tags.DAEMON)
abstract class BackupOnLitecoin {
    @TempDir
    Path directory;

    Path target;
    BackupChain chain;
    String alice;
    String bob;

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    @BeforeEach
    void startDaemon() throws IOException {
        target = directory.resolve("target");
        chain = track(new BackupChain(directory));
        alice = chain.newAddress();
        bob = chain.newAddress();
    }

    @AfterEach
    void stopEverything() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    /** Closes the resource after the test, before those that were tracked earlier. */
    <T extends AutoCloseable> T track(T resource) {
        resources.push(resource);
        return resource;
    }

    /** Returns a host that backs up to the directory target. */
    BackupHost host(String name, String settings) throws IOException {
        return track(new BackupHost(directory.resolve(name), settings + BackupHost.backupTo(target)));
    }

    void unmountTarget() throws IOException {
        Files.move(target, directory.resolve("unmounted"));
    }

    void mountTarget() throws IOException {
        Files.move(directory.resolve("unmounted"), target);
    }

    List<String> logObjects() throws IOException {
        return new DirectoryTarget(target).list("log/", Integer.MAX_VALUE);
    }

    /** Removes the end of the log, back to an earlier result of {@link #logObjects}. */
    void cutLog(List<String> kept) throws IOException {
        for (String name : logObjects()) {
            if (!kept.contains(name)) {
                new DirectoryTarget(target).delete(name);
            }
        }
    }
}

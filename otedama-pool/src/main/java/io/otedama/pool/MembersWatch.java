package io.otedama.pool;

import io.otedama.error.PoolException;
import io.otedama.internal.Threads;
import io.otedama.p2p.Federation;
import io.otedama.pool.settings.FederationSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads {@code federation.members} again when the file of settings has changed: pools come and go without a restart. */
final class MembersWatch implements AutoCloseable {
    private static final long EVERY_MS = 5_000;
    private static final Logger LOG = LoggerFactory.getLogger(MembersWatch.class);

    private final @Nullable Path file;
    private final Supplier<@Nullable FederationSettings> settings;
    private final CountDownLatch end = new CountDownLatch(1);

    MembersWatch(@Nullable Path file, Supplier<@Nullable FederationSettings> settings) {
        this.file = file;
        this.settings = settings;
    }

    /**
     * @param federation null: there is nothing to do
     * @param first as the pool has started
     */
    void start(@Nullable Federation federation, @Nullable FederationSettings first) {
        if (file == null || federation == null || first == null) {
            return;
        }
        Path watched = file;
        Threads.of("otedama-federation-members", () -> watch(watched, federation, first.members()))
                .start();
    }

    private void watch(Path watched, Federation federation, List<String> members) {
        List<String> known = members;
        FileTime seen = time(watched);
        try {
            while (!end.await(EVERY_MS, TimeUnit.MILLISECONDS)) {
                FileTime now = time(watched);
                if (!now.equals(seen)) {
                    seen = now;
                    known = read(watched, federation, known);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<String> read(Path watched, Federation federation, List<String> known) {
        try {
            FederationSettings now = settings.get();
            if (now != null && !now.members().equals(known)) {
                federation.members(now.members());
                return now.members();
            }
        } catch (PoolException e) {
            LOG.warn("{} has changed and has mistakes, so the federation stays as it is: {}", watched, e.getMessage());
        }
        return known;
    }

    /** Of a file that is being replaced: the beginning of time. */
    private static FileTime time(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException e) {
            return FileTime.fromMillis(0);
        }
    }

    @Override
    public void close() {
        end.countDown();
    }
}

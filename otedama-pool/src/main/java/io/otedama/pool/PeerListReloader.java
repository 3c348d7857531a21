package io.otedama.pool;

import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.p2p.Federation;
import io.otedama.pool.settings.FederationSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reloads {@code federation.members} when the settings file changes, so that peer pools can be added and removed
 * without a restart. It polls on its own thread.
 */
final class PeerListReloader implements AutoCloseable {
    private static final long POLL_INTERVAL_MS = 5_000;
    private static final Log LOG = Log.of(PeerListReloader.class);

    private final @Nullable Path file;
    private final Supplier<@Nullable FederationSettings> settings;
    private final ScheduledExecutorService scheduler = Threads.scheduler("otedama-federation-members");

    // Confined to the polling thread once it has started.
    private List<String> currentPeers = List.of();
    private @Nullable FileTime lastModified;

    PeerListReloader(@Nullable Path file, Supplier<@Nullable FederationSettings> settings) {
        this.file = file;
        this.settings = settings;
    }

    /**
     * Starts polling the settings file.
     *
     * @param federation null if the pool is not federated, in which case nothing is started
     * @param initialSettings the federation settings that the pool started with
     */
    void start(@Nullable Federation federation, @Nullable FederationSettings initialSettings) {
        if (federation != null && initialSettings != null) {
            watch(initialSettings.members(), federation::members);
        }
    }

    void watch(List<String> initialPeers, Consumer<List<String>> peerUpdater) {
        Path watched = file;
        if (watched != null) {
            currentPeers = initialPeers;
            // A pool that resumes or becomes the leader has the settings from the start of its process. A pipe can be
            // read only once.
            lastModified = Files.isRegularFile(watched) ? null : modifiedTime(watched);
            var unused = scheduler.scheduleWithFixedDelay(
                    () -> poll(watched, peerUpdater), 0, POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
    }

    void poll(Path watched, Consumer<List<String>> peerUpdater) {
        FileTime modified = modifiedTime(watched);
        if (modified.equals(lastModified)) {
            return;
        }
        lastModified = modified;
        try {
            FederationSettings reloaded = settings.get();
            if (reloaded != null && !reloaded.members().equals(currentPeers)) {
                peerUpdater.accept(reloaded.members());
                currentPeers = reloaded.members();
            }
        } catch (PoolException e) {
            LOG.warn("{} changed but is invalid; the list of peer pools is unchanged: {}", watched, e.getMessage());
        } catch (RuntimeException e) { // An uncaught exception would silently cancel the periodic task.
            LOG.error("Failed to reload {}; the list of peer pools is unchanged", watched, e);
        }
    }

    /** Returns the file's modification time, or the epoch while the file is missing, as it is during a replacement. */
    private static FileTime modifiedTime(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException e) {
            return FileTime.fromMillis(0);
        }
    }

    @Override
    public void close() {
        scheduler.shutdown();
    }
}

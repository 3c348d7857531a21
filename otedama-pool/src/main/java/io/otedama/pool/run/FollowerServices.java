package io.otedama.pool.run;

import io.otedama.error.PoolException;
import io.otedama.gateway.notify.FollowerNotifier;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.RequiredLibraries;
import io.otedama.pool.store.CoinStore;
import io.otedama.security.RepeatLog;
import io.otedama.snapshot.FollowedCredentials;
import io.otedama.spi.ShareJournal;
import io.otedama.storage.replica.Replica;
import io.otedama.storage.snapshot.FileLedgerStore;
import io.otedama.watch.ProblemTimes;
import io.otedama.watch.status.StatusMetrics;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The services of a cluster node while it is a follower. It serves health and metrics, keeps its query store current for a
 * fast takeover, and sends a notification when the cluster has no leader.
 */
final class FollowerServices implements AutoCloseable {
    private static final Log LOG = Log.of(FollowerServices.class);
    private static final long POLL_INTERVAL_S = 1;

    private final @Nullable FollowerStore store;
    private final GatewayRun http;
    private final @Nullable FollowedCredentials credentials;

    private final ScheduledExecutorService poller = Threads.scheduler("otedama-follower-keys");

    private final RepeatLog repeats = new RepeatLog(LOG);
    private final FollowerStatus status;
    private final Optional<StatusMetrics> metrics;
    private final @Nullable FollowerNotifier notifier;
    private final FollowerHooks hooks;

    /**
     * Creates the services without starting them.
     *
     * @param journal this host's journal
     */
    FollowerServices(PoolSettings settings, Path data, ShareJournal journal, Replica replica, FollowerHooks hooks) {
        this.hooks = hooks;
        http = new GatewayRun(settings, settings.memory().open());
        // With a database server, all nodes share one store, which only the leader writes.
        store = settings.store() == null && RequiredLibraries.hasSqlite()
                ? new FollowerStore(journal, CoinStore.ofPool(data, null).open())
                : null;
        credentials = settings.http() == null
                ? null
                : new FollowedCredentials(journal, FileLedgerStore.open(DataDirectory.SNAPSHOTS.in(data)));
        status = new FollowerStatus(replica, new ProblemTimes(), credentials);
        status.addHealth(hooks.health());
        metrics = HostStatus.of(settings, status::health);
        notifier = settings.notifyTargets().isEmpty()
                ? null
                : new FollowerNotifier(
                        status::health,
                        status::isFollowing,
                        journal,
                        settings.notifyTargets(),
                        DataDirectory.NEWS.in(data),
                        settings.site());
    }

    /**
     * Starts the services.
     *
     * @throws PoolException if the HTTP server cannot be opened
     */
    void start(CommandOutput output) {
        startStoreWhenReplayed();
        if (notifier != null) {
            notifier.start();
        }
        if (credentials != null) {
            var unused = poller.scheduleWithFixedDelay(this::readCredentials, 0, POLL_INTERVAL_S, TimeUnit.SECONDS);
        }
        metrics.ifPresent(StatusMetrics::refresh);
        metrics.ifPresent(series -> series.refreshOn(poller));
        http.open(status, output);
        http.announce(output);
        hooks.onServing().run();
        var unused = poller.scheduleWithFixedDelay(this::poll, POLL_INTERVAL_S, POLL_INTERVAL_S, TimeUnit.SECONDS);
    }

    /** Brings the API credentials up to the end of this host's journal. Thread-safe. */
    void readCredentials() {
        try {
            if (credentials != null) {
                credentials.catchUp();
            }
        } catch (PoolException | IllegalStateException e) {
            repeats.warn(
                    "credentials", "Cannot read the cluster's API keys from the journal; retrying: " + e.getMessage());
        }
    }

    private void poll() {
        startStoreWhenReplayed();
        var unused = status.health(); // Polling the health records when each issue first appears.
    }

    private void startStoreWhenReplayed() {
        if (store != null) {
            store.startWhenReplayed(status.isFollowing());
        }
    }

    @Override
    public void close() {
        poller.shutdown();
        metrics.ifPresent(StatusMetrics::close);
        SafeClose.close(notifier);
        try {
            http.close();
        } catch (PoolException e) {
            LOG.warn("Failed to close the follower's HTTP server; continuing: {}", e.getMessage());
        }
        if (store != null) {
            store.close();
        }
    }
}

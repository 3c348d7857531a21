package io.otedama.pool;

import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.files.FileWatch;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.storage.journal.FileJournal;
import io.otedama.stratum.ServerPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The pool of the {@code run} command, and the old pool's side of a {@link Replacement}. No check can prove that the
 * new pool will start, and only this process still has settings and code that are known to work. So it stays until the
 * new pool has started.
 *
 * <pre>
 *   serves --handover requested--&gt; drains, stands by --the new pool has started--&gt; exits
 *      ^------------------------------------'  the new pool has exited
 * </pre>
 *
 * <p>One thread calls {@link #run}.
 *
 * <p>It cannot resume if it was itself still starting, or if the new pool has journaled a newer record type or a first backup
 * target. It then exits with code 1, so that its supervisor starts the new version.
 */
final class ReloadablePool {
    private static final Log LOG = Log.of(RunCommand.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final LoadedSettings loaded;
    private final PoolOptions options;
    private final CommandOutput output;
    private final StopSignal stop;
    private final @Nullable Path data;
    private final @Nullable ReloadFiles files;
    private volatile boolean isHandingOver;

    ReloadablePool(LoadedSettings loaded, PoolOptions options, CommandOutput output, StopSignal stop) {
        this.loaded = loaded;
        this.options = options;
        this.output = output;
        this.stop = stop;
        this.data = loaded.settings().data();
        this.files = data == null ? null : new ReloadFiles(data);
    }

    /**
     * Runs the pool until it stops or has been replaced, and returns the exit code.
     *
     * @param ports the ports that are being held for it
     */
    int run(Optional<ServerPorts> ports, Runnable onStarted) throws InterruptedException {
        try {
            int code = serve(ports, onStarted);
            while (isHandingOver && code == ExitCode.OK && data != null && files != null) {
                try (ReplacementLock lock = new ReplacementLock(data)) {
                    if (!standBy(data, files, lock)) {
                        break;
                    }
                    lock.closeAfter(Replacement.MAX_WAIT);
                    code = resume(lock);
                }
            }
            return code;
        } finally {
            SafeClose.close(files);
        }
    }

    private int resume(ReplacementLock lock) throws InterruptedException {
        try {
            return serve(Optional.empty(), lock::close);
        } catch (ConfigurationException e) { // Its exit code would keep a supervisor from trying the settings on disk.
            throw new PoolException(
                    "Cannot resume with the previous settings, so start the pool again: " + e.getMessage(), e);
        }
    }

    private int serve(Optional<ServerPorts> ports, Runnable onStarted) throws InterruptedException {
        isHandingOver = false;
        StopSignal end = new StopSignal();
        var unused = stop.requested().thenRun(end::request);
        SettingsWatch watch = new SettingsWatch(loaded, options, files == null ? Optional::empty : files::failure);
        AtomicBoolean hasStarted = new AtomicBoolean();
        try {
            PoolLife life = new PoolLife(loaded.settings(), options, output, end);
            ports.ifPresent(life::adopt);
            life.supervise(watch::health, () -> {
                if (hasStarted.getAndSet(true)) {
                    return;
                }
                Optional.ofNullable(files).ifPresent(reload -> reload.commit(ReloadFiles.sourceOfData(options)));
                onStarted.run();
                watchSettings(watch, end);
                if (data != null) {
                    serveProfiles(new ProfileFiles(data), end);
                }
            });
            if (files != null) {
                life.label().run(() -> endOnHandover(files, end));
            }
            return life.run(() -> {});
        } finally {
            end.request();
        }
    }

    private void watchSettings(SettingsWatch settings, StopSignal end) {
        FileWatch watch = watchUntil(end, "otedama-settings", FileWatch.POLL_INTERVAL, settings::poll);
        loaded.files().forEach(watch::onEdit);
        Optional.ofNullable(files).ifPresent(reload -> watch.onNewFile(reload.failureFile()));
        watch.start();
    }

    private static void serveProfiles(ProfileFiles profiles, StopSignal end) {
        BooleanSupplier serve = () -> {
            profiles.serve(end);
            return false;
        };
        watchUntil(end, "otedama-profile", FileWatch.POLL_INTERVAL, serve)
                .onNewFile(profiles.requestFile())
                .start();
    }

    private void endOnHandover(ReloadFiles reload, StopSignal end) {
        BooleanSupplier check = () -> {
            if (reload.isHandoverRequested()) {
                isHandingOver = true;
                end.request();
            }
            return false;
        };
        watchUntil(end, "otedama-handover", POLL_INTERVAL, check)
                .onNewFile(reload.handoverFile())
                .start();
    }

    private static FileWatch watchUntil(
            StopSignal end, String threadName, Duration pollInterval, BooleanSupplier check) {
        ScheduledExecutorService scheduler = Threads.sharedScheduler(threadName);
        FileWatch watch = new FileWatch(scheduler, pollInterval, check);
        var unused = end.requested().thenRun(() -> {
            scheduler.shutdown();
            watch.close();
        });
        return watch;
    }

    /** Returns true, with the lock held, if this pool must resume. */
    private boolean standBy(Path directory, ReloadFiles reload, ReplacementLock lock) throws InterruptedException {
        LOG.info("Waiting for the new pool to start; this one resumes if it fails");
        Path journal = DataDirectory.JOURNAL.in(directory);
        while (!stop.isRequestedWithin(POLL_INTERVAL) && reload.isHandoverRequested()) {
            // The new process holds the lock or the journal for as long as it lives.
            if (!FileJournal.isInUse(journal) && lock.tryAcquire()) {
                if (reload.isHandoverRequested() && !FileJournal.isInUse(journal)) {
                    LOG.warn("The new pool exited before it had started; resuming with the previous settings");
                    reload.cancelHandover();
                    if (reload.failure().isEmpty()) {
                        reload.reportFailure("the new pool exited before it had started");
                    }
                    return true;
                }
                lock.close();
            }
        }
        return false;
    }
}

package io.otedama.pool;

import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.internal.Timeouts;
import io.otedama.pool.check.ListeningSockets;
import io.otedama.pool.check.StartCheck;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.console.ThreadBreak;
import io.otedama.pool.run.PoolAssembly;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.storage.journal.FileJournal;
import io.otedama.stratum.ServerPorts;
import io.otedama.stratum.StratumPort;
import io.otedama.stratum.transport.ConnectionMemory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the data directory and the Stratum ports over from a running pool, so that no miner's connection is refused.
 *
 * <pre>
 *   old pool   serves miners ---------------------------&gt; closes its ports, drains, stands by ..... exits
 *   new pool   passes its checks, listens on the ports --/   connections wait ...   \\--&gt; starts, serves them
 * </pre>
 *
 * <p>{@link ReloadablePool} is the old pool's side.
 *
 * <p>A port is shared only with the process that is about to be stopped. Where that cannot be verified, or the system
 * does not allow it, the port is bound as soon as it is free. One thread calls the methods.
 *
 * <p>A reload first waits for any earlier one. It tolerates a backup target that is down, but not another pool's backup or a
 * wrong key. A syncing node passes only while the old pool accepts no miners. The limits on connections and open files apply to
 * waiting connections, but bans only when the wait ends. If the old pool has not stopped after a minute, the reload fails and
 * names the process to kill; the new pool starts once that has ended.
 */
final class Replacement implements AutoCloseable {
    /** How long miners wait for the new pool. It is half of the time that cgminer waits for a response. */
    static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private static final Log LOG = Log.of(RunCommand.class);

    /** Connections are refused for up to this long on a port that cannot be shared. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

    private static final Pattern OPEN_FILES = Pattern.compile("Max open files +(\\d+)");

    /** A generous estimate of the files and sockets that a pool opens for itself. */
    private static final int OWN_FILES = 512;

    private final PoolOptions options;
    private final Path data;
    private final StopSignal stop;
    private final Duration maxWait;
    private final ReplacementLock lock;
    private final ReloadFiles files;
    private LoadedSettings loaded;

    /** Whether there is an old pool, and this one has not started yet. */
    private boolean isReplacing;

    /** The Stratum addresses on which this process does not listen yet. */
    private final List<InetSocketAddress> unheld = new ArrayList<>();

    private volatile @Nullable ServerPorts ports;

    /** @throws ConfigurationException if the settings are invalid, or name no data directory */
    Replacement(PoolOptions options, StopSignal stop, Duration maxWait) {
        this.loaded = new LoadedSettings(options);
        Path directory = loaded.settings().data();
        if (directory == null) {
            throw new ConfigurationException(
                    "--replace", "needs the data directory of the running pool", "Set data or --data");
        }
        this.options = options;
        this.data = directory;
        this.stop = stop;
        this.maxWait = maxWait;
        this.lock = new ReplacementLock(directory);
        this.files = new ReloadFiles(directory);
    }

    /**
     * Stops the pool that is using the data directory, if there is one, and waits until the directory is free.
     *
     * @return false if a stop signal arrived first
     * @throws PoolException if the new pool fails its startup checks; the old pool then keeps running
     */
    boolean takeOver() throws InterruptedException {
        Path journal = DataDirectory.JOURNAL.in(data);
        SecondPoolCheck secondPool = new SecondPoolCheck(data, options.written("data"));
        secondPool.run();
        Optional.ofNullable(options.file()).map(Path::toAbsolutePath).ifPresent(secondPool::rejectEditOf);
        if (!lock.acquire(stop)) {
            return false;
        }
        isReplacing = FileJournal.isInUse(journal) || files.hasPool();
        refreshSettings();
        if (isReplacing && !passesChecks()) {
            return false;
        }
        if (isReplacing && FileJournal.isInUse(journal)) {
            // A cluster node starts as a follower, and its open port would attract the miners of the next leader.
            if (loaded.settings().replica() == null) {
                ports = new ServerPorts(PoolAssembly.stratum(loaded.settings()).build(), maxWaiting(loaded.settings()));
                unheld.addAll(fixedAddresses(loaded.settings()));
            }
            Timeouts.after(maxWait.toMillis()).execute(Threads.of("otedama-replacement", this::onTimeout)::start);
            Optional<ProcessHandle> oldPool = FileJournal.user(journal);
            stopOldPool(oldPool);
            if (!awaitFree(journal, oldPool)) {
                return false;
            }
        }
        lock.closeAfter(maxWait); // Not earlier, or two replacements would race for the journal.
        return true;
    }

    /** The first load only locates the lock. Turns are not in order, so each must apply the newest settings. */
    private void refreshSettings() {
        if (loaded.hasFileChanged()) {
            loaded = new LoadedSettings(options);
            if (!data.equals(loaded.settings().data())) {
                throw new ConfigurationException(
                        options.written("data"), "was changed during the reload", "Stop the pool to move its data");
            }
        }
    }

    /** Returns the settings to start with, after {@link #takeOver}. */
    LoadedSettings settings() {
        return loaded;
    }

    private boolean awaitFree(Path journal, Optional<ProcessHandle> oldPool) throws InterruptedException {
        Duration patience = maxWait.multipliedBy(2); // Longer than a pool may take to drain.
        long startNs = System.nanoTime();
        boolean isReported = false;
        while (true) {
            boolean isFree = !FileJournal.isInUse(journal);
            holdPorts(port -> false);
            if (isFree || stop.isRequestedWithin(POLL_INTERVAL)) {
                return isFree;
            }
            if (!isReported && System.nanoTime() - startNs > patience.toNanos()) {
                isReported = true;
                String reason = "The old pool has not stopped within " + patience.toSeconds() + " s. "
                        + oldPool.map(old -> "Run 'kill -KILL " + old.pid() + "'")
                                .orElse("Kill the process that is using " + data)
                        + ", and the new pool will start";
                LOG.error("{}", reason);
                files.reportFailure(reason);
                oldPool.ifPresent(ProcessHandle::destroy); // After this signal, a drain that hangs is cut short.
            }
        }
    }

    /** Waiting connections are charged to no budget yet, so no more may wait than it could admit. */
    private static int maxWaiting(PoolSettings settings) {
        return (int) Math.min(spareFiles(), settings.memory().bytes() / ConnectionMemory.CONNECTION_BYTES);
    }

    /** Returns how many connections may wait without taking the file descriptors that the pool needs to start. */
    private static int spareFiles() {
        try {
            Matcher limit = OPEN_FILES.matcher(Files.readString(Path.of("/proc/self/limits")));
            return limit.find() ? Math.max(0, Integer.parseInt(limit.group(1)) - OWN_FILES) : Integer.MAX_VALUE;
        } catch (IOException notLinux) {
            return Integer.MAX_VALUE;
        }
    }

    private boolean passesChecks() {
        LOG.info("Another pool is using {}; preparing to replace it", data);
        try (ThreadBreak interrupter = new ThreadBreak()) {
            var unused = stop.requested().thenRun(interrupter);
            StartCheck.requireForReload(loaded.settings(), options::written).forEach(outage -> LOG.warn("{}", outage));
        } catch (PoolException e) {
            if (!stop.isRequested()) {
                LOG.warn("Replacement cancelled because this pool could not start; the old pool keeps running");
                throw e;
            }
        }
        return !stop.isRequested();
    }

    private void stopOldPool(Optional<ProcessHandle> oldPool) {
        if (!unheld.isEmpty()) {
            oldPool.flatMap(ListeningSockets::of).ifPresent(sockets -> holdPorts(sockets::isOnlyListenerOn));
        }
        if (oldPool.isPresent()) {
            LOG.info("Ready to take over; stopping process {}", oldPool.get().pid());
            // Without the lock, the old pool could not tell whether this one is still starting.
            if (!lock.isHeld() || !files.requestHandover(oldPool.get().pid())) {
                oldPool.get().destroy();
            }
        } else {
            LOG.warn(
                    "Ready to take over, but cannot identify the process that is using {}. Stop it manually "
                            + "and this pool will start",
                    data);
        }
    }

    private static List<InetSocketAddress> fixedAddresses(PoolSettings settings) {
        return Stream.concat(
                        settings.stratumPorts().stream().map(StratumPort::listen),
                        Stream.ofNullable(settings.sv2()).map(sv2 -> sv2.listen()))
                .filter(address -> address.getPort() != 0)
                .toList();
    }

    /** @param isShared whether a port may be shared with the process that listens on it */
    private void holdPorts(IntPredicate isShared) {
        ports().ifPresent(held -> unheld.removeIf(address -> held.hold(address, isShared.test(address.getPort()))));
    }

    /** Returns the ports that are being held for the new pool's Stratum server. Thread-safe. */
    Optional<ServerPorts> ports() {
        return Optional.ofNullable(ports);
    }

    /** Lets the next replacement begin. */
    void onStarted() {
        isReplacing = false;
        lock.close();
    }

    /** Passes the reason on to the old pool's health, and to whoever ordered the reload. */
    void onFailure(RuntimeException failure) {
        if (isReplacing) {
            files.reportFailure(
                    failure instanceof PoolException
                            ? String.valueOf(failure.getMessage())
                            : "the new pool had an internal error; the log has it");
        }
    }

    private void onTimeout() {
        if (ports().map(ServerPorts::release).orElse(false)) {
            LOG.warn(
                    "This pool has not started within {} s; closing the mining ports so that miners fail over. "
                            + "They reopen when {}",
                    maxWait.toSeconds(),
                    FileJournal.user(DataDirectory.JOURNAL.in(data))
                            .filter(user -> !user.equals(ProcessHandle.current()))
                            .map(old -> "the old pool, process " + old.pid() + ", has stopped")
                            .orElse("it has work"));
        }
    }

    @Override
    public void close() {
        SafeClose.close(ports);
        lock.close();
    }
}

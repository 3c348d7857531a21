package io.otedama.pool;

import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.pool.check.StartCheck;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.console.ThreadBreak;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.storage.journal.FileJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code run} command: runs a pool on real nodes until it is stopped. */
@Command(
        name = "run",
        description = {
            "Runs a pool on your node. By default every reward goes to --address and any user name "
                    + "may mine. With --payout, rewards are split among miners, whose user names must be their "
                    + "addresses."
        },
        footer = {
            "",
            "Examples:",
            "  run                        (reads ./pool.yaml, as written by init)",
            "  run --config pool.yaml",
            "  run --node http://user:password@127.0.0.1:8332 --address bc1q...",
            "  run --node http://127.0.0.1:9332 --cookie ~/.litecoin/.cookie --address ltc1q...",
            "",
            "Prints 'stratum: listening on HOST:PORT' when miners can connect. Stops on SIGINT and SIGTERM."
        })
final class RunCommand extends PoolCommand {
    private static final Logger LOG = LoggerFactory.getLogger(RunCommand.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    @Mixin
    private final PoolOptions options = new PoolOptions();

    @Option(
            names = "--replace",
            description = "Replace the pool that is running on the same --data: check that this one can start, then"
                    + " stop the old one and take over. Starts normally if none is running.")
    private boolean replace;

    @Override
    public Integer call() throws InterruptedException {
        options.useDefaultFile();
        PoolSettings settings = options.load();
        if (replace && !takeOverDataDirectory(settings)) {
            return ExitCode.OK;
        }
        return new PoolLife(settings, options, output(), stopSignal()).run(() -> {});
    }

    /**
     * Stops the pool that is using the same data directory and waits until the directory is free. Returns
     * immediately if it is not in use.
     *
     * <pre>
     *   old pool   serves miners -----------------&gt; SIGTERM, drains, exits
     *   new pool   passes its startup checks -----/                  \--&gt; opens the data directory, serves miners
     * </pre>
     *
     * @return false if a stop signal arrived first
     * @throws PoolException if the new pool fails its startup checks; the old pool then keeps running
     */
    private boolean takeOverDataDirectory(PoolSettings settings) throws InterruptedException {
        StopSignal stop = stopSignal();
        if (settings.data() == null) {
            throw new ConfigurationException(
                    "--replace", "needs the data directory of the running pool", "Set data or --data");
        }
        Path journal = DataDirectory.JOURNAL.in(settings.data());
        if (!FileJournal.isInUse(journal)) {
            return true;
        }
        LOG.info("Another pool is using {}; preparing to replace it", settings.data());
        try (ThreadBreak interrupter = new ThreadBreak()) {
            var unused = stop.requested().thenRun(interrupter);
            StartCheck.require(settings, options::written);
        } catch (PoolException e) {
            if (!stop.isRequested()) {
                LOG.warn("Replacement cancelled because this pool could not start; the old pool keeps running");
                throw e;
            }
        }
        if (stop.isRequested()) {
            return false;
        }
        Optional<ProcessHandle> runningPool = FileJournal.user(journal);
        if (runningPool.isPresent()) {
            LOG.info(
                    "Ready to take over; stopping process {}", runningPool.get().pid());
            runningPool.get().destroy();
        } else {
            LOG.warn(
                    "Ready to take over, but cannot identify the process that is using {}. Stop it manually "
                            + "and this pool will start",
                    settings.data());
        }
        while (FileJournal.isInUse(journal)) {
            if (stop.isRequestedWithin(POLL_INTERVAL)) {
                return false;
            }
        }
        return true;
    }
}

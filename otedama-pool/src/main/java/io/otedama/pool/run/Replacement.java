package io.otedama.pool.run;

import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.console.ThreadBreak;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.storage.journal.FileJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the place of the pool that runs on the same data.
 *
 * <pre>
 *   that one   serves --------------------------------&gt; SIGTERM, drains, ends
 *   this one   checks that it could start, is ready -----/              \--&gt; opens the data, serves
 * </pre>
 */
public final class Replacement {
    private static final Logger LOG = LoggerFactory.getLogger(Replacement.class);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(10);

    private Replacement() {}

    /**
     * Returns when the data is free; at once when it was.
     *
     * @param startCheck throws a {@link PoolException} when this one would not start
     * @return false when a stop signal came before
     * @throws PoolException when this one would not start; the other goes on
     */
    public static boolean await(PoolSettings settings, Runnable startCheck, StopSignal stop)
            throws InterruptedException {
        if (settings.data() == null) {
            throw new ConfigurationException("--replace", "needs the directory that both pools share", "Name data");
        }
        Path journal = DataDirectory.journal(settings.data());
        if (!FileJournal.isInUse(journal)) {
            return true;
        }
        LOG.info("another pool uses {}: gets ready to replace it", settings.data());
        try (ThreadBreak breakOff = new ThreadBreak()) {
            var unused = stop.requested().thenRun(breakOff);
            startCheck.run();
        } catch (PoolException e) {
            if (!stop.isRequested()) {
                LOG.warn("the pool that runs goes on, as this one would not start");
                throw e;
            }
        }
        if (stop.isRequested()) {
            return false;
        }
        Optional<ProcessHandle> other = FileJournal.user(journal);
        if (other.isPresent()) {
            LOG.info("ready: tells process {} to stop", other.get().pid());
            other.get().destroy();
        } else {
            LOG.warn("ready, but cannot see which process uses {}: stop it, and this one goes on", settings.data());
        }
        while (FileJournal.isInUse(journal)) {
            if (stop.isRequestedWithin(LOOK_AGAIN)) {
                return false;
            }
        }
        return true;
    }
}

package io.otedama.pool;

import io.otedama.chain.Chains;
import io.otedama.error.PoolException;
import io.otedama.pool.check.StartCheck;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.spi.ComponentHealth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports what would turn the next restart into an outage: an edited settings file that fails the checks, or a reload
 * that has failed for another reason. One thread calls {@link #poll}; {@link #health} is thread-safe.
 */
final class SettingsWatch {
    static final long POLL_INTERVAL_MS = 500;

    /** A rejected file is checked again every minute, because the cause may be outside it. */
    static final int RECHECK_POLLS = 120;

    /** The report of a reload that an invalid file has failed may arrive just after that file was corrected. */
    static final int LATE_REPORT_POLLS = 2;

    private static final String COMPONENT = "settings";
    private static final Logger LOG = LoggerFactory.getLogger(SettingsWatch.class);

    private final LoadedSettings running;
    private final PoolOptions options;
    private final Supplier<Optional<String>> lastFailure;
    private List<?> checkedVersion = List.of();
    private @Nullable String problem;
    private long polls;
    private long recheckAt;
    private long blamesFileUntil;
    private Optional<String> seenFailure = Optional.empty();
    private boolean isFailureOfFile;
    private volatile @Nullable ComponentHealth health;

    /** @param lastFailure see {@link ReloadFiles#failure} */
    SettingsWatch(LoadedSettings running, PoolOptions options, Supplier<Optional<String>> lastFailure) {
        this.running = running;
        this.options = options;
        this.lastFailure = lastFailure;
    }

    /** Returns null if there is nothing to report. */
    @Nullable
    ComponentHealth health() {
        return health;
    }

    /** Blocks up to the RPC timeouts if the file has changed. */
    void poll() {
        polls++;
        Optional<String> failure = lastFailure.get();
        Path file = running.file();
        if (file != null) {
            examine(file);
        }
        if (!failure.equals(seenFailure)) {
            seenFailure = failure;
            isFailureOfFile = polls <= blamesFileUntil;
        }
        if (problem != null) {
            health = ComponentHealth.degraded(COMPONENT, problem)
                    .because(
                            "SETTINGS_INVALID",
                            "the settings file was changed and fails the checks, so the pool may not start again",
                            "Run 'check' and correct what it reports, or undo the change. If it passes, reload or restart the pool.");
        } else if (failure.isPresent() && !isFailureOfFile) {
            health = ComponentHealth.degraded(COMPONENT, failure.get().replaceFirst("^\\d+ ", ""))
                    .because(
                            "RELOAD_FAILED",
                            "the last reload or upgrade failed, so the pool may not start again",
                            "Correct the cause that the log gives, and reload again.");
        } else {
            health = null;
        }
    }

    private void examine(Path file) {
        List<?> version = version(file);
        String found = problem;
        if (!version.equals(checkedVersion) || (problem != null && polls >= recheckAt)) {
            found = running.hasFileChanged() ? check() : null;
            if (version.equals(version(file))) { // Otherwise an editor was still writing.
                if (found != null && !found.equals(problem)) {
                    LOG.warn("{} was changed and fails the checks; the running pool is not affected: {}", file, found);
                }
                problem = found;
                checkedVersion = version;
                recheckAt = polls + RECHECK_POLLS;
            }
        }
        if (found != null) {
            blamesFileUntil = polls + LATE_REPORT_POLLS;
        }
    }

    private @Nullable String check() {
        try {
            // Loading registers chain definitions, which must not change under the running pool.
            Chains.isolated(() -> StartCheck.requireForEdit(options.load(), running.settings(), options::written));
            return null;
        } catch (PoolException e) {
            return String.valueOf(e.getMessage()).replaceAll("\\s+", " ");
        } catch (RuntimeException | LinkageError | OutOfMemoryError e) { // An edit must not stop the pool.
            LOG.warn("The checks of the changed settings failed to run", e);
            return "the checks failed to run; the log has the error";
        }
    }

    private static List<?> version(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return Arrays.asList(
                    attributes.lastModifiedTime(), attributes.size(), attributes.fileKey(), Files.isReadable(file));
        } catch (IOException e) {
            return List.of("missing");
        }
    }
}

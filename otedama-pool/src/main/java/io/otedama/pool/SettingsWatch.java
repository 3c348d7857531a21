package io.otedama.pool;

import io.otedama.chain.Chains;
import io.otedama.error.PoolException;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.operation.Operation;
import io.otedama.operation.Reload;
import io.otedama.pool.check.StartCheck;
import io.otedama.pool.files.FileWatch;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.spi.ComponentHealth;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports what would turn the next restart into an outage: changed settings or input files that fail the checks, or a
 * reload that has failed for another reason. One thread calls {@link #poll}; {@link #health} is thread-safe.
 *
 * <p>The checks use the running version and plug-ins. They contact the nodes and other services, and wait for one that also
 * fails with the running settings.
 */
final class SettingsWatch {
    /** A rejected file is checked again every minute, because the cause may be outside it. */
    static final int RECHECK_POLLS = 120;

    /** The report of a reload that an invalid file has failed may arrive just after that file was corrected. */
    static final int LATE_REPORT_POLLS = 2;

    private static final String COMPONENT = "settings";
    private static final Log LOG = Log.of(SettingsWatch.class);

    private final LoadedSettings running;
    private final PoolOptions options;
    private final Supplier<Optional<String>> lastFailure;
    private List<?> checkedVersion = List.of();
    private @Nullable String problem;

    /** Whether an outage has kept a part of the edit from being checked. */
    private boolean isUndecided;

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

    /**
     * Blocks up to the RPC timeouts if the file has changed.
     *
     * @return whether the next poll must follow after {@link FileWatch#POLL_INTERVAL}, even if no file changes
     */
    boolean poll() {
        polls++;
        Optional<String> failure = lastFailure.get();
        List<?> version = running.versionOnDisk();
        boolean isStable = version.equals(checkedVersion);
        examine(version);
        if (!failure.equals(seenFailure)) {
            seenFailure = failure;
            isFailureOfFile = polls <= blamesFileUntil;
        }
        if (problem != null && !isStable) {
            return true; // An editor may have removed or emptied the file in order to save it.
        }
        if (problem != null) {
            health = ComponentHealth.degraded(COMPONENT, problem)
                    .dueTo(
                            HealthCode.SETTINGS_INVALID,
                            "Run " + Operation.CHECK.command()
                                    + " and correct what it reports, or undo the change. If it passes, "
                                    + Reload.advice() + ".");
        } else if (failure.isPresent() && !isFailureOfFile) {
            health = ComponentHealth.degraded(COMPONENT, failure.get().replaceFirst("^\\d+ ", ""))
                    .dueTo(HealthCode.RELOAD_FAILED, "Correct the cause that the log gives, and reload again.");
        } else {
            health = null;
        }
        return health != null || isUndecided || !isStable || polls <= blamesFileUntil;
    }

    private void examine(List<?> version) {
        String found = problem;
        if (!version.equals(checkedVersion) || ((problem != null || isUndecided) && polls >= recheckAt)) {
            found = check();
            if (version.equals(running.versionOnDisk())) { // Otherwise an editor was still writing.
                if (found != null && !found.equals(problem)) {
                    LOG.warn("The settings on disk fail the checks; the running pool is not affected: {}", found);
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
        isUndecided = false;
        try {
            // Loading registers chain definitions, which must not change under the running pool.
            Chains.isolated(() -> {
                if (running.hasFileChanged()) {
                    isUndecided = !StartCheck.requireForEdit(
                            options.load(new EnvironmentText(ServiceSecrets.withEnvironment()::get)),
                            running.settings(),
                            options::written);
                } else if (running.haveInputFilesChanged()) {
                    running.requireInputFiles();
                    StartCheck.requireFiles(options.load(), options::written);
                }
            });
            return null;
        } catch (PoolException e) {
            return String.valueOf(e.getMessage()).replaceAll("\\s+", " ");
        } catch (RuntimeException | LinkageError | OutOfMemoryError e) { // An edit must not stop the pool.
            LOG.warn("The checks of the changed settings failed to run", e);
            return "the checks failed to run; the log has the error";
        }
    }
}

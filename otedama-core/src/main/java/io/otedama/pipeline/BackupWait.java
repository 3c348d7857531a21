package io.otedama.pipeline;

import io.otedama.annotation.Internal;
import io.otedama.error.BackupPendingException;
import io.otedama.error.PoolException;
import io.otedama.internal.Timeouts;
import io.otedama.spi.JournalSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Waits, for a limited time, until the continuous backup has everything that a journal has made durable. */
@Internal
public final class BackupWait {
    /** The outcome of a request that has taken effect. */
    public static final String RECORDED = "recorded, but not yet backed up";

    /** How long a request waits. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    private BackupWait() {}

    /**
     * Starts an upload.
     *
     * @param outcome what a failure means for the caller; it begins the message
     * @return a future that fails with a {@link BackupPendingException}, and may complete on the backup's thread
     */
    public static CompletableFuture<?> request(JournalSource journal, String outcome) {
        CompletableFuture<Boolean> upload = journal.backup().backUp().thenApply(done -> true);
        return Timeouts.orElse(upload, TIMEOUT.toMillis(), false).handle((isDone, failure) -> {
            if (failure != null) {
                Throwable cause = failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
                throw new BackupPendingException(outcome + ": " + cause.getMessage(), cause);
            }
            if (!isDone) {
                throw new BackupPendingException(
                        outcome + ": the backup did not finish within " + TIMEOUT.toSeconds() + " seconds", null);
            }
            return true;
        });
    }

    /**
     * Like {@link #request}, but blocks.
     *
     * @throws BackupPendingException if the upload fails or takes too long
     */
    public static void await(JournalSource journal, String outcome) {
        try {
            request(journal, outcome).get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof PoolException pending ? pending : new BackupPendingException(outcome, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupPendingException(outcome + ": the wait was interrupted", e);
        }
    }
}

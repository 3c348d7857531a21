package io.otedama.pipeline;

import io.otedama.annotation.Internal;
import io.otedama.error.BackupPendingException;
import io.otedama.error.PoolException;
import io.otedama.internal.Interrupts;
import io.otedama.internal.Timeouts;
import io.otedama.spi.JournalBackup;
import io.otedama.spi.JournalSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Waits, for a limited time, until the continuous backup has everything that a journal has made durable. */
@Internal
public final class BackupWait {
    /** The outcome of a request that has taken effect. */
    public static final String RECORDED = "recorded, but not yet backed up";

    /** How long a request waits. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    private BackupWait() {}

    /**
     * Starts an upload for a request.
     *
     * @param outcome what a failure means for the caller; it begins the message
     * @return a future that fails with a {@link BackupPendingException}, and may complete on the backup's thread
     */
    public static CompletableFuture<?> request(JournalSource journal, String outcome) {
        return request(journal.backup(), outcome, TIMEOUT);
    }

    private static CompletableFuture<?> request(JournalBackup backup, String outcome, Duration timeout) {
        // Fail at once while the target hangs, or waiting callers would occupy the threads that a hold needs.
        if (backup.uploadAge().compareTo(timeout) > 0) {
            var unused = backup.backUp();
            return CompletableFuture.failedFuture(new BackupPendingException(
                    outcome + ": " + backup.location() + " is slow or does not respond", null));
        }
        CompletableFuture<Boolean> upload = backup.backUp().thenApply(done -> true);
        return Timeouts.orElse(upload, timeout.toMillis(), false).handle((isDone, failure) -> {
            if (failure != null) {
                Throwable cause = failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
                throw new BackupPendingException(outcome + ": " + cause.getMessage(), cause);
            }
            if (!isDone) {
                throw new BackupPendingException(
                        outcome + ": the backup did not finish within " + timeout.toSeconds() + " seconds", null);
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
        await(journal, outcome, TIMEOUT);
    }

    /** Like {@link #await(JournalSource, String)}, for a caller that can wait longer than a request. */
    public static void await(JournalSource journal, String outcome, Duration timeout) {
        try {
            Interrupts.get(request(journal.backup(), outcome, timeout), Long.MAX_VALUE); // The request has the timeout.
        } catch (ExecutionException e) {
            throw e.getCause() instanceof PoolException pending ? pending : new BackupPendingException(outcome, e);
        } catch (TimeoutException e) {
            throw new BackupPendingException(outcome, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupPendingException(outcome + ": the wait was interrupted", e);
        }
    }
}

package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.error.ErrorHandler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The continuous backup of a journal. A record is <i>backed up</i> once a restore is certain to contain it, and no money
 * leaves before its record is. The defaults describe a journal without a backup, whose durable records all count as backed
 * up. Thread-safe.
 */
@Internal
public interface JournalBackup {
    /** The location of a pool that deliberately has no backup. */
    String NONE = "none";

    /** The backup of a pool whose settings do not mention one. */
    JournalBackup UNSET = new JournalBackup() {};

    /** Returns the {@linkplain BackupTarget#location target's location} or {@link #NONE}; empty if neither is set. */
    default String location() {
        return "";
    }

    /** Returns whether a {@link #location} is that of a target. */
    static boolean isTarget(String location) {
        return !location.isEmpty() && !location.equals(NONE);
    }

    /** Returns the last record that is backed up. */
    default long backedUpSequence() {
        return Long.MAX_VALUE;
    }

    /**
     * Backs up the durable records and the key files at once. Concurrent callers share an upload.
     *
     * @return a future that fails with the cause if the attempt does
     */
    default CompletableFuture<?> backUp() {
        return CompletableFuture.completedFuture(null);
    }

    /** Has the next upload count only if the target still has everything that a restore needs, as one with a payment does. */
    default void requestFullCheck() {}

    /** Returns how long the upload that is under way has taken so far; zero if there is none. */
    default Duration uploadAge() {
        return Duration.ZERO;
    }

    /** Returns the longest time for which a record may have been waiting for the backup. */
    default Duration lag() {
        return Duration.ZERO;
    }

    /** Returns whether the backup is complete, and no further behind than it is in normal operation. */
    default boolean isCurrent() {
        return true;
    }

    /**
     * Takes the target over from earlier writers and starts uploading. The journal's writer calls this once, before it
     * appends.
     *
     * @param isKnown whether the journal names this target, which therefore cannot be empty
     * @param errors receives a fatal error if the journal turns out to be out of date, or another writer takes over
     * @return completes when the target is claimed, which may be much later
     * @throws io.otedama.error.ConfigurationException if the journal lacks records that the backup has
     * @throws io.otedama.error.PoolException if the journal is empty, and the target cannot be read
     */
    default CompletableFuture<?> start(boolean isKnown, ErrorHandler errors) {
        return CompletableFuture.completedFuture(null);
    }

    /** Uploads the last records if that is quick, and stops. */
    default void stop() {}

    /** Returns null if there is nothing to report. */
    default @Nullable ComponentHealth health() {
        return null;
    }
}

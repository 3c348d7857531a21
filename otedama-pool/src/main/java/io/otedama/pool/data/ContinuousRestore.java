package io.otedama.pool.data;

import io.otedama.error.JournalException;
import io.otedama.pool.backup.BackupRestore;
import io.otedama.pool.backup.BackupStore;
import io.otedama.pool.backup.DamagedObjectException;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.Json;
import io.otedama.pool.console.ReplayProgress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

/** The part of {@code restore} that reads a continuous backup. */
record ContinuousRestore(BackupStore store, boolean allowsPartial, CommandOutput output) {

    /**
     * Restores into a directory, and prints the result.
     *
     * @return whether the result is complete
     * @throws JournalException if the backup is damaged
     */
    boolean into(Path data) throws IOException {
        BackupRestore.Result result;
        try {
            result = new BackupRestore(store, data, last -> new ReplayProgress(output, last), output::printMessage)
                    .run(allowsPartial);
        } catch (DamagedObjectException e) {
            throw new JournalException(
                    "the backup in " + store.location() + " cannot be restored: " + e.getMessage()
                            + ". Check the key, or put the object back from the bucket's versions"
                            + (allowsPartial
                                    ? ""
                                    : ". --partial restores what precedes a damaged log object, as an old copy"),
                    e);
        }
        Instant time = Instant.ofEpochMilli(result.lastMillis());
        output.printResult(
                "restore: " + Json.pairs(result.copied()) + " time=" + time + " complete=" + (result.damage() == null));
        if (result.damage() != null) {
            output.printMessage("this is an old copy, because " + result.damage());
        }
        return result.damage() == null;
    }
}

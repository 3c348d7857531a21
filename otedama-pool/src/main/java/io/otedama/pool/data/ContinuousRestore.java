package io.otedama.pool.data;

import io.otedama.error.JournalException;
import io.otedama.pool.backup.BackupAge;
import io.otedama.pool.backup.BackupRestore;
import io.otedama.pool.backup.BackupStore;
import io.otedama.pool.backup.DamagedObjectException;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.Json;
import io.otedama.pool.console.ReplayProgress;
import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.nio.file.Path;

/** The part of {@code restore} that reads a continuous backup. */
record ContinuousRestore(BackupStore store, boolean allowsPartial, CommandOutput output) {

    /**
     * Restores into a directory, and prints the result.
     *
     * @throws JournalException if the backup is damaged
     */
    RestoreCommand.Outcome into(Path data) throws IOException {
        long startMillis = PoolClock.system().epochMillis();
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
                                    : ". --partial restores what precedes a damaged log object, and skips a damaged block, as an old copy"),
                    e);
        }
        BackupAge age = BackupAge.of(result.lastMillis());
        // A slow download must not fail the verification of a current backup.
        boolean isStale = BackupAge.asOf(result.lastMillis(), startMillis).isStale();
        output.printResult("restore: " + Json.pairs(result.copied()) + " time=" + age.lastRecord() + " complete="
                + (result.damage() == null) + (isStale ? " stale=true" : ""));
        output.printMessage(age.describe() + (isStale ? ". " + BackupAge.ADVICE : ""));
        if (result.damage() != null) {
            output.printMessage("this is an old copy, because " + result.damage()
                    + ". Before you start it, set backup.to to a new, empty target");
        }
        return new RestoreCommand.Outcome(
                result.damage() != null || age.isStale(),
                isStale,
                result.skipped().size());
    }
}

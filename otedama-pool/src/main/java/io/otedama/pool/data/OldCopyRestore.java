package io.otedama.pool.data;

import io.otedama.coin.BackupGap;
import io.otedama.pool.backup.BackupAge;
import io.otedama.pool.backup.BackupRestore;
import io.otedama.pool.backup.DataCopy;
import io.otedama.pool.backup.FileTree;
import io.otedama.pool.backup.RestoreDestination;
import io.otedama.pool.backup.SkippedFiles;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.Json;
import io.otedama.pool.console.ReplayProgress;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.storage.journal.JournalCopy;
import io.otedama.storage.journal.JournalFile;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The part of {@code restore} that reads a copy from the {@code backup} command. */
record OldCopyRestore(NioDisk from, CommandOutput output) {
    private static final int BUFFER_BYTES = 1 << 16;

    /** Restores into a directory, and prints the result. */
    RestoreCommand.Outcome into(Path data) throws IOException {
        try (RestoreDestination destination = RestoreDestination.open(data);
                JournalReader journal = JournalReader.open(DataCopy.journalOf(from))) {
            JournalCopy records = new JournalCopy(DataCopy.journalOf(from), new NioDisk(destination.journal()), null);
            records.copyAll(new ReplayProgress(output, journal.lastSequence()));
            FileTree files = new FileTree(from, new NioDisk(destination.files()), null);
            SkippedFiles skipped = new SkippedFiles();
            files.copy(name -> !name.startsWith(DataDirectory.JOURNAL.in(Path.of(""))) && !skips(name, skipped));
            List<String> notes = skipped.conclude(destination.files());
            notes.forEach(output::printMessage);
            if (skipped.hasSnapshot() && journal.firstSequence() > 1) {
                var unused =
                        BackupRestore.verifyLedger(journal, destination.files(), sequence -> {}, output::printMessage);
            }
            destination.finish(DataDirectory.JOURNAL);

            output.printResult("restore: " + Json.pairs(DataCopy.of(records, files)));
            if (journal.lastSequence() > 0) {
                output.printMessage(BackupAge.of(BackupGap.timeOf(journal, journal.lastSequence()))
                        .describe());
            }
            return new RestoreCommand.Outcome(true, false, notes.size());
        }
    }

    /** Reads a file first, because a failed copy does not show which disk is at fault. */
    private boolean skips(Path name, SkippedFiles skipped) {
        if (SkippedFiles.isEssential(name) || !Files.isRegularFile(from.path().resolve(name))) {
            return false;
        }
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try (JournalFile file =
                FileTree.directoryOf(name, from).open(name.getFileName().toString(), false)) {
            long position = 0;
            while (file.read(buffer.clear(), position) > 0) {
                position += buffer.position();
            }
            return false;
        } catch (FileSystemException e) {
            return false; // A missing permission is no damage, and the copy reports it.
        } catch (IOException e) {
            skipped.add(name, e);
            return true;
        }
    }
}

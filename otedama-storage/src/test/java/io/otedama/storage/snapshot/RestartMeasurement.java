package io.otedama.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.storage.journal.Durability;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how long a pool with ten million shares in its window takes to accept shares after a restart, and how much
 * memory it uses. Not part of the build: run {@code ./mvnw -Prestart-test verify -pl otedama-storage -am}, with
 * {@code -Dshares=N} to change the number of shares.
 */
@Tag(Tags.MANUAL)
@Tag(Tags.RESTART)
class RestartMeasurement {
    private static final int DEFAULT_SHARES = 11_000_000;

    @TempDir
    Path data;

    @Test
    void measuresRestartWithTenMillionSharesInWindow() throws Exception {
        Path journal = data.resolve("journal");
        Path snapshots = data.resolve("snapshots");
        int shares = Integer.getInteger("shares", DEFAULT_SHARES);
        JournalConfig config = JournalConfig.defaults().withDurability(Durability.OPERATING_SYSTEM);
        try (FileJournal file = FileJournal.open(journal, config)) {
            new RestartJournal(file).write(shares);
        }
        System.out.println("journal of " + shares + " shares by " + RestartJournal.WORKERS + " workers written");
        System.out.println("without snapshots:");
        RestartProcess.run(journal, null);
        System.out.println("the first start with a ledger store, whose close takes a snapshot:");
        RestartProcess.run(journal, snapshots);
        List<Long> snapshotSequences = FileLedgerStore.open(snapshots).sequences();
        assertThat(snapshotSequences).hasSize(1);
        assertThat(snapshotSequences.get(0)).isGreaterThan(shares);
        System.out.println("a start from that snapshot, of record " + snapshotSequences.get(0) + ", "
                + FileLedgerStore.open(snapshots).load(snapshotSequences.get(0)).state().length + " bytes:");
        RestartProcess.run(journal, snapshots);
    }
}

package io.otedama.simulation.world;

import io.otedama.LedgerAudit;
import io.otedama.pool.embed.OtedamaBuilder;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.ShareJournal;
import io.otedama.storage.backup.DirectoryTarget;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.snapshot.FileLedgerStore;
import java.nio.file.Path;
import java.util.List;

/** A pool whose application passes its journal, ledger store and backup target as objects, and keeps the first two on a second disk. */
public final class OwnStorageHost extends SingleHost {
    private final Path database;
    private final Path target;

    public OwnStorageHost(World world, Path target) {
        super(world);
        this.database = world.directory().resolve("database");
        this.target = target;
    }

    private ShareJournal openJournal() {
        return FileJournal.open(database.resolve("journal"), JournalConfig.defaults());
    }

    private LedgerStore openSnapshots() {
        return FileLedgerStore.open(database.resolve("snapshots"));
    }

    @Override
    OtedamaBuilder builder() {
        return builder(openJournal(), openSnapshots());
    }

    private OtedamaBuilder builder(ShareJournal journal, LedgerStore snapshots) {
        return super.builder().journal(journal).ledgerStore(snapshots).backup(new DirectoryTarget(target));
    }

    @Override
    List<Path> disks() {
        return List.of(data(), database);
    }

    @Override
    public void restore(String backups) {
        CrashImage.delete(database);
        restoreDataDirectory();
    }

    /** Replaces the data directory of the stopped pool from the backup, and keeps what the application stores. */
    public void restoreDataDirectory() {
        CrashImage.delete(data());
        try (ShareJournal journal = openJournal();
                LedgerStore snapshots = openSnapshots()) {
            builder(journal, snapshots).restore();
        }
    }

    @Override
    public void verifyLedger() {
        try (ShareJournal journal = openJournal();
                LedgerStore snapshots = openSnapshots()) {
            LedgerAudit.run(journal, snapshots, sequence -> {}, note -> {});
        }
    }
}

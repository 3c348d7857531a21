package io.otedama.registry;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.PaymentNoteRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Where the journal is backed up continuously, and which runs have lost their last records. Not thread-safe. */
public final class BackupStatus {
    /**
     * A run whose journal was restored from its continuous backup.
     *
     * @param sequence the record that notes the restore, and follows the run's last surviving one
     */
    public record CutRun(long boot, long sequence) {}

    private final List<CutRun> unchecked = new ArrayList<>();
    private String location = "";

    void apply(FundsRecord record, long bootNumber) {
        switch (record.kind()) {
            case BACKUP_TARGET -> location = record.reason();
            case RUN_CUT -> unchecked.add(new CutRun(bootNumber, record.sequence()));
            case CUT_RUNS_CHECKED -> unchecked.clear();
            default -> {}
        }
    }

    void apply(PaymentNoteRecord note) {
        if (note.isLogCut()) { // Its lost blocks may have been paid out already, so nobody searches for them.
            unchecked.clear();
        }
    }

    /** Returns the latest {@link io.otedama.spi.JournalBackup#location}; empty if none was ever set. */
    public String location() {
        return location;
    }

    /** Returns the runs whose lost blocks have not been searched for yet, oldest first. */
    public List<CutRun> uncheckedRuns() {
        return List.copyOf(unchecked);
    }

    public void write(StateWriter out) {
        out.putBytes(location.getBytes(StandardCharsets.UTF_8));
        out.putAll(unchecked, run -> out.putLong(run.boot).putLong(run.sequence));
    }

    public void read(StateReader in) {
        location = new String(in.getBytes(), StandardCharsets.UTF_8);
        unchecked.addAll(in.getList(() -> new CutRun(in.getLong(), in.getLong())));
    }
}

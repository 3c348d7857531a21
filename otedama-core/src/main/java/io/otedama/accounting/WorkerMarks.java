package io.otedama.accounting;

import io.otedama.internal.RecentMap;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.WorkerMark;
import java.util.List;
import java.util.Map;

/**
 * The workers that are offline, underperforming or dismissed. They are part of the ledger's state so that they outlast their
 * journal records. Not thread-safe.
 */
public final class WorkerMarks {
    /** Beyond this, a restart forgets the oldest marks. */
    static final int MAX_MARKS = 100_000;

    private final Map<String, WorkerMark> byWorker = RecentMap.byAge(MAX_MARKS);

    WorkerMarks() {}

    void apply(WorkerMark mark) {
        byWorker.remove(mark.worker());
        if (!mark.isClear()) {
            byWorker.put(mark.worker(), mark);
        }
    }

    /** Returns a copy. */
    public List<WorkerMark> all() {
        return List.copyOf(byWorker.values());
    }

    void write(StateWriter out) {
        out.putInt(byWorker.size());
        for (WorkerMark mark : byWorker.values()) {
            out.putText(mark.worker()).putBoolean(mark.offline()).putBoolean(mark.dismissed());
            out.putLong(mark.silentSinceMillis()).putLong(mark.slowSinceMillis()).putLong(mark.usualHashrateBits());
        }
    }

    void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            apply(new WorkerMark(in.getText(), in.getBoolean(), in.getBoolean(), in.getLong(), in.getLong(), in.getLong()));
        }
    }
}

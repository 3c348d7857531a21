package io.otedama.registry;

import io.otedama.internal.RecentMap;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.WorkerMark;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The workers that are offline, underperforming or dismissed, and the usual hashrates of the others. They are part of the ledger's state so that they outlast their
 * journal records. Not thread-safe.
 */
public final class WorkerMarks {
    /** Beyond this, a restart forgets the oldest marks. */
    static final int MAX_MARKS = 100_000;

    /** Further workers learn their usual hashrate anew after a restart. */
    static final int MAX_HEALTHY = 20_000;

    private final Map<String, WorkerMark> byWorker = RecentMap.byAge(MAX_MARKS);

    /** Kept apart, so that they displace no dismissal. */
    private final Map<String, WorkerMark> healthy = RecentMap.byAge(MAX_HEALTHY);

    void apply(WorkerMark mark) {
        byWorker.remove(mark.worker());
        healthy.remove(mark.worker());
        if (!mark.isClear()) {
            (mark.isHealthy() ? healthy : byWorker).put(mark.worker(), mark);
        }
    }

    /** Returns a copy. */
    public List<WorkerMark> all() {
        return Stream.concat(byWorker.values().stream(), healthy.values().stream())
                .toList();
    }

    public void write(StateWriter out) {
        out.putInt(byWorker.size() + healthy.size());
        for (WorkerMark mark : all()) {
            out.putText(mark.worker()).putBoolean(mark.offline()).putBoolean(mark.dismissed());
            out.putLong(mark.silentSinceMillis())
                    .putLong(mark.slowSinceMillis())
                    .putLong(mark.usualHashrateBits());
        }
    }

    public void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            apply(new WorkerMark(
                    in.getText(), in.getBoolean(), in.getBoolean(), in.getLong(), in.getLong(), in.getLong()));
        }
    }
}

package io.otedama.pool.backup;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A listing of the log, from which follows which objects a restore needs. */
final class LogIndex {
    private final BackupStore store;
    private final NavigableSet<LogName> names;

    LogIndex(BackupStore store) throws IOException {
        this.store = store;
        this.names = new TreeSet<>(store.logNames());
    }

    Optional<LogName> end() {
        return names.isEmpty() ? Optional.empty() : Optional.of(names.last());
    }

    /**
     * Returns the objects from an anchor to an end, in order. It leaves out those that an earlier writer uploaded after it
     * was superseded. If the log has a gap, the first missing object is the last one in the result.
     */
    List<LogName> lineage(LogName anchor, LogName end) throws IOException {
        Deque<LogName> lineage = new ArrayDeque<>();
        for (LogName name = end; name != null && name.compareTo(anchor) > 0; ) {
            if (names.contains(name)) {
                lineage.addFirst(name);
                name = previous(name);
            } else {
                lineage.clear();
                lineage.add(name);
                name = names.lower(name);
            }
        }
        lineage.addFirst(anchor);
        return List.copyOf(lineage);
    }

    /** Returns the first object of a lineage that the listing lacks. */
    Optional<LogName> firstMissing(List<LogName> lineage) {
        return lineage.stream().filter(name -> !names.contains(name)).findFirst();
    }

    /** If a claim's first object is unreadable, this guesses; the reader of that object finds the damage again. */
    private @Nullable LogName previous(LogName name) throws IOException {
        if (name.number() > 1) {
            return new LogName(name.claim(), name.number() - 1);
        }
        try {
            LogLink previous = store.log(name).previous();
            return previous == null || previous.name().compareTo(name) >= 0 ? null : previous.name();
        } catch (DamagedObjectException e) {
            return names.lower(name);
        }
    }
}

package io.otedama.session;

import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import io.otedama.spi.ClientClass;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Counts the open sessions by coinbase size class ({@link ClientClass}) and by minimum difficulty. Thread-safe. */
@Internal
public final class ClientCensus {
    private final Map<ClientClass, AtomicInteger> open = new EnumMap<>(ClientClass.class);
    private final Map<ClientClass, ClassActivity> activity = new EnumMap<>(ClientClass.class);
    private final NavigableMap<Difficulty, Integer> minimums = new TreeMap<>();

    public ClientCensus() {
        ClientClass.all().forEach(clientClass -> open.put(clientClass, new AtomicInteger()));
        ClientClass.all().forEach(clientClass -> activity.put(clientClass, new ClassActivity()));
    }

    @Internal
    public ClassActivity activityOf(ClientClass clientClass) {
        return Objects.requireNonNull(activity.get(clientClass));
    }

    private AtomicInteger of(ClientClass clientClass) {
        return Objects.requireNonNull(open.get(clientClass));
    }

    /** Adjusts the count of a class; {@code sessions} may be negative. */
    void add(ClientClass clientClass, int sessions) {
        of(clientClass).addAndGet(sessions);
    }

    /** Returns the open sessions of a class. Those without a user agent yet count as {@link ClientClass#STANDARD}. */
    public int open(ClientClass clientClass) {
        return of(clientClass).get();
    }

    /** Moves one session from one minimum difficulty to another; null stands for none. */
    synchronized void replaceMinimum(@Nullable Difficulty previous, @Nullable Difficulty current) {
        if (previous != null) {
            minimums.computeIfPresent(previous, (minimum, sessions) -> sessions == 1 ? null : sessions - 1);
        }
        if (current != null) {
            minimums.merge(current, 1, Integer::sum);
        }
    }

    /** Returns the highest minimum difficulty among the open sessions that submit shares, or null if none does. */
    @Internal
    public synchronized @Nullable Difficulty highestMinimum() {
        return minimums.isEmpty() ? null : minimums.lastKey();
    }
}

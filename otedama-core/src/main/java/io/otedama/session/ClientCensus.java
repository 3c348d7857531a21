package io.otedama.session;

import io.otedama.spi.ClientClass;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the open sessions in each coinbase size class ({@link ClientClass}). Thread-safe. */
public final class ClientCensus {
    private final Map<ClientClass, AtomicInteger> open = new EnumMap<>(ClientClass.class);

    public ClientCensus() {
        ClientClass.all().forEach(kind -> open.put(kind, new AtomicInteger()));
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
}

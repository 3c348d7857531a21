package io.otedama.session;

import io.otedama.spi.ClientClass;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/** How many sessions are open of each class of clients. Any thread. */
public final class ClientCensus {
    private final Map<ClientClass, AtomicInteger> open = new EnumMap<>(ClientClass.class);

    public ClientCensus() {
        ClientClass.all().forEach(kind -> open.put(kind, new AtomicInteger()));
    }

    private AtomicInteger of(ClientClass clientClass) {
        return Objects.requireNonNull(open.get(clientClass));
    }

    /** So many more sessions are of this class, or fewer. */
    void add(ClientClass clientClass, int sessions) {
        of(clientClass).addAndGet(sessions);
    }

    /** Sessions of this class now; who has not said what it is counts as {@link ClientClass#STANDARD}. */
    public int open(ClientClass clientClass) {
        return of(clientClass).get();
    }
}

package io.otedama.stratum.client;

import io.otedama.annotation.Internal;
import io.otedama.internal.Log;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Dispatches events to all listeners of a client. An exception in one affects neither the others nor the connection.
 * Thread-safe.
 *
 * @param <L> kind of listener
 */
@Internal
public final class ListenerFan<L> {
    public static final int MAX_LISTENERS = 64;

    private static final Log LOG = Log.of(ListenerFan.class);

    private final List<L> listeners = new CopyOnWriteArrayList<>();

    /**
     * Adds a listener.
     *
     * @throws IllegalStateException if there are already {@value #MAX_LISTENERS} listeners
     */
    public void add(L listener) {
        if (listeners.size() >= MAX_LISTENERS) {
            throw new IllegalStateException("a client has at most " + MAX_LISTENERS + " listeners");
        }
        listeners.add(listener);
    }

    public void remove(L listener) {
        listeners.remove(listener);
    }

    public void forEach(Consumer<L> event) {
        for (L listener : listeners) {
            try {
                event.accept(listener);
            } catch (RuntimeException e) {
                LOG.warn("a client listener failed", e);
            }
        }
    }
}

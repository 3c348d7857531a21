package io.otedama.event;

import io.otedama.internal.NamedCallback;
import java.util.function.Consumer;

/** Passes the events of one type to a handler. Not a record, because each registration is removed separately. */
final class TypedListener<E extends PoolEvent> implements PoolListener, NamedCallback {
    private final Class<E> type;
    private final Consumer<? super E> handler;

    TypedListener(Class<E> type, Consumer<? super E> handler) {
        this.type = type;
        this.handler = handler;
    }

    @Override
    public void onEvent(PoolEvent event) {
        if (type.isInstance(event)) {
            handler.accept(type.cast(event));
        }
    }

    @Override
    public String callbackName() {
        return NamedCallback.nameOf(handler);
    }
}

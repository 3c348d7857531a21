package io.otedama.internal;

import io.otedama.error.NodeException;

/** A daemon cannot serve yet, and will without anybody changing anything. */
public final class NotReadyException extends NodeException {
    private static final long serialVersionUID = 1L;

    public NotReadyException(String message) {
        super(message, "Wait until it is ready", null);
    }

    @Override
    public boolean isTransient() {
        return true;
    }
}

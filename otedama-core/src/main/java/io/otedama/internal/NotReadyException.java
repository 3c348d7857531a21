package io.otedama.internal;

import io.otedama.error.NodeException;

/**
 * Thrown if a daemon is not ready yet, for example while it starts or syncs. The condition resolves itself, so callers
 * wait and retry.
 */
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

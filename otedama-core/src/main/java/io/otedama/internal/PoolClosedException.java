package io.otedama.internal;

/** Thrown by a call that needs a running pool, once that pool has shut down. Retrying cannot help. */
public final class PoolClosedException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    public PoolClosedException() {
        super("The pool is closed. Start a new one, or read its data directory with OfflineLedger");
    }
}

package io.otedama.internal;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The right to close a component that its owner lends to the application. IDEs suggest try-with-resources for anything
 * closeable, and containers close it by convention, so a borrower's {@code close} must not stop it. Thread-safe.
 */
public final class Ownership {
    private final Runnable close;
    private final AtomicBoolean isTaken = new AtomicBoolean();

    public Ownership(Runnable close) {
        this.close = close;
    }

    /** Returns the only action that closes the component from now on. */
    public Runnable take() {
        if (isTaken.getAndSet(true)) {
            throw new IllegalStateException("This component belongs to its pool. Close the pool instead");
        }
        return close;
    }

    /** Closes the component, unless an owner has taken that right. */
    public void closeIfUnowned() {
        if (!isTaken.get()) {
            close.run();
        }
    }
}

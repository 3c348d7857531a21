package io.otedama.pool.console;

/**
 * Makes a blocking section cancellable. Running it from any thread interrupts the thread that created it, until that
 * thread closes it. Closing clears the interrupt flag.
 */
public final class ThreadBreak implements Runnable, AutoCloseable {
    private final Thread thread = Thread.currentThread();
    private boolean closed;

    @Override
    public synchronized void run() {
        if (!closed) {
            thread.interrupt();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        Thread.interrupted();
    }
}

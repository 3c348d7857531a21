package io.otedama.pool.console;

/**
 * Lets another thread cancel a blocking operation. The thread that is about to block creates an instance, and closes
 * it when the operation is over. In between, any thread can call {@code run()} to interrupt the creating thread.
 * Closing the instance clears that thread's interrupt flag.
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

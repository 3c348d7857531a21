package io.otedama.pool.console;

/** Interrupts the thread that made it, when it is run before that thread closes it; no interrupt is left behind. Any thread runs it. */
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

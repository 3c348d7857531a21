package io.otedama.pool.soak;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.ResourceLeakDetector;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/**
 * While open, tracks every Netty buffer for leaks and collects logged errors. Leak detection is enabled here rather
 * than for the whole test JVM because other tests measure allocation.
 */
final class LeakWatch extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private static final int ROUNDS = 5;
    private static final int BUFFERS = 1_000;
    private static final int MAX_ERRORS = 20;
    private static final long TIMEOUT_MS = 60_000;

    private final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    private final ResourceLeakDetector.Level previousLevel = ResourceLeakDetector.getLevel();
    private final List<String> errors = new CopyOnWriteArrayList<>();

    LeakWatch() {
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
        start();
        root.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        boolean leak = event.getFormattedMessage().contains("LEAK");
        if ((leak || event.getLevel().isGreaterOrEqual(Level.ERROR)) && errors.size() < MAX_ERRORS) {
            errors.add(event.getLoggerName() + ": " + event.getFormattedMessage());
        }
    }

    /** Fails if a buffer was garbage-collected without being released, or if an error was logged. */
    void check() throws InterruptedException {
        for (int i = 0; i < ROUNDS; i++) {
            collectGarbage();
            for (int j = 0; j < BUFFERS; j++) {
                // Allocating makes the leak detector poll for collected buffers.
                PooledByteBufAllocator.DEFAULT.directBuffer().release();
            }
        }
        assertThat(errors).as("leaks and errors in the log").isEmpty();
    }

    /** Runs the garbage collector and waits until it has enqueued a reference, which it does on a separate thread. */
    private static void collectGarbage() throws InterruptedException {
        ReferenceQueue<Object> queue = new ReferenceQueue<>();
        WeakReference<Object> garbage = new WeakReference<>(new Object(), queue);
        System.gc();
        assertThat(queue.remove(TIMEOUT_MS)).isSameAs(garbage);
    }

    @Override
    public void close() {
        root.detachAppender(this);
        ResourceLeakDetector.setLevel(previousLevel);
        stop();
    }
}

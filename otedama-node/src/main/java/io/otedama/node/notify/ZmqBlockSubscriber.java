package io.otedama.node.notify;

import io.otedama.error.ErrorHandler;
import io.otedama.internal.Threads;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/**
 * Subscribes to the {@code zmqpubhashblock} publishers of one or more daemons. It uses one thread of its own and two of
 * the ZMQ library, all daemon threads that end with {@link #close}. The library reconnects automatically, so an
 * unreachable daemon is not an error. Missed notifications show as a gap in the sequence numbers, and polling finds
 * those blocks anyway.
 */
public final class ZmqBlockSubscriber implements AutoCloseable {
    static final String THREAD = "otedama-node-zmq";

    /** The longest time until the thread notices a stop request. */
    private static final long POLL_MS = 100;

    /** The pause after an unexpected failure. */
    static final long RESTART_MS = 1_000;

    private static final long CLOSE_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);

    private final List<String> addresses;
    private final TipListener listener;
    private final ErrorHandler errors;

    private final CountDownLatch stop = new CountDownLatch(1);
    private final Thread thread = Threads.of(THREAD, this::run);

    /**
     * @param addresses for example {@code tcp://127.0.0.1:28332}
     * @param listener called on this subscriber's thread
     */
    public ZmqBlockSubscriber(List<String> addresses, TipListener listener, ErrorHandler errors) {
        this.addresses = addresses.stream().distinct().toList();
        this.listener = listener;
        this.errors = errors;
    }

    /** Starts listening; does nothing if there are no addresses. */
    public void start() {
        if (!addresses.isEmpty()) {
            thread.start();
        }
    }

    private void run() {
        do {
            try (ZContext context = new ZContext(1)) {
                context.setLinger(0);
                context.setThreadFactor((task, name) -> Threads.of(THREAD + "-" + name, task));
                listen(context);
            } catch (RuntimeException | Error e) {
                errors.onError(THREAD, e, false);
            }
        } while (!Threads.awaitStop(stop, RESTART_MS, TimeUnit.MILLISECONDS));
    }

    /** Feeds fail independently; a failed one is reopened every {@value #RESTART_MS} ms. */
    private void listen(ZContext context) {
        ZMQ.Poller poller = context.createPoller(addresses.size());
        List<ZmqFeed> feeds = addresses.stream()
                .map(address -> new ZmqFeed(context, poller, address, listener, errors))
                .toList();
        while (stop.getCount() > 0) {
            feeds.forEach(ZmqFeed::poll);
            if (feeds.stream().anyMatch(ZmqFeed::isOpen)) {
                poller.poll(POLL_MS);
            } else {
                Threads.sleep(POLL_MS); // A poller without sockets returns immediately.
            }
        }
    }

    /**
     * Stops the threads and waits for them, usually for no more than {@value #POLL_MS} ms. Call it from another thread.
     */
    @Override
    public void close() {
        stop.countDown();
        Threads.join(thread, CLOSE_TIMEOUT_MS);
    }
}

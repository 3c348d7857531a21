package io.otedama.node.notify;

import io.otedama.error.ErrorHandler;
import io.otedama.error.NodeException;
import io.otedama.internal.Threads;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/**
 * Listens to the {@code zmqpubhashblock} publishers of one or several nodes. One thread of ours plus two of the ZMQ
 * library, all daemon and gone after {@link #close}. The library connects and reconnects by itself; a node that is away
 * is no error here. What was lost meanwhile shows as a gap in the sequence, and polling finds it anyway.
 */
public final class ZmqBlockSubscriber implements AutoCloseable {
    private static final String THREAD = "otedama-node-zmq";

    /** Longest time until the thread sees that it should end. */
    private static final long POLL_MS = 100;

    /** Pause after something nobody expected. */
    private static final long RESTART_MS = 1_000;

    private static final long CLOSE_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);

    private final List<String> addresses;
    private final TipListener listener;
    private final ErrorHandler errors;
    private final Set<String> failing = new HashSet<>(); // this thread only
    private final CountDownLatch stop = new CountDownLatch(1);
    private final Thread thread = Threads.of(THREAD, this::run);

    /**
     * @param addresses for example {@code tcp://127.0.0.1:28332}
     * @param listener called on this subscriber's thread
     */
    public ZmqBlockSubscriber(List<String> addresses, TipListener listener, ErrorHandler errors) {
        this.addresses = List.copyOf(addresses);
        this.listener = listener;
        this.errors = errors;
    }

    /** Begins to listen; does nothing when there is no address. */
    public void start() {
        if (!addresses.isEmpty()) {
            thread.start();
        }
    }

    private void run() {
        do {
            listenSafely();
        } while (!Threads.awaitStop(stop, RESTART_MS, TimeUnit.MILLISECONDS));
    }

    private void listenSafely() {
        try (ZContext context = new ZContext(1)) {
            context.setLinger(0);
            context.setThreadFactor((task, name) -> Threads.of(THREAD + "-" + name, task));
            listen(context);
        } catch (RuntimeException | Error e) {
            errors.onError(THREAD, e, false);
        }
    }

    /** One feed's failure is nothing to the others: it is opened again every {@value #RESTART_MS} ms. */
    private void listen(ZContext context) {
        Map<String, ZmqBlockFeed> feeds = new LinkedHashMap<>();
        ZMQ.Poller poller = context.createPoller(addresses.size());
        long openedNs = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(RESTART_MS);
        while (stop.getCount() > 0) {
            if (feeds.size() < addresses.size()
                    && System.nanoTime() - openedNs >= TimeUnit.MILLISECONDS.toNanos(RESTART_MS)) {
                openedNs = System.nanoTime();
                openMissing(context, poller, feeds);
            }
            if (feeds.isEmpty()) {
                Threads.sleep(POLL_MS); // a poller without sockets does not wait
            }
            poller.poll(POLL_MS);
            for (ZmqBlockFeed feed : List.copyOf(feeds.values())) {
                if (!receiveSafely(feed)) {
                    poller.unregister(feed.socket());
                    feed.socket().close();
                    feeds.remove(feed.address());
                }
            }
        }
    }

    private void openMissing(ZContext context, ZMQ.Poller poller, Map<String, ZmqBlockFeed> feeds) {
        for (String address : addresses) {
            if (feeds.containsKey(address)) {
                continue;
            }
            try {
                ZmqBlockFeed feed = new ZmqBlockFeed(context, address, listener);
                poller.register(feed.socket(), ZMQ.Poller.POLLIN);
                feeds.put(address, feed);
                failing.remove(address);
            } catch (RuntimeException e) {
                report(address, e);
            }
        }
    }

    private boolean receiveSafely(ZmqBlockFeed feed) {
        try {
            feed.receiveAll();
            return true;
        } catch (RuntimeException e) {
            report(feed.address(), e);
            return false;
        }
    }

    /** Once, until the feed could be opened again. */
    private void report(String address, RuntimeException e) {
        if (failing.add(address)) {
            errors.onError(
                    THREAD,
                    new NodeException("no block notifications from " + address + ": " + e.getMessage(), e),
                    false);
        }
    }

    /** Ends the threads; returns when they are gone, after {@value #POLL_MS} ms as a rule. Call it from another thread. */
    @Override
    public void close() {
        stop.countDown();
        Threads.join(thread, CLOSE_TIMEOUT_MS);
    }
}

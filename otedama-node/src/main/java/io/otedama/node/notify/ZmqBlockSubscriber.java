package io.otedama.node.notify;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.error.ErrorHandler;
import io.otedama.error.NodeException;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Threads;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/**
 * Listens to the {@code zmqpubhashblock} publishers of one or several nodes. One thread of ours plus two of the ZMQ
 * library, all daemon and gone after {@link #close}. The library connects and reconnects by itself; a node that is away
 * is no error here. What was lost meanwhile shows as a gap in the sequence, and polling finds it anyway.
 */
public final class ZmqBlockSubscriber implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ZmqBlockSubscriber.class);
    private static final String THREAD = "otedama-node-zmq";

    /** Longest time until the thread sees that it should end. */
    private static final long POLL_MS = 100;

    /** Pause after something nobody expected. */
    private static final long RESTART_MS = 1_000;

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

    /** Begins to listen; does nothing when there is no address. */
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

    /** One feed's failure is nothing to the others: it is opened again every {@value #RESTART_MS} ms. */
    private void listen(ZContext context) {
        ZMQ.Poller poller = context.createPoller(addresses.size());
        List<Feed> feeds = addresses.stream()
                .map(address -> new Feed(context, poller, address))
                .toList();
        while (stop.getCount() > 0) {
            feeds.forEach(Feed::look);
            if (feeds.stream().anyMatch(feed -> feed.socket != null)) {
                poller.poll(POLL_MS);
            } else {
                Threads.sleep(POLL_MS); // a poller without sockets does not wait
            }
        }
    }

    /** Ends the threads; returns when they are gone, after {@value #POLL_MS} ms as a rule. Call it from another thread. */
    @Override
    public void close() {
        stop.countDown();
        Threads.join(thread, CLOSE_TIMEOUT_MS);
    }

    /**
     * The subscription to one node's {@code hashblock} topic: decodes messages, notices losses, and opens its socket again after
     * a failure. Owned by the subscriber's thread.
     *
     * <pre>
     *   frame 1  "hashblock"
     *   frame 2  block hash, 32 bytes in display order
     *   frame 3  sequence of the topic, 4 bytes little-endian
     * </pre>
     */
    final class Feed {
        static final String TOPIC = "hashblock";

        /** Messages that wait for us; the publisher drops what is beyond, which the sequence shows. */
        static final int MAX_WAITING = 1_000;

        static final int MAX_MESSAGE_BYTES = 1_024;

        private static final byte[] TOPIC_BYTES = TOPIC.getBytes(StandardCharsets.US_ASCII);
        private static final int SEQUENCE_BYTES = 4;
        private static final int RECONNECT_MS = 100;
        private static final int MAX_RECONNECT_MS = 2_000;
        private static final int HEARTBEAT_MS = 15_000;

        /** A connection whose greeting takes longer is given up and tried again; the library's own 30 s are many blocks. */
        private static final int HANDSHAKE_MS = 2_000;

        private final String address;
        private final ZContext context;
        private final ZMQ.Poller poller;
        private final SequenceCheck sequence = new SequenceCheck();
        private ZMQ.@Nullable Socket socket;
        private long openAtNs = System.nanoTime();
        private boolean failing;
        private boolean warned;

        /** @param poller which has the socket while it is open */
        Feed(ZContext context, ZMQ.Poller poller, String address) {
            this.context = context;
            this.poller = poller;
            this.address = address;
        }

        /** Opens the socket when that is due, and takes what waits. A failure is told once, until it could be opened again. */
        void look() {
            try {
                if (socket != null) {
                    receiveAll(socket);
                } else if (System.nanoTime() - openAtNs >= 0) {
                    socket = context.createSocket(SocketType.SUB);
                    poller.register(socket, ZMQ.Poller.POLLIN);
                    subscribe(socket);
                    failing = false;
                }
            } catch (RuntimeException e) {
                closeAfter(e);
            }
        }

        private void closeAfter(RuntimeException failure) {
            if (socket != null) {
                poller.unregister(socket);
                socket.close();
                socket = null;
            }
            openAtNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RESTART_MS);
            if (!failing) {
                String problem = "no block notifications from " + address + ": " + failure.getMessage();
                errors.onError(THREAD, new NodeException(problem, failure), false);
            }
            failing = true;
        }

        private void subscribe(ZMQ.Socket socket) {
            socket.setRcvHWM(MAX_WAITING);
            socket.setMaxMsgSize(MAX_MESSAGE_BYTES);
            socket.setReconnectIVL(RECONNECT_MS);
            socket.setReconnectIVLMax(MAX_RECONNECT_MS);
            socket.setHeartbeatIvl(HEARTBEAT_MS);
            socket.setHandshakeIvl(HANDSHAKE_MS);
            socket.setIPv6(needsIPv6(address));
            socket.subscribe(TOPIC_BYTES);
            socket.connect(address);
        }

        /** The library connects to one version alone, and daemons listen on version 4 where a name such as localhost has both. */
        static boolean needsIPv6(String address) {
            String host = address.substring("tcp://".length(), address.lastIndexOf(':'));
            try {
                return Stream.of(InetAddress.getAllByName(host)).noneMatch(Inet4Address.class::isInstance);
            } catch (UnknownHostException e) {
                return true; // then the library takes whatever the name has later
            }
        }

        private void receiveAll(ZMQ.Socket socket) {
            for (byte[] frame = socket.recv(ZMQ.DONTWAIT); frame != null; frame = socket.recv(ZMQ.DONTWAIT)) {
                take(frame, rest(socket));
            }
        }

        /** The frames behind the first; of a longer message just enough to see that it is. */
        private static List<byte[]> rest(ZMQ.Socket socket) {
            List<byte[]> frames = new ArrayList<>();
            while (socket.hasReceiveMore()) {
                byte[] frame = socket.recv();
                if (frames.size() <= 2) {
                    frames.add(frame);
                }
            }
            return frames;
        }

        private void take(byte[] topic, List<byte[]> rest) {
            if (!Arrays.equals(topic, TOPIC_BYTES)
                    || rest.size() != 2
                    || rest.get(0).length != Hash256.BYTES
                    || rest.get(1).length != SEQUENCE_BYTES) {
                if (!warned) {
                    LOG.warn("{} publishes {} messages that are not of the known form; ignored", address, TOPIC);
                    warned = true;
                }
            } else if (sequence.isGap((int) LittleEndian.INTS.get(rest.get(1), 0))) {
                LOG.info("{} lost block notifications or the node restarted; asking the node", address);
                listener.onTipHint(TipHint.resync(address));
            } else {
                listener.onTipHint(new TipHint(address, Hash256.ofInternal(Hex.reversed(rest.get(0)))));
            }
        }

        /**
         * Watches the counter that a publisher puts after each message of a topic (4 bytes, little-endian, wraps). One thread.
         */
        static final class SequenceCheck {
            private boolean started;
            private int expected;

            /** True when messages were lost before this one, or the publisher started anew. */
            boolean isGap(int sequence) {
                boolean gap = started && sequence != expected;
                started = true;
                expected = sequence + 1;
                return gap;
            }
        }
    }
}

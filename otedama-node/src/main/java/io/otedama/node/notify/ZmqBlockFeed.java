package io.otedama.node.notify;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.error.ErrorHandler;
import io.otedama.error.NodeException;
import io.otedama.internal.LittleEndian;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/**
 * The subscription to one node's {@code hashblock} topic: decodes messages, notices losses, and opens its socket again after
 * a failure. Owned by the thread of {@link ZmqBlockSubscriber}.
 *
 * <pre>
 *   frame 1  "hashblock"
 *   frame 2  block hash, 32 bytes in display order
 *   frame 3  sequence of the topic, 4 bytes little-endian
 * </pre>
 */
final class ZmqBlockFeed {
    static final String TOPIC = "hashblock";

    /** Messages that wait for us; the publisher drops what is beyond, which the sequence shows. */
    static final int MAX_WAITING = 1_000;

    static final int MAX_MESSAGE_BYTES = 1_024;

    private static final Logger LOG = LoggerFactory.getLogger(ZmqBlockFeed.class);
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
    private final TipListener listener;
    private final ErrorHandler errors;
    private final SequenceCheck sequence = new SequenceCheck();
    private ZMQ.@Nullable Socket socket;
    private long openAtNs = System.nanoTime();
    private boolean failing;
    private boolean warned;

    /** @param poller which has the socket while it is open */
    ZmqBlockFeed(ZContext context, ZMQ.Poller poller, String address, TipListener listener, ErrorHandler errors) {
        this.context = context;
        this.poller = poller;
        this.address = address;
        this.listener = listener;
        this.errors = errors;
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
        openAtNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ZmqBlockSubscriber.RESTART_MS);
        if (!failing) {
            String problem = "no block notifications from " + address + ": " + failure.getMessage();
            errors.onError(ZmqBlockSubscriber.THREAD, new NodeException(problem, failure), false);
        }
        failing = true;
    }

    boolean isOpen() {
        return socket != null;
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

    /** Takes every message that waits; of several only the newest matters. */
    private void receiveAll(ZMQ.Socket socket) {
        TipHint hint = null;
        for (byte[] frame = socket.recv(ZMQ.DONTWAIT); frame != null; frame = socket.recv(ZMQ.DONTWAIT)) {
            TipHint next = decode(frame, rest(socket));
            if (next != null && (hint == null || hint.tip() != null)) { // a loss is not hidden by what follows it
                hint = next;
            }
        }
        if (hint != null) {
            listener.onTipHint(hint);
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

    private @Nullable TipHint decode(byte[] topic, List<byte[]> rest) {
        if (!Arrays.equals(topic, TOPIC_BYTES)
                || rest.size() != 2
                || rest.get(0).length != Hash256.BYTES
                || rest.get(1).length != SEQUENCE_BYTES) {
            if (!warned) {
                LOG.warn("{} publishes {} messages that are not of the known form; ignored", address, TOPIC);
                warned = true;
            }
            return null;
        }
        if (sequence.isGap((int) LittleEndian.INTS.get(rest.get(1), 0))) {
            LOG.info("{} lost block notifications or the node restarted; asking the node", address);
            return TipHint.resync(address);
        }
        return TipHint.ofTip(address, Hash256.ofInternal(Hex.reversed(rest.get(0))));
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

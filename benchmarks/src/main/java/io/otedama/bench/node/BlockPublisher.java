package io.otedama.bench.node;

import io.otedama.chain.Hex;
import io.otedama.node.regtest.RegtestBlock;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;
import org.zeromq.ZMQException;

/**
 * Announces new blocks over ZMQ, as Bitcoin Core does with {@code zmqpubhashblock} and {@code zmqpubrawblock}.
 * Thread-safe.
 */
final class BlockPublisher implements AutoCloseable {
    private final ZContext context = new ZContext();
    private final ZMQ.Socket socket = context.createSocket(SocketType.PUB);
    private final String url;
    private final Map<String, Integer> sentByTopic = new HashMap<>();

    /** @param listen port 0 picks a free one */
    BlockPublisher(InetSocketAddress listen) throws IOException {
        boolean isIPv6 = listen.getAddress() instanceof Inet6Address;
        String host = listen.getAddress().getHostAddress();
        String urlWithoutPort = "tcp://" + (isIPv6 ? "[" + host + "]" : host) + ":";
        try {
            socket.setIPv6(isIPv6);
            socket.bind(urlWithoutPort + listen.getPort());
        } catch (ZMQException e) {
            context.close();
            throw new IOException("cannot listen on " + listen + "; choose a free port", e);
        }
        String bound = socket.getLastEndpoint();
        url = urlWithoutPort + bound.substring(bound.lastIndexOf(':') + 1);
    }

    String url() {
        return url;
    }

    synchronized void publish(RegtestBlock block) {
        if (context.isClosed()) {
            return;
        }
        send("hashblock", Hex.reversed(block.hash().toBytes()));
        // The chain keeps only the hash of a submitted block. The bytes of its placeholder would name another block.
        if (block.header().hash().equals(block.hash())) {
            send("rawblock", block.toBytes());
        }
    }

    private void send(String topic, byte[] body) {
        int sequence = sentByTopic.merge(topic, 1, Integer::sum) - 1;
        socket.sendMore(topic);
        socket.sendMore(body);
        socket.send(ByteBuffer.allocate(Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(sequence)
                .array());
    }

    @Override
    public synchronized void close() {
        context.close();
    }
}

package io.otedama.pool.soak;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;

/** A non-blocking socket that sends bytes and receives lines. Confined to the swarm's thread. */
final class Wire {
    private static final int MAX_LINE = 1 << 16;
    private static final ByteBuffer READ_BUFFER = ByteBuffer.allocate(1 << 16);

    private final SocketChannel channel;
    private final SelectionKey key;
    private byte[] out = new byte[512];
    private int from;
    private int to;
    private byte[] line = new byte[512];
    private int lineLength;

    /** @param receiveBufferBytes the socket's receive buffer size, or 0 for the system default */
    Wire(Selector selector, InetSocketAddress target, int receiveBufferBytes, Peer owner) throws IOException {
        channel = SocketChannel.open();
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        if (receiveBufferBytes > 0) {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, receiveBufferBytes);
        }
        boolean connected = channel.connect(target);
        key = channel.register(selector, connected ? SelectionKey.OP_READ : SelectionKey.OP_CONNECT, owner);
    }

    boolean isConnected() {
        return channel.isConnected();
    }

    /** Completes the connection once the selector reports that it has succeeded or failed. */
    void finishConnect() throws IOException {
        if (channel.finishConnect()) {
            key.interestOps(SelectionKey.OP_READ);
        }
    }

    void stopReading() {
        key.interestOps(0);
    }

    /** Queues bytes until {@link #flush}. */
    void send(byte[] bytes) {
        if (from == to) {
            from = 0;
            to = 0;
        }
        if (to + bytes.length > out.length) {
            out = Arrays.copyOfRange(out, from, from + Math.max(2 * (to - from), to - from + bytes.length));
            to -= from;
            from = 0;
        }
        System.arraycopy(bytes, 0, out, to, bytes.length);
        to += bytes.length;
    }

    /** Returns the number of queued bytes. */
    int queuedBytes() {
        return to - from;
    }

    /** Writes as much as the socket accepts, up to {@code maxBytes}. */
    void flush(int maxBytes) throws IOException {
        if (from < to) {
            from += channel.write(ByteBuffer.wrap(out, from, Math.min(maxBytes, to - from)));
        }
    }

    /** Reads the available bytes and passes on each complete line. Returns false at the end of the stream. */
    boolean read(Consumer<String> lines) throws IOException {
        READ_BUFFER.clear();
        int count = channel.read(READ_BUFFER);
        for (int i = 0; i < count; i++) {
            byte b = READ_BUFFER.get(i);
            if (b == '\n') {
                String text = new String(line, 0, lineLength, StandardCharsets.US_ASCII);
                lineLength = 0;
                lines.accept(text);
            } else {
                add(b);
            }
        }
        return count >= 0;
    }

    private void add(byte b) throws IOException {
        if (lineLength == line.length) {
            if (lineLength == MAX_LINE) {
                throw new IOException("the pool sent a line longer than " + MAX_LINE + " bytes");
            }
            line = Arrays.copyOf(line, 2 * lineLength);
        }
        line[lineLength++] = b;
    }

    /** @param reset true to abort the connection (RST), false to close it gracefully (FIN) */
    void close(boolean reset) {
        try {
            if (reset && channel.isConnected()) {
                channel.setOption(StandardSocketOptions.SO_LINGER, 0);
            }
            channel.close();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}

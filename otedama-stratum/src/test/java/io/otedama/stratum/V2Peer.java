package io.otedama.stratum;

import io.otedama.stratum.v2.frame.FrameCipher;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameHeader;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.frame.PlainCipher;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnection;
import io.otedama.stratum.v2.message.Message;
import io.otedama.stratum.v2.message.MessageReader;
import io.otedama.stratum.v2.message.MessageType;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A Stratum V2 peer reduced to a blocking socket: writes frames, reads frames. */
public final class V2Peer implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 60_000;

    public final Socket socket;
    private final DataInputStream in;
    private final FrameWriter writer = new FrameWriter();
    private FrameCipher sealer = new PlainCipher();
    private FrameCipher opener = new PlainCipher();

    /** One frame. */
    @SuppressWarnings("ArrayRecordComponent") // The payload is read only once.
    public record Frame(int extensionType, MessageType type, byte[] payload) {
        /** Decodes the frame as the given message type. */
        public <M extends Message> M as(Class<M> message) {
            if (message != type.message()) {
                throw new AssertionError("expected " + message.getSimpleName() + ", got " + type);
            }
            try {
                return new MessageReader()
                        .wrap(type, payload, 0, payload.length)
                        .read(message);
            } catch (FrameException e) {
                throw new AssertionError(e);
            }
        }
    }

    public V2Peer(InetSocketAddress address) throws IOException {
        this(address, "127.0.0.1");
    }

    /** Connects from the given source address. Tests can use 127.0.0.2 and higher to simulate distinct clients. */
    public V2Peer(InetSocketAddress address, String sourceAddress) throws IOException {
        socket = new Socket();
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.bind(new InetSocketAddress(sourceAddress, 0));
        socket.connect(new InetSocketAddress("127.0.0.1", address.getPort()), TIMEOUT_MILLIS);
        in = new DataInputStream(socket.getInputStream());
    }

    /** Wraps a connected socket, such as the server's side of an accepted connection. */
    public V2Peer(Socket accepted) throws IOException {
        socket = accepted;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        in = new DataInputStream(socket.getInputStream());
    }

    /** Encrypts and decrypts all further frames with these ciphers. */
    public V2Peer encrypted(FrameCipher outgoing, FrameCipher incoming) {
        sealer = outgoing;
        opener = incoming;
        return this;
    }

    /** Sends bytes as they are. */
    public V2Peer sendRaw(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    public byte[] readRaw(int count) throws IOException {
        return in.readNBytes(count);
    }

    public V2Peer send(Message message) throws IOException {
        return send(message::encode);
    }

    /** Sends the frames that the callback writes. */
    public V2Peer send(Consumer<FrameWriter> message) throws IOException {
        writer.reset();
        message.accept(writer);
        return sendRaw(encrypt(writer.toBytes()));
    }

    public V2Peer sendAllButLastByte(Message message) throws IOException {
        writer.reset();
        message.encode(writer);
        byte[] sealed = encrypt(writer.toBytes());
        return sendRaw(Arrays.copyOf(sealed, sealed.length - 1));
    }

    private byte[] encrypt(byte[] frames) {
        byte[] out = new byte[frames.length + (frames.length / FrameHeader.BYTES + 1) * 2 * sealer.overheadBytes()];
        int length = 0;
        for (int at = 0; at < frames.length; ) {
            int payload = FrameHeader.payloadBytes(frames, at);
            length += sealer.seal(frames, at, FrameHeader.BYTES, out, length);
            at += FrameHeader.BYTES;
            for (int remaining = payload; remaining > 0; remaining -= FrameHeader.MAX_CHUNK_BYTES) {
                int chunk = Math.min(remaining, FrameHeader.MAX_CHUNK_BYTES);
                length += sealer.seal(frames, at, chunk, out, length);
                at += chunk;
            }
        }
        return Arrays.copyOf(out, length);
    }

    /** Returns whether unread bytes are available. */
    public boolean hasInput() throws IOException {
        return in.available() > 0;
    }

    /** Returns the next frame, or null at the end of the stream or after a reset. */
    public @Nullable Frame read() throws IOException {
        try {
            byte[] header = readDecrypted(FrameHeader.BYTES);
            int length = FrameHeader.payloadBytes(header, 0);
            byte[] payload = new byte[length];
            for (int at = 0; at < length; ) {
                byte[] chunk = readDecrypted(Math.min(length - at, FrameHeader.MAX_CHUNK_BYTES));
                System.arraycopy(chunk, 0, payload, at, chunk.length);
                at += chunk.length;
            }
            int extension = FrameHeader.extensionType(header, 0);
            return new Frame(extension, MessageType.require(extension, FrameHeader.messageType(header, 0)), payload);
        } catch (FrameException e) {
            throw new IOException(e);
        } catch (EOFException | SocketException e) {
            return null;
        }
    }

    private byte[] readDecrypted(int plainBytes) throws IOException {
        byte[] sealed = new byte[plainBytes + opener.overheadBytes()];
        in.readFully(sealed);
        byte[] plain = new byte[plainBytes + opener.overheadBytes()];
        try {
            return Arrays.copyOf(plain, opener.open(sealed, 0, sealed.length, plain, 0));
        } catch (FrameException e) {
            throw new IOException(e);
        }
    }

    /**
     * Reads the next frame as the given message type.
     *
     * @throws EOFException if the connection was closed instead
     */
    public <M extends Message> M expect(Class<M> message) throws IOException {
        Frame frame = read();
        if (frame == null) {
            throw new EOFException("expected " + message.getSimpleName() + ", got the end");
        }
        return frame.as(message);
    }

    /** Sends SetupConnection for the mining protocol with these flags. */
    public V2Peer setup(long flags) throws IOException {
        return setup(0, 2, 2, flags);
    }

    public V2Peer setup(int protocol, int minVersion, int maxVersion, long flags) throws IOException {
        return send(out -> new SetupConnection(
                        protocol, minVersion, maxVersion, flags, "pool.test", 34254, "test", "t1", "f1", "d1")
                .encode(out));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

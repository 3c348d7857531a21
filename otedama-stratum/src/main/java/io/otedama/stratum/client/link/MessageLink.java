package io.otedama.stratum.client.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.MessageToByteEncoder;
import io.otedama.stratum.client.ClientLink;
import io.otedama.stratum.client.ClientTimeouts;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.ProtocolException;
import io.otedama.stratum.v2.frame.FrameBuffers;
import io.otedama.stratum.v2.frame.FrameCipher;
import io.otedama.stratum.v2.frame.FrameDecoder;
import io.otedama.stratum.v2.frame.FrameEncoder;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameSink;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.frame.PlainCipher;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnection;
import io.otedama.stratum.v2.message.Message;
import io.otedama.stratum.v2.message.MessageReader;
import io.otedama.stratum.v2.message.MessageType;
import io.otedama.stratum.v2.message.Protocol;
import io.otedama.stratum.v2.noise.AuthorityKey;
import io.otedama.stratum.v2.noise.HandshakeException;
import io.otedama.stratum.v2.noise.NoiseKeys;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/**
 * One connection of a Stratum V2 client. It performs the Noise handshake and then sends and receives messages.
 * Confined to the event loop, except for {@link #write}.
 */
public abstract class MessageLink extends ClientLink implements FrameSink, Handshake.Result {
    private static final SecureRandom RANDOM = new SecureRandom();

    /** The frame buffers that all connections of an event loop share. */
    private static final ThreadLocal<FrameBuffers> BUFFERS = ThreadLocal.withInitial(FrameBuffers::new);

    private final Trust trust;

    private final MessageReader reader = new MessageReader();
    private int maxFrameBytes;
    private @Nullable FrameDecoder decoder;
    private @Nullable NoiseKeys keys;

    /**
     * How the server is authenticated.
     *
     * @param encrypted false disables both encryption and authentication
     * @param authority the key that must have signed the server's certificate; null accepts any server
     */
    public record Trust(boolean encrypted, @Nullable AuthorityKey authority) {}

    protected MessageLink(
            long number,
            InetSocketAddress server,
            @Nullable SocketAddress localAddress,
            EventLoop loop,
            ClientTimeouts timeouts,
            Trust trust,
            int maxFrameBytes) {
        super(number, server, localAddress, loop, timeouts);
        this.trust = trust;
        this.maxFrameBytes = maxFrameBytes;
    }

    /** Called when the connection is ready to send messages. */
    protected abstract void begin();

    /**
     * Handles one message. Messages of unknown types are skipped before this call.
     *
     * @throws FrameException if the message is malformed
     * @throws ProtocolException if the message is unexpected in the current state
     */
    protected abstract void onMessage(MessageReader message) throws FrameException;

    /** Sets the maximum payload size, which applies from the next message. */
    protected final void maxFrameBytes(int max) {
        maxFrameBytes = max;
        if (decoder != null) {
            decoder.maxPayloadBytes(max);
        }
    }

    /** Sends SetupConnection, the first message, with the protocol and device information. */
    protected final void sendSetup(
            int protocol, long flags, String vendor, String hardware, String firmware, String id) {
        String host = server().getHostString();
        int version = Protocol.VERSION;
        send(new SetupConnection(
                protocol, version, version, flags, host, server().getPort(), vendor, hardware, firmware, id));
    }

    public void send(Message message) {
        var unused = write(message);
    }

    /** Sends a message and returns the write's future, or null if there is no connection. Thread-safe. */
    public final @Nullable ChannelFuture write(Message message) {
        FrameWriter writer = new FrameWriter();
        message.encode(writer); // Encodes first, so that an invalid message fails whether or not there is a connection.
        Channel activeChannel = channel();
        return activeChannel == null ? null : activeChannel.writeAndFlush(framesOf(writer, activeChannel));
    }

    /** Copies the written frames into a heap buffer of the channel, as the encrypting handler requires. */
    protected static ByteBuf framesOf(FrameWriter written, Channel activeChannel) {
        return activeChannel.alloc().heapBuffer(written.length()).writeBytes(written.array(), 0, written.length());
    }

    // ---- handshake

    @Override
    protected void prepare(ChannelPipeline pipeline) {
        if (trust.encrypted()) {
            try {
                pipeline.addLast(new Handshake(trust.authority(), RANDOM, this));
            } catch (LinkageError e) {
                end(
                        DisconnectReason.UNTRUSTED,
                        "Noise handshakes cannot work: a native library is missing or incompatible with this host: "
                                + e.getMessage());
            }
        }
    }

    @Override
    protected void active() {
        if (!trust.encrypted()) {
            startMessaging(new PlainCipher(), new PlainCipher());
        }
    }

    @Override
    public final void agreed(NoiseKeys sessionKeys) {
        heard();
        keys = sessionKeys;
        startMessaging(sessionKeys.sending(), sessionKeys.receiving());
    }

    @Override
    public final void refused(HandshakeException error) {
        end(DisconnectReason.UNTRUSTED, "handshake: " + error.getMessage());
    }

    private void startMessaging(FrameCipher out, FrameCipher in) {
        Channel activeChannel = channel();
        if (activeChannel != null) {
            FrameBuffers buffers = BUFFERS.get();
            FrameDecoder frames = new FrameDecoder(in, maxFrameBytes, buffers, this);
            decoder = frames;
            activeChannel
                    .pipeline()
                    .addBefore(TAIL, "sealer", new FrameEncryptor(out, buffers))
                    .addBefore(TAIL, "decoder", frames);
            begin();
        }
    }

    @Override
    protected String awaited() {
        return "the Noise handshake";
    }

    /** Returns whether the Noise handshake is complete or not required. */
    protected final boolean isAgreed() {
        return !trust.encrypted() || keys != null;
    }

    @Override
    protected void closed(DisconnectReason reason, String detail) {
        if (keys != null) {
            keys.destroy();
        }
    }

    // ---- inbound frames

    @Override
    public final boolean isReady() {
        return !isEnded();
    }

    @Override
    public final void onFrame(int extensionType, int messageType, byte[] payload, int offset, int length) {
        heard();
        MessageType type = MessageType.find(extensionType, messageType);
        if (isEnded() || type == null) {
            return; // An unknown type belongs to a later version, or to an extension that was not negotiated.
        }
        try {
            onMessage(reader.wrap(type, payload, offset, length));
        } catch (FrameException e) {
            onFrameError(e);
        } catch (ProtocolException e) {
            fail(e);
        }
    }

    @Override
    public final void onFrameError(FrameException error) {
        fail(new ProtocolException(String.valueOf(error.getMessage()), error));
    }

    /** Closes the connection because the server has violated the protocol. */
    protected void fail(ProtocolException error) {
        end(DisconnectReason.PROTOCOL_ERROR, String.valueOf(error.getMessage()));
    }

    /**
     * Encrypts complete plaintext frames, held in heap buffers, in the order in which they are written to the socket.
     */
    private static final class FrameEncryptor extends MessageToByteEncoder<ByteBuf> {
        private final FrameEncoder encoder;

        FrameEncryptor(FrameCipher cipher, FrameBuffers buffers) {
            super(ByteBuf.class);
            encoder = new FrameEncoder(cipher, buffers);
        }

        @Override
        protected void encode(ChannelHandlerContext context, ByteBuf plain, ByteBuf encrypted) {
            encoder.encode(plain.array(), plain.arrayOffset() + plain.readerIndex(), plain.readableBytes(), encrypted);
        }
    }
}

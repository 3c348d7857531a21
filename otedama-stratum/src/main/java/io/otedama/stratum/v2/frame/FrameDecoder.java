package io.otedama.stratum.v2.frame;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decrypts a connection's inbound bytes and splits them into frames. One instance per connection, confined to the event
 * loop.
 *
 * <p>For each frame it decrypts the header, checks the length against the limit, decrypts the payload chunks and calls
 * the sink's {@code onFrame}. It has two buffers of its own: {@code pending} holds an incomplete header or chunk and
 * any input that the sink is not ready for, and {@code payload} collects the decrypted chunks of a multi-chunk frame.
 *
 * <p>Both buffers grow only with bytes that have arrived, never with a length that the peer claims. A single-chunk
 * frame is decrypted into the loop's buffer, without allocation. A sink that is not ready stops reading its channel, so
 * at most one read and one incomplete chunk are buffered. After {@code onFrameError} all further input is discarded.
 */
public final class FrameDecoder extends ChannelInboundHandlerAdapter {
    private static final int NO_HEADER = -1;
    private static final byte[] NOTHING = {};

    private final FrameCipher cipher;
    private final FrameBuffers buffers;
    private final FrameSink sink;
    private int maxPayloadBytes;

    private @Nullable ByteBuf pending;
    private boolean borrowed;
    private boolean decoding;

    private boolean ended;

    private int extensionType;
    private int messageType;
    private int length = NO_HEADER;
    private int opened;
    private byte[] payload = NOTHING;

    /**
     * @param cipher decrypts inbound frames
     * @param maxPayloadBytes a frame whose header claims more is rejected
     * @param buffers the buffers of the channel's event loop
     */
    public FrameDecoder(FrameCipher cipher, int maxPayloadBytes, FrameBuffers buffers, FrameSink sink) {
        this.cipher = FrameBuffers.checked(cipher);
        this.buffers = buffers;
        this.sink = sink;
        maxPayloadBytes(maxPayloadBytes);
    }

    /** Sets the payload limit, which applies from the next header. */
    public void maxPayloadBytes(int max) {
        if (max < 0 || max > FrameHeader.MAX_PAYLOAD_BYTES) {
            throw new IllegalArgumentException(
                    "the payload limit must be 0 to " + FrameHeader.MAX_PAYLOAD_BYTES + ", found " + max);
        }
        maxPayloadBytes = max;
    }

    /** Returns whether a frame has been partly received. */
    public boolean isAmidFrame() {
        return length != NO_HEADER || pending != null;
    }

    /** Returns the memory held for an incomplete frame, in bytes, both encrypted and decrypted. */
    int heldBytes() {
        return (pending == null ? 0 : pending.capacity()) + payload.length;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        close();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        feed((ByteBuf) message);
    }

    /** Decodes received bytes and takes ownership of the reference. */
    public void feed(ByteBuf in) {
        if (ended) {
            in.release();
            return;
        }
        ByteBuf waiting = pending;
        if (waiting == null) {
            pending = in;
            borrowed = true;
        } else {
            try {
                own(waiting).writeBytes(in);
            } finally {
                in.release();
            }
        }
        resume();
    }

    /**
     * Decodes the pending bytes as long as the sink is ready. Call on the event loop when the sink becomes ready again.
     */
    public void resume() {
        if (decoding || ended) {
            return; // The loop that is already running checks the sink before each frame.
        }
        decoding = true;
        try {
            while (mayRead() && advance()) {
                // Each iteration decodes one header or chunk.
            }
        } catch (FrameException error) {
            ended = true;
            sink.onFrameError(error);
        } finally {
            decoding = false;
            keepTheRest();
        }
    }

    private boolean mayRead() {
        return !ended && (length != NO_HEADER || sink.isReady());
    }

    /**
     * Decrypts the next header or chunk.
     *
     * @return false if it has not fully arrived
     */
    private boolean advance() throws FrameException {
        ByteBuf in = pending;
        boolean isHeader = length == NO_HEADER;
        int chunk = isHeader ? FrameHeader.BYTES : Math.min(length - opened, FrameHeader.MAX_CHUNK_BYTES);
        int piece = chunk + cipher.overheadBytes();
        if (in == null || in.readableBytes() < piece) {
            return false;
        }
        in.readBytes(buffers.sealed, 0, piece);
        if (isHeader) {
            open(piece, buffers.header, 0, chunk);
            onHeader();
        } else if (chunk == length) {
            open(piece, buffers.plain, 0, chunk);
            deliver(buffers.plain);
        } else {
            onChunk(piece, chunk);
        }
        return true;
    }

    private void open(int piece, byte[] out, int at, int expected) throws FrameException {
        int plain = cipher.open(buffers.sealed, 0, piece, out, at);
        if (plain != expected) {
            throw new FrameException("expected a chunk of " + expected + " bytes, but decrypted " + plain);
        }
    }

    private void onHeader() throws FrameException {
        extensionType = FrameHeader.extensionType(buffers.header, 0);
        messageType = FrameHeader.messageType(buffers.header, 0);
        int claimed = FrameHeader.payloadBytes(buffers.header, 0);
        if (claimed > maxPayloadBytes) {
            throw new FrameException("a frame of extension " + FrameHeader.extensionId(extensionType) + ", type 0x"
                    + Integer.toHexString(messageType) + ", claims " + claimed + " bytes; at most " + maxPayloadBytes
                    + " are accepted");
        }
        length = claimed;
        if (claimed == 0) {
            deliver(NOTHING);
        }
    }

    private void onChunk(int piece, int chunk) throws FrameException {
        if (payload.length < opened + chunk) {
            payload = Arrays.copyOf(payload, Math.min(length, 2 * opened + chunk));
        }
        open(piece, payload, opened, chunk);
        opened += chunk;
        if (opened == length) {
            byte[] whole = payload;
            payload = NOTHING;
            opened = 0;
            deliver(whole);
        }
    }

    private void deliver(byte[] whole) {
        int bytes = length;
        length = NO_HEADER;
        sink.onFrame(extensionType, messageType, whole, 0, bytes);
    }

    /** Releases the socket's buffer, first copying any undecoded bytes. */
    private void keepTheRest() {
        ByteBuf waiting = pending;
        if (waiting == null) {
            return;
        }
        if (ended || !waiting.isReadable()) {
            pending = null;
            waiting.release();
        } else if (borrowed) {
            own(waiting);
        } else {
            waiting.discardSomeReadBytes();
        }
        if (ended) {
            payload = NOTHING;
        }
    }

    /** Returns the pending bytes in a growable buffer that this decoder owns. */
    private ByteBuf own(ByteBuf waiting) {
        if (!borrowed) {
            return waiting;
        }
        borrowed = false;
        ByteBuf own = waiting.alloc().buffer(waiting.readableBytes()).writeBytes(waiting);
        pending = own;
        waiting.release();
        return own;
    }

    /** Releases the buffers. Call when the connection has closed. */
    public void close() {
        ended = true;
        if (!decoding) {
            keepTheRest();
        }
        payload = NOTHING;
    }
}

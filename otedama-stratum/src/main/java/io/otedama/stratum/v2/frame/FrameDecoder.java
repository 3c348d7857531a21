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
    private static final byte[] EMPTY = {};

    private final FrameCipher cipher;
    private final FrameBuffers buffers;
    private final FrameSink sink;
    private int maxPayloadBytes;

    private @Nullable ByteBuf pending;
    private boolean borrowed;
    private boolean decoding;

    private boolean closed;

    private int extensionType;
    private int messageType;
    private int length = NO_HEADER;
    private int decryptedBytes;
    private byte[] payload = EMPTY;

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
    public boolean hasPartialFrame() {
        return length != NO_HEADER || pending != null;
    }

    /** Returns the memory held for an incomplete frame, in bytes, both encrypted and decrypted. */
    public int heldBytes() {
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
        if (closed) {
            in.release();
            return;
        }
        ByteBuf buffered = pending;
        if (buffered == null) {
            pending = in;
            borrowed = true;
        } else {
            try {
                ensureOwned(buffered).writeBytes(in);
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
        if (decoding || closed) {
            return; // The loop that is already running checks the sink before each frame.
        }
        decoding = true;
        try {
            while (mayRead() && advance()) {
                // Each iteration decodes one header or chunk.
            }
        } catch (FrameException error) {
            closed = true;
            sink.onFrameError(error);
        } finally {
            decoding = false;
            retainRemainder();
        }
    }

    private boolean mayRead() {
        return !closed && (length != NO_HEADER || sink.isReady());
    }

    /**
     * Decrypts the next header or chunk.
     *
     * @return false if it has not fully arrived
     */
    private boolean advance() throws FrameException {
        ByteBuf in = pending;
        boolean isHeader = length == NO_HEADER;
        int chunk = isHeader ? FrameHeader.BYTES : Math.min(length - decryptedBytes, FrameHeader.MAX_CHUNK_BYTES);
        int sealedBytes = chunk + cipher.overheadBytes();
        if (in == null || in.readableBytes() < sealedBytes) {
            return false;
        }
        in.readBytes(buffers.sealed, 0, sealedBytes);
        if (isHeader) {
            decrypt(sealedBytes, buffers.header, 0, chunk);
            onHeader();
        } else if (chunk == length) {
            decrypt(sealedBytes, buffers.plain, 0, chunk);
            deliver(buffers.plain);
        } else {
            onChunk(sealedBytes, chunk);
        }
        return true;
    }

    private void decrypt(int sealedBytes, byte[] out, int offset, int expected) throws FrameException {
        int plain = cipher.open(buffers.sealed, 0, sealedBytes, out, offset);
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
            deliver(EMPTY);
        }
    }

    private void onChunk(int sealedBytes, int chunk) throws FrameException {
        if (payload.length < decryptedBytes + chunk) {
            payload = Arrays.copyOf(payload, Math.min(length, 2 * decryptedBytes + chunk));
        }
        decrypt(sealedBytes, payload, decryptedBytes, chunk);
        decryptedBytes += chunk;
        if (decryptedBytes == length) {
            byte[] framePayload = payload;
            payload = EMPTY;
            decryptedBytes = 0;
            deliver(framePayload);
        }
    }

    private void deliver(byte[] framePayload) {
        int bytes = length;
        length = NO_HEADER;
        sink.onFrame(extensionType, messageType, framePayload, 0, bytes);
    }

    /** Releases the socket's buffer, first copying any undecoded bytes. */
    private void retainRemainder() {
        ByteBuf buffered = pending;
        if (buffered == null) {
            return;
        }
        if (closed || !buffered.isReadable()) {
            pending = null;
            buffered.release();
        } else if (borrowed) {
            ensureOwned(buffered);
        } else {
            buffered.discardSomeReadBytes();
        }
        if (closed) {
            payload = EMPTY;
        }
    }

    /** Returns the pending bytes in a growable buffer that this decoder owns. */
    private ByteBuf ensureOwned(ByteBuf buffered) {
        if (!borrowed) {
            return buffered;
        }
        borrowed = false;
        ByteBuf copy = buffered.alloc().buffer(buffered.readableBytes()).writeBytes(buffered);
        pending = copy;
        buffered.release();
        return copy;
    }

    /** Releases the buffers. Call when the connection has closed. */
    public void close() {
        closed = true;
        if (!decoding) {
            retainRemainder();
        }
        payload = EMPTY;
    }
}

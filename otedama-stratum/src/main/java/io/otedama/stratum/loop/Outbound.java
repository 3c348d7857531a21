package io.otedama.stratum.loop;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The write buffer of one connection. Responses and small notifications collect in a pooled buffer until
 * {@link #flush}; buffers shared with other connections are written as views, in order. Confined to the event loop;
 * does not allocate per response.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Writes use void promises; a failed write closes the connection.
public class Outbound {
    private static final int INITIAL_CAPACITY = 512;

    private final Channel channel;
    private @Nullable ByteBuf buffer;
    private boolean unflushed;

    public Outbound(Channel channel) {
        this.channel = channel;
    }

    /** Writes a shared buffer after the buffered bytes and takes ownership of the reference. */
    public final void writeShared(ByteBuf bytes) {
        writeBuffered();
        unflushed = true;
        channel.write(bytes, channel.voidPromise());
    }

    /**
     * Flushes everything to the socket. This takes one system call if the socket has room, and none if there is nothing
     * new.
     */
    public final void flush() {
        writeBuffered();
        if (unflushed) {
            unflushed = false;
            channel.flush();
        }
    }

    /** Returns the number of bytes that are still waiting to be sent to the miner. */
    public final long pendingBytes() {
        ChannelOutboundBuffer outboundBuffer = channel.unsafe().outboundBuffer();
        long written = outboundBuffer == null ? 0 : outboundBuffer.totalPendingWriteBytes();
        return buffer == null ? written : written + buffer.readableBytes();
    }

    /** Releases the buffer. Call when the connection has closed. */
    public final void release() {
        if (buffer != null) {
            buffer.release();
            buffer = null;
        }
    }

    private void writeBuffered() {
        ByteBuf out = buffer;
        if (out != null) {
            buffer = null;
            unflushed = true;
            channel.write(out, channel.voidPromise());
        }
    }

    /** Returns the buffer to append to. Use it immediately: it is invalid after the next flush. */
    public final ByteBuf buffer() {
        ByteBuf out = buffer;
        if (out == null) {
            out = channel.alloc().directBuffer(INITIAL_CAPACITY);
            buffer = out;
        }
        return out;
    }
}

package io.otedama.p2p.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.otedama.internal.Threads;
import io.otedama.memory.Client;
import io.otedama.memory.Lease;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * Charges a connection's TLS state, the frame that is arriving and the output that has not left. A stranger is a client of the
 * budget, which may close it; a peer pool is charged to {@link PeerMemory}. It is the first handler, and confined to the event loop.
 */
final class LinkMemory extends ChannelDuplexHandler {
    /** A TLS handshake or session, and one record in each direction. */
    private static final long PRICE_BYTES = 56 << 10;

    /** Keep-alives and announcements are accepted from a peer even while blocks fill its memory. */
    private static final int SMALL_FRAME_BYTES = 32 << 10;

    private final PeerMemory peers;
    private final Channel channel;
    private @Nullable Client client;
    private @Nullable Lease lease;
    private long frameBytes;
    private long outputBytes;

    /** What is charged to {@link #peers}. */
    private long peerBytes;

    private boolean isClosed;

    LinkMemory(PeerMemory peers, Channel channel) {
        this.peers = peers;
        this.channel = channel;
        var unused = channel.closeFuture().addListener(closed -> {
            isClosed = true;
            trust();
        });
    }

    /** Returns false if the budget has no room for this stranger. */
    boolean admit(InetAddress address) {
        client = peers.budget().admit(address, PRICE_BYTES, () -> {
            var unused = Threads.offer(channel.eventLoop(), this::closeStranger);
        });
        lease = client == null ? null : client.lease();
        return client != null;
    }

    /** Charges the connection as a peer's from now on. */
    void trust() {
        if (client != null && lease != null) {
            lease.release();
            client.leave();
        }
        client = null;
        lease = null;
        var unused = update();
    }

    /** Sets the size of the frame that is arriving. Returns false if there is no room for it. */
    boolean holdFrame(long bytes) {
        if (lease == null && bytes > SMALL_FRAME_BYTES) {
            if (!peers.tryAdd(bytes)) {
                return false;
            }
            peerBytes += bytes;
        }
        frameBytes = bytes;
        return update();
    }

    private boolean update() {
        if (lease != null) {
            return lease.resize(frameBytes + outputBytes);
        }
        long bytes = isClosed ? 0 : PRICE_BYTES + frameBytes + outputBytes;
        peers.add(bytes - peerBytes);
        peerBytes = bytes;
        return true;
    }

    /** A peer's output is never refused, because it may be a found block. Its write buffer bounds it. */
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        int bytes = message instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
        addOutput(bytes);
        var unused = context.write(message, promise.unvoid().addListener(sent -> addOutput(-bytes)));
    }

    private void addOutput(int bytes) {
        outputBytes += bytes;
        if (!update()) {
            var unused = Threads.offer(channel.eventLoop(), this::closeStranger);
        }
    }

    /** Bypasses TLS, which would wait for the stranger to read. */
    private void closeStranger() {
        ChannelHandlerContext context = channel.pipeline().context(this);
        if (client != null && context != null) {
            var unused = context.close();
        }
    }
}

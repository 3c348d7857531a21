package io.otedama.stratum.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.util.AttributeKey;
import io.otedama.internal.Threads;
import io.otedama.memory.Client;
import io.otedama.memory.Lease;
import io.otedama.memory.MemoryBudget;
import java.net.InetAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Charges one connection to the memory budget, from its admission until it closes: a fixed price, its buffered input and its
 * unsent output. A connection for which there is no room is closed. Confined to the event loop.
 *
 * <p>Buffers are charged after they have grown, which one read and its responses bound. Amounts below a kilobyte are part of the
 * price, so an ordinary share does not reach the budget's lock.
 */
public final class ConnectionMemory {
    /** The channel, its handlers and its entries in the gate and the guard. */
    public static final int CONNECTION_BYTES = 3_584;

    /** Why a connection is not admitted, in the form of the gate's verdicts. */
    public static final String NO_ROOM = "MEMORY_FULL";

    private static final int UNCHARGED_BYTES = 1_024;

    /** The smallest write buffer, and its entry in the queue. */
    private static final int WRITE_BYTES = 640;

    /** The JDK's engine encrypts into a buffer for the largest record, however short the text is. */
    private static final int TLS_WRITE_BYTES = 21 * 1_024;

    private static final AttributeKey<ConnectionMemory> KEY = AttributeKey.valueOf(ConnectionMemory.class, "memory");

    private final Channel channel;
    private final Client client;
    private final Lease lease;
    private long protocolBytes;
    private long tlsBytes;
    private long chargedBytes;
    private boolean isAborted;

    private ConnectionMemory(Channel channel, Client client) {
        this.channel = channel;
        this.client = client;
        this.lease = client.lease();
    }

    /** Returns the channel's account, and opens it on the first call. Returns null if there is no room; close the channel then. */
    public static @Nullable ConnectionMemory of(Channel channel, InetAddress address, MemoryBudget budget) {
        ConnectionMemory existing = channel.attr(KEY).get();
        if (existing != null) {
            return existing;
        }
        Client client = budget.admit(
                address, CONNECTION_BYTES, () -> Threads.offer(channel.eventLoop(), () -> abortIfOpen(channel)));
        if (client == null) {
            return null;
        }
        ConnectionMemory memory = new ConnectionMemory(channel, client);
        channel.attr(KEY).set(memory);
        channel.closeFuture().addListener(closed -> memory.release());
        return memory;
    }

    /** A closed connection has no account or no lease, and may have been closed by its peer. */
    private static void abortIfOpen(Channel channel) {
        if (channel.isOpen()) {
            abort(channel);
        }
    }

    /** Closes from the socket's end of the pipeline, because TLS would keep its buffers while it waits to send a last record. */
    @SuppressWarnings("FutureReturnValueIgnored") // The close future releases the memory.
    private static void abort(Channel channel) {
        of(channel).isAborted = true;
        ChannelHandlerContext first = channel.pipeline().firstContext();
        (first == null ? channel : first).close();
    }

    /** Returns the account of a channel that has been admitted. */
    public static ConnectionMemory of(Channel channel) {
        return Objects.requireNonNull(channel.attr(KEY).get(), "the connection has not been admitted");
    }

    /** Returns whether the connection was closed for lack of memory, which must not count against its peer. */
    public boolean isAborted() {
        return isAborted;
    }

    public Client client() {
        return client;
    }

    /**
     * Charges what the protocol's handler holds now, and the unsent output.
     *
     * @return false if there was no room, and the connection has been closed
     */
    public boolean chargeProtocol(long bytes) {
        protocolBytes = bytes;
        return charge();
    }

    /** Like {@link #chargeProtocol}, for the TLS handler. */
    boolean chargeTls(long bytes) {
        tlsBytes = bytes;
        return charge();
    }

    private boolean charge() {
        long bytes = (protocolBytes + tlsBytes + unsentBytes()) & -UNCHARGED_BYTES;
        if (bytes == chargedBytes) {
            return true;
        }
        if (lease.resize(bytes)) {
            chargedBytes = bytes;
            return true;
        }
        abortIfOpen(channel);
        return false;
    }

    /** A buffer's capacity is up to twice its content. */
    private long unsentBytes() {
        ChannelOutboundBuffer queue = channel.unsafe().outboundBuffer();
        return queue == null
                ? 0
                : 2 * queue.totalPendingWriteBytes()
                        + (long) queue.size() * (tlsBytes > 0 ? TLS_WRITE_BYTES : WRITE_BYTES);
    }

    private void release() {
        lease.release();
        client.leave();
    }
}

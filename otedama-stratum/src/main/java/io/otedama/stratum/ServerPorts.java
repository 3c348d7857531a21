package io.otedama.stratum;

import io.netty.channel.Channel;
import io.otedama.annotation.Internal;
import io.otedama.stratum.transport.EventLoops;
import io.otedama.stratum.transport.TcpListener;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The listening sockets and event loops of a {@link StratumServer}. They can exist before the server does: a process that
 * replaces another {@linkplain #hold holds} the ports while it starts, so that no miner is refused. Thread-safe, but must
 * not be called from its event loops.
 */
@Internal
public final class ServerPorts implements AutoCloseable {
    private final EventLoops loops;
    private final TcpListener listener;
    private final WaitingRoom room;
    private final Map<InetSocketAddress, HeldConnections> held = new HashMap<>();
    private boolean mayHold = true;

    ServerPorts(StratumConfig config) {
        this(config, Integer.MAX_VALUE);
    }

    /**
     * Uses the threads, socket options and limits of this configuration, but binds none of its ports yet.
     *
     * @param spareFiles the most file descriptors that waiting connections may take
     */
    public ServerPorts(StratumConfig config, int spareFiles) {
        loops = new EventLoops(config.name(), config.acceptThreads(), config.eventLoops(), config.nativeTransport());
        listener = new TcpListener(
                loops,
                config.limits(),
                new TcpListener.SocketOptions("stratum.listen", config.backlog(), config.sendBufferBytes()));
        room = new WaitingRoom(config, spareFiles, loops.loops());
    }

    /**
     * Listens on an address and lets its connections wait for the server.
     *
     * @param joinsOwner see {@link TcpListener#tryBind}
     * @return false if the address is in use, so that a later attempt may succeed
     */
    public synchronized boolean hold(InetSocketAddress address, boolean joinsOwner) {
        if (!mayHold || held.containsKey(address)) {
            return true;
        }
        HeldConnections connections = new HeldConnections(room);
        boolean isListening = listener.tryBind(address, joinsOwner, connections::admits, connections);
        if (isListening) {
            held.put(address, connections);
        }
        return isListening;
    }

    /** Returns the number of connections that are waiting for the server. */
    public synchronized int heldConnections() {
        return held.values().stream().mapToInt(HeldConnections::size).sum();
    }

    /**
     * Closes the held ports and their connections for good, unless the server has begun to take them over. It can still
     * start afterwards.
     *
     * @return whether a port was closed
     */
    public synchronized boolean release() {
        boolean wasHolding = mayHold && !held.isEmpty();
        mayHold = false;
        if (wasHolding) {
            stopListening();
        }
        return wasHolding;
    }

    EventLoops loops() {
        return loops;
    }

    /** Like {@link TcpListener#bind}, but takes over the address and its connections if it is held. */
    synchronized InetSocketAddress serve(InetSocketAddress address, BiConsumer<Channel, InetAddress> acceptor) {
        mayHold = false;
        HeldConnections connections = held.remove(address);
        if (connections == null) {
            return listener.bind(address, acceptor);
        }
        connections.handTo(acceptor);
        return address;
    }

    /** Closes the ports. Connections that the server has taken over stay open. */
    synchronized void stopListening() {
        listener.close();
        held.values().forEach(HeldConnections::disconnect);
        held.clear();
    }

    /** Closes the ports and stops the threads. Idempotent. */
    @Override
    public synchronized void close() {
        mayHold = false;
        stopListening();
        loops.close();
    }
}

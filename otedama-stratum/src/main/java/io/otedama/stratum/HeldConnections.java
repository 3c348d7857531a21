package io.otedama.stratum;

import io.netty.channel.Channel;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The connections of a port whose server has not started yet. Nothing is read from them, so their requests wait in the
 * kernel until the server takes them over. Thread-safe.
 *
 * <p>They are accepted because the kernel's accept queue holds only a few thousand. It would ignore further miners, which
 * time out and fail over.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for a connection that was never served to close.
final class HeldConnections implements BiConsumer<Channel, InetAddress> {
    private final WaitingRoom room;

    /** In the order of their arrival. Guarded by this. */
    private final Map<Channel, InetAddress> held = new LinkedHashMap<>();

    private volatile @Nullable BiConsumer<Channel, InetAddress> server;

    HeldConnections(WaitingRoom room) {
        this.room = room;
    }

    /** Returns whether a connection may stay open, on the thread that has accepted it. */
    boolean admits(Channel channel) {
        return server != null || room.reserveFile(channel);
    }

    /** Takes an accepted connection, on its event loop. */
    @Override
    public void accept(Channel channel, InetAddress from) {
        BiConsumer<Channel, InetAddress> acceptor = server;
        if (acceptor == null) {
            hold(channel, from);
        } else {
            acceptor.accept(channel, from);
        }
    }

    private synchronized void hold(Channel channel, InetAddress from) {
        if (server != null) {
            accept(channel, from);
        } else if (room.enter(channel, from)) {
            held.put(channel, from);
            channel.closeFuture().addListener(closed -> forget(channel));
        } else {
            channel.close();
        }
    }

    private synchronized void forget(Channel channel) {
        held.remove(channel);
    }

    synchronized int size() {
        return held.size();
    }

    /** Passes the held connections and all later ones to an acceptor, each on its event loop. */
    synchronized void handTo(BiConsumer<Channel, InetAddress> acceptor) {
        server = acceptor;
        held.forEach((channel, from) -> room.leave(channel, () -> acceptor.accept(channel, from)));
        held.clear();
    }

    /** Closes the held connections and all later ones. */
    void disconnect() {
        handTo((channel, from) -> channel.close());
    }
}

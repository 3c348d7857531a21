package io.otedama.stratum.transport;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.EventExecutor;
import io.otedama.internal.Libraries;
import java.util.ArrayList;
import java.util.List;

/**
 * The threads of one server: a few acceptors, and one I/O event loop per core. Uses epoll where available, otherwise
 * NIO.
 *
 * <pre>
 *   name-accept-1..a   listening sockets; hand each connection to the next loop
 *   name-loop-1..n     connections, for their whole life
 * </pre>
 */
public final class EventLoops implements AutoCloseable {
    /** How long {@link #close()} waits for running tasks. */
    public static final long CLOSE_SECONDS = 10;

    private final boolean epoll;
    private final int listeners;
    private final LoopGroup acceptors;
    private final LoopGroup workers;

    /**
     * @param name the prefix of the thread names
     * @param acceptThreads the number of acceptor threads; with 0, the I/O loops also accept connections
     * @param preferNative false to use NIO even where epoll is available
     */
    public EventLoops(String name, int acceptThreads, int loops, boolean preferNative) {
        // An embedding application may have Netty 4.1's epoll alongside the rest of Netty 4.2.
        this.epoll = preferNative
                && Libraries.hasClass(EventLoops.class, "io.netty.channel.epoll.EpollIoHandler")
                && Epoll.isAvailable();
        // without SO_REUSEPORT there is one listening socket, which one thread serves
        this.listeners = epoll ? acceptThreads : 1;
        this.workers = new LoopGroup(name + "-loop", loops, io());
        this.acceptors = acceptThreads == 0 ? workers : new LoopGroup(name + "-accept", listeners, io());
    }

    private IoHandlerFactory io() {
        return epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    }

    public boolean isEpoll() {
        return epoll;
    }

    /** Returns the number of listening sockets per address. */
    int listeners() {
        return listeners;
    }

    EventLoopGroup acceptors() {
        return acceptors;
    }

    public EventLoopGroup workers() {
        return workers;
    }

    Class<? extends ServerChannel> serverChannel() {
        return epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    /** Returns the event loops that serve connections. */
    public List<EventLoop> loops() {
        List<EventLoop> loops = new ArrayList<>();
        for (EventExecutor executor : workers) {
            loops.add((EventLoop) executor);
        }
        return loops;
    }

    /** Stops the threads and waits for them to finish. Must not be called from one of them. */
    @Override
    public void close() {
        acceptors.shutdownAndWait(CLOSE_SECONDS);
        workers.shutdownAndWait(CLOSE_SECONDS);
    }
}

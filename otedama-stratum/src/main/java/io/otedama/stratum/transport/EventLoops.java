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
    /** How long {@link #close()} waits for tasks under way. */
    public static final long CLOSE_SECONDS = 10;

    private final boolean epoll;
    private final int listeners;
    private final LoopGroup acceptors;
    private final LoopGroup workers;

    /**
     * @param name prefix of the thread names
     * @param acceptThreads 0: the loops accept, too
     * @param preferNative false to use NIO even where epoll works
     */
    public EventLoops(String name, int acceptThreads, int loops, boolean preferNative) {
        // a host may have the epoll of Netty 4.1 beside the rest of 4.2
        this.epoll = preferNative
                && Libraries.has(EventLoops.class, "io.netty.channel.epoll.EpollIoHandler")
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

    /** Listening sockets of one address. */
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

    /** The loops that serve connections. */
    public List<EventLoop> loops() {
        List<EventLoop> loops = new ArrayList<>();
        for (EventExecutor executor : workers) {
            loops.add((EventLoop) executor);
        }
        return loops;
    }

    /** Ends the threads and waits for their end; called from outside them. */
    @Override
    public void close() {
        acceptors.end(CLOSE_SECONDS);
        workers.end(CLOSE_SECONDS);
    }
}

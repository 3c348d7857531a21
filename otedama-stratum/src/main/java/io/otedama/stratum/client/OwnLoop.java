package io.otedama.stratum.client;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.otedama.internal.Libraries;
import io.otedama.internal.Threads;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** The event loop of a client that was given none: one daemon thread, which has ended when {@link #close} returns. */
public final class OwnLoop {
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final EventLoopGroup group;

    /** @param threadName of its one thread */
    public OwnLoop(String threadName) {
        Libraries.requireNetty(OwnLoop.class);
        ThreadFactory named = new DefaultThreadFactory(threadName, true);
        ThreadFactory noted = task -> {
            Thread thread = named.newThread(task);
            threads.add(thread);
            return thread;
        };
        group = new MultiThreadIoEventLoopGroup(1, noted, NioIoHandler.newFactory());
    }

    public EventLoop loop() {
        return group.next();
    }

    /**
     * Ends the thread.
     *
     * @param waitSeconds how long to wait for that; 0 only begins, as it must on the thread itself
     */
    public void close(long waitSeconds) {
        var unused = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        if (waitSeconds != 0) {
            Threads.joinAll(threads, TimeUnit.SECONDS.toMillis(waitSeconds));
        }
    }
}

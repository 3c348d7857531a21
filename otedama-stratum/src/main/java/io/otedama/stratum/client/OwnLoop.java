package io.otedama.stratum.client;

import io.netty.channel.EventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.otedama.internal.Libraries;
import io.otedama.stratum.transport.LoopGroup;

/**
 * The private event loop of a client that was not given one: a single daemon thread, which has exited when
 * {@link #close} returns.
 */
public final class OwnLoop {
    private final LoopGroup group;

    /** @param threadName of its one thread */
    public OwnLoop(String threadName) {
        Libraries.requireNetty(OwnLoop.class);
        group = new LoopGroup(threadName, 1, NioIoHandler.newFactory());
    }

    public EventLoop loop() {
        return group.next();
    }

    /**
     * Ends the thread.
     *
     * @param waitSeconds how long to wait for that; 0 does not wait, and is required on the thread itself
     */
    public void close(long waitSeconds) {
        group.end(waitSeconds);
    }
}

package io.otedama.stratum.transport;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import io.otedama.annotation.Internal;
import io.otedama.internal.ThreadLabel;
import io.otedama.internal.ThreadWatch;
import io.otedama.internal.Threads;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * A group of Netty event loops on daemon threads, for servers and clients. Shutting it down closes its sockets and
 * waits for its threads.
 */
@Internal
public final class LoopGroup extends MultiThreadIoEventLoopGroup {
    /**
     * The time that a loop spends on tasks in one turn, between reads and writes. It may overrun slightly, because
     * Netty checks the clock only periodically. By default, a loop would register new connections for a second before
     * reading from miners.
     */
    private static final long MAX_TASKS_MS = 2;

    private final TrackingThreadFactory threadFactory;

    /** @param name prefix of the thread names */
    public LoopGroup(String name, int loops, IoHandlerFactory io) {
        this(new TrackingThreadFactory(name), loops, io);
    }

    private LoopGroup(TrackingThreadFactory threadFactory, int loops, IoHandlerFactory io) {
        super(loops, ThreadLabel.current().applyTo(threadFactory), io);
        this.threadFactory = threadFactory;
    }

    @Override
    protected IoEventLoop newChild(Executor executor, IoHandlerFactory io, Object... args) {
        ThreadWatch watch = ThreadWatch.current();
        Promise<Void> terminated = ImmediateEventExecutor.INSTANCE.newPromise();
        Executor reporting = loop -> executor.execute(() -> {
            try {
                loop.run();
            } finally {
                terminated.trySuccess(null);
            }
        });
        return new SingleThreadIoEventLoop(
                this, reporting, io, Integer.MAX_VALUE, RejectedExecutionHandlers.reject(), MAX_TASKS_MS) {
            private final RegistrationQueue accepted = new RegistrationQueue(this);

            @Override
            public ChannelFuture register(ChannelPromise registration) {
                if (registration.channel().parent() == null) {
                    return super.register(registration);
                }
                accepted.add(registration);
                return registration;
            }

            /** Netty's own future notifies the group on a global thread, which would outlive the pool by a second. */
            @Override
            public Future<?> terminationFuture() {
                return terminated;
            }

            @Override
            protected void run() {
                // Without a scheduled task, Netty wakes an idle loop every second.
                var unused = scheduleAtFixedRate(() -> {}, 1, 1, TimeUnit.HOURS);
                watch.watching(super::run).run();
                ioHandler().prepareToDestroy(); // Netty leaves the sockets open if shutdown starts during a task.
            }
        };
    }

    /**
     * Shuts down the loops after their running tasks.
     *
     * @param waitSeconds how long to wait for each loop; 0 only initiates the shutdown, which is required when called
     *     from one of the loops
     */
    public void shutdownAndWait(long waitSeconds) {
        shutdownGracefully(0, waitSeconds, TimeUnit.SECONDS).awaitUninterruptibly(waitSeconds, TimeUnit.SECONDS);
        if (waitSeconds != 0) {
            Threads.joinAll(threadFactory.created, TimeUnit.SECONDS.toMillis(waitSeconds));
        }
    }

    /**
     * Records the event loops' threads so that they can be joined: a loop reports termination slightly before its
     * thread exits.
     */
    private static final class TrackingThreadFactory extends DefaultThreadFactory {
        private final Queue<Thread> created = new ConcurrentLinkedQueue<>();

        private TrackingThreadFactory(String name) {
            super(name, true);
        }

        @Override
        public Thread newThread(Runnable task) {
            Thread thread = super.newThread(task);
            created.add(thread);
            return thread;
        }
    }
}

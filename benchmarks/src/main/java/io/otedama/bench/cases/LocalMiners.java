package io.otedama.bench.cases;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** Machines in this process that mine at a {@link LocalV1FrontEnd}, which ends their connections and is closed before them. For one thread. */
final class LocalMiners implements AutoCloseable {
    /** So many shake hands at the same time. */
    static final int AT_ONCE = 500;

    private static final long WAIT_SECONDS = 60;

    private final LocalV1FrontEnd pool;
    private final String address;
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("local-miners", true), LocalIoHandler.newFactory());

    /**
     * @param address that they mine for
     */
    LocalMiners(LocalV1FrontEnd pool, String address) {
        this.pool = pool;
        this.address = address;
    }

    /**
     * Opens sessions {@code from} to {@code to}, exclusive, and waits until each has answers to its shares, or nothing moves.
     *
     * @param shares of each, 1 to 9
     * @return the first thing that the pool refused; empty when it accepted all
     */
    String open(int from, int to, int shares) throws InterruptedException {
        Semaphore places = new Semaphore(AT_ONCE);
        AtomicReference<String> trouble = new AtomicReference<>("");
        AtomicInteger number = new AtomicInteger(from);
        Bootstrap bootstrap = new Bootstrap()
                .group(group)
                .channel(LocalChannel.class)
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        String worker = address + ".rig" + number.getAndIncrement();
                        channel.pipeline().addLast(new LocalMiner(worker, shares, problem -> {
                            trouble.compareAndSet("", problem);
                            places.release();
                        }));
                    }
                });
        boolean moves = true;
        for (int i = from; i < to && moves; i++) {
            moves = places.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS);
            // without a name of its own a channel takes 32 bits of hash, and two of 100,000 may be the same
            bootstrap.connect(pool.address(), new LocalAddress("miner-" + i)).addListener(connected -> {
                if (!connected.isSuccess()) {
                    trouble.compareAndSet("", String.valueOf(connected.cause()));
                    places.release();
                }
            });
        }
        if (!moves || !places.tryAcquire(AT_ONCE, WAIT_SECONDS, TimeUnit.SECONDS)) {
            trouble.compareAndSet("", "no answer for " + WAIT_SECONDS + " s");
        }
        return String.valueOf(trouble.get());
    }

    @Override
    public void close() {
        group.shutdownGracefully(0, WAIT_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(WAIT_SECONDS, TimeUnit.SECONDS);
    }
}

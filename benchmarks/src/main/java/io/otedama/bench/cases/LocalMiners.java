package io.otedama.bench.cases;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.otedama.bench.miner.Miner;
import io.otedama.bench.miner.MinerLoops;
import io.otedama.bench.miner.ShareKind;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Machines in this process that mine at a {@link LocalV1FrontEnd}, which ends their connections and is closed before them. For one thread. */
final class LocalMiners implements AutoCloseable {
    /** So many shake hands at the same time. */
    static final int AT_ONCE = 500;

    private static final long WAIT_SECONDS = 60;

    private final LocalV1FrontEnd pool;
    private final int shares;

    private final Semaphore places = new Semaphore(AT_ONCE);
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("local-miners", true), LocalIoHandler.newFactory());
    private volatile @Nullable String trouble;

    /**
     * @param shares of each machine
     */
    LocalMiners(LocalV1FrontEnd pool, int shares) {
        this.pool = pool;
        this.shares = shares;
    }

    /** Opens sessions {@code from} to {@code to}, exclusive, and waits until each has its shares accepted. */
    void open(int from, int to) throws InterruptedException {
        for (int i = from; i < to; i++) {
            int number = i;
            take(1);
            // without a name of its own a channel takes 32 bits of hash, and two of 100,000 may be the same
            var unused = new Bootstrap()
                    .group(group)
                    .channel(LocalChannel.class)
                    .handler(MinerLoops.initializer(channel -> join(channel, number)))
                    .connect(pool.address(), new LocalAddress("miner-" + number));
        }
        take(AT_ONCE);
        places.release(AT_ONCE);
    }

    private void take(int count) throws InterruptedException {
        if (!places.tryAcquire(count, WAIT_SECONDS, TimeUnit.SECONDS) || trouble != null) {
            throw new IllegalStateException("sessions did not come about: "
                    + Objects.toString(trouble, "no answer for " + WAIT_SECONDS + " s"));
        }
    }

    @Override
    public void close() {
        MinerLoops.end(group);
    }

    /** The miner leaves its channel when its shares are answered: its memory is not the pool's. */
    private void join(Channel channel, int number) {
        Miner.Listener listener = new Miner.Listener() {
            @Override
            public void onWork(Miner miner) {
                while (miner.hasRoom()) {
                    miner.submit(ShareKind.GOOD);
                }
            }

            @Override
            public void onReply(Miner miner, Miner.Submit submit, int code, String message) {
                if (code != 0) {
                    trouble = "a share was refused: " + message;
                }
                if (miner.outstanding() == 0) {
                    channel.pipeline().removeLast();
                    places.release();
                }
            }

            @Override
            public void onClosed(Miner miner, int unanswered, String why) {
                trouble = why;
                places.release();
            }
        };
        new Miner(MeasuredPool.miners(shares), number, listener).join(channel);
    }
}

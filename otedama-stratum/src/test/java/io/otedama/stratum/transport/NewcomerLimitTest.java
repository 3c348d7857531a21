package io.otedama.stratum.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Rule 30: established connections do not wait behind a crowd of new ones. Checks the order of events on one event
 * loop, not timing.
 */
class NewcomerLimitTest {
    private static final int CROWD = 200;
    private static final int STAYS = -1;
    private static final byte WORD = 'x';

    private final List<AutoCloseable> open = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (int i = open.size() - 1; i >= 0; i--) {
            open.get(i).close();
        }
    }

    private Socket connect(InetSocketAddress server) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.getPort());
        open.add(socket);
        return socket;
    }

    /** Records the order in which connections are read: {@code ESTABLISHED}, or the number of a new connection. */
    private static final class Ear extends ChannelInitializer<Channel> {
        private final NewConnectionLimit turnstile;
        private final List<Integer> heard = new ArrayList<>();
        private final CountDownLatch crowd = new CountDownLatch(CROWD);
        private int entered;

        Ear(NewConnectionLimit turnstile) {
            this.turnstile = turnstile;
        }

        @Override
        protected void initChannel(Channel channel) {
            int number = entered++ - 1;
            channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
                @Override
                public void channelRead(ChannelHandlerContext ctx, Object message) {
                    ((ByteBuf) message).release();
                    heard.add(number);
                    if (number != STAYS) {
                        crowd.countDown();
                    }
                }
            });
            turnstile.enter(channel);
        }
    }

    /**
     * The loop is blocked until all connections have been made and have sent a byte. Then a loop task makes the
     * established connection send another byte in every iteration, for the next iteration to read.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rule30_whoStayedIsHeardInEveryTurnOfTheLoop(boolean epoll) throws Exception {
        EventLoops loops = new EventLoops("turnstile", 1, 1, epoll);
        open.add(loops);
        EventLoop loop = loops.loops().get(0);
        Ear ear = new Ear(new NewConnectionLimit(loops.loops()));
        Channel listening = new ServerBootstrap()
                .group(loops.acceptors(), loops.workers())
                .channel(loops.serverChannel())
                .childHandler(ear)
                .bind(InetAddress.getLoopbackAddress(), 0)
                .sync()
                .channel();
        InetSocketAddress server = (InetSocketAddress) listening.localAddress();
        Socket stays = connect(server);
        stays.getOutputStream().write(WORD);
        CountDownLatch everybodySpoke = new CountDownLatch(1);
        loop.execute(() -> waitFor(everybodySpoke));
        for (int i = 0; i < CROWD; i++) {
            connect(server).getOutputStream().write(WORD);
        }
        loop.scheduleAtFixedRate(() -> say(stays), 1, 1, TimeUnit.NANOSECONDS);
        everybodySpoke.countDown();

        assertThat(ear.crowd.await(60, TimeUnit.SECONDS)).isTrue();

        List<Integer> order = loop.submit(() -> List.copyOf(ear.heard)).get();
        assertThat(longestRunOfNewcomers(order)).as("%s", order).isLessThanOrEqualTo(2 * NewConnectionLimit.PER_TURN);
        assertThat(order.stream().filter(who -> who != STAYS))
                .as("first come, first served")
                .isSorted();
    }

    /** Registering a connection takes a millisecond here, and all of them are already accepted. */
    @Test
    void rule30_whoStayedIsHeardWhileACrowdIsTakenIn() throws Exception {
        EventLoops loops = new EventLoops("crowd", 1, 1, true);
        open.add(loops);
        AtomicInteger takenIn = new AtomicInteger();
        BlockingQueue<Integer> heardAfter = new LinkedBlockingQueue<>();
        Channel listening = new ServerBootstrap()
                .group(loops.acceptors(), loops.workers())
                .channel(loops.serverChannel())
                .childHandler(new ChannelInboundHandlerAdapter() {
                    @Override
                    public void channelRead(ChannelHandlerContext ctx, Object message) {
                        ((ByteBuf) message).release();
                        heardAfter.add(takenIn.get());
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .sync()
                .channel();
        Socket stays = connect((InetSocketAddress) listening.localAddress());
        say(stays);
        assertThat(heardAfter.poll(60, TimeUnit.SECONDS)).isZero();
        CountDownLatch everybodyIsThere = new CountDownLatch(1);
        EventLoop loop = loops.loops().get(0);
        loop.execute(() -> waitFor(everybodyIsThere));
        for (int i = 0; i < CROWD; i++) {
            loop.execute(() -> {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
                takenIn.incrementAndGet();
            });
        }
        say(stays);
        everybodyIsThere.countDown();

        assertThat(heardAfter.poll(60, TimeUnit.SECONDS)).isLessThan(CROWD);
    }

    private static int longestRunOfNewcomers(List<Integer> order) {
        int longest = 0;
        int run = 0;
        for (int who : order) {
            run = who == STAYS ? 0 : run + 1;
            longest = Math.max(longest, run);
        }
        return longest;
    }

    private static void waitFor(CountDownLatch event) {
        try {
            assertThat(event.await(60, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void say(Socket socket) {
        try {
            socket.getOutputStream().write(WORD);
        } catch (IOException e) {
            // The test has finished.
        }
    }

    @Test
    void aConnectionOfAnotherServerIsAMistake() {
        try (EventLoops loops = new EventLoops("turnstile", 1, 1, false)) {
            NewConnectionLimit turnstile = new NewConnectionLimit(loops.loops());
            assertThatThrownBy(() -> turnstile.enter(new EmbeddedChannel()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("does not own");
        }
    }
}

package io.otedama.stratum.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.byLessThan;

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
class NewConnectionLimitTest {
    private static final int CROWD = 200;
    private static final int ESTABLISHED = -1;
    private static final byte PAYLOAD = 'x';

    private final List<AutoCloseable> resources = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (int i = resources.size() - 1; i >= 0; i--) {
            resources.get(i).close();
        }
    }

    private Socket connect(InetSocketAddress server) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.getPort());
        resources.add(socket);
        return socket;
    }

    /** Records the order in which connections are read: {@code ESTABLISHED}, or the number of a new connection. */
    private static final class ReadRecorder extends ChannelInitializer<Channel> {
        private final NewConnectionLimit limit;
        private final List<Integer> readOrder = new ArrayList<>();
        private final CountDownLatch crowd = new CountDownLatch(CROWD);
        private int entered;

        ReadRecorder(NewConnectionLimit limit) {
            this.limit = limit;
        }

        @Override
        protected void initChannel(Channel channel) {
            int number = entered++ - 1;
            channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
                @Override
                public void channelRead(ChannelHandlerContext ctx, Object message) {
                    ((ByteBuf) message).release();
                    readOrder.add(number);
                    if (number != ESTABLISHED) {
                        crowd.countDown();
                    }
                }
            });
            limit.enter(channel);
        }
    }

    /**
     * The loop is blocked until all connections have been made and have sent a byte. Then a loop task makes the
     * established connection send another byte in every iteration, for the next iteration to read.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rule30_establishedConnectionIsReadInEveryLoopIteration(boolean epoll) throws Exception {
        EventLoops loops = new EventLoops("turnstile", 1, 1, epoll);
        resources.add(loops);
        EventLoop loop = loops.loops().get(0);
        ReadRecorder recorder = new ReadRecorder(new NewConnectionLimit(loops.loops()));
        Channel listening = new ServerBootstrap()
                .group(loops.acceptors(), loops.workers())
                .channel(loops.serverChannel())
                .childHandler(recorder)
                .bind(InetAddress.getLoopbackAddress(), 0)
                .sync()
                .channel();
        InetSocketAddress server = (InetSocketAddress) listening.localAddress();
        Socket established = connect(server);
        established.getOutputStream().write(PAYLOAD);
        CountDownLatch allSent = new CountDownLatch(1);
        loop.execute(() -> waitFor(allSent));
        for (int i = 0; i < CROWD; i++) {
            connect(server).getOutputStream().write(PAYLOAD);
        }
        loop.scheduleAtFixedRate(() -> sendByte(established), 1, 1, TimeUnit.NANOSECONDS);
        allSent.countDown();

        assertThat(recorder.crowd.await(60, TimeUnit.SECONDS)).isTrue();

        List<Integer> order = loop.submit(() -> List.copyOf(recorder.readOrder)).get();
        assertThat(longestRunOfNewcomers(order)).as("%s", order).isLessThanOrEqualTo(2 * NewConnectionLimit.PER_TURN);
        assertFirstComeFirstServed(order);
    }

    /** Registering a connection takes a millisecond here, and all of them are already accepted. */
    @Test
    void rule30_establishedConnectionIsReadWhileCrowdIsRegistered() throws Exception {
        EventLoops loops = new EventLoops("crowd", 1, 1, true);
        resources.add(loops);
        AtomicInteger registered = new AtomicInteger();
        BlockingQueue<Integer> registeredBeforeRead = new LinkedBlockingQueue<>();
        Channel listening = new ServerBootstrap()
                .group(loops.acceptors(), loops.workers())
                .channel(loops.serverChannel())
                .childHandler(new ChannelInboundHandlerAdapter() {
                    @Override
                    public void channelRead(ChannelHandlerContext ctx, Object message) {
                        ((ByteBuf) message).release();
                        registeredBeforeRead.add(registered.get());
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .sync()
                .channel();
        Socket established = connect((InetSocketAddress) listening.localAddress());
        sendByte(established);
        assertThat(registeredBeforeRead.poll(60, TimeUnit.SECONDS)).isZero();
        CountDownLatch allQueued = new CountDownLatch(1);
        EventLoop loop = loops.loops().get(0);
        loop.execute(() -> waitFor(allQueued));
        for (int i = 0; i < CROWD; i++) {
            loop.execute(() -> {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
                registered.incrementAndGet();
            });
        }
        sendByte(established);
        allQueued.countDown();

        assertThat(registeredBeforeRead.poll(60, TimeUnit.SECONDS)).isLessThan(CROWD);
    }

    /** Within one turn the order is the selector's, and Java 25's NIO selector returns its keys in a hash set. */
    private static void assertFirstComeFirstServed(List<Integer> order) {
        List<Integer> newcomers =
                order.stream().filter(connection -> connection != ESTABLISHED).toList();
        for (int position = 0; position < newcomers.size(); position++) {
            assertThat(newcomers.get(position))
                    .as("connection at position %d of %s", position, newcomers)
                    .isCloseTo(position, byLessThan(NewConnectionLimit.PER_TURN));
        }
    }

    private static int longestRunOfNewcomers(List<Integer> order) {
        int longest = 0;
        int run = 0;
        for (int connection : order) {
            run = connection == ESTABLISHED ? 0 : run + 1;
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

    private static void sendByte(Socket socket) {
        try {
            socket.getOutputStream().write(PAYLOAD);
        } catch (IOException e) {
            // The test has finished.
        }
    }

    @Test
    void rejectsChannelOfAnotherEventLoop() {
        try (EventLoops loops = new EventLoops("turnstile", 1, 1, false)) {
            NewConnectionLimit limit = new NewConnectionLimit(loops.loops());
            assertThatThrownBy(() -> limit.enter(new EmbeddedChannel()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("does not own");
        }
    }
}

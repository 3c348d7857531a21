package io.otedama.node.regtest;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.otedama.bench.miner.MinerLoops;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A scripted coin daemon on loopback, so that different pools are measured on the same work. It speaks as much of Bitcoin Core's
 * JSON-RPC as pools ask, takes any user and password, believes every block, and validates nothing. It serves until {@link #close};
 * any thread.
 *
 * <pre>
 *   pool --HTTP--&gt; FirstByteClock -&gt; HTTP codec -&gt; MockHandler -&gt; MockCalls -&gt; MockChain: tip, template -&gt; MockPayments
 *                  when a request began
 * </pre>
 */
public final class MockNode implements AutoCloseable {
    private static final int BACKLOG = 1_024;
    private static final int READ_BYTES = 64 << 10;

    private final ExecutorService threads = Executors.newCachedThreadPool(new DefaultThreadFactory("mock-node", true));
    private final EventLoopGroup serving = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("mock-node-serve", true), NioIoHandler.newFactory());
    private final MockChain chain;
    private final Channel socket;

    public MockNode(MockNodeConfig config) throws IOException {
        this(config, SubmitObserver.NOBODY);
    }

    /**
     * Makes the first template, then listens.
     *
     * @param observer hears of submitted blocks
     * @throws IOException when the address cannot be used
     */
    public MockNode(MockNodeConfig config, SubmitObserver observer) throws IOException {
        chain = new MockChain(config, threads);
        ChannelFuture bound = new ServerBootstrap()
                .group(serving)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(READ_BYTES))
                .childHandler(initializer(new MockCalls(chain), observer))
                .bind(config.listen())
                .awaitUninterruptibly();
        socket = bound.channel();
        if (!bound.isSuccess()) {
            close();
            throw new IOException("cannot listen on " + config.listen() + "; choose a free port", bound.cause());
        }
        long everyNs = config.blockEvery().toNanos();
        if (everyNs > 0) {
            Runnable block = () -> threads.execute(chain::newBlock);
            var unused = serving.next().scheduleAtFixedRate(block, everyNs, everyNs, TimeUnit.NANOSECONDS);
        }
    }

    /** Some pools end their lines with a bare line feed: that is understood. */
    private ChannelInitializer<Channel> initializer(MockCalls calls, SubmitObserver observer) {
        return MinerLoops.initializer(channel -> {
            FirstByteClock clock = new FirstByteClock();
            channel.pipeline()
                    .addLast(clock)
                    .addLast(new HttpServerCodec(new HttpDecoderConfig().setStrictLineParsing(false)))
                    .addLast(new HttpObjectAggregator(RpcEndpoint.MAX_REQUEST_BYTES))
                    .addLast(new MockHandler(calls, observer, clock, threads));
        });
    }

    /** The port in use. */
    public int port() {
        return ((InetSocketAddress) socket.localAddress()).getPort();
    }

    /** Where a pool finds it. */
    public String url() {
        return "http://user:password@127.0.0.1:" + port();
    }

    /** Height of the tip. */
    int height() {
        return chain.height();
    }

    /** Somebody else finds a block: new tip, long polls are answered. */
    public void newBlock() {
        chain.newBlock();
    }

    /** Waits until the transactions of the next template are made, so that making them disturbs no measurement. */
    public void awaitPrepared() {
        chain.awaitPrepared();
    }

    /** Closes every connection and ends the threads. */
    @Override
    public void close() {
        MinerLoops.end(serving);
        threads.shutdownNow();
    }
}

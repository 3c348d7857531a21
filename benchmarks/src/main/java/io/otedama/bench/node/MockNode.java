package io.otedama.bench.node;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http.HttpVersion;
import io.otedama.bench.miner.MinerLoops;
import io.otedama.bench.run.LoopbackAddress;
import io.otedama.internal.Threads;
import io.otedama.node.regtest.UncheckedChain;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcMethods;
import io.otedama.stratum.transport.EventLoops;
import io.otedama.stratum.transport.LoopGroup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves an {@link UncheckedChain} as a coin daemon on loopback. It accepts any user and password, and trusts every
 * block without validation. It serves until {@link #close}. Thread-safe.
 */
// The timer's future is not needed, and a failed write or close ends the connection.
@SuppressWarnings("FutureReturnValueIgnored")
public final class MockNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MockNode.class);
    private static final int BACKLOG = 1_024;
    private static final int READ_BYTES = 64 << 10;
    private static final int MAX_SUBMISSIONS = 1_024;
    private static final int TEMPLATE_CACHE_SECONDS = 5; // That of Bitcoin Core.
    private static final long SUBMISSION_TIMEOUT_SECONDS = 60;

    private final ExecutorService threads = Executors.newCachedThreadPool(Threads.named("mock-node"));
    private final LoopGroup eventLoops = new LoopGroup("mock-node-serve", 1, NioIoHandler.newFactory());
    private final BlockingQueue<Submission> submissions = new ArrayBlockingQueue<>(MAX_SUBMISSIONS);
    private final UncheckedChain chain;
    private final MockCalls calls;
    private final int port;
    private final List<BlockPublisher> publishers = new CopyOnWriteArrayList<>();

    /** A received {@code submitblock} call. */
    public record Submission(long firstByteNs, long lastByteNs, int blockBytes) {}

    /**
     * Builds the first template, then starts listening.
     *
     * @throws IOException if the address cannot be used
     */
    public MockNode(MockNodeConfig config) throws IOException {
        chain = new UncheckedChain(
                config.network(), config.bits(), config.seed(), config.transactions(), config.scriptBytes());
        calls = new MockCalls(chain, config);
        ChannelFuture bound = new ServerBootstrap()
                .group(eventLoops)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(READ_BYTES))
                .childHandler(MinerLoops.initializer(channel -> new Client().serve(channel)))
                .bind(config.listen())
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            close();
            throw new IOException("cannot listen on " + config.listen() + "; choose a free port", bound.cause());
        }
        port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
        long intervalNs = config.blockEvery().toNanos();
        if (intervalNs > 0) {
            eventLoops.scheduleAtFixedRate(
                    () -> threads.execute(chain::newBlock), intervalNs, intervalNs, TimeUnit.NANOSECONDS);
        }
    }

    /** Makes this many new transactions a second enter the template from now on. */
    public void admitTransactions(int perSecond) {
        eventLoops.scheduleAtFixedRate(
                () -> threads.execute(() -> chain.admitTransactions(perSecond * TEMPLATE_CACHE_SECONDS)),
                TEMPLATE_CACHE_SECONDS,
                TEMPLATE_CACHE_SECONDS,
                TimeUnit.SECONDS);
    }

    /**
     * Announces new blocks over ZMQ from now on.
     *
     * @return the URL to subscribe to
     */
    public String publishBlocks(InetSocketAddress listen) throws IOException {
        LoopbackAddress.require(listen, "a mock node listens on loopback only, not on " + listen);
        BlockPublisher publisher = new BlockPublisher(listen);
        publishers.add(publisher);
        chain.onNewTip(publisher::publish);
        return publisher.url();
    }

    /** Returns the bound port. */
    public int port() {
        return port;
    }

    /** Returns the RPC URL for a pool, with credentials. */
    public String url() {
        return "http://user:password@127.0.0.1:" + port;
    }

    public UncheckedChain chain() {
        return chain;
    }

    /**
     * Waits for the next block whose first byte arrived after the given time. Older submissions are skipped, because on
     * a busy host a block may arrive twice.
     */
    public Submission awaitSubmission(long sinceNs) throws InterruptedException {
        Submission next;
        do {
            next = submissions.poll(SUBMISSION_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (next == null) {
                throw new IllegalStateException(
                        "no block has reached the node in " + SUBMISSION_TIMEOUT_SECONDS + " s");
            }
        } while (next.firstByteNs - sinceNs < 0);
        return next;
    }

    /** Closes all connections and stops the threads. */
    @Override
    public void close() {
        eventLoops.shutdownAndWait(EventLoops.CLOSE_SECONDS);
        threads.shutdownNow();
        publishers.forEach(BlockPublisher::close);
    }

    /**
     * Handles one HTTP connection, one request at a time. Requests run on another thread, because some wait for a
     * block.
     */
    private final class Client extends SimpleChannelInboundHandler<FullHttpRequest> {
        /** When the first byte of the current request arrived; 0 between requests. */
        private long firstByteNs;

        private Future<?> currentCall = CompletableFuture.completedFuture(null);

        /** Sets up the HTTP pipeline. It accepts lines that end with a bare line feed, which some pools send. */
        private void serve(Channel channel) {
            ChannelHandler clock = new ChannelInboundHandlerAdapter() {
                @Override
                public void channelRead(ChannelHandlerContext context, Object bytes) {
                    firstByteNs = firstByteNs == 0 ? System.nanoTime() : firstByteNs;
                    context.fireChannelRead(bytes);
                }
            };
            HttpServerCodec codec = new HttpServerCodec(new HttpDecoderConfig().setStrictLineParsing(false));
            channel.pipeline()
                    .addLast(
                            clock,
                            codec,
                            new HttpServerKeepAliveHandler(),
                            new HttpObjectAggregator(Json.MAX_REQUEST_BYTES),
                            this);
            channel.closeFuture().addListener(closed -> currentCall.cancel(true));
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
            long startNs = firstByteNs;
            long endNs = System.nanoTime();
            firstByteNs = 0;
            byte[] body = ByteBufUtil.getBytes(request.content());
            IntConsumer onBlock = bytes -> submissions.offer(new Submission(startNs, endNs, bytes));
            currentCall = threads.submit(() -> context.writeAndFlush(response(calls.respond(body, onBlock))));
        }

        /** Builds the HTTP response. The body ends with a newline, because some pools read it line by line. */
        private static FullHttpResponse response(RpcMethods.Response rpcResponse) {
            ByteBuf body = Unpooled.wrappedBuffer(Json.write(rpcResponse.body()), new byte[] {'\n'});
            FullHttpResponse response = new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(rpcResponse.status()), body);
            response.headers().set("content-type", "application/json").setInt("content-length", body.readableBytes());
            return response;
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (!(cause instanceof IOException)) {
                LOG.warn("Connection from {} failed", context.channel().remoteAddress(), cause);
            }
            context.close();
        }
    }
}

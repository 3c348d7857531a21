package io.otedama.gateway;

import io.netty.channel.Channel;
import io.otedama.annotation.Internal;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.gateway.GatewayBuilder.GatewayParts;
import io.otedama.gateway.http.Addresses;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.ApiRouter;
import io.otedama.gateway.http.ConnectionChannels;
import io.otedama.gateway.http.ConnectionWatch;
import io.otedama.gateway.http.HostRule;
import io.otedama.gateway.http.HttpLimits;
import io.otedama.gateway.http.HttpMemory;
import io.otedama.gateway.http.ProblemType;
import io.otedama.gateway.http.ReplyWriter;
import io.otedama.gateway.view.PoolSource;
import io.otedama.health.HealthCode;
import io.otedama.internal.HostPorts;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.internal.ThreadWatch;
import io.otedama.internal.Threads;
import io.otedama.internal.TwoSpeedPoll;
import io.otedama.internal.VertxLibraries;
import io.otedama.security.RepeatLog;
import io.otedama.security.TlsKeeper;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolComponent;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves a pool over HTTP. It either runs its own server, from {@link #start} to {@link #close}, or is mounted on the
 * application's Vert.x router with {@link #mountOn}, but not both. It owns neither the pool nor the application's Vert.x
 * instance. It can be started before the pool and then reports the pool's startup health; close it before the pool.
 * Thread-safe.
 *
 * <pre>{@code
 * Gateway gateway = Gateway.builder()
 *         .pool(pool)
 *         .listen(new InetSocketAddress("127.0.0.1", 8080))
 *         .build();
 * gateway.start();
 * }</pre>
 */
public final class Gateway implements PoolComponent {
    private static final Log LOG = Log.of(Gateway.class);
    private static final String NAME = "gateway";
    private static final int EVENT_LOOPS = 2;

    /** The time allowed to start or stop the server. A heavily loaded host can need more than ten seconds. */
    private static final long TIMEOUT_MS = 30_000;

    /** How often Vert.x looks for a blocked event loop, which it only logs. */
    private static final long BLOCKED_LOOP_CHECK_MS = 10_000;

    /** How often the server is checked for a dead thread, and for its first connection. */
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(1);

    private static final String LISTEN_KEY = "http.listen";
    private static final String TLS_KEY = "http.tls";

    /** The time allowed from connecting to the end of the TLS handshake. */
    private static final long HANDSHAKE_TIMEOUT_MS = 5_000;

    /** Without a limit, the kernel keeps megabytes for each client that does not read, and a container is charged for them. */
    private static final int SEND_BUFFER_BYTES = 64 << 10;

    private final GatewayConfig config;
    private final GatewayParts parts;
    private final ThreadWatch owner = ThreadWatch.current();
    private final ScheduledExecutorService watchdog = Threads.sharedScheduler("otedama-http-watch");
    private @Nullable Vertx vertx;
    private @Nullable GatewayAssembly assembly;
    private @Nullable BoundPort boundPort;
    private volatile @Nullable Thread acceptor;
    private volatile @Nullable ConnectionWatch watch;
    private volatile @Nullable TlsKeeper certificate;
    private volatile @Nullable InetSocketAddress boundAddress;

    /** The routes that this gateway added to the application's router. */
    private volatile List<Route> mounted = List.of();

    Gateway(GatewayConfig config, GatewayParts parts) {
        this.config = config;
        this.parts = parts;
    }

    /** Returns a builder with the default settings. */
    public static GatewayBuilder builder() {
        VertxLibraries.require(Gateway.class);
        return new GatewayBuilder();
    }

    @Override
    public String name() {
        return NAME;
    }

    /**
     * Starts the server and returns once it is listening.
     *
     * @throws ConfigurationException if the address is in use or not local (key {@code http.listen}), or the certificate is
     *     unusable (key {@code http.tls})
     * @throws PoolException if the credential files in the data directory are unusable
     * @throws IllegalStateException if the gateway was already started or mounted
     */
    @Override
    public synchronized void start() {
        open(services -> serve(services, null));
    }

    /**
     * Like {@link #start}, but only binds the port. The server and its routes are loaded when the first client connects,
     * so an application whose dashboard nobody opens does not pay for them. Events and charts are recorded from now on.
     */
    @Internal
    public synchronized void startOnDemand() {
        open(services -> {
            BoundPort port = bind();
            Thread thread = Threads.of("otedama-http-accept", () -> serveFirstClient(services, port));
            acceptor = thread;
            thread.start();
        });
    }

    private void open(Consumer<GatewayAssembly> listener) {
        requireNew();
        TlsKeeper keeper = config.tls() == null ? null : TlsKeeper.open(config.tls(), parts.clock(), TLS_KEY);
        certificate = keeper;
        try {
            GatewayAssembly services = new GatewayAssembly(config, parts);
            assembly = services;
            listener.accept(services);
            services.startPeriodicTasks();
            if (keeper != null) {
                keeper.start();
            }
            services.ensureAdmin(parts.oneTimeKey());
        } catch (RuntimeException | Error e) {
            SafeClose.close(this::stop); // Otherwise Vert.x's threads would keep the JVM alive.
            throw e;
        }
    }

    private BoundPort bind() {
        try {
            BoundPort port = BoundPort.open(config.listen());
            boundPort = port;
            boundAddress = new InetSocketAddress(config.listen().getAddress(), port.number());
            return port;
        } catch (IOException e) {
            throw bindFailure(config.listen(), e);
        }
    }

    /** A failure closes only the gateway, and shows in its health: a visitor must not be able to stop the mining. */
    private void serveFirstClient(GatewayAssembly services, BoundPort port) {
        try {
            if (port.awaitClient()) {
                synchronized (this) {
                    if (boundAddress != null) {
                        serve(services, port);
                    }
                }
            }
        } catch (IOException | RuntimeException | LinkageError | ServiceConfigurationError e) {
            LOG.error("The HTTP server failed to start. The pool continues without its dashboard and API", e);
            SafeClose.close(this::stop);
        }
    }

    private void serve(GatewayAssembly services, @Nullable BoundPort port) {
        GuardedRequests guard = new GuardedRequests(parts.pool());
        Addresses addresses = config.addresses();
        AcceptedChannels channels = new AcceptedChannels(port, peer -> addresses.isProxy(peer) || guard.admits(peer));
        Vertx ownVertx = channels.newVertx(vertxOptions());
        vertx = ownVertx;
        HttpMemory memory = new HttpMemory(parts.memory(), addresses, channels);
        ConnectionWatch connections = new ConnectionWatch(config.limits(), parts.clock(), addresses::isProxy);
        watch = connections;
        Router router = createRouter(ownVertx);
        services.mountOn(router, channels, memory, connections);
        HttpServer server = ownVertx.createHttpServer(options(certificate))
                .connectionHandler(connection -> {
                    Channel channel = channels.of(connection);
                    if (channel != null) { // Otherwise the client has already disconnected.
                        RequestSequencer.install(channel, () -> reportAbuse(connection, guard, addresses));
                    }
                    connections.onConnection(connection);
                })
                .invalidRequestHandler(request -> {
                    reportAbuse(request.connection(), guard, addresses);
                    HttpServerRequest.DEFAULT_INVALID_REQUEST_HANDLER.handle(request);
                })
                .requestHandler(request -> {
                    connections.onRequest(request.connection(), addresses.of(request));
                    router.handle(request);
                });
        listen(server);
        // Without a scheduled task, Netty wakes an idle loop every second. This thread's context is also the server's.
        ownVertx.setPeriodic(TimeUnit.HOURS.toMillis(1), timer -> {});
        channels.startAccepting((channel, peer) -> memory.onAccepted(channel, peer, isTls()));
        var unused = watchdog.scheduleWithFixedDelay(
                () -> checkAlive(channels),
                WATCH_INTERVAL.toMillis(),
                WATCH_INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
        Runnable sweep = new RepeatLog(LOG).loggingFailures("otedama-http-watch", connections::sweep);
        BooleanSupplier sweepIfConnected = () -> {
            boolean hasConnections = connections.connections() > 0;
            if (hasConnections) {
                sweep.run();
            }
            return hasConnections;
        };
        new TwoSpeedPoll(watchdog, Duration.ofMillis(ConnectionWatch.SWEEP_MILLIS), sweepIfConnected)
                .start(WATCH_INTERVAL);
    }

    /** Polls, because a thread that dies of a full heap may be unable to notify anybody. */
    private synchronized void checkAlive(AcceptedChannels channels) {
        Vertx broken = vertx;
        if (broken == null || !channels.isBroken()) {
            return;
        }
        boundAddress = null;
        vertx = null;
        try {
            owner.report(
                    "the HTTP server",
                    new PoolException("Its port or one of its threads is gone; see the errors above"));
            broken.close();
        } finally {
            channels.abort();
        }
    }

    private Router createRouter(Vertx ownVertx) {
        Router router = Router.router(ownVertx);
        new HostRule(config.listen().getAddress(), config.origins(), config.addresses()).mountOn(router);
        // Without these handlers, Vert.x logs every request that it cannot route.
        return router.errorHandler(ProblemType.BAD_REQUEST.status(), ApiRouter::handleFailure)
                .errorHandler(
                        ProblemType.NOT_FOUND.status(),
                        context -> ReplyWriter.sendProblem(context, ApiRequest.notFound("No such path")));
    }

    private static void reportAbuse(HttpConnection connection, GuardedRequests guard, Addresses addresses) {
        InetAddress peer = Addresses.of(connection.remoteAddress());
        if (!addresses.isProxy(peer)) { // A proxy only forwards what its clients send.
            guard.reportAbuse(peer);
        }
    }

    private static VertxOptions vertxOptions() {
        return new VertxOptions()
                .setEventLoopPoolSize(EVENT_LOOPS)
                .setWorkerPoolSize(1)
                .setInternalBlockingPoolSize(1)
                .setBlockedThreadCheckInterval(BLOCKED_LOOP_CHECK_MS)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false));
    }

    private void requireNew() {
        if (assembly != null || vertx != null) {
            throw new IllegalStateException("The gateway was already started or mounted; build a new one");
        }
    }

    private HttpServerOptions options(@Nullable TlsKeeper keeper) {
        HttpServerOptions options = new HttpServerOptions()
                .setHttp2ClearTextEnabled(false)
                .setUseAlpn(false)
                .setSendBufferSize(SEND_BUFFER_BYTES)
                // A connection would hold a context of 300 kB off the heap. Responses are compressed when they are
                // rendered.
                .setPerMessageWebSocketCompressionSupported(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setMaxHeaderSize(HttpLimits.MAX_HEADER_BYTES)
                .setMaxInitialLineLength(HttpLimits.MAX_LINE_BYTES)
                .setMaxWebSocketFrameSize(HttpLimits.MAX_LIVE_BYTES)
                .setMaxWebSocketMessageSize(HttpLimits.MAX_LIVE_BYTES)
                .setIdleTimeout((int) config.limits().requestTimeout().toMillis())
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
        if (keeper != null) {
            options.setSsl(true)
                    .setSslHandshakeTimeout(HANDSHAKE_TIMEOUT_MS)
                    .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS)
                    .setKeyCertOptions(KeyCertOptions.wrap(keeper.keyManager()));
        }
        return options;
    }

    private void listen(HttpServer server) {
        InetSocketAddress address = config.listen();
        try {
            HttpServer listening =
                    await(server.listen(address.getPort(), address.getAddress().getHostAddress()));
            boundAddress = new InetSocketAddress(address.getAddress(), listening.actualPort());
        } catch (ExecutionException e) {
            throw bindFailure(address, e);
        }
    }

    private static ConfigurationException bindFailure(InetSocketAddress address, Exception cause) {
        return new ConfigurationException(
                LISTEN_KEY,
                address.getAddress().getHostAddress() + ":" + address.getPort() + " cannot be opened: "
                        + cause.getMessage(),
                "Choose another port, or stop the process that is using it");
    }

    /**
     * Checks that a port can be bound, so that an application can fail early before it starts other things.
     *
     * @throws ConfigurationException if {@link #start} would not be able to bind it
     */
    public static void requireFree(InetSocketAddress address) {
        try {
            HostPorts.requireFree(address);
        } catch (IOException e) {
            throw bindFailure(address, e);
        }
    }

    private static <T> T await(Future<T> future) throws ExecutionException {
        try {
            return future.toCompletionStage().toCompletableFuture().get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PoolException("Interrupted while starting or stopping the HTTP gateway", e);
        } catch (TimeoutException e) {
            throw new PoolException("The HTTP gateway did not start or stop within " + TIMEOUT_MS + " ms", e);
        }
    }

    /** Returns the bound address. Valid only while the gateway is listening. */
    public InetSocketAddress localAddress() {
        InetSocketAddress address = boundAddress;
        if (address == null) {
            throw new IllegalStateException("The gateway is not listening; call start() first");
        }
        return address;
    }

    /** Returns the routes of a started or mounted gateway. */
    synchronized List<ApiRoute> routes() {
        return assembly == null ? List.of() : assembly.routes();
    }

    /**
     * Returns what separate gateways need to know about the pool and its credentials, including this gateway's URL while it is
     * listening.
     *
     * @throws IllegalStateException if the gateway was neither started nor mounted
     */
    @Internal
    public synchronized PoolSource.About about() {
        if (assembly == null) {
            throw new IllegalStateException("the gateway has not started");
        }

        InetSocketAddress address = boundAddress;
        return assembly.about(address == null ? "" : url(address));
    }

    private String url(InetSocketAddress address) {
        return (isTls() ? "https://" : "http://")
                + HostPorts.text(address.getAddress().getHostAddress(), address.getPort());
    }

    /** Returns the number of connected WebSocket clients. */
    public synchronized int liveClients() {
        return assembly == null ? 0 : assembly.liveClients();
    }

    /** Returns whether the gateway serves HTTPS. */
    public boolean isTls() {
        return config.tls() != null;
    }

    /**
     * Adds the routes to a router that the application serves. Connection and header limits are then the application's
     * responsibility. {@link #close} removes the routes again.
     *
     * <p>So are HTTPS and host name checks. On the module path, the WebSockets need {@code --add-exports
     * io.vertx.core/io.vertx.core.net.impl=io.otedama.gateway}.
     *
     * @param hostVertx the router's Vert.x instance. Closing it does not close the gateway
     * @throws IllegalStateException if the gateway was already started or mounted
     */
    public synchronized void mountOn(Router router, Vertx hostVertx) {
        requireNew();
        GatewayAssembly newAssembly = new GatewayAssembly(config, parts);
        assembly = newAssembly;
        List<Route> existingRoutes = router.getRoutes();
        ConnectionChannels channels = ConnectionChannels.ofApplicationServer();
        newAssembly.mountOn(router, channels, new HttpMemory(parts.memory(), config.addresses(), channels), null);
        mounted = router.getRoutes().stream()
                .filter(route -> !existingRoutes.contains(route))
                .toList();
        try {
            newAssembly.startPeriodicTasks();
            newAssembly.ensureAdmin(parts.oneTimeKey());
        } catch (RuntimeException | Error e) {
            SafeClose.close(this);
            throw e;
        }
    }

    @Override
    public void close() {
        stop();
        Thread waiting = acceptor;
        if (waiting != null) { // Outside the lock, for which that thread may be waiting.
            Threads.join(waiting, TIMEOUT_MS);
        }
    }

    private synchronized void stop() {
        watchdog.shutdown();
        boundAddress = null;
        mounted.forEach(Route::remove);
        mounted = List.of();
        SafeClose.close(assembly);
        SafeClose.close(certificate);
        Vertx ownVertx = vertx;
        vertx = null;
        try {
            if (ownVertx != null) {
                await(ownVertx.close());
            }
        } catch (ExecutionException e) {
            throw new PoolException("Failed to stop the HTTP gateway", e);
        } finally {
            SafeClose.close(boundPort);
        }
    }

    @Override
    public ComponentHealth health() {
        InetSocketAddress address = boundAddress;
        ConnectionWatch connections = watch;
        if (address == null) {
            return mounted.isEmpty()
                    ? ComponentHealth.down(NAME, "not listening")
                            .dueTo(
                                    HealthCode.GATEWAY_NOT_LISTENING,
                                    "Wait until the pool has started. If it has, see the log and restart it.")
                    : ComponentHealth.up(NAME, "mounted on the application's server");
        }
        ComponentHealth listeningHealth = ComponentHealth.up(
                        NAME, "listening on " + address.getHostString() + ":" + address.getPort())
                .with("connections", connections == null ? 0 : connections.connections());
        TlsKeeper keeper = certificate;
        return keeper == null ? listeningHealth : keeper.joinedTo(listeningHealth);
    }

    @Override
    public String toString() {
        return NAME;
    }
}

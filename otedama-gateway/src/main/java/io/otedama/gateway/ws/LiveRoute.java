package io.otedama.gateway.ws;

import io.otedama.gateway.http.AccessRule;
import io.otedama.gateway.http.ApiContext;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ConnectionChannels;
import io.otedama.gateway.http.ConnectionWatch;
import io.otedama.gateway.http.HttpMemory;
import io.otedama.gateway.http.ProblemException;
import io.otedama.gateway.http.ProblemType;
import io.otedama.gateway.http.ReplyWriter;
import io.otedama.security.TokenBucket;
import io.otedama.spi.PoolClock;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Upgrades requests to WebSockets and registers them with the {@link LiveHub}. Runs on event loops. */
public final class LiveRoute {
    /** The path of the WebSocket endpoint. */
    public static final String PATH = "/api/v1/live";

    /** The rate limit for a client's messages: the burst size, followed by the sustained rate. */
    private static final int MESSAGE_BURST = 20;

    private static final int MESSAGES_PER_SECOND = 4;
    private static final int WRITE_QUEUE_BYTES = 64 << 10;

    private final LiveHub hub;
    private final ApiContext apiContext;
    private final PoolClock clock;
    private final ConnectionChannels channels;
    private final HttpMemory memory;
    private final @Nullable ConnectionWatch connectionWatch;

    /**
     * @param connectionWatch enforces the connection limits; null if the application's server does that
     */
    public LiveRoute(
            LiveHub hub,
            ApiContext apiContext,
            PoolClock clock,
            ConnectionChannels channels,
            HttpMemory memory,
            @Nullable ConnectionWatch connectionWatch) {
        this.hub = hub;
        this.apiContext = apiContext;
        this.clock = clock;
        this.channels = channels;
        this.memory = memory;
        this.connectionWatch = connectionWatch;
    }

    public void mountOn(Router router) {
        router.get(PATH).handler(this::upgrade);
    }

    private void upgrade(RoutingContext context) {
        HttpServerRequest request = context.request();
        InetAddress address = apiContext.addresses().of(request);
        try {
            admit(request, address);
        } catch (ProblemException e) {
            ReplyWriter.sendProblem(context, e);
            return;
        }
        HttpConnection connection = request.connection();
        AccessRule access = apiContext.access().of(context);
        request.toWebSocket().onComplete(result -> {
            if (result.succeeded()) {
                serve(result.result(), connection, address, access);
            } else {
                hub.releaseSlot();
            }
        });
    }

    private void admit(HttpServerRequest request, InetAddress address) {
        if (apiContext.waitNs(request, address) > 0) {
            throw new ProblemException(ProblemType.TOO_MANY_REQUESTS, "Rate limit exceeded for this IP address", 1);
        }
        if (!"websocket".equalsIgnoreCase(request.getHeader("Upgrade"))) {
            throw ApiRequest.badRequest("This endpoint requires a WebSocket upgrade");
        }
        apiContext.origins().require(request);
        if (!hub.tryAcquireSlot(address)) {
            throw new ProblemException(ProblemType.UNAVAILABLE, "Too many clients are connected", 30);
        }
    }

    private void serve(ServerWebSocket socket, HttpConnection connection, InetAddress address, AccessRule access) {
        VertxSocket vertxSocket;
        try {
            vertxSocket = VertxSocket.guarded(socket, channels.of(connection), memory, address, clock);
        } catch (IllegalStateException e) {
            hub.releaseSlot();
            connection.close();
            return;
        }
        LiveClient client = hub.add(vertxSocket, address, access);
        if (connectionWatch != null) {
            connectionWatch.exemptFromTimeouts(connection);
        }
        try {
            socket.setWriteQueueMaxSize(WRITE_QUEUE_BYTES);
            socket.closeHandler(closed -> removeClient(client, connection));
            installHandlers(socket, vertxSocket, client, address);
        } catch (IllegalStateException e) { // The client closed the socket before the handlers were installed.
            removeClient(client, connection);
            vertxSocket.abort();
        }
    }

    private void removeClient(LiveClient client, HttpConnection connection) {
        hub.remove(client);
        if (connectionWatch != null) {
            connectionWatch.onClosed(connection);
        }
    }

    private void installHandlers(ServerWebSocket socket, VertxSocket guarded, LiveClient client, InetAddress address) {
        TokenBucket bucket = new TokenBucket(MESSAGE_BURST, MESSAGES_PER_SECOND, clock.nanoTime());
        AtomicBoolean busy = new AtomicBoolean();
        socket.exceptionHandler(e -> {}); // The close handler does the cleanup.
        socket.drainHandler(ignored -> client.onWritable());
        socket.binaryMessageHandler(bytes -> client.close(LiveHub.POLICY_VIOLATION, "text only"));
        socket.textMessageHandler(text -> {
            if (!bucket.tryTake(1, clock.nanoTime())) {
                client.close(LiveHub.POLICY_VIOLATION, "too many messages");
                return;
            }
            socket.pause();
            boolean accepted = busy.compareAndSet(false, true)
                    && apiContext.pools().offer(client.isTrusted(), () -> {
                        try {
                            hub.onMessage(client, address, text);
                        } finally {
                            guarded.onHandled(text);
                            busy.set(false);
                            socket.resume();
                        }
                    });
            if (!accepted) {
                client.close(LiveHub.TRY_AGAIN_LATER, "the gateway is busy");
            }
        });
    }
}

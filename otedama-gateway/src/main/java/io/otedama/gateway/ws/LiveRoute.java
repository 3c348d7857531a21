package io.otedama.gateway.ws;

import io.otedama.gateway.http.AccessRule;
import io.otedama.gateway.http.ApiContext;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ConnectionWatch;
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
    private final ApiContext terms;
    private final PoolClock clock;
    private final @Nullable ConnectionWatch watch;

    /**
     * @param watch enforces the connection limits; null if the application's server does that
     */
    public LiveRoute(LiveHub hub, ApiContext terms, PoolClock clock, @Nullable ConnectionWatch watch) {
        this.hub = hub;
        this.terms = terms;
        this.clock = clock;
        this.watch = watch;
    }

    public void mountOn(Router router) {
        router.get(PATH).handler(this::upgrade);
    }

    private void upgrade(RoutingContext context) {
        HttpServerRequest request = context.request();
        InetAddress address = terms.addresses().of(request);
        try {
            admit(request, address);
        } catch (ProblemException e) {
            ReplyWriter.refuse(context, e);
            return;
        }
        HttpConnection connection = request.connection();
        AccessRule access = terms.access().of(context);
        request.toWebSocket().onComplete(done -> {
            if (done.succeeded()) {
                serve(done.result(), connection, address, access);
            } else {
                hub.givePlaceBack();
            }
        });
    }

    private void admit(HttpServerRequest request, InetAddress address) {
        if (terms.waitNs(request, address) > 0) {
            throw new ProblemException(ProblemType.TOO_MANY_REQUESTS, "Rate limit exceeded for this IP address", 1);
        }
        if (!"websocket".equalsIgnoreCase(request.getHeader("Upgrade"))) {
            throw ApiRequest.bad("This endpoint requires a WebSocket upgrade");
        }
        terms.origins().require(request);
        if (!hub.takePlace()) {
            throw new ProblemException(ProblemType.UNAVAILABLE, "Too many clients are connected", 30);
        }
    }

    private void serve(ServerWebSocket socket, HttpConnection connection, InetAddress address, AccessRule access) {
        VertxSocket wire;
        try {
            wire = VertxSocket.guarded(socket, connection, clock);
        } catch (IllegalStateException e) {
            hub.givePlaceBack();
            connection.close();
            return;
        }
        LiveClient client = hub.add(wire, access);
        if (watch != null) {
            watch.release(connection);
        }
        try {
            socket.setWriteQueueMaxSize(WRITE_QUEUE_BYTES);
            socket.closeHandler(closed -> leave(client, connection));
            listen(socket, client, address);
        } catch (IllegalStateException e) { // The client closed the socket before the handlers were installed.
            leave(client, connection);
            wire.cut();
        }
    }

    private void leave(LiveClient client, HttpConnection connection) {
        hub.remove(client);
        if (watch != null) {
            watch.onClosed(connection);
        }
    }

    private void listen(ServerWebSocket socket, LiveClient client, InetAddress address) {
        TokenBucket bucket = new TokenBucket(MESSAGE_BURST, MESSAGES_PER_SECOND, clock.nanoTime());
        AtomicBoolean busy = new AtomicBoolean();
        socket.exceptionHandler(e -> {}); // The close handler does the cleanup.
        socket.drainHandler(room -> client.onRoom());
        socket.binaryMessageHandler(bytes -> client.close(LiveHub.POLICY, "text only"));
        socket.textMessageHandler(text -> {
            if (!bucket.tryTake(1, clock.nanoTime())) {
                client.close(LiveHub.POLICY, "too many messages");
                return;
            }
            socket.pause();
            boolean taken = busy.compareAndSet(false, true)
                    && terms.pools().offer(!client.caller().isAnybody(), () -> {
                        try {
                            hub.onMessage(client, address, text);
                        } finally {
                            busy.set(false);
                            socket.resume();
                        }
                    });
            if (!taken) {
                client.close(LiveHub.TRY_LATER, "the gateway is busy");
            }
        });
    }
}

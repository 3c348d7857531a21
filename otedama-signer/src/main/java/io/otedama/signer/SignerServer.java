package io.otedama.signer;

import io.otedama.error.PoolException;
import io.otedama.internal.HostPorts;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.signer.RpcMethods.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.HttpProcessors;
import org.apache.hc.core5.http.impl.io.DefaultBHttpServerConnection;
import org.apache.hc.core5.http.impl.io.HttpService;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpResponse;
import org.apache.hc.core5.http.protocol.HttpCoreContext;

/** Serves HTTP over mutual TLS, with one thread for each connection. Thread-safe. */
final class SignerServer implements AutoCloseable {
    /** A pool uses one or two. */
    static final int MAX_CONNECTIONS = 32;

    private static final Log LOG = Log.of(SignerServer.class);
    private static final int READ_TIMEOUT_MS = 30_000;
    private static final int ACCEPT_RETRY_MS = 100;

    /** Larger requests are read one at a time, which bounds the memory. */
    private static final int SMALL_REQUEST_BYTES = 64 << 10;

    private static final Http1Config HEADER_LIMITS =
            Http1Config.custom().setMaxHeaderCount(32).setMaxLineLength(4_096).build();

    private final ServerSocket listener;
    private final SSLContext tls;
    private final Function<byte[], Response> methods;
    private final Thread acceptor = Threads.of("otedama-signer-accept", this::acceptAll);
    private final ExecutorService workers = Threads.pool("otedama-signer", MAX_CONNECTIONS, MAX_CONNECTIONS);
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    private final Queue<Socket> unauthenticated = new ArrayBlockingQueue<>(MAX_CONNECTIONS);
    private final Object largeRequest = new Object();

    SignerServer(InetSocketAddress address, SSLContext tls, Function<byte[], Response> methods) {
        this.tls = tls;
        this.methods = methods;
        try {
            // An unresolved address would mean all interfaces.
            InetAddress host =
                    address.isUnresolved() ? InetAddress.getByName(address.getHostString()) : address.getAddress();
            listener = new ServerSocket(address.getPort(), MAX_CONNECTIONS, host);
        } catch (IOException e) {
            throw new PoolException(
                    "the signer cannot listen on " + HostPorts.text(address.getHostString(), address.getPort()) + ": "
                            + e.getMessage() + ". Set listen to a free port on an address of this host",
                    e);
        }
    }

    void start() {
        acceptor.start();
    }

    InetSocketAddress address() {
        return (InetSocketAddress) listener.getLocalSocketAddress();
    }

    private void acceptAll() {
        while (!listener.isClosed()) {
            try {
                admit(listener.accept());
            } catch (IOException e) {
                if (!listener.isClosed()) {
                    LOG.warn("The signer cannot accept a connection: {}", e.toString());
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ACCEPT_RETRY_MS));
                }
            }
        }
    }

    /** At the limit, the oldest unauthenticated connection makes room, so that idle strangers cannot lock the pool out. */
    private void admit(Socket socket) {
        if (connections.size() >= MAX_CONNECTIONS) {
            disconnect(Objects.requireNonNullElse(unauthenticated.poll(), socket));
        }
        connections.add(socket);
        if (socket.isClosed() || !unauthenticated.offer(socket) || !Threads.offer(workers, () -> serve(socket))) {
            disconnect(socket);
        }
    }

    private void serve(Socket socket) {
        try (DefaultBHttpServerConnection connection = new DefaultBHttpServerConnection("https", HEADER_LIMITS)) {
            socket.setSoTimeout(READ_TIMEOUT_MS);
            socket.setTcpNoDelay(true);
            SSLSocket secure = (SSLSocket) tls.getSocketFactory().createSocket(socket, null, true);
            secure.setEnabledProtocols(new String[] {"TLSv1.3"});
            secure.setNeedClientAuth(true);
            secure.startHandshake();
            unauthenticated.remove(socket);
            connection.bind(secure);
            HttpService service = new HttpService(
                    HttpProcessors.server("otedama-signer"),
                    (request, trigger, context) -> trigger.submitResponse(toHttp(respond(request))));
            while (connection.isOpen()) {
                service.handleRequest(connection, HttpCoreContext.create());
            }
        } catch (IOException | HttpException e) {
            LOG.debug("The connection from {} has ended: {}", socket.getRemoteSocketAddress(), e.toString());
        } finally {
            disconnect(socket);
        }
    }

    private Response respond(ClassicHttpRequest request) throws IOException {
        HttpEntity body = request.getEntity();
        if (!request.getMethod().equals("POST") || !"/".equals(request.getPath())) {
            return new Response(HttpStatus.SC_NOT_FOUND, "the signer serves one wallet, at POST /");
        }
        if (body == null || body.getContentLength() < 0) {
            return new Response(HttpStatus.SC_LENGTH_REQUIRED, "the request must have a Content-Length");
        }
        if (body.getContentLength() > RpcRequest.MAX_BYTES) {
            return new Response(
                    HttpStatus.SC_REQUEST_TOO_LONG,
                    "the request is larger than " + (RpcRequest.MAX_BYTES >> 20) + " MiB");
        }
        if (body.getContentLength() <= SMALL_REQUEST_BYTES) {
            return methods.apply(body.getContent().readAllBytes());
        }
        synchronized (largeRequest) {
            return methods.apply(body.getContent().readAllBytes());
        }
    }

    private static ClassicHttpResponse toHttp(Response response) {
        ClassicHttpResponse http = new BasicClassicHttpResponse(response.status());
        http.setEntity(new StringEntity(response.body(), StandardCharsets.UTF_8));
        return http;
    }

    private void disconnect(Socket socket) {
        SafeClose.close(socket);
        unauthenticated.remove(socket);
        connections.remove(socket);
    }

    /** Closes all connections, and waits for the requests in progress, whose responses are lost. */
    @Override
    public void close() {
        SafeClose.close(listener);
        Threads.joinUninterruptibly(acceptor);
        connections.forEach(this::disconnect);
        Threads.shutdownAndWait(workers, READ_TIMEOUT_MS);
    }
}

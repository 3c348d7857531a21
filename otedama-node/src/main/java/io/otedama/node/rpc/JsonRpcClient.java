package io.otedama.node.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.annotation.Internal;
import io.otedama.error.NodeException;
import io.otedama.node.rpc.CallGate.Kind;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/**
 * A JSON-RPC client for one daemon, over persistent HTTP connections. Thread-safe; each call blocks its caller, and the
 * client owns no threads. {@link #close} aborts calls in progress, which then fail with a {@link NodeException}.
 */
public final class JsonRpcClient implements AutoCloseable {
    /** The size of the connection pool. The limit on concurrent calls is lower: see {@link #forWork}. */
    public static final int MAX_CONNECTIONS = 16;

    private final NodeEndpoint endpoint;
    private final RpcLimits limits;
    private final CallGate gate;
    private final boolean guest;
    private final CallSlots slots;
    private final RetryBudget retries = new RetryBudget();
    private final HttpHost host;
    private final HttpConnections http;
    private final HttpConnections warm;
    private final Set<HttpPost> underWay = ConcurrentHashMap.newKeySet();
    private final AtomicLong nextId = new AtomicLong(1);
    private volatile boolean closed;

    /** Creates a client without a circuit breaker. */
    public JsonRpcClient(NodeEndpoint endpoint, RpcLimits limits) {
        this(endpoint, limits, CallGate.ALWAYS);
    }

    /**
     * Creates a client whose calls pass through a gate.
     *
     * @param gate may block calls, which then fail with a {@link CircuitOpenException}
     */
    public JsonRpcClient(NodeEndpoint endpoint, RpcLimits limits, CallGate gate) {
        this(endpoint, limits, gate, true);
    }

    private JsonRpcClient(NodeEndpoint endpoint, RpcLimits limits, CallGate gate, boolean guest) {
        this.endpoint = endpoint;
        this.limits = limits;
        this.gate = gate;
        this.guest = guest;
        this.slots = CallSlots.of(endpoint.name());
        this.host = new HttpHost(endpoint.scheme(), endpoint.host(), endpoint.port());
        this.http = new HttpConnections(limits, false);
        this.warm = new HttpConnections(limits, true);
    }

    /**
     * Creates a client for fetching templates. This process makes at most three concurrent calls to one daemon,
     * including a long poll. Clients created by the constructors share one of those slots and wait for it. Block
     * submissions are exempt.
     */
    public static JsonRpcClient forWork(NodeEndpoint endpoint, RpcLimits limits, CallGate gate) {
        return new JsonRpcClient(endpoint, limits, gate, false);
    }

    /** Returns the node's name, without secrets. */
    public String name() {
        return endpoint.name();
    }

    /** Returns the longest time to wait without receiving data. */
    Duration responseTimeout() {
        return limits.responseTimeout();
    }

    /** Makes a call with the default response time-out. */
    public JsonNode call(String method, Object... params) {
        return call(limits.responseTimeout(), method, List.of(params));
    }

    /**
     * Like {@link #call(String, Object...)}, but never sent again if the connection closes without a response. Use it when
     * a repeat would get a different result because the daemon carried out the first attempt.
     */
    public JsonNode callOnce(String method, Object... params) {
        LongFunction<HttpEntity> body = id -> RpcMessage.request(id, method, List.of(params));
        return send(new Call(http, Kind.USUAL, limits.responseTimeout(), method, body, false));
    }

    /** Like {@link #callOnce}, with named parameters, whose positions may differ between daemons. */
    @Internal
    public JsonNode callOnceByName(Duration responseTimeout, String method, Map<String, ?> params) {
        return send(new Call(
                http, Kind.USUAL, responseTimeout, method, id -> RpcMessage.request(id, method, params), false));
    }

    /** Makes a cheap call, waiting at most {@link RpcLimits#QUICK_TIMEOUT}. */
    public JsonNode ask(String method, Object... params) {
        return json(http, Kind.USUAL, quickTimeout(), method, List.of(params));
    }

    /** Like {@link #ask}, but bypasses the circuit breaker. */
    public JsonNode askUrgently(String method, Object... params) {
        return json(http, Kind.URGENT, quickTimeout(), method, List.of(params));
    }

    /**
     * Like {@link #ask}, but over the warm connection of {@link #callUrgently}, which skips connection validation. Use
     * it for calls made every few seconds, which keep that connection open, and for calls that miners wait for.
     */
    JsonNode askWarm(String method, Object... params) {
        return json(warm, Kind.USUAL, quickTimeout(), method, List.of(params));
    }

    private Duration quickTimeout() {
        boolean impatient = limits.responseTimeout().compareTo(RpcLimits.QUICK_TIMEOUT) < 0;
        return impatient ? limits.responseTimeout() : RpcLimits.QUICK_TIMEOUT;
    }

    /**
     * Calls an RPC method.
     *
     * @param responseTimeout longest time without receiving data
     * @return the {@code result}, which may be a JSON null
     * @throws RpcException if the daemon returns an error
     * @throws UnauthorizedException if the daemon rejects the credentials, even after the cookie was read again
     * @throws CircuitOpenException if the call was blocked and nothing was sent
     * @throws NodeException if the response is missing or malformed
     */
    public JsonNode call(Duration responseTimeout, String method, List<?> params) {
        return json(http, Kind.USUAL, responseTimeout, method, params);
    }

    /** Like {@link #call(Duration, String, List)}, for a long poll, which the daemon deliberately keeps open. */
    public JsonNode await(Duration responseTimeout, String method, List<?> params) {
        return json(http, Kind.PATIENT, responseTimeout, method, params);
    }

    /**
     * Like {@link #call(Duration, String, List)} with a single parameter, {@code bytes}, which is hex-encoded while it
     * is sent. Bypasses the circuit breaker.
     */
    public JsonNode callUrgently(Duration responseTimeout, String method, byte[] bytes) {
        return callUrgently(responseTimeout, method, bytes, () -> {});
    }

    /**
     * Like {@link #callUrgently(Duration, String, byte[])}, but holds back the end of the request.
     *
     * @param beforeEnd runs when all but the end has been sent; the node cannot parse the request until it returns
     */
    JsonNode callUrgently(Duration responseTimeout, String method, byte[] bytes, Runnable beforeEnd) {
        LongFunction<HttpEntity> body = id -> RpcMessage.hexRequest(id, method, bytes, beforeEnd);
        return send(new Call(warm, Kind.URGENT, responseTimeout, method, body, true));
    }

    private JsonNode json(HttpConnections via, Kind kind, Duration timeout, String method, List<?> params) {
        return send(new Call(via, kind, timeout, method, id -> RpcMessage.request(id, method, params), true));
    }

    /**
     * One RPC call, which may take several attempts.
     *
     * @param timeout longest time without receiving data
     * @param body creates the request body for an attempt's ID
     * @param isRepeatable whether it may be sent again if the connection closes without a response
     */
    private record Call(
            HttpConnections via,
            Kind kind,
            Duration timeout,
            String method,
            LongFunction<HttpEntity> body,
            boolean isRepeatable) {}

    private JsonNode send(Call call) {
        Credentials credentials = endpoint.credentials();
        return gate.pass(call.kind, () -> {
            String login = credentials.authorization();
            try {
                return attempt(call, login);
            } catch (UnauthorizedException e) {
                if (!credentials.refresh(login)) { // A call is retried only if the node has written a new cookie.
                    throw e;
                }
                return attempt(call, credentials.authorization());
            }
        });
    }

    private JsonNode attempt(Call call, String login) {
        long id = nextId.getAndIncrement();
        HttpEntity body = call.body.apply(id);
        Answer answer;
        retries.onCall();
        Duration patience = guest ? call.timeout : limits.connectTimeout();
        Runnable release = slots.take(call.kind, guest, patience.toNanos(), () -> closed);
        if (release == null) {
            throw new BrokenOffException(name() + " has too many calls in progress to accept " + call.method);
        }
        try {
            answer = exchangeOrRepeat(call, login, body);
        } catch (IOException e) {
            throw closed
                    ? new BrokenOffException("the connection to " + name() + " was closed during " + call.method, e)
                    : Outage.of(name(), e, call.method, call.timeout);
        } finally {
            release.run();
        }
        if (answer.status() == HttpStatus.SC_UNAUTHORIZED) {
            throw new UnauthorizedException(name());
        }
        return RpcMessage.result(name(), call.method, id, answer);
    }

    /** Repeats the call once if there is no response, which usually means that the daemon had closed an idle connection. */
    private Answer exchangeOrRepeat(Call call, String login, HttpEntity body) throws IOException {
        try {
            return exchange(call, login, body);
        } catch (NoHttpResponseException e) {
            call.via.dropIdle(); // The other connections have been idle even longer.
            if (!call.isRepeatable || (call.kind != Kind.URGENT && !retries.tryRetry())) {
                throw e;
            }
            return exchange(call, login, body);
        }
    }

    private Answer exchange(Call call, String login, HttpEntity body) throws IOException {
        HttpPost post = new HttpPost(endpoint.path());
        post.setHeader("Authorization", login);
        post.setEntity(body);
        post.setConfig(RequestConfig.custom()
                .setResponseTimeout(Timeout.of(call.timeout))
                .setConnectionRequestTimeout(Timeout.of(limits.connectTimeout()))
                .setAuthenticationEnabled(false)
                .build());
        long deadlineNs = System.nanoTime() + call.timeout.toNanos() * RpcLimits.TOTAL_FACTOR;
        underWay.add(post);
        try {
            if (closed) {
                throw new BrokenOffException("the connection to " + name() + " is closed");
            }
            return call.via.client().execute(host, post, r -> Answer.read(r, limits.maxResponseBytes(), deadlineNs));
        } catch (SocketException e) {
            boolean broke = call.via == warm && !post.isCancelled() && !(e instanceof ConnectException);
            throw broke
                    ? new NoHttpResponseException(e.getMessage(), e)
                    : e; // A warm connection is not validated before use, so it may have been stale.
        } catch (IllegalStateException e) {
            throw new IOException("call aborted", e); // The library throws this when it is closed during a call.
        } finally {
            underWay.remove(post);
        }
    }

    /** Returns the budget for retrying calls after a broken connection. */
    public RetryBudget retries() {
        return retries;
    }

    /** Aborts calls in progress without waiting; the client remains usable. */
    public void cancelAll() {
        underWay.forEach(HttpPost::cancel);
    }

    /** Aborts calls in progress and closes all sockets, without waiting. Idempotent. */
    @Override
    public void close() {
        closed = true;
        cancelAll();
        http.client().close(CloseMode.IMMEDIATE);
        warm.client().close(CloseMode.IMMEDIATE);
    }

    @Override
    public String toString() {
        return "JSON-RPC client of " + endpoint;
    }
}

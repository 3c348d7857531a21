package io.otedama.node.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.annotation.Internal;
import io.otedama.error.NodeException;
import io.otedama.internal.RenewedClient;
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
import org.apache.hc.core5.util.Timeout;

/**
 * A JSON-RPC client for one daemon, over persistent HTTP connections. Thread-safe; each call blocks its caller, and the
 * client owns no threads. {@link #close} aborts calls in progress, which then fail with a {@link NodeException}.
 */
@Internal
public final class JsonRpcClient implements AutoCloseable {
    /** The size of the connection pool. The limit on concurrent calls is lower: see {@link #forWork}. */
    public static final int MAX_CONNECTIONS = 16;

    private final NodeEndpoint endpoint;
    private final RpcLimits limits;
    private final CallGate gate;
    private final boolean lowPriority;
    private final CallSlots slots;
    private final RetryBudget retries = new RetryBudget();
    private final HttpHost host;
    private final RenewedClient<HttpConnections> connections;
    private final RenewedClient<HttpConnections> warmConnections;
    private final Set<HttpPost> inFlight = ConcurrentHashMap.newKeySet();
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

    private JsonRpcClient(NodeEndpoint endpoint, RpcLimits limits, CallGate gate, boolean lowPriority) {
        this.endpoint = endpoint;
        this.limits = limits;
        this.gate = gate;
        this.lowPriority = lowPriority;
        this.slots = CallSlots.of(endpoint.name());
        this.host = new HttpHost(endpoint.scheme(), endpoint.host(), endpoint.port());
        this.connections = connections(false);
        this.warmConnections = connections(true);
    }

    private RenewedClient<HttpConnections> connections(boolean warm) {
        return new RenewedClient<>(
                () -> new HttpConnections(limits, warm, endpoint.signerTls()), HttpConnections::close);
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

    /** Returns what follows the word "daemon" or "node" in a message. A signer does not reveal its daemon's address. */
    @Internal
    public String daemonName() {
        return isSigner() ? "behind the signer at " + name() : name();
    }

    /** See {@link NodeEndpoint#isSigner}. */
    public boolean isSigner() {
        return endpoint.isSigner();
    }

    /** Returns the longest time to wait without receiving data. */
    @Internal
    public Duration responseTimeout() {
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
        return send(new Call(connections, Kind.USUAL, limits.responseTimeout(), method, body, false));
    }

    /** Like {@link #callOnce}, with named parameters, whose positions may differ between daemons. */
    @Internal
    public JsonNode callOnceByName(Duration responseTimeout, String method, Map<String, ?> params) {
        return send(new Call(
                connections, Kind.USUAL, responseTimeout, method, id -> RpcMessage.request(id, method, params), false));
    }

    /** Makes a cheap call, waiting at most {@link RpcLimits#QUICK_TIMEOUT}. */
    public JsonNode ask(String method, Object... params) {
        return callJson(connections, Kind.USUAL, quickTimeout(), method, List.of(params));
    }

    /** Like {@link #ask}, but bypasses the circuit breaker. */
    public JsonNode askUrgently(String method, Object... params) {
        return callJson(connections, Kind.URGENT, quickTimeout(), method, List.of(params));
    }

    /**
     * Like {@link #ask}, but over the warm connection of {@link #callUrgently}, which skips connection validation. Use
     * it for calls made every few seconds, which keep that connection open, and for calls that miners wait for.
     */
    JsonNode callWarm(String method, Object... params) {
        return callJson(warmConnections, Kind.USUAL, quickTimeout(), method, List.of(params));
    }

    private Duration quickTimeout() {
        boolean shorterThanQuick = limits.responseTimeout().compareTo(RpcLimits.QUICK_TIMEOUT) < 0;
        return shorterThanQuick ? limits.responseTimeout() : RpcLimits.QUICK_TIMEOUT;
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
        return callJson(connections, Kind.USUAL, responseTimeout, method, params);
    }

    /** Like {@link #call(String, Object...)}, for a result with a long list of transactions. */
    JsonNode call(TransactionMapper mapper, String method, List<?> params) {
        LongFunction<HttpEntity> body = id -> RpcMessage.request(id, method, params);
        return send(new Call(connections, Kind.USUAL, limits.responseTimeout(), method, body, true, mapper));
    }

    /** Like {@link #call(Duration, String, List)}, for a long poll, which the daemon deliberately keeps open. */
    public JsonNode await(Duration responseTimeout, String method, List<?> params) {
        return callJson(connections, Kind.PATIENT, responseTimeout, method, params);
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
        return send(new Call(warmConnections, Kind.URGENT, responseTimeout, method, body, true));
    }

    /**
     * Proposes a block.
     *
     * @param inBackground whether nobody waits for the result. The call then takes the slot of wallets and tools, and
     *     its time-out does not count against the circuit breaker, so that it never costs the pool a template
     */
    JsonNode propose(String method, byte[] block, boolean inBackground) {
        LongFunction<HttpEntity> body = id -> RpcMessage.proposalRequest(id, method, block);
        Call call = new Call(connections, Kind.USUAL, limits.responseTimeout(), method, body, true);
        return inBackground ? send(call, Kind.PATIENT, true) : send(call);
    }

    private JsonNode callJson(
            RenewedClient<HttpConnections> connections, Kind kind, Duration timeout, String method, List<?> params) {
        return send(new Call(connections, kind, timeout, method, id -> RpcMessage.request(id, method, params), true));
    }

    /**
     * One RPC call, which may take several attempts.
     *
     * @param timeout longest time without receiving data
     * @param body creates the request body for an attempt's ID
     * @param isRepeatable whether it may be sent again if the connection closes without a response
     */
    private record Call(
            RenewedClient<HttpConnections> connections,
            Kind kind,
            Duration timeout,
            String method,
            LongFunction<HttpEntity> body,
            boolean isRepeatable,
            TransactionMapper mapper) {
        Call(
                RenewedClient<HttpConnections> connections,
                Kind kind,
                Duration timeout,
                String method,
                LongFunction<HttpEntity> body,
                boolean isRepeatable) {
            this(connections, kind, timeout, method, body, isRepeatable, TransactionMapper.NONE);
        }
    }

    private JsonNode send(Call call) {
        return send(call, call.kind, lowPriority);
    }

    private JsonNode send(Call call, Kind kindAtGate, boolean hasLowPriority) {
        Credentials credentials = endpoint.credentials();
        return gate.pass(kindAtGate, () -> {
            String authorization = credentials.authorization();
            try {
                return attempt(call, authorization, hasLowPriority);
            } catch (UnauthorizedException e) {
                // A call is retried only if the node has written a new cookie.
                if (!credentials.refresh(authorization)) {
                    throw e;
                }
                return attempt(call, credentials.authorization(), hasLowPriority);
            }
        });
    }

    private JsonNode attempt(Call call, String authorization, boolean hasLowPriority) {
        long id = nextId.getAndIncrement();
        HttpEntity body = call.body.apply(id);
        RpcResponse response;
        retries.onCall();
        Duration slotTimeout = hasLowPriority ? call.timeout : limits.connectTimeout();
        Runnable release = slots.take(call.kind, hasLowPriority, slotTimeout.toNanos(), () -> closed);
        if (release == null) {
            throw new BrokenOffException(name() + " has too many calls in progress to accept " + call.method);
        }
        try {
            response = exchangeWithRetry(call, authorization, body);
        } catch (IOException e) {
            if (closed) {
                throw new BrokenOffException("the connection to " + name() + " was closed during " + call.method, e);
            }
            throw endpoint.isSigner()
                    ? SignerOutage.of(name(), e, call.method, call.timeout)
                    : Outage.of(name(), e, call.method, call.timeout);
        } finally {
            release.run();
        }
        if (response.status() == HttpStatus.SC_UNAUTHORIZED) {
            throw new UnauthorizedException(name(), endpoint.credentials() instanceof CookieFile);
        }
        if (endpoint.isSigner() && response.status() == HttpStatus.SC_SERVICE_UNAVAILABLE) {
            throw SignerOutage.unavailable(name(), response);
        }
        return RpcMessage.result(name(), call.method, id, response);
    }

    /** Repeats the call once if there is no response, which usually means that the daemon had closed an idle connection. */
    private RpcResponse exchangeWithRetry(Call call, String authorization, HttpEntity body) throws IOException {
        try {
            return exchange(call, authorization, body);
        } catch (NoHttpResponseException e) {
            // The other connections have been idle even longer.
            var unused = call.connections.call(pool -> {
                pool.closeIdle();
                return pool;
            });
            if (!call.isRepeatable || (call.kind != Kind.URGENT && !retries.tryRetry())) {
                throw e;
            }
            return exchange(call, authorization, body);
        }
    }

    private RpcResponse exchange(Call call, String authorization, HttpEntity body) throws IOException {
        HttpPost post = new HttpPost(endpoint.path());
        post.setHeader("Authorization", authorization);
        post.setEntity(body);
        post.setConfig(RequestConfig.custom()
                .setResponseTimeout(Timeout.of(call.timeout))
                .setConnectionRequestTimeout(Timeout.of(limits.connectTimeout()))
                .setAuthenticationEnabled(false)
                .build());
        long deadlineNs = System.nanoTime() + call.timeout.toNanos() * RpcLimits.TOTAL_FACTOR;
        inFlight.add(post);
        try {
            if (closed) {
                throw new BrokenOffException("the connection to " + name() + " is closed");
            }
            return call.connections.call(pool -> pool.client()
                    .execute(
                            host,
                            post,
                            r -> RpcResponse.read(r, call.method, limits.maxResponseBytes(), deadlineNs, call.mapper)));
        } catch (SocketException e) {
            boolean staleConnection =
                    call.connections == warmConnections && !post.isCancelled() && !(e instanceof ConnectException);
            // A warm connection is not validated before use, so it may have been stale.
            throw staleConnection ? new NoHttpResponseException(e.getMessage(), e) : e;
        } catch (IllegalStateException e) {
            throw new IOException("call aborted", e); // The library throws this when it is closed during a call.
        } finally {
            inFlight.remove(post);
        }
    }

    /** Returns the budget for retrying calls after a broken connection. */
    public RetryBudget retries() {
        return retries;
    }

    /** Aborts calls in progress without waiting; the client remains usable. */
    public void cancelAll() {
        inFlight.forEach(HttpPost::cancel);
    }

    /** Aborts calls in progress and closes all sockets, without waiting. Idempotent. */
    @Override
    public void close() {
        closed = true;
        cancelAll();
        connections.close();
        warmConnections.close();
    }

    @Override
    public String toString() {
        return "JSON-RPC client of " + endpoint;
    }
}

package io.otedama.node.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.error.NodeException;
import io.otedama.node.rpc.CallGate.Kind;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/**
 * Calls one node's JSON-RPC server over HTTP, keeping connections open. Any number of threads; each call blocks its
 * caller. Owns no thread. {@link #close} breaks the calls under way, which then fail with a {@link NodeException}.
 */
public final class JsonRpcClient implements AutoCloseable {
    /** Connections that are kept. Fewer calls are under way at once: see {@link #forWork}. */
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

    /** Calls go out however the node fares. */
    public JsonRpcClient(NodeEndpoint endpoint, RpcLimits limits) {
        this(endpoint, limits, CallGate.ALWAYS);
    }

    /**
     * @param gate may hold calls back, which then fail with a {@link CircuitOpenException}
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
     * A client for whoever fetches work. At most three calls of this process are under way at one daemon, a long poll included;
     * of these, clients made by the constructors share a single one, and wait for it. Blocks are sent on top of that.
     */
    public static JsonRpcClient forWork(NodeEndpoint endpoint, RpcLimits limits, CallGate gate) {
        return new JsonRpcClient(endpoint, limits, gate, false);
    }

    /** Name of the node, without secrets. */
    public String name() {
        return endpoint.name();
    }

    /** Of silence while waiting for an answer. */
    Duration responseTimeout() {
        return limits.responseTimeout();
    }

    /** A call with the usual response time-out. */
    public JsonNode call(String method, Object... params) {
        return call(limits.responseTimeout(), method, List.of(params));
    }

    /** A light question: waits for {@link RpcLimits#QUICK_TIMEOUT} at most. */
    public JsonNode ask(String method, Object... params) {
        return usual(Kind.USUAL, quickTimeout(), method, List.of(params));
    }

    /** As {@link #ask}, never held back. */
    public JsonNode askUrgently(String method, Object... params) {
        return usual(Kind.URGENT, quickTimeout(), method, List.of(params));
    }

    /**
     * As {@link #ask}, over the connection of {@link #callUrgently}, which saves a look whether it still stands. For what is asked every
     * few seconds, which keeps it open, and for what miners wait for.
     */
    JsonNode askWarm(String method, Object... params) {
        LongFunction<HttpEntity> body = id -> body(id, method, List.of(params));
        return authorized(Kind.USUAL, login -> attempt(warm, login, Kind.USUAL, quickTimeout(), method, body));
    }

    private Duration quickTimeout() {
        boolean impatient = limits.responseTimeout().compareTo(RpcLimits.QUICK_TIMEOUT) < 0;
        return impatient ? limits.responseTimeout() : RpcLimits.QUICK_TIMEOUT;
    }

    /**
     * @param responseTimeout of silence
     * @return the {@code result}, which may be a JSON null
     * @throws RpcException when the node answers with an error
     * @throws UnauthorizedException when the node refuses the credentials, the cookie re-read included
     * @throws CircuitOpenException when the call was held back: nothing was sent
     * @throws NodeException when there is no answer or none that can be understood
     */
    public JsonNode call(Duration responseTimeout, String method, List<?> params) {
        return usual(Kind.USUAL, responseTimeout, method, params);
    }

    /** As {@link #call(Duration, String, List)}, for a question that the node leaves open on purpose: a long poll. */
    public JsonNode await(Duration responseTimeout, String method, List<?> params) {
        return usual(Kind.PATIENT, responseTimeout, method, params);
    }

    private JsonNode usual(Kind kind, Duration responseTimeout, String method, List<?> params) {
        return authorized(
                kind, login -> attempt(http, login, kind, responseTimeout, method, id -> body(id, method, params)));
    }

    /**
     * As {@link #call(Duration, String, List)} with one parameter, {@code bytes} in hex, which is encoded while it is sent; never
     * held back.
     */
    public JsonNode callUrgently(Duration responseTimeout, String method, byte[] bytes) {
        return callUrgently(responseTimeout, method, bytes, () -> {});
    }

    /**
     * As {@link #callUrgently(Duration, String, byte[])}.
     *
     * @param beforeEnd run when all but the end is sent: until it returns, the node cannot understand the call
     */
    JsonNode callUrgently(Duration responseTimeout, String method, byte[] bytes, Runnable beforeEnd) {
        LongFunction<HttpEntity> body = id -> new HexParameter(id, method, bytes, beforeEnd);
        return authorized(Kind.URGENT, login -> attempt(warm, login, Kind.URGENT, responseTimeout, method, body));
    }

    private static HttpEntity body(long id, String method, List<?> params) {
        return new ByteArrayEntity(RpcMessage.request(id, method, params), ContentType.APPLICATION_JSON);
    }

    private JsonNode authorized(Kind kind, Function<String, JsonNode> attempt) {
        Credentials credentials = endpoint.credentials();
        return gate.pass(kind, () -> {
            String login = credentials.authorization();
            try {
                return attempt.apply(login);
            } catch (UnauthorizedException e) {
                if (!credentials.refresh(login)) { // so a call is repeated only when the node has written a new cookie
                    throw e;
                }
                return attempt.apply(credentials.authorization());
            }
        });
    }

    private JsonNode attempt(
            HttpConnections via,
            String login,
            Kind kind,
            Duration responseTimeout,
            String method,
            LongFunction<HttpEntity> bodyOf) {
        long id = nextId.getAndIncrement();
        HttpEntity body = bodyOf.apply(id);
        Answer answer;
        retries.onCall();
        CallSlots.Slot slot = slot(kind, responseTimeout, method);
        try {
            answer = exchangeOrRepeat(via, login, kind, responseTimeout, method, body);
        } finally {
            slot.close();
        }
        if (answer.status() == HttpStatus.SC_UNAUTHORIZED) {
            throw new UnauthorizedException(name());
        }
        return RpcMessage.result(name(), method, id, answer);
    }

    private CallSlots.Slot slot(Kind kind, Duration responseTimeout, String method) {
        Duration patience = guest ? responseTimeout : limits.connectTimeout();
        CallSlots.Slot slot = null;
        try {
            slot = slots.take(kind, guest, patience.toNanos(), () -> closed);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (slot == null) {
            throw new BrokenOffException(name() + " has too many calls under way to take " + method);
        }
        return slot;
    }

    private Answer exchangeOrRepeat(
            HttpConnections via, String login, Kind kind, Duration responseTimeout, String method, HttpEntity body) {
        try {
            return exchange(via, login, responseTimeout, body);
        } catch (NoHttpResponseException e) {
            via.dropIdle(); // the others have waited longer than this one
            if (kind != Kind.URGENT && !retries.tryRetry()) {
                throw failure(method, responseTimeout, e);
            }
            return onceMore(via, login, responseTimeout, method, body);
        } catch (IOException e) {
            throw failure(method, responseTimeout, e);
        }
    }

    /** The node closed an idle connection in the moment we used it; it has not seen the call. */
    private Answer onceMore(
            HttpConnections via, String login, Duration responseTimeout, String method, HttpEntity body) {
        try {
            return exchange(via, login, responseTimeout, body);
        } catch (IOException e) {
            throw failure(method, responseTimeout, e);
        }
    }

    private Answer exchange(HttpConnections via, String login, Duration responseTimeout, HttpEntity body)
            throws IOException {
        HttpPost post = new HttpPost(endpoint.path());
        post.setHeader("Authorization", login);
        post.setEntity(body);
        post.setConfig(RequestConfig.custom()
                .setResponseTimeout(Timeout.of(responseTimeout))
                .setConnectionRequestTimeout(Timeout.of(limits.connectTimeout()))
                .setAuthenticationEnabled(false)
                .build());
        long deadlineNs =
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(responseTimeout.toMillis()) * RpcLimits.TOTAL_FACTOR;
        underWay.add(post);
        try {
            if (closed) {
                throw new BrokenOffException("the connection to " + name() + " is closed");
            }
            return via.client().execute(host, post, r -> Answer.read(r, limits.maxResponseBytes(), deadlineNs));
        } catch (SocketException e) {
            boolean broke = via == warm && !post.isCancelled() && !(e instanceof ConnectException);
            throw broke
                    ? new NoHttpResponseException(e.getMessage(), e)
                    : e; // a warm one is not looked at before it is used
        } catch (IllegalStateException e) {
            throw new IOException("broken off", e); // what the library throws when it is closed in the middle of a call
        } finally {
            underWay.remove(post);
        }
    }

    private NodeException failure(String method, Duration responseTimeout, IOException e) {
        if (closed) {
            return new BrokenOffException("the connection to " + name() + " was closed during " + method, e);
        }
        return Outage.of(name(), e, method, responseTimeout);
    }

    /** Of what may be repeated because a connection broke. */
    public RetryBudget retries() {
        return retries;
    }

    /** Breaks the calls under way; later calls work. Returns at once. */
    public void cancelAll() {
        underWay.forEach(HttpPost::cancel);
    }

    /** Breaks the calls under way and frees every socket. Returns at once; harmless when called again. */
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

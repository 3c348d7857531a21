package io.otedama.s3;

import com.github.davidmoten.aws.lw.client.HttpClient;
import com.github.davidmoten.aws.lw.client.ResponseInputStream;
import io.otedama.internal.ClientTls;
import io.otedama.internal.RenewedClient;
import io.otedama.internal.Threads;
import io.otedama.spi.BackupTarget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URL;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.DefaultSchemePortResolver;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.socket.LayeredConnectionSocketFactory;
import org.apache.hc.client5.http.socket.PlainConnectionSocketFactory;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentTooLongException;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * Sends signed requests with Apache HttpClient, once each, and reads their responses into memory. Thread-safe.
 *
 * <p>A blocking socket ignores interrupts, and its timeout covers neither writes nor a response that trickles. Each
 * request therefore runs on a thread of its own, while the caller waits and closes the socket when it gives up. No
 * thread exists between requests.
 */
final class HttpTransport implements HttpClient, AutoCloseable {
    static final String THREAD_NAME = "otedama-s3-request";

    private static final int MAX_CONNECTIONS = 16;
    private static final int MAX_ERROR_BYTES = 64 << 10;

    /** A server that rejects a larger upload may reset the connection, which would hide its reason. */
    private static final int EXPECT_CONTINUE_BYTES = 256 << 10;

    /** Only a name lookup keeps an aborted request's thread for longer. It ends when the resolver returns. */
    private static final long THREAD_EXIT_MS = 2_000;

    private final RenewedClient<CloseableHttpClient> http;
    private final Set<Exchange> inFlight = new HashSet<>();
    private boolean closed;

    /** Thrown if a request was still in progress when its time was up. */
    static final class DeadlineException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    HttpTransport(S3Limits limits) {
        this.http = new RenewedClient<>(() -> newClient(limits), client -> client.close(CloseMode.IMMEDIATE));
    }

    @SuppressWarnings("deprecation") // see tls()
    private static CloseableHttpClient newClient(S3Limits limits) {
        ConnectionConfig connection = ConnectionConfig.custom()
                .setConnectTimeout(Timeout.of(limits.silence()))
                .setSocketTimeout(Timeout.of(limits.silence()))
                .setValidateAfterInactivity(TimeValue.ofSeconds(1))
                .setTimeToLive(TimeValue.ofMinutes(5)) // Providers move traffic by changing DNS records.
                .build();
        Http1Config headerLimits = Http1Config.custom()
                .setMaxHeaderCount(100)
                .setMaxLineLength(8 << 10)
                .build();
        return HttpClients.custom()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .setConnectionFactory(socket -> new UnloggedConnection(headerLimits, socket))
                        .setDefaultConnectionConfig(connection)
                        .setSSLSocketFactory(tls())
                        .setMaxConnTotal(MAX_CONNECTIONS)
                        .setMaxConnPerRoute(MAX_CONNECTIONS)
                        .build())
                .setDefaultRequestConfig(
                        RequestConfig.custom().setAuthenticationEnabled(false).build())
                .addRequestInterceptorLast((request, entity, context) -> {
                    // Since 5.4, HttpClient offers an upgrade to TLS, which some proxies reject.
                    if (request.removeHeaders(HttpHeaders.UPGRADE)) {
                        request.removeHeaders(HttpHeaders.CONNECTION);
                    }
                })
                // Since 5.7, HttpClient would use the JVM's proxy.
                .setRoutePlanner(new DefaultRoutePlanner(DefaultSchemePortResolver.INSTANCE))
                .disableAutomaticRetries()
                .disableRedirectHandling()
                .disableCookieManagement()
                .setDefaultCookieSpecRegistry(name -> null) // Otherwise the client loads the public suffix list.
                .disableContentCompression()
                .build();
    }

    /** The JDK verifies host names, because some versions of HttpClient's own verifier reject Amazon's certificates. */
    @SuppressWarnings("deprecation") // Its replacement needs HttpClient 5.4.
    private static LayeredConnectionSocketFactory tls() {
        class TlsSockets extends PlainConnectionSocketFactory implements LayeredConnectionSocketFactory {
            @Override
            public Socket connectSocket(
                    TimeValue silence,
                    Socket socket,
                    HttpHost host,
                    InetSocketAddress to,
                    InetSocketAddress from,
                    HttpContext context)
                    throws IOException {
                super.connectSocket(silence, socket, host, to, from, context)
                        .setSoTimeout(silence.toMillisecondsIntBound());
                return createLayeredSocket(socket, host.getHostName(), to.getPort(), context);
            }

            @Override
            public Socket createLayeredSocket(Socket socket, String host, int port, HttpContext context)
                    throws IOException {
                // A new context, so that a corrected trust store takes effect without a restart.
                SSLSocket secure =
                        (SSLSocket) ClientTls.newContext().getSocketFactory().createSocket(socket, host, port, true);
                SSLParameters parameters = secure.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                secure.setSSLParameters(parameters);
                secure.startHandshake();
                return secure;
            }
        }
        return new TlsSockets();
    }

    /**
     * @param timeoutMs the time for the whole exchange, which the library calls the read timeout
     * @throws CancellationException if the caller is interrupted or the transport is closed
     */
    @Override
    public ResponseInputStream request(
            URL url,
            String method,
            Map<String, String> headers,
            byte @Nullable [] body,
            int unusedConnectTimeoutMs,
            int timeoutMs)
            throws IOException {
        HttpUriRequestBase request = new HttpUriRequestBase(method, URI.create(url.toString()));
        headers.forEach(request::setHeader);
        request.removeHeaders(HttpHeaders.CONTENT_LENGTH); // HttpClient insists on adding it, with the signed value.
        if (body != null) {
            request.setEntity(new ByteArrayEntity(body, null));
            if (body.length > EXPECT_CONTINUE_BYTES) {
                request.setHeader(HttpHeaders.EXPECT, "100-continue");
            }
        }
        Exchange exchange = start(request);
        try {
            return exchange.await(timeoutMs);
        } finally {
            exchange.abort();
            Threads.joinAll(List.of(exchange.thread), THREAD_EXIT_MS);
            forget(exchange);
        }
    }

    private synchronized Exchange start(HttpUriRequestBase request) {
        if (closed || Thread.currentThread().isInterrupted()) {
            throw new CancellationException();
        }
        Exchange exchange = new Exchange(http, request);
        exchange.thread.start();
        inFlight.add(exchange);
        return exchange;
    }

    private synchronized void forget(Exchange exchange) {
        inFlight.remove(exchange);
    }

    /** Aborts the requests in progress, and waits for their threads. Idempotent. */
    @Override
    public void close() {
        List<Exchange> aborted;
        synchronized (this) {
            closed = true;
            aborted = List.copyOf(inFlight);
        }
        aborted.forEach(Exchange::abort);
        http.close();
        Threads.joinAll(aborted.stream().map(exchange -> exchange.thread).toList(), THREAD_EXIT_MS);
    }

    /** One request and the thread that executes it. */
    private static final class Exchange {
        private final HttpUriRequestBase request;
        private final FutureTask<ResponseInputStream> result;
        private final Thread thread;

        Exchange(RenewedClient<CloseableHttpClient> http, HttpUriRequestBase request) {
            this.request = request;
            this.result = new FutureTask<>(() ->
                    http.call(client -> client.execute(request, response -> read(request, response))));
            this.thread = Threads.of(THREAD_NAME, result);
        }

        private static ResponseInputStream read(HttpUriRequestBase request, ClassicHttpResponse response)
                throws IOException {
            boolean isError = response.getCode() >= 300;
            int limit = isError ? MAX_ERROR_BYTES : BackupTarget.MAX_OBJECT_BYTES;
            HttpEntity entity = response.getEntity();
            byte[] body = entity == null ? new byte[0] : entity.getContent().readNBytes(limit + 1);
            if (body.length > limit) {
                request.cancel(); // Otherwise the rest would be read, which may never end.
                if (!isError) {
                    throw new ContentTooLongException("more than " + limit + " bytes");
                }
                response.setEntity(null);
            }
            Map<String, List<String>> headers = new HashMap<>();
            for (Header header : response.getHeaders()) {
                headers.computeIfAbsent(header.getName(), name -> new ArrayList<>())
                        .add(header.getValue());
            }
            return new ResponseInputStream(() -> {}, response.getCode(), headers, new ByteArrayInputStream(body));
        }

        ResponseInputStream await(long timeoutMs) throws IOException {
            try {
                return result.get(timeoutMs, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                throw new DeadlineException();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CancellationException();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
            }
        }

        /** Does nothing if the exchange is complete, so that its connection can be reused. */
        void abort() {
            if (result.cancel(true)) {
                request.cancel();
            }
        }
    }
}

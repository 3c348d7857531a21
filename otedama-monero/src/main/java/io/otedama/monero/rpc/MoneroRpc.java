package io.otedama.monero.rpc;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.error.ConfigurationException;
import io.otedama.error.NodeException;
import io.otedama.internal.ClientTls;
import io.otedama.internal.RenewedClient;
import io.otedama.internal.ResponseBudget;
import io.otedama.internal.UrlAuthority;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.apache.hc.client5.http.auth.AuthScope;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.DefaultSchemePortResolver;
import org.apache.hc.client5.http.impl.auth.BasicCredentialsProvider;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.ssl.SSLConnectionSocketFactory;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/**
 * A client for one {@code monerod} or {@code monero-wallet-rpc}, with HTTP Digest authentication if the URL has
 * credentials. It never repeats a call or follows a redirect. Thread-safe; calls block up to the time-out.
 */
public final class MoneroRpc implements AutoCloseable {
    private static final int MAX_CONNECTIONS = 8;
    private static final int MAX_REASON_CHARS = 300;
    private static final Timeout CONNECT_TIMEOUT = Timeout.ofSeconds(5);
    private static final ResponseLimits ANY_RESPONSE = new ResponseLimits(64L << 20, Long.MAX_VALUE);

    /**
     * For small responses. The limits are far above the size of a block template, which lists only transaction hashes.
     */
    private static final ResponseLimits SMALL_RESPONSE = new ResponseLimits(8L << 20, 10_000);

    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .disable(StreamReadFeature.AUTO_CLOSE_SOURCE) // closing would read an oversized response to its end
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS) // Monero's writer does not escape all of them
            // It also writes \v, which is not a JSON escape.
            .enable(JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER)
            .build());

    private final ResponseLimits limits;
    private final String name;
    private final URI base;
    private final RenewedClient<CloseableHttpClient> http;

    /**
     * @param setting the key that an error about the URL names
     * @param timeout the longest wait for a response
     * @throws ConfigurationException if the URL is not an HTTP or HTTPS URL with a host and a port
     */
    public MoneroRpc(String setting, URI url, Duration timeout) {
        this(setting, url, timeout, ANY_RESPONSE);
    }

    /** Creates a client for calls whose responses are small, so that several can be polled at once in a small heap. */
    public static MoneroRpc forSmallResponses(String setting, URI url, Duration timeout) {
        return new MoneroRpc(setting, url, timeout, SMALL_RESPONSE);
    }

    private MoneroRpc(String setting, URI url, Duration timeout, ResponseLimits limits) {
        UrlAuthority authority = UrlAuthority.of(url).orElse(null);
        boolean isHttp = "http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme());
        if (!isHttp || authority == null) {
            throw new ConfigurationException(
                    setting,
                    "is not an HTTP URL with a host and a port",
                    "Use the form http://127.0.0.1:18081 or http://USER:PASSWORD@127.0.0.1:18081");
        }
        this.limits = limits;
        this.name = authority.toString();
        this.base = URI.create(url.getScheme() + "://" + name + "/");
        this.http =
                new RenewedClient<>(() -> newClient(authority, timeout), client -> client.close(CloseMode.IMMEDIATE));
    }

    @SuppressWarnings("deprecation") // The replacement of the socket factory needs HttpClient 5.4.
    private static CloseableHttpClient newClient(UrlAuthority authority, Duration timeout) {
        return HttpClients.custom()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .setConnectionFactory(UnloggedConnection::new)
                        .setDefaultConnectionConfig(ConnectionConfig.custom()
                                .setConnectTimeout(CONNECT_TIMEOUT)
                                .setSocketTimeout(Timeout.of(timeout))
                                .setValidateAfterInactivity(TimeValue.ofMilliseconds(200))
                                .build())
                        .setSSLSocketFactory(new SSLConnectionSocketFactory(ClientTls.newContext()))
                        .setMaxConnTotal(MAX_CONNECTIONS)
                        .setMaxConnPerRoute(MAX_CONNECTIONS)
                        .build())
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setConnectionRequestTimeout(Timeout.of(timeout))
                        .build())
                .setDefaultCredentialsProvider(credentials(authority))
                // Since 5.7, HttpClient would use the JVM's proxy.
                .setRoutePlanner(new DefaultRoutePlanner(DefaultSchemePortResolver.INSTANCE))
                .disableAutomaticRetries()
                .disableRedirectHandling()
                .disableCookieManagement()
                .disableContentCompression()
                .build();
    }

    private static BasicCredentialsProvider credentials(UrlAuthority authority) {
        BasicCredentialsProvider provider = new BasicCredentialsProvider();
        String userInfo = authority.userInfo();
        if (userInfo != null) {
            String[] login = userInfo.split(":", 2);
            char[] password = login.length == 2 ? login[1].toCharArray() : new char[0];
            provider.setCredentials(new AuthScope(null, -1), new UsernamePasswordCredentials(login[0], password));
        }
        return provider;
    }

    /** Returns the server's host and port, without credentials. */
    public String name() {
        return name;
    }

    /**
     * Calls a JSON-RPC method and returns its result.
     *
     * @param parameters a map or a list
     * @throws MoneroRpcException if the server returns an error
     * @throws NodeException if there is no usable response; the call may have been executed
     */
    public JsonNode call(String method, Object parameters) {
        JsonNode response =
                send("json_rpc", method, Map.of("jsonrpc", "2.0", "id", "0", "method", method, "params", parameters));
        JsonNode error = response.path("error");
        if (error.isObject()) {
            throw new MoneroRpcException(name, method, error.path("code").asInt(), printable(error.path("message")));
        }
        if (!response.path("result").isObject()) {
            throw new NodeException(
                    name + " returned no result for " + method, "Check that this is a Monero RPC port", null);
        }
        return response.path("result");
    }

    /**
     * Calls one of the daemon's plain JSON endpoints, such as {@code get_transactions}. These report failure in the
     * response's {@code status} field.
     *
     * @throws NodeException if there is no usable response; the call may have been executed
     */
    public JsonNode post(String endpoint, Map<String, ?> request) {
        return send(endpoint, endpoint, request);
    }

    private JsonNode send(String path, String method, Map<String, ?> body) {
        try {
            HttpPost request = new HttpPost(base.resolve(path));
            request.setEntity(new ByteArrayEntity(JSON.writeValueAsBytes(body), ContentType.APPLICATION_JSON));
            return http.call(client -> client.execute(request, response -> {
                try {
                    return read(method, response);
                } catch (IOException | RuntimeException e) {
                    request.cancel(); // Otherwise the rest of the response would be read, which may never end.
                    throw e;
                }
            }));
        } catch (StreamConstraintsException e) {
            throw new NodeException(
                    name + " sent a response to " + method + " that is too large",
                    limits.equals(SMALL_RESPONSE) ? "Check that this is a Monero RPC port" : ResponseBudget.REMEDY,
                    e);
        } catch (JsonProcessingException e) {
            throw new NodeException(
                    name + " sent an unreadable response to " + method, "Check that this is a Monero RPC port", e);
        } catch (IOException | IllegalStateException e) {
            throw new NodeException(
                    name + " is unreachable (" + e.getMessage() + ")", "Check that it is running on that RPC port", e);
        }
    }

    private JsonNode read(String method, ClassicHttpResponse response) throws IOException {
        if (response.getCode() == HttpStatus.SC_UNAUTHORIZED) {
            throw new NodeException(
                    name + " rejected the RPC credentials",
                    "Put the user and password of --rpc-login in the URL",
                    null);
        }
        if (response.getCode() != HttpStatus.SC_OK || response.getEntity() == null) {
            throw new NodeException(
                    name + " responded to " + method + " with HTTP status " + response.getCode(),
                    "Check that this is an unrestricted Monero RPC port",
                    null);
        }
        // A wallet's notes can be in any encoding; unlike the parser, a Reader replaces invalid UTF-8.
        return limits.parse(JSON, new InputStreamReader(response.getEntity().getContent(), StandardCharsets.UTF_8));
    }

    private static String printable(JsonNode message) {
        String text = message.asText();
        return text.substring(0, Math.min(text.length(), MAX_REASON_CHARS)).replaceAll("[^ -~]", "?");
    }

    /** Closes all connections, which also aborts calls in progress. */
    @Override
    public void close() {
        http.close();
    }
}

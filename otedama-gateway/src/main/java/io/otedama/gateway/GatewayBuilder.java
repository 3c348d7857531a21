package io.otedama.gateway;

import io.otedama.Pool;
import io.otedama.annotation.Internal;
import io.otedama.error.ConfigurationException;
import io.otedama.gateway.alert.Subscriptions;
import io.otedama.gateway.http.HttpLimits;
import io.otedama.gateway.http.Logo;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.gateway.http.RequestLimit;
import io.otedama.gateway.view.PoolCard;
import io.otedama.gateway.view.PoolSource;
import io.otedama.memory.MemoryBudget;
import io.otedama.security.TlsFiles;
import io.otedama.spi.PoolClock;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Configures and builds a {@link Gateway}. Only the pool is required. Not thread-safe. */
public final class GatewayBuilder {
    private @Nullable PoolSource pool;
    private PoolCard card = PoolCard.of("otedama");
    private InetSocketAddress listen = GatewayConfig.DEFAULT_LISTEN;
    private @Nullable Path dataDirectory;
    private PublicAccess access = PublicAccess.MINERS;
    private List<String> origins = List.of();
    private List<String> proxies = List.of();
    private @Nullable TlsFiles tls;
    private HttpLimits limits = HttpLimits.DEFAULT;
    private PoolClock clock = PoolClock.system();
    private Supplier<String> metrics = () -> "";
    private @Nullable Consumer<String> oneTimeKey;
    private @Nullable RequestLimit requestLimit;

    private @Nullable Logo logo;
    private @Nullable Subscriptions subscriptions;
    private @Nullable MemoryBudget memory;

    GatewayBuilder() {}

    /** Sets the pool to serve. Required. */
    public GatewayBuilder pool(Pool servedPool) {
        return pool(PoolSource.of(servedPool));
    }

    /** Serves a pool through a custom source, such as one that runs on another host. */
    @Internal
    public GatewayBuilder pool(PoolSource source) {
        pool = source;
        return this;
    }

    /** Sets the pool's name, payout description, Stratum addresses and branding. */
    @Internal
    public GatewayBuilder card(PoolCard poolCard) {
        card = poolCard;
        return this;
    }

    /**
     * Sets the logo in the dashboard's header, which is also its favicon. Default: Otedama's icon.
     *
     * @param file a PNG, JPEG, WebP, GIF or SVG image of at most 1 MiB; it is read now
     * @throws ConfigurationException if the file cannot be read or is not such an image
     */
    public GatewayBuilder logo(Path file) {
        logo = Logo.read(file);
        return this;
    }

    /** Sets the bind address; port 0 picks a free port. Default: {@code 127.0.0.1:8080}. */
    public GatewayBuilder listen(InetSocketAddress address) {
        listen = address;
        return this;
    }

    /** Sets the directory for API keys, tokens and worker hashrate history. Default: they are kept in memory only. */
    public GatewayBuilder dataDirectory(Path directory) {
        dataDirectory = directory;
        return this;
    }

    /** Sets what can be read without a credential. Default: everything except the admin routes. */
    public GatewayBuilder access(PublicAccess publicAccess) {
        access = publicAccess;
        return this;
    }

    /** Sets the origins that may read the API from a browser (CORS). Default: none. */
    public GatewayBuilder origins(List<String> allowedOrigins) {
        origins = List.copyOf(allowedOrigins);
        return this;
    }

    /**
     * Sets the networks of trusted reverse proxies, such as {@code 10.0.0.0/24}. A request from one of them is attributed to
     * the last address in {@code X-Forwarded-For} that is not itself a proxy. Default: none, and the header is ignored.
     */
    public GatewayBuilder proxies(List<String> networks) {
        proxies = List.copyOf(networks);
        return this;
    }

    /** Serves HTTPS with this certificate, which is reloaded when its files change. Default: plain HTTP. */
    public GatewayBuilder tls(TlsFiles files) {
        tls = files;
        return this;
    }

    /** Sets the connection, rate and time limits. Default: {@link HttpLimits#DEFAULT}. */
    public GatewayBuilder limits(HttpLimits httpLimits) {
        limits = httpLimits;
        return this;
    }

    /** Sets the time source, for tests. Default: the system clock. */
    public GatewayBuilder clock(PoolClock poolClock) {
        clock = poolClock;
        return this;
    }

    /** Sets the source of {@code /metrics}, in the Prometheus text format. It is called on worker threads. */
    public GatewayBuilder metrics(Supplier<String> metricsSource) {
        metrics = metricsSource;
        return this;
    }

    /**
     * Receives the first admin key, once, if none exists at startup. Show it to the operator and never log it. Default: no key
     * is created, and the admin routes stay inaccessible until one exists.
     */
    public GatewayBuilder oneTimeKey(Consumer<String> listener) {
        oneTimeKey = listener;
        return this;
    }

    /** Replaces the rate limiter. Default: a token bucket per IP address. */
    public GatewayBuilder requestLimit(RequestLimit limit) {
        requestLimit = limit;
        return this;
    }

    /** Lets customers subscribe to a notifier's alerts. */
    @Internal
    public GatewayBuilder subscriptions(Subscriptions contacts) {
        subscriptions = contacts;
        return this;
    }

    /** Sets the budget to which clients are charged. Default: the pool's, or without an engine one that is derived from the heap. */
    @Internal
    @SuppressWarnings("exports") // for Otedama's own modules, to which that package is exported
    public GatewayBuilder memoryBudget(MemoryBudget budget) {
        memory = budget;
        return this;
    }

    /**
     * Validates the settings and creates a gateway that is not started yet.
     *
     * @throws ConfigurationException listing every invalid setting
     */
    public Gateway build() {
        GatewayConfig config = new GatewayConfig(listen, dataDirectory, access, origins, tls, limits, proxies);
        PoolSource source = pool;
        if (source == null) {
            throw new ConfigurationException("http.pool", "is missing", "Call pool(...) on the builder");
        }
        MemoryBudget budget = Optional.ofNullable(memory)
                .or(() -> source.engine().map(Pool::memoryBudget))
                .orElseGet(() -> MemoryBudget.ofHeap(clock));
        return new Gateway(
                config,
                new GatewayParts(source, card, clock, metrics, oneTimeKey, requestLimit, logo, subscriptions, budget));
    }

    /** The collaborators that a gateway was built with. */
    record GatewayParts(
            PoolSource pool,
            PoolCard card,
            PoolClock clock,
            Supplier<String> metrics,
            @Nullable Consumer<String> oneTimeKey,
            @Nullable RequestLimit requestLimit,
            @Nullable Logo logo,
            @Nullable Subscriptions subscriptions,
            MemoryBudget memory) {}
}

package io.otedama.pool.run;

import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.chain.Network;
import io.otedama.error.ErrorHandler;
import io.otedama.error.PoolException;
import io.otedama.event.PoolListener;
import io.otedama.health.HealthCode;
import io.otedama.host.HostMetrics;
import io.otedama.host.LoggedErrors;
import io.otedama.internal.Log;
import io.otedama.internal.NamedCallback;
import io.otedama.internal.Providers;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.metrics.TeeMetrics;
import io.otedama.plugin.LoginPlugin;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.PluginChoice;
import io.otedama.pool.settings.PluginSettings;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.PoolComponent;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.BindException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens and closes the login, listener and metrics plug-ins of one pool run. A plug-in's exception is reported with
 * the name of its jar and with its secret parameters masked. Thread-safe.
 */
public final class OpenPlugins implements AutoCloseable {
    private static final Log LOG = Log.of(OpenPlugins.class);

    private final PluginSettings settings;
    private final Duration startTimeout;
    private final ErrorHandler errors = new LoggedErrors();
    private final List<AutoCloseable> closeables = new ArrayList<>();
    private final List<Supplier<@Nullable ComponentHealth>> health = new ArrayList<>();
    private @Nullable Pool pool;

    OpenPlugins(PoolSettings poolSettings) {
        settings = poolSettings.plugins();
        startTimeout = poolSettings.engine().startTimeout();
    }

    /**
     * Checks each plug-in by opening and closing it.
     *
     * @param chain null if no daemon has reported the chain, in which case the login plug-in is not opened
     * @param hints receives port-in-use failures, since the port may be held by the pool that this one will replace
     */
    public static void check(PoolSettings poolSettings, @Nullable Network chain, Problems problems, Problems hints) {
        PluginSettings settings = poolSettings.plugins();
        try (OpenPlugins plugins = new OpenPlugins(poolSettings)) {
            PluginChoice<LoginPlugin.Opener> login = settings.login();
            if (login != null && chain != null) {
                plugins.check(login, () -> login.opener().open(chain), problems, hints);
            }
            settings.listeners().forEach(plugin -> plugins.check(plugin, plugin.opener(), problems, hints));
            settings.metrics().forEach(plugin -> plugins.check(plugin, plugin.opener(), problems, hints));
        }
    }

    private void check(PluginChoice<?> choice, Callable<?> opener, Problems problems, Problems hints) {
        try {
            openAndRegister(choice, opener);
        } catch (CompletionException failed) {
            Throwable e = Objects.requireNonNull(failed.getCause());
            boolean portInUse = e instanceof BindException || e.getCause() instanceof BindException;
            (portInUse ? hints : problems).add(choice.key(), choice.describeFailure("cannot be opened", e), remedy(e));
        }
    }

    private static String remedy(Throwable thrown) {
        return thrown instanceof LinkageError
                ? Providers.remedy(thrown)
                : "Check its parameters, and that the service or file they name is available";
    }

    /**
     * Adds the plug-ins to the builder. Opens listeners and metrics now, and the login once the pool knows its chain.
     *
     * @param httpMetrics the sink behind {@code /metrics}; null if HTTP is off
     * @throws PoolException if a plug-in cannot be opened
     */
    void addTo(PoolBuilder builder, @Nullable MetricsSink httpMetrics) {
        PluginChoice<LoginPlugin.Opener> login = settings.login();
        Optional.ofNullable(settings.host().login()).ifPresent(builder::authenticator);
        Optional.ofNullable(settings.minerPassword()).ifPresent(builder::minerPassword);
        if (login != null) {
            builder.authenticatorByChain(chain ->
                    open(login, MinerAuthenticator.class, () -> login.opener().open(chain)));
        }
        settings.host().listeners().forEach(builder::listener);
        settings.listeners().forEach(plugin -> builder.listener(open(plugin, PoolListener.class, plugin.opener())));

        List<MetricsSink> sinks = new ArrayList<>(Stream.ofNullable(httpMetrics).toList());
        settings.host().metrics().forEach(sink -> sinks.add(new HostMetrics(sink, errors)));
        for (PluginChoice<Callable<MetricsSink>> plugin : settings.metrics()) {
            sinks.add(new HostMetrics(
                    open(plugin, MetricsSink.class, plugin.opener()),
                    (where, e, fatal) -> errors.onError(where, wrapException(plugin, e), fatal)));
        }
        boolean hasOwnSink =
                !settings.host().metrics().isEmpty() || !settings.metrics().isEmpty();
        sinks.stream().reduce(TeeMetrics::new).ifPresent(sink -> builder.metrics(sink, hasOwnSink));
    }

    /** Adds the plug-ins' health to that of the pool, and closes them when the pool terminates. */
    synchronized void attachTo(Pool owner) {
        pool = owner;
        health.forEach(owner::addHealth);
        var unused = owner.termination().thenRun(this::close);
    }

    /**
     * Opens a plug-in. A failure here is not a configuration error: an unreachable database may be back at the next
     * start.
     */
    private <T> T open(PluginChoice<?> choice, Class<T> type, Callable<T> opener) {
        try {
            T instance = openAndRegister(choice, opener);
            LOG.info("Loaded plug-in {}: {}", choice.key(), choice.origin());
            return withNamedErrors(choice, type, instance);
        } catch (CompletionException failed) {
            Throwable e = Objects.requireNonNull(failed.getCause());
            throw new PoolException(
                    choice.key() + ": " + choice.describeFailure("cannot be opened", e) + ". " + remedy(e));
        }
    }

    /**
     * Opens a plug-in and registers it for closing and health checks. It is opened on another thread, which is
     * abandoned after {@code startTimeout} or if the caller is interrupted, because a driver that waits for its
     * database notices neither.
     *
     * @throws CompletionException with the failure as its cause
     */
    private synchronized <T> T openAndRegister(PluginChoice<?> choice, Callable<T> opener) {
        CompletableFuture<T> opened = new CompletableFuture<>();
        Thread thread = Threads.of("otedama-open-" + choice.key(), () -> start(choice, opener, opened));
        thread.start();
        if (!Threads.join(thread, startTimeout.toMillis())
                && opened.completeExceptionally(
                        new TimeoutException("timed out after startTimeout, " + startTimeout.toSeconds() + " s"))) {
            thread.interrupt();
        }
        T instance = opened.join();
        if (instance instanceof AutoCloseable closeable) {
            closeables.add(0, withNamedErrors(choice, AutoCloseable.class, closeable));
        }
        if (instance instanceof PoolComponent component) {
            Supplier<@Nullable ComponentHealth> healthSupplier = () -> health(choice, component);
            if (pool == null) {
                health.add(healthSupplier);
            } else {
                pool.addHealth(healthSupplier);
            }
        }
        return instance;
    }

    /** Opens and starts a plug-in. Closes it again if it fails to start or the caller has stopped waiting. */
    private static <T> void start(PluginChoice<?> choice, Callable<T> opener, CompletableFuture<T> opened) {
        Object instance = null;
        try {
            T created = Objects.requireNonNull(opener.call(), "its opener returned null");
            instance = created;
            if (created instanceof PoolComponent component) {
                component.start();
            }
            if (opened.complete(created)) {
                return;
            }
        } catch (Exception | Error e) {
            opened.completeExceptionally(new CompletionException(e));
        }
        if (instance instanceof AutoCloseable closeable) {
            var unused = Thread.interrupted();
            SafeClose.close(withNamedErrors(choice, AutoCloseable.class, closeable));
        }
    }

    private static ComponentHealth health(PluginChoice<?> choice, PoolComponent component) {
        try {
            ComponentHealth reported = component.health();
            return reported.saying(reported.status(), choice.parameters().hide(reported.detail()));
        } catch (RuntimeException | Error e) {
            return ComponentHealth.degraded(choice.key(), choice.describeFailure("failed to report its health", e))
                    .dueTo(
                            HealthCode.PLUGIN_HEALTH_FAILING,
                            "Send the error in the detail to the author of the plug-in.");
        }
    }

    /**
     * Wraps a plug-in in a proxy that names it in any exception. The counters and recorders that a sink returns are not
     * wrapped, because each proxy call allocates.
     */
    private static <T> T withNamedErrors(PluginChoice<?> choice, Class<T> type, T instance) {
        return type.cast(Proxy.newProxyInstance(
                OpenPlugins.class.getClassLoader(), new Class<?>[] {type}, new NamedPlugin(choice, instance)));
    }

    private record NamedPlugin(PluginChoice<?> choice, Object instance) implements InvocationHandler, NamedCallback {
        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
                throws IllegalAccessException {
            try {
                return method.getName().equals("toString") ? callbackName() : method.invoke(instance, arguments);
            } catch (InvocationTargetException e) {
                throw wrapException(choice, e.getTargetException());
            }
        }

        @Override
        public String callbackName() {
            return choice.key() + " (" + choice.origin() + ")";
        }
    }

    private static PoolException wrapException(PluginChoice<?> choice, Throwable e) {
        return new PoolException(choice.key() + ": " + choice.describeFailure("threw an exception", e));
    }

    @Override
    public synchronized void close() {
        closeables.forEach(instance -> SafeClose.closeWithTimeout(instance, instance.toString()));
        closeables.clear();
    }
}

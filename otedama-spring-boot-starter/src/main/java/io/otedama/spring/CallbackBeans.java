package io.otedama.spring;

import io.otedama.error.ErrorHandler;
import io.otedama.error.PoolException;
import io.otedama.event.PoolEvent;
import io.otedama.event.PoolListener;
import io.otedama.internal.NamedCallback;
import io.otedama.pool.embed.OtedamaBuilder;
import io.otedama.spi.Admission;
import io.otedama.spi.MinerAuthenticator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.context.ApplicationContext;

/**
 * Stands in for the beans that a running pool calls: listeners, the authenticator and the error handler. They are
 * looked up only when the pool starts, so that they can have the pool injected.
 */
final class CallbackBeans {
    private static final Logger LOG = LoggerFactory.getLogger(CallbackBeans.class);

    private final ApplicationContext context;
    private final boolean hasAuthenticator;
    private volatile List<PoolListener> listeners = List.of();
    private volatile @Nullable MinerAuthenticator authenticator;
    private volatile @Nullable ErrorHandler errorHandler;

    CallbackBeans(ApplicationContext context) {
        this.context = context;
        this.hasAuthenticator = isDeclared(MinerAuthenticator.class);
    }

    private boolean isDeclared(Class<?> type) {
        return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, type, true, false).length > 0;
    }

    void addTo(OtedamaBuilder builder) {
        builder.listener(new DeferredListeners());
        if (hasAuthenticator) {
            builder.authenticator(new DeferredAuthenticator());
        }
        if (isDeclared(ErrorHandler.class)) {
            builder.errorHandler(this::report);
        }
    }

    /** Looks up the beans. Call it once all singletons exist, before the pool starts. */
    void resolve() {
        listeners = Stream.concat(
                        context.getBeanProvider(PoolListener.class).orderedStream(), Stream.of(new ApplicationEvents()))
                .toList();
        errorHandler = context.getBeanProvider(ErrorHandler.class).getIfUnique();
        authenticator = context.getBeanProvider(MinerAuthenticator.class).getIfAvailable();
        if (authenticator != null && !hasAuthenticator) {
            throw new PoolException(authenticator.getClass().getName()
                    + " would not authenticate miners, because its bean is declared with another type."
                    + " Declare it as MinerAuthenticator");
        }
    }

    private void report(String where, Throwable error, boolean fatal) {
        ErrorHandler handler = errorHandler;
        if (handler == null) {
            LOG.error("Error in the pool's {}{}", where, fatal ? "; the pool is stopping" : "", error);
        } else {
            handler.onError(where, error, fatal);
        }
    }

    private final class DeferredListeners implements PoolListener, NamedCallback {
        private volatile @Nullable PoolListener current;

        @Override
        public void onEvent(PoolEvent event) {
            ErrorHandler errors = CallbackBeans.this::report;
            for (PoolListener listener : listeners) {
                current = listener;
                errors.guard("listener", () -> listener.onEvent(event));
            }
        }

        @Override
        public String callbackName() {
            PoolListener listener = current;
            return listener == null ? "bean" : NamedCallback.nameOf(listener);
        }
    }

    private final class ApplicationEvents implements PoolListener, NamedCallback {
        @Override
        public void onEvent(PoolEvent event) {
            context.publishEvent(event);
        }

        @Override
        public String callbackName() {
            return "method with @EventListener";
        }
    }

    private final class DeferredAuthenticator implements MinerAuthenticator, NamedCallback {
        @Override
        public String callbackName() {
            return NamedCallback.nameOf(Objects.requireNonNull(authenticator));
        }

        @Override
        public Admission admit(String user, String password) {
            return Objects.requireNonNull(authenticator).admit(user, password);
        }

        @Override
        public int maxNameChars() {
            return Objects.requireNonNull(authenticator).maxNameChars();
        }
    }
}

package io.otedama.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.otedama.PoolState;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.event.PoolEvent;
import io.otedama.event.PoolListener;
import io.otedama.gateway.metrics.MicrometerMetrics;
import io.otedama.pool.embed.ConfiguredPool;
import io.otedama.spi.Admission;
import io.otedama.spi.MinerAuthenticator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the pool last and stops it first, so that the beans it calls are there. It takes them up at the start only: they may have the pool
 * injected.
 */
final class PoolLifecycle implements SmartLifecycle, DisposableBean {
    private static final Logger LOG = LoggerFactory.getLogger(PoolLifecycle.class);

    private final ConfigurableApplicationContext context;
    private final ConfiguredPool pool;
    private final boolean hasLogin;
    private volatile List<PoolListener> listeners = List.of();
    private volatile @Nullable MinerAuthenticator login;
    private volatile boolean running;

    PoolLifecycle(ConfigurableApplicationContext context) {
        this.context = context;
        SpringSettings settings = new SpringSettings(context.getEnvironment());
        ConfiguredPool.Builder builder = ConfiguredPool.from(settings.values())
                .environment(settings.variables())
                .listener(this::tell);
        hasLogin = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, MinerAuthenticator.class, true, false)
                        .length
                > 0;
        if (hasLogin) {
            builder.authenticator(new Login());
        }
        context.getBeanProvider(MeterRegistry.class)
                .ifUnique(registry -> builder.metrics(new MicrometerMetrics(registry)));
        try {
            pool = builder.build();
        } catch (ConfigurationException e) {
            throw SpringSettings.withPrefix(e);
        }
    }

    ConfiguredPool pool() {
        return pool;
    }

    private void tell(PoolEvent event) {
        for (PoolListener listener : listeners) {
            try {
                listener.onEvent(event);
            } catch (RuntimeException | Error e) {
                LOG.error("listener {} failed", listener.getClass().getName(), e);
            }
        }
    }

    private final class Login implements MinerAuthenticator {
        @Override
        public Admission admit(String user, String password) {
            return Objects.requireNonNull(login).admit(user, password);
        }

        @Override
        public int maxNameChars() {
            return Objects.requireNonNull(login).maxNameChars();
        }
    }

    @Override
    public void start() {
        listeners = context.getBeanProvider(PoolListener.class).orderedStream().toList();
        login = context.getBeanProvider(MinerAuthenticator.class).getIfAvailable();
        if (login != null && !hasLogin) {
            throw new PoolException(
                    login.getClass().getName()
                            + " would not be asked who may mine, as its bean has another type. Declare it as MinerAuthenticator");
        }
        try {
            pool.start();
        } catch (ConfigurationException e) {
            throw SpringSettings.withPrefix(e);
        }
        running = true;
        var unused = pool.termination().thenAccept(end -> {
            if (end == PoolState.FAILED) {
                AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
            }
        });
    }

    @Override
    public void stop() {
        pool.close();
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Asked by Spring 7, whose tests stop and start a context that they keep. A pool starts once. */
    public boolean isPauseable() {
        return false;
    }

    @Override
    public void destroy() {
        stop();
    }
}

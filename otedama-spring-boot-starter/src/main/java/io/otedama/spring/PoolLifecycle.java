package io.otedama.spring;

import io.otedama.PoolState;
import io.otedama.error.ConfigurationException;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.embed.OtedamaBuilder;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Builds the pool from the application's properties and beans. It starts the pool last and stops it first, so that the
 * beans which the pool calls are available for as long as it runs.
 */
final class PoolLifecycle implements SmartLifecycle, DisposableBean {
    private final ConfigurableApplicationContext context;
    private final CallbackBeans callbacks;
    private final Otedama pool;
    private volatile boolean running;

    PoolLifecycle(ConfigurableApplicationContext context) {
        this.context = context;
        SpringSettings settings = new SpringSettings(context.getEnvironment());
        OtedamaBuilder builder = Otedama.builder(settings.values()).environment(settings.variables());
        callbacks = new CallbackBeans(context);
        callbacks.addTo(builder);
        new PartBeans(context).addTo(builder);
        try {
            pool = builder.build();
        } catch (ConfigurationException e) {
            throw SpringSettings.withPrefix(e);
        }
    }

    Otedama pool() {
        return pool;
    }

    @Override
    public void start() {
        callbacks.resolve();
        try {
            pool.start();
        } catch (ConfigurationException e) {
            throw SpringSettings.withPrefix(e);
        }
        running = true;
        var unused = pool.termination().thenAccept(finalState -> {
            if (finalState == PoolState.FAILED) {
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

    /** Overrides a method of Spring 7, which pauses and restarts cached test contexts. A pool starts only once. */
    public boolean isPauseable() {
        return false;
    }

    @Override
    public void destroy() {
        stop();
    }
}

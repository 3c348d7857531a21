package io.otedama.spring;

import io.otedama.Pool;
import io.otedama.PoolHealth;
import io.otedama.pool.embed.ConfiguredPool;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/**
 * Makes a {@link ConfiguredPool} of the properties below {@code otedama}, which starts and stops with the application. With
 * {@code otedama.enabled=false} there is none.
 *
 * <pre>
 * otedama:
 *   nodes: http://user:${RPC_PASSWORD}&#64;127.0.0.1:8332
 *   address: bc1q…
 * </pre>
 */
@AutoConfiguration
@ConditionalOnProperty(name = SpringSettings.ENABLED, matchIfMissing = true)
public class OtedamaAutoConfiguration {
    private static final String HEALTH = "management.health.otedama.enabled";

    @Bean
    PoolLifecycle otedamaLifecycle(ConfigurableApplicationContext context) {
        return new PoolLifecycle(context);
    }

    @Bean
    ConfiguredPool otedamaPool(PoolLifecycle lifecycle) {
        return lifecycle.pool();
    }

    /** Lazy, as a machine of a group has none before it leads. */
    @Bean(destroyMethod = "")
    @Lazy
    Pool otedamaEngine(ConfiguredPool pool) {
        return pool.pool();
    }

    /** A pool that is degraded still serves its miners. */
    private static String status(PoolHealth health) {
        return !health.live() ? "DOWN" : health.ready() ? "UP" : "OUT_OF_SERVICE";
    }

    private static Map<String, Object> details(PoolHealth health) {
        Map<String, String> components = new LinkedHashMap<>();
        health.components().forEach(part -> components.put(part.component(), part.status() + ": " + part.detail()));
        return Map.of(
                "state",
                health.state().name(),
                "condition",
                health.status().name(),
                "reasons",
                health.reasons(),
                "components",
                components);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    @ConditionalOnProperty(name = HEALTH, matchIfMissing = true)
    static class Boot3Health {
        @Bean
        HealthIndicator otedamaHealthIndicator(ConfiguredPool pool) {
            return () -> {
                PoolHealth now = pool.health();
                return Health.status(status(now)).withDetails(details(now)).build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
    @ConditionalOnProperty(name = HEALTH, matchIfMissing = true)
    static class Boot4Health {
        @Bean
        org.springframework.boot.health.contributor.HealthIndicator otedamaHealthContributor(ConfiguredPool pool) {
            return () -> {
                PoolHealth now = pool.health();
                return org.springframework.boot.health.contributor.Health.status(status(now))
                        .withDetails(details(now))
                        .build();
            };
        }
    }
}

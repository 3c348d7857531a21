package io.otedama.spring;

import io.otedama.pool.embed.OtedamaBuilder;

/**
 * A bean that configures the pool in Java. Customizers run in bean order, after the properties and the other beans have
 * been applied, and override both. They are created before the pool, so they can have it injected only lazily.
 */
@FunctionalInterface
public interface OtedamaCustomizer {
    /** Changes the builder. The starter builds and starts the pool afterwards. */
    void customize(OtedamaBuilder builder);
}

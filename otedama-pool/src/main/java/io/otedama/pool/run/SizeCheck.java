package io.otedama.pool.run;

import io.otedama.health.HealthCode;
import io.otedama.operation.Reload;
import io.otedama.pool.settings.PoolSize;
import io.otedama.spi.ComponentHealth;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks that the pool runs at the size that its settings name, and has not outgrown it. Immutable. */
final class SizeCheck {
    /** Ten times what a small pool is meant for, and about where it needs more CPU time than a standard one. */
    static final int MAX_SMALL_CONNECTIONS = 1_000;

    /** The system property in which the start script names the size for which it chose the JVM options. */
    private static final String SCRIPT_PROPERTY = "otedama.size";

    private final PoolSize configured;
    private final @Nullable String ofScript;

    SizeCheck(PoolSize configured) {
        this(configured, System.getProperty(SCRIPT_PROPERTY));
    }

    /** @param ofScript null if the pool was not started by the start script */
    SizeCheck(PoolSize configured, @Nullable String ofScript) {
        this.configured = configured;
        this.ofScript = ofScript;
    }

    /** Returns a warning if the start script, which does not parse YAML, has read another size than the pool. */
    Optional<String> mismatch() {
        String size = configured.name().toLowerCase(Locale.ROOT);
        return ofScript == null || ofScript.equals(size)
                ? Optional.empty()
                : Optional.of("The pool's size is " + size + ", but the start script chose the JVM options for a "
                        + ofScript + " pool. Write 'size: " + size + "' on a line of its own in the settings file,"
                        + " and name that file with --config");
    }

    /** Returns a health issue if a small pool has too many miners, and null otherwise. */
    @Nullable
    ComponentHealth health(int connections) {
        boolean isSmall = configured == PoolSize.SMALL || PoolSize.SMALL.name().equalsIgnoreCase(ofScript);
        return isSmall && connections > MAX_SMALL_CONNECTIONS
                ? ComponentHealth.degraded("size", connections + " connections on a pool of size small")
                        .dueTo(HealthCode.SIZE_OUTGROWN, "Set size to standard, and " + Reload.advice() + ".")
                : null;
    }
}

package io.otedama.pool.run;

import io.otedama.spi.ComponentHealth;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What connects a cluster follower to its process.
 *
 * @param health an issue of the whole process, or null
 * @param onServing called when the follower has opened its ports
 */
public record FollowerHooks(Supplier<@Nullable ComponentHealth> health, Runnable onServing) {}

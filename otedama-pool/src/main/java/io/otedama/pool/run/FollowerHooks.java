package io.otedama.pool.run;

import io.otedama.spi.ComponentHealth;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What connects a cluster follower to its process.
 *
 * @param startCheck throws a {@link io.otedama.error.PoolException} if a pool could not start on this host; run while
 *     another node is the leader
 * @param health an issue of the whole process, or null
 * @param onServing called when the follower has opened its ports
 */
public record FollowerHooks(Runnable startCheck, Supplier<@Nullable ComponentHealth> health, Runnable onServing) {}

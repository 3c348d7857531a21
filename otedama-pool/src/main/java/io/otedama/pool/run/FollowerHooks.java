package io.otedama.pool.run;

import io.otedama.spi.ComponentHealth;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A follower's start check, with what else connects the follower to its process.
 *
 * @param health an issue of the whole process, or null
 * @param onServing called when the follower has opened its ports
 */
public record FollowerHooks(Runnable startCheck, Supplier<@Nullable ComponentHealth> health, Runnable onServing)
        implements Runnable {
    static FollowerHooks of(Runnable startCheck) {
        return startCheck instanceof FollowerHooks hooks ? hooks : new FollowerHooks(startCheck, () -> null, () -> {});
    }

    @Override
    public void run() {
        startCheck.run();
    }
}

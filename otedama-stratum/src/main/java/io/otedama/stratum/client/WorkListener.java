package io.otedama.stratum.client;

import org.jspecify.annotations.Nullable;

/** Receives the jobs of a {@link MiningSource}. */
@FunctionalInterface
public interface WorkListener {
    /**
     * Called on the client's event loop; must not block.
     *
     * @param job replaces what was worked on before; null to pause
     */
    void onWork(@Nullable MinerJob job);
}

package io.otedama.gateway.view;

import io.otedama.OfflineCoin;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How the operator presents the pool on its dashboard. Immutable.
 *
 * @param name the display name; null for the name on the {@link PoolCard}. Unlike that one, it can change without invalidating tokens
 * @param contact an e-mail address, a URL or any short text; null for none
 * @param leaderboard whether the best-share leaderboard and any other list of accounts or workers is published
 * @param devices whether device statistics and the devices of workers are published
 * @param passwordRequired whether miners need a password from the operator
 * @param explorers block explorers by ticker or chain name
 * @param defaultExplorers whether coins that are not in {@code explorers} link to their chain's default explorer
 */
public record PoolSite(
        @Nullable String name,
        @Nullable String contact,
        boolean leaderboard,
        boolean devices,
        boolean passwordRequired,
        Map<String, Explorer> explorers,
        boolean defaultExplorers) {

    /** A public pool with all statistics and the default explorers. */
    public static final PoolSite DEFAULT = new PoolSite(null, null, true, true, false, Map.of(), true);

    public PoolSite {
        explorers = Map.copyOf(explorers);
    }

    public PoolSite withPasswordRequired(boolean required) {
        return new PoolSite(name, contact, leaderboard, devices, required, explorers, defaultExplorers);
    }

    Optional<Explorer> explorer(OfflineCoin coin) {
        return explorers.entrySet().stream()
                .filter(entry -> coin.isCalled(entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() -> defaultExplorers ? Explorer.ofChain(coin.chain()) : Optional.empty());
    }
}

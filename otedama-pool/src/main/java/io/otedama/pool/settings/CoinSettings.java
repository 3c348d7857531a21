package io.otedama.pool.settings;

import io.otedama.PoolConfig;
import io.otedama.chain.Network;
import io.otedama.error.ErrorHandler;
import io.otedama.pool.input.Section;
import io.otedama.session.VardiffConfig;
import io.otedama.spi.CoinNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The nodes and the wallet of the primary coin, and the defaults of its coin family. {@link #read} resolves the family
 * once, to {@link BitcoinSettings} or to the {@link FamilySettings} of a plug-in. Immutable; {@code toString} reveals no
 * secret.
 */
public sealed interface CoinSettings permits BitcoinSettings, FamilySettings {
    /**
     * Resolves the family from the {@code family} key or from the application's node object, and reads the nodes.
     *
     * @throws io.otedama.error.ConfigurationException if the family is unknown, since most other keys depend on it
     */
    static CoinSettings read(Section root, CustomParts custom, UpstreamSettings upstreams) {
        Optional<CoinSettings> plugin = FamilySettings.readNamed(root, custom)
                .or(() -> FamilySettings.readForNode(root, custom))
                .map(CoinSettings.class::cast);
        return plugin.orElseGet(() -> BitcoinSettings.read(root, custom, upstreams));
    }

    /** Returns a copy with the wallet and the payment policy that the settings describe. */
    CoinSettings readWallet(Section root);

    /** Reports the mistakes that only this family can recognise. Connects to nothing. */
    void validate(Section root, @Nullable String poolAddress);

    /** Returns the chain, if the family and the pool's address show it before any node has responded. */
    Optional<Network> expectedChain(@Nullable String poolAddress);

    /** Returns the vardiff settings that apply where the operator sets none. */
    VardiffConfig defaultVardiff();

    /** Returns the host and port of each node, in order of preference. */
    List<String> nodeNames();

    /** Returns null if the settings name no wallet. */
    @Nullable
    WalletSettings wallet();

    /** Returns the keys that select this family, with their values, for cluster nodes to compare. */
    Map<String, String> selectingKeys();

    /**
     * Creates the node adapter, which the caller starts and closes.
     *
     * @param errors receives the errors of the threads that fetch block templates, if the adapter reports them
     */
    CoinNode openNode(PoolConfig engine, UpstreamSettings upstreams, ErrorHandler errors);
}

package io.otedama.family;

import io.otedama.chain.ChainFamily;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.plugin.PluginParameters;
import io.otedama.session.LineProtocol;
import io.otedama.session.VardiffConfig;
import io.otedama.spi.CoinNode;
import io.otedama.spi.Wallet;
import java.net.URI;
import java.util.List;

/**
 * A plug-in that lets the pool mine a family of coins with their own block format and miner protocol. Register it for
 * {@link java.util.ServiceLoader} to make it selectable by name. A pool takes its family from its node's {@link
 * Network}, so an embedded pool only needs the family's {@link CoinNode}. Implementations are thread-safe.
 */
public interface CoinFamily extends ChainFamily {
    /** Returns the family's networks, each with {@link io.otedama.chain.ChainRules#family()} set. */
    List<Network> networks();

    /** Returns the protocol that the pool's Stratum ports speak instead of Stratum V1. */
    LineProtocol protocol();

    /** Returns the vardiff settings that suit the family's miners and the cost of verifying a share. */
    VardiffConfig vardiff();

    /**
     * Creates the daemon adapter without connecting. Its templates must have a {@link io.otedama.chain.Puzzle}.
     *
     * @param daemons RPC URLs in order of preference, with credentials if any.
     *     A host name with underscores is only in {@link URI#getAuthority}
     * @param poolAddress the address that block rewards are paid to
     * @param parameters the operator's settings for the family; read all that the family supports
     */
    CoinNode node(List<URI> daemons, String poolAddress, PluginParameters parameters);

    /**
     * Creates the wallet adapter without connecting. The pool closes it if it is {@link AutoCloseable}.
     *
     * @param wallet the wallet's RPC URL, with credentials if any
     * @param daemons as for {@link #node}, for wallets that must query a daemon about their transactions
     * @throws ConfigurationException unless overridden: without a wallet the pool keeps a ledger but sends no payments
     */
    default Wallet wallet(URI wallet, List<URI> daemons, Network network, PluginParameters parameters) {
        throw new ConfigurationException(
                "wallet",
                "the coin family " + name() + " cannot send payments",
                "Remove wallet and pay miners manually");
    }
}

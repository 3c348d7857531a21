package io.otedama.spi;

import io.otedama.chain.Network;
import java.util.List;

/**
 * The pool's connection to its coin: one daemon, or several on the same chain with failover. {@code start} connects,
 * verifies that all daemons are on the same chain, and begins fetching block templates.
 */
public interface CoinNode extends PoolComponent {
    /**
     * Returns the network, detected from the genesis block. The first call queries a node and may block up to the
     * adapter's timeout. May be called before {@code start}.
     *
     * @throws io.otedama.error.NodeException if no node responds
     * @throws io.otedama.error.ConfigurationException when the chain is unknown or the nodes disagree
     */
    Network network();

    /**
     * Returns a positive number, such as its height plus one, while a daemon reports that it is syncing; 0 if none does. A
     * starting pool waits for its first template as long as this is positive, and logs the detail of {@link #health}. The
     * dashboard shows the progress of a health part with the facts {@code initialBlockDownload}, {@code height} and {@code
     * headersAhead}. Must not block.
     */
    default long syncProgress() {
        return 0;
    }

    /** Returns the source of block templates. */
    TemplateSource templates();

    /** Returns one submitter per daemon. A found block is sent to all of them in parallel. */
    List<BlockSubmitter> submitters();

    /** Returns the view of the best chain, used to track found blocks. */
    ChainView chain();
}

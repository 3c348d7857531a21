package io.otedama.pool;

import io.otedama.Pool;
import io.otedama.PoolCoin;
import io.otedama.chain.Hash256;
import io.otedama.ledger.LedgerEntry;
import io.otedama.node.CoreNode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.embed.OtedamaBuilder;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.Wallet;
import io.otedama.stratum.StratumServer;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The variables that a snippet in the manual may use without declaring them; see {@link SnippetsTest}. A snippet's own
 * variable of the same name takes precedence.
 */
public abstract class Given {
    protected final Logger log = LoggerFactory.getLogger("pool");

    protected OtedamaBuilder builder;
    protected Otedama otedama;

    /** A running pool. */
    protected Pool pool;

    protected CoreNode node;
    protected StratumServer stratum;
    protected ShareJournal journal;
    protected Wallet wallet;
    protected RegtestChain chain;

    /** Where the host application keeps its files. */
    protected Path directory;

    /** PEM files. */
    protected Path certificates;

    protected Path key;

    /** A found block. */
    protected byte[] rawBlock;

    protected Hash256 blockHash;

    /** Payout addresses of a customer and of the hosting company. */
    protected String hers;

    protected String hosts;

    protected PoolCoin coin;

    /** A ledger position that the application has stored. */
    protected String savedPosition;

    protected Given() {}

    /** Stores an entry in the application's database. */
    protected void save(LedgerEntry entry, String position) {}
}

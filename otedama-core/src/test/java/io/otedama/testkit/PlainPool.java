package io.otedama.testkit;

import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.chain.Difficulty;
import io.otedama.session.FrontEnd;
import io.otedama.spi.CoinNode;

/** Supplies the settings that every pool needs, so that a test configures only what it is about. */
public final class PlainPool {
    /** The pool's payout address on regtest. Miners may use it too. */
    public static final String ADDRESS = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";

    private PlainPool() {}

    /** Returns a builder for a pool in which nearly every hash is a share. */
    public static PoolBuilder builder(CoinNode node, FrontEnd frontEnd) {
        return Pool.builder()
                .node(node)
                .payoutAddress(ADDRESS)
                .frontEnd(frontEnd)
                .fixedDifficulty(Difficulty.MIN);
    }
}

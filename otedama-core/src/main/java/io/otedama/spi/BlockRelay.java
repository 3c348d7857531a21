package io.otedama.spi;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import java.util.List;

/**
 * Other pools that hear of our blocks and bring us theirs. Nothing ever waits for it, and about a block only the pool's own nodes
 * decide. {@code attach} comes first, then {@code start}; what happens is told from any thread and must neither block nor throw.
 */
public interface BlockRelay extends PoolComponent {
    /**
     * @param node started by then; submits what others bring, and knows the chain
     */
    void attach(CoinNode node, Network network);

    /** The pool calls this once, before {@code attach}. */
    default void host(RelayHost pool) {}

    /** The pool has found a block, which goes to its nodes at this moment; or an earlier start has, and no node has taken it. */
    void onFound(FoundBlock block);

    /** There is other work, perhaps on another block. */
    void onTemplate(BlockTemplate template);

    /**
     * A chain that is mined along; told between {@code attach} and {@code start}, once for each.
     *
     * @param node submits what others bring, and knows the chain
     * @param network mined with the algorithm of the pool's own chain
     */
    default void attachMerged(MergedNode node, Network network) {}

    /** There is other work on a chain that is mined along, on another block. */
    default void onMergedWork(Network network, MergedWork work) {}

    /** A daemon of a chain that is mined along has taken a block of the pool, and can give the whole of it. */
    default void onMergedFound(Network network, Hash256 block, int height) {}

    /** The pool ends: no miner should come any more. */
    default void onDraining() {}

    /** Where miners can go while this pool is away, those that take miners first. */
    default List<BackupPool> backupPools() {
        return List.of();
    }
}

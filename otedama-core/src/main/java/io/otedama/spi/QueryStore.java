package io.otedama.spi;

import java.util.Optional;

/**
 * The write side of a queryable copy of what the journal says. It holds nothing that the journal does not: losing it costs
 * time. Calls come from one thread at a time; {@link PoolQuery} reads beside them. Every method may fail with a
 * {@link io.otedama.error.StoreException} when the store is locked, slow or gone; the caller tries again.
 */
public interface QueryStore extends AutoCloseable {
    /**
     * Names the journal that this store is a copy of, before it is filled; returns at once. A store that other pools can reach refuses
     * every call from then on while it has the rows of another journal. Any other store is emptied and filled again in that case.
     */
    default void belongTo(JournalSource journal) {}

    /** What the store has applied, {@link StorePosition#NONE} when it is empty. */
    StorePosition position();

    /**
     * Applies all rows and the position in one transaction: after a failure or a kill, both are there or neither is.
     *
     * @throws io.otedama.error.StoreException also when the store is not at {@link StoreBatch#after()}: somebody else wrote; and when
     *     a worker, a credit or a payment names an account that neither this batch nor one before it has brought
     */
    void apply(StoreBatch batch);

    /**
     * Keeps what whoever fills the store needs to go on after a restart, instead of what was kept before. Without it the next start
     * reads the journal from its first record. When this returns it survives a power loss: a journal may drop what came before.
     *
     * @return false when this store keeps nothing
     */
    default boolean keep(byte[] state) {
        return false;
    }

    /** What {@link #keep} was given last; empty after {@link #clear}. */
    default Optional<byte[]> kept() {
        return Optional.empty();
    }

    /** Removes every row, the position and what is kept, in one transaction. */
    void clear();

    /** The read side for everybody who asks, on any thread; answers may be a few seconds old. Ends with the store. */
    PoolQuery query();

    /**
     * A further store for a coin that is mined along with the pool's own; the caller closes it.
     *
     * @param chain name of its chain
     * @return empty when this store keeps no others
     */
    default Optional<QueryStore> ofCoin(String chain) {
        return Optional.empty();
    }

    @Override
    void close();
}

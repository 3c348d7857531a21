package io.otedama.block;

import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.spi.BlockRecord.Status;

/** Told what the chain says of found blocks. On the tracker's thread. */
@FunctionalInterface
public interface BlockStatusListener {
    /** The chain's view of a block changed. */
    void onStatus(TrackedBlock block, Status status, int confirmations);

    /** A block left the chain after it was mature: what was credited for it stays credited. */
    default void onLost(TrackedBlock block) {}

    /** Called when a block that was reported {@linkplain #onLost lost} is back in the chain. */
    default void onReturned(TrackedBlock block, int confirmations) {}
}

package io.otedama.p2p.link;

import io.otedama.memory.MemoryBudget;
import io.otedama.spi.PoolClock;

/** The memory of a federation in tests that do not depend on the heap's size. */
public final class TestMemory {
    private TestMemory() {}

    /** Returns that of a pool with a heap of 512 MiB. */
    public static PeerMemory standard() {
        return new PeerMemory(new MemoryBudget(MemoryBudget.defaultBytes(512L << 20), PoolClock.system()));
    }
}

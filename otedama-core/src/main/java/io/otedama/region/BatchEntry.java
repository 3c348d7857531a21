package io.otedama.region;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.spi.Owner;
import io.otedama.spi.RegionBatchRecord.Reward;
import org.jspecify.annotations.Nullable;

/** A record of a regional server's journal, as the main pool receives it. */
sealed interface BatchEntry {
    /** Returns its sequence in that journal. */
    long sequence();

    /** Returns the worker; null if the server does not know who found a block. */
    @Nullable
    Login login();

    /** A worker, by name, because worker ids mean nothing outside their journal. */
    record Login(String name, Owner owner, boolean isRegistered) {}

    record JobPrice(int height, Reward reward) {}

    /** @param value an estimate in base units, for {@link BatchLimits} only */
    @SuppressWarnings("ArrayRecordComponent") // Entries are never compared.
    record Share(
            long sequence,
            Login login,
            JobPrice price,
            ShareTarget target,
            int bits,
            boolean isBlock,
            byte[] hash,
            double value)
            implements BatchEntry {}

    record BestShare(long sequence, Login login, Difficulty difficulty) implements BatchEntry {}

    /** @param chain the name of a merge-mined chain; empty for the primary one */
    record Block(
            long sequence,
            @Nullable Login login,
            String chain,
            Hash256 hash,
            int height,
            long coinbaseValue,
            boolean paysFinder)
            implements BatchEntry {}
}

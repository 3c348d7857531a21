package io.otedama.gateway.view;

import io.otedama.spi.BlockRecord;
import org.jspecify.annotations.Nullable;

/**
 * A block that the pool found, as the API returns it.
 *
 * @param finder the account that found it; empty if unknown or hidden from the caller
 * @param foundAt null for some blocks from older versions, if there is no query store
 * @param statusAt when its status last changed
 * @param confirmations null if it is not in the chain
 * @param effortPercent its round's work relative to the expected work; below 100 is lucky
 * @param region the regional server that found it; null if this pool did, and empty if its name was not recorded
 */
public record BlockView(
        String hash,
        int height,
        BlockRecord.Status status,
        long value,
        String finder,
        @Nullable Long foundAt,
        long statusAt,
        @Nullable Integer confirmations,
        @Nullable Double effortPercent,
        @Nullable String region) {
    /** Returns a copy with the finder hidden. */
    public BlockView withoutNames() {
        return new BlockView(hash, height, status, value, "", foundAt, statusAt, confirmations, effortPercent, region);
    }
}

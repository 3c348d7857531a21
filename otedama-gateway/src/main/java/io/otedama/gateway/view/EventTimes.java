package io.otedama.gateway.view;

import io.otedama.chain.Hash256;
import io.otedama.event.BuiltInListener;
import io.otedama.event.PoolEvent;
import io.otedama.internal.RecentMap;
import io.otedama.spi.BlockRecord;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers when the latest job was issued and when recent blocks were found, from the events seen since the gateway started.
 * Thread-safe.
 */
public final class EventTimes implements BuiltInListener {
    /** The number of most recent blocks whose time is remembered. */
    public static final int MAX_BLOCKS = 1_024;

    private final Map<Hash256, Long> foundAt = Collections.synchronizedMap(RecentMap.byAge(MAX_BLOCKS));
    private volatile long jobAt;

    @Override
    public void onEvent(PoolEvent event) {
        if (event instanceof PoolEvent.JobIssued) {
            jobAt = event.epochMillis();
        } else if (event instanceof PoolEvent.BlockFound found) {
            foundAt.putIfAbsent(found.hash(), found.epochMillis());
        } else if (event instanceof PoolEvent.MergedBlock merged
                && merged.status().equals(BlockRecord.Status.FOUND.name())) {
            foundAt.putIfAbsent(merged.hash(), merged.epochMillis());
        }
    }

    /** Returns when the newest job was issued; null before the first job. */
    @Nullable
    Long jobAt() {
        return EpochMillis.orNull(jobAt);
    }

    @Nullable
    Long foundAt(Hash256 block) {
        return foundAt.get(block);
    }
}

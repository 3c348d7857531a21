package io.otedama.engine;

import io.otedama.metrics.Fleet;
import io.otedama.security.Guard;
import io.otedama.spi.PoolControl;
import java.util.List;

/**
 * The coins, statistics and controls of a started pool.
 *
 * @param coins the primary coin, then the merge-mined coins in configuration order
 */
public record RunningPool(
        List<RunningCoin> coins,
        PoolStatistics statistics,
        PoolControl control,
        Guard guard,
        PoolOutcomes outcomes,
        PoolTrials trials,
        Fleet fleet,
        PoolAccounts accounts) {}

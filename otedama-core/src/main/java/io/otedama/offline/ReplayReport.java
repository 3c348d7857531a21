package io.otedama.offline;

import java.util.List;

/**
 * What a recorded journal would have credited under other payout schemes. Amounts are in base units, and include the credits of
 * blocks that are not mature yet.
 *
 * @param from the time of the period's first share, in milliseconds since 1970
 * @param to that of its last share
 * @param blocks the blocks that were found in the period, orphans included
 * @param accounts the pool's own, then the miners with the most work first
 * @param notes sentences about what limits the results
 */
public record ReplayReport(
        String chain,
        long from,
        long to,
        long shares,
        int blocks,
        List<Scheme> schemes,
        List<Account> accounts,
        List<String> notes) {

    /** @param reserveNeeded the smallest reserve at the start of the period that would have lasted to its end */
    public record Scheme(String payout, long reserveNeeded) {}

    /**
     * @param expectedValue of its shares in the period: their chance of being a block, times their jobs' rewards
     * @param recorded what blocks and shares really credited to it in the period
     * @param simulated the same under each scheme, in the order of {@link ReplayReport#schemes}
     */
    public record Account(String account, boolean miner, long expectedValue, long recorded, List<Long> simulated) {}
}

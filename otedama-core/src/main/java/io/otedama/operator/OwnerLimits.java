package io.otedama.operator;

import io.otedama.account.AccountPolicy;
import io.otedama.account.Schedule;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the operator lets the owners of accounts choose.
 *
 * @param poolThresholds the pool's own threshold in each coin that it pays, by upper-case ticker
 */
public record OwnerLimits(AccountPolicy policy, Map<String, Long> poolThresholds) {
    /** The thresholds that an owner can choose in one coin, in base units. */
    public record Range(long min, long max) {}

    /** Returns the limits in a stopped pool, where links can be issued but not used. */
    public static OwnerLimits ofStoppedPool(boolean selfService) {
        return new OwnerLimits(AccountPolicy.defaults().withSelfService(selfService), Map.of());
    }

    public List<Schedule> schedules() {
        return List.copyOf(EnumSet.range(policy.ownerSchedule(), Schedule.MONTHLY));
    }

    public Map<String, Range> thresholds() {
        int factor = policy.ownerThresholdFactor();
        Map<String, Range> ranges = new TreeMap<>();
        poolThresholds.forEach((ticker, min) ->
                ranges.put(ticker, new Range(min, min > Long.MAX_VALUE / factor ? Long.MAX_VALUE : min * factor)));
        return ranges;
    }
}

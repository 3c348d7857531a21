package io.otedama.pool.drill;

import java.util.Locale;

/**
 * The result of one round of a failover drill, in which one fault is injected into the cluster's leader.
 *
 * @param struck the leader before the fault
 * @param next the leader after the fault
 * @param electedMs milliseconds from the fault until a new leader was elected
 * @param acceptedMs milliseconds from the fault until the new leader accepted its first share
 */
record Round(Fault fault, String struck, String next, long electedMs, long acceptedMs) {
    @Override
    public String toString() {
        return struck + " " + fault.description + ", " + next + " leads after " + seconds(electedMs)
                + ", first share after " + seconds(acceptedMs);
    }

    static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.1f s", millis / 1e3);
    }
}

package io.otedama.pool.drill;

import java.util.Locale;

/**
 * The result of one injected fault.
 *
 * @param struck the leader before the fault
 * @param next the leader after the fault
 * @param electedMs from the fault until the next one led
 * @param acceptedMs from the fault until it had accepted a share
 */
record Round(Fault fault, String struck, String next, long electedMs, long acceptedMs) {
    @Override
    public String toString() {
        return struck + " " + fault.done + ", " + next + " leads after " + seconds(electedMs) + ", first share after "
                + seconds(acceptedMs);
    }

    static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.1f s", millis / 1e3);
    }
}

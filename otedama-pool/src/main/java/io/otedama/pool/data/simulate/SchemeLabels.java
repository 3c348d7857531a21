package io.otedama.pool.data.simulate;

import java.util.Collections;
import java.util.List;

/** Shortens the names of schemes for tables. */
final class SchemeLabels {
    private SchemeLabels() {}

    /** Returns each scheme without its parameters, unless they are what tells it from another. */
    static List<String> of(List<String> payouts) {
        List<String> names = payouts.stream().map(SchemeLabels::name).toList();
        return payouts.stream()
                .map(payout -> Collections.frequency(names, name(payout)) == 1 ? name(payout) : payout)
                .toList();
    }

    private static String name(String payout) {
        return payout.split(":", 2)[0];
    }
}

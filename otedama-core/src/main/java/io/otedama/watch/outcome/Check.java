package io.otedama.watch.outcome;

import java.util.Locale;

/** The outcome checks that are evaluated once a minute. Trial blocks have a schedule of their own. */
public enum Check {
    CREDIT,
    TIP,
    PAYABILITY,
    PAYMENT,
    FUNDS;

    /** Returns the check's name in health and metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package io.otedama.outcome;

import java.util.Locale;

/** The five outcome checks. */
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

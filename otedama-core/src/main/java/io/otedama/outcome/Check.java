package io.otedama.outcome;

import java.util.Locale;

/** The four outcome checks. */
public enum Check {
    CREDIT,
    TIP,
    PAYABILITY,
    PAYMENT;

    /** Returns the check's name in health and metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package io.otedama.health;

import java.util.Set;

/** The outage of a daemon during which miners still have work, as during a routine restart. */
public final class CoveredOutage {
    /** The health fact that is {@code true} while a regional server has no other kind of issue. */
    public static final String FACT = "outageCovered";

    private static final Set<String> FAILED_OVER =
            Set.of(HealthCode.NODE_UNAVAILABLE.name(), HealthCode.TEMPLATE_PROVIDER_DOWN.name());

    private CoveredOutage() {}

    /** Returns whether an issue is one. While the nodes lack templates but are only degraded, miners continue on a recent job. */
    public static boolean is(String code, boolean isDown) {
        return FAILED_OVER.contains(code) || (!isDown && code.equals(HealthCode.NODE_NO_TEMPLATES.name()));
    }
}

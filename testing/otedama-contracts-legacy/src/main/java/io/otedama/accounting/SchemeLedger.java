package io.otedama.accounting;

import io.otedama.payout.PayoutScheme;
import java.util.Map;

/** The former name of {@link io.otedama.contract.SchemeLedger}, which new tests should use. */
public final class SchemeLedger extends io.otedama.contract.SchemeLedger {
    public SchemeLedger(String terms) {
        super(terms);
    }

    private SchemeLedger(PayoutScheme scheme, Map<String, String> parameters, int feeBasisPoints) {
        super(scheme, parameters, feeBasisPoints);
    }

    public static SchemeLedger of(PayoutScheme scheme, Map<String, String> parameters, int feeBasisPoints) {
        return new SchemeLedger(scheme, parameters, feeBasisPoints);
    }
}

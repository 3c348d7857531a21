package io.otedama.payout;

import java.util.Map;

/** The former name of {@link io.otedama.contract.SchemeBench}, which new tests should use. */
public final class SchemeBench extends io.otedama.contract.SchemeBench {
    public SchemeBench(PayoutScheme scheme, Map<String, String> parameters, int feeBasisPoints) {
        super(scheme, parameters, feeBasisPoints);
    }

    private SchemeBench(SchemeBench original) {
        super(original);
    }

    @Override
    public SchemeBench continued() {
        return new SchemeBench(this);
    }
}

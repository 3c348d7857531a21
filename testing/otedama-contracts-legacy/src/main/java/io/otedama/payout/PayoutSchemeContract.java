package io.otedama.payout;

/** The former name of {@link io.otedama.contract.PayoutSchemeContract}, which new tests should use. */
public abstract class PayoutSchemeContract extends io.otedama.contract.PayoutSchemeContract {
    @Override
    protected final SchemeBench bench() {
        return bench(0);
    }

    @Override
    protected final SchemeBench bench(int feeBasisPoints) {
        return new SchemeBench(scheme(), parameters(), feeBasisPoints);
    }
}

package io.otedama.payout;

/** Pays the subsidy per share, and the transaction fees by PPLNS. Tests register it as a plug-in. */
public final class HybridScheme implements PayoutScheme {
    public HybridScheme() {}

    @Override
    public String name() {
        return "hybrid";
    }

    @Override
    public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
        return PerShareBook.bySubsidy(context, parameters.deposit(), subsidy -> subsidy)
                .withWindow(new PplnsScheme().open(parameters, context));
    }
}

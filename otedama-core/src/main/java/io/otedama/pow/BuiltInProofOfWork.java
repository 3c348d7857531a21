package io.otedama.pow;

/** What a built-in algorithm says of itself. */
abstract class BuiltInProofOfWork implements ProofOfWork {
    private final String name;
    private final CostClass costClass;
    private final long shareMultiplier;

    BuiltInProofOfWork(String name, CostClass costClass, long shareMultiplier) {
        this.name = name;
        this.costClass = costClass;
        this.shareMultiplier = shareMultiplier;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public CostClass costClass() {
        return costClass;
    }

    @Override
    public long shareMultiplier() {
        return shareMultiplier;
    }
}

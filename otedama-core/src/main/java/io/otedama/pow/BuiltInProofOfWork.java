package io.otedama.pow;

/** The base class of the built-in algorithms, which holds their name, cost class and share multiplier. */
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

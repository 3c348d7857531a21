package io.otedama.pow;

/** A fake third-party algorithm that tests register through {@link java.util.ServiceLoader}. */
public final class TripledProofOfWork implements ProofOfWork {
    private final String name;

    public TripledProofOfWork() {
        this("tripled");
    }

    TripledProofOfWork(String name) {
        this.name = name;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public CostClass costClass() {
        return CostClass.CHEAP;
    }

    @Override
    public long shareMultiplier() {
        return 3;
    }

    @Override
    public PowHasher newHasher() {
        return (header, headerOffset, out, outOffset) -> out[outOffset] = 3;
    }
}

package io.otedama.payout;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Pays a price per share, and divides the rest of each block by a window. See {@link PerShareBook#withWindow}. */
final class HybridBook implements PayoutBook {
    private final PerShareBook perShare;
    private final PayoutBook window;

    // The job of the latest share. A block is weighed right after its own share, so this is the block's value.
    private long latestSubsidy;
    private long latestFees;

    HybridBook(PerShareBook perShare, PayoutBook window) {
        // Rounds are added up after an orphan, which weights that are scaled by each block's value do not allow.
        if (window.isRoundBased() || window.bearsRisk()) {
            throw new IllegalArgumentException("the window of a hybrid must neither be round-based nor bear the risk");
        }
        this.perShare = perShare;
        this.window = window;
    }

    @Override
    public void onShare(CreditedShare share) {
        latestSubsidy = share.subsidy();
        latestFees = share.fees();
        perShare.onShare(share);
        window.onShare(share);
    }

    @Override
    public BlockWeights weigh(int finder) {
        return weigh(finder, latestSubsidy, latestFees);
    }

    @Override
    public BlockWeights weigh(int finder, long subsidy, long fees) {
        long price = perShare.price(subsidy, fees);
        BigInteger rest = BigInteger.valueOf(Math.addExact(subsidy, fees) - price);
        if (rest.signum() <= 0) {
            return BlockWeights.reserve();
        }
        BlockWeights weights = window.weigh(finder);
        Map<Integer, BigInteger> miners = weights.byAccount();
        miners.replaceAll((account, weight) -> weight.multiply(rest));
        BigInteger prepaid = weights.total().multiply(BigInteger.valueOf(price));
        return BlockWeights.of(miners, prepaid.add(weights.retained().multiply(rest)));
    }

    @Override
    public void afterBlock(int finder) {
        window.afterBlock(finder);
    }

    @Override
    public void onTerms(JobTerms terms, ReserveAccount reserve) {
        window.onTerms(terms, reserve);
        perShare.onTerms(terms, reserve);
    }

    @Override
    public void end(ReserveAccount reserve) {
        perShare.end(reserve);
    }

    @Override
    public boolean bearsRisk() {
        return true;
    }

    @Override
    public boolean isHybrid() {
        return true;
    }

    @Override
    public PerShareBook perShare() {
        return perShare;
    }

    /** A declared job may bring less than its share says, and the reserve would bear the difference. */
    @Override
    public boolean paysFees() {
        return true;
    }

    @Override
    public long paidFees(long jobSubsidy, long jobFees) {
        return Math.max(jobFees, perShare.paidFees(jobSubsidy, jobFees));
    }

    @Override
    public boolean isReserveSpent() {
        return perShare.isReserveSpent();
    }

    @Override
    public long unsettled() {
        return perShare.unsettled();
    }

    @Override
    public long deposit() {
        return perShare.deposit();
    }

    @Override
    public List<DecayingScore> decayingScores() {
        return window.decayingScores();
    }

    @Override
    public long firstShare() {
        return window.firstShare();
    }

    @Override
    public long retainFrom() {
        return window.retainFrom();
    }

    @Override
    public @Nullable WindowLength windowLength() {
        return window.windowLength();
    }

    @Override
    public void write(StateWriter out) {
        out.putLong(latestSubsidy).putLong(latestFees);
        perShare.write(out);
        window.write(out);
    }

    @Override
    public void read(StateReader in) {
        latestSubsidy = in.getLong();
        latestFees = in.getLong();
        perShare.read(in);
        window.read(in);
    }
}

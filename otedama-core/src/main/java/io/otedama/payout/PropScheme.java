package io.otedama.payout;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.ledger.WorkSums;

/**
 * PROP (proportional): a block is divided in proportion to the work since the pool's previous block.
 *
 * <p>Each miner receives the block reward {@code B}, less the fee, times its fraction of the round's work. The variance
 * per share is about {@code p·B²} in short rounds, where {@code p} is the share's chance of being a block, and falls as
 * the round grows. The operator has no risk. The scheme is <b>not</b> hop-proof: once the shares of a round add up to
 * 0.435 times the network difficulty, a share is worth more elsewhere, and a miner who leaves then gains up to 28% at
 * the expense of those who stay. Source: Rosenfeld (arXiv 1112.4980), section 2.1 and appendix.
 *
 * <p>The round of an orphaned block counts towards the next block. A block with no shares in its round goes to its
 * finder.
 */
public final class PropScheme implements PayoutScheme {
    /** Creates the scheme. To select it for a pool, use {@link PayoutTerms#prop()}. */
    public PropScheme() {}

    @Override
    public String name() {
        return "prop";
    }

    @Override
    public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
        parameters.finish();
        return new Book();
    }

    private static final class Book implements PayoutBook {
        private final WorkSums round = new WorkSums();
        private long firstShare;

        @Override
        public void onShare(CreditedShare share) {
            firstShare = firstShare == 0 ? share.sequence() : firstShare;
            round.add(share.account(), share.workHi(), share.workLo());
        }

        @Override
        public BlockWeights weigh(int finder) {
            BlockWeights weights = round.isEmpty() ? BlockWeights.single(finder) : BlockWeights.of(round);
            round.clear();
            firstShare = 0;
            return weights;
        }

        @Override
        public long firstShare() {
            return firstShare;
        }

        @Override
        public boolean isRoundBased() {
            return true;
        }

        @Override
        public void write(StateWriter out) {
            round.write(out);
            out.putLong(firstShare);
        }

        @Override
        public void read(StateReader in) {
            round.read(in);
            firstShare = in.getLong();
        }
    }
}

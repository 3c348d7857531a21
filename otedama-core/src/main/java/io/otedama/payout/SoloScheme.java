package io.otedama.payout;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;

/**
 * Solo mining: the miner who finds a block receives its whole reward {@code B}, less the pool fee.
 *
 * <p>The variance per share is the highest possible, {@code p·B²}, where {@code p} is the share's chance of being a
 * block. The operator has no risk, and the scheme is hop-proof. Source: Rosenfeld, Analysis of Bitcoin Pooled Mining
 * Reward Systems (arXiv 1112.4980), section 1.
 *
 * <p>With {@code direct=yes} (the default) the coinbase pays the finder; with {@code no} a later payment does. If the
 * pool has no wallet, coinbases that pay the finder also pay balances owed from earlier blocks, which are deducted from
 * the pool's fee output.
 */
public final class SoloScheme implements PayoutScheme {
    /** Creates the scheme. To select it for a pool, use {@link PayoutTerms#solo()}. */
    public SoloScheme() {}

    @Override
    public String name() {
        return "solo";
    }

    @Override
    public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
        boolean direct = parameters.blockChoice("direct", "yes", "no").equals("yes");
        parameters.finish();
        return new Book(direct);
    }

    private record Book(boolean paysDirectly) implements PayoutBook {
        @Override
        public void onShare(CreditedShare share) {
            // Only blocks count.
        }

        @Override
        public BlockWeights weigh(int finder) {
            return BlockWeights.single(finder);
        }

        @Override
        public boolean weighsShares() {
            return false;
        }

        @Override
        public DirectPayment direct() {
            return paysDirectly ? DirectPayment.OWNER : DirectPayment.NONE;
        }

        @Override
        public void write(StateWriter out) {
            // There is no state to save.
        }

        @Override
        public void read(StateReader in) {
            // There is no state to restore.
        }
    }
}

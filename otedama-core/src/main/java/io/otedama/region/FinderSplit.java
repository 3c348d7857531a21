package io.otedama.region;

import io.otedama.job.CoinbaseRoom;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinbaseSplitSource;
import java.util.List;

/** What the pool keeps of a regional server's coinbase that pays the rest to its finder. */
public record FinderSplit(int feeBasisPoints, int donationBasisPoints) {
    /** Returns the source of such coinbases. Unlike the main pool's, they never pay earlier balances. */
    public CoinbaseSplitSource toSource(byte[] poolScript) {
        return new CoinbaseSplitSource() {
            @Override
            public boolean perOwner() {
                return true;
            }

            @Override
            public CoinbaseSplit split(long value, ClientClass clientClass, int budgetBytes) {
                long poolAmount = value - findersPart(value);
                if (poolAmount == 0) {
                    return new CoinbaseSplit(OWNER_SPLIT, List.of());
                }
                // Without room for both outputs, the pool takes the whole reward and owes the finder.
                return new CoinbaseRoom(budgetBytes).take(poolScript)
                        ? new CoinbaseSplit(OWNER_SPLIT, List.of(new Output(poolScript, poolAmount)))
                        : new CoinbaseSplit(POOL_SPLIT, List.of(new Output(poolScript, value)));
            }
        };
    }

    /** Returns what the finder gets of a block reward, in base units. */
    public long findersPart(long value) {
        return value - PayoutTerms.part(value, feeBasisPoints) - PayoutTerms.part(value, donationBasisPoints);
    }
}

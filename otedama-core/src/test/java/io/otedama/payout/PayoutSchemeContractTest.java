package io.otedama.payout;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What an author would notice too late, when journals depend on it. */
class PayoutSchemeContractTest {
    /** Counts blocks, as for a bonus that each tenth one has. */
    private static final class Counting implements PayoutBook {
        private long blocks;

        @Override
        public void onShare(CreditedShare share) {}

        @Override
        public BlockWeights weigh(int finder) {
            blocks++;
            return BlockWeights.single(finder);
        }

        @Override
        public void write(StateWriter out) {
            out.putLong(blocks);
        }

        @Override
        public void read(StateReader in) {
            blocks = in.getLong();
        }
    }

    private static final class ContractOf extends PayoutSchemeContract {
        private final Supplier<PayoutBook> books;

        ContractOf(Supplier<PayoutBook> books) {
            this.books = books;
        }

        @Override
        protected PayoutScheme scheme() {
            return new PayoutScheme() {
                @Override
                public String name() {
                    return "counting";
                }

                @Override
                public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
                    return books.get();
                }
            };
        }
    }

    @Test
    void aBookWithoutRoundsMustNotCountBlocks() {
        assertThatThrownBy(new ContractOf(Counting::new)::aBlockChangesNothingUnlessItEndsARound)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("written after weigh()");
    }

    /** Keeps a new object for each share. */
    private static final class Allocating implements PayoutBook {
        private final Object[] newest = new Object[1];

        @Override
        public void onShare(CreditedShare share) {
            newest[0] = new long[] {share.sequence()};
        }

        @Override
        public BlockWeights weigh(int finder) {
            return BlockWeights.single(finder);
        }

        @Override
        public void write(StateWriter out) {}

        @Override
        public void read(StateReader in) {}
    }

    @Test
    void aBookMustNotAllocateForEachShare() {
        PayoutSchemeContract contract = new ContractOf(Allocating::new);

        assertThatThrownBy(contract::onShareAllocatesNothingInSteadyState)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("onShare");
    }
}

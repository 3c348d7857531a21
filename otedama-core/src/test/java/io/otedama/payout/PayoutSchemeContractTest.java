package io.otedama.payout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/**
 * Tests that the contract catches mistakes that an author would otherwise notice only after journals depend on them.
 */
class PayoutSchemeContractTest {
    /** A payout book that counts blocks, as it would for a bonus on every tenth block. */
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
        private final Function<SchemeContext, PayoutBook> bookFactory;

        ContractOf(Supplier<PayoutBook> bookFactory) {
            this(context -> bookFactory.get());
        }

        ContractOf(Function<SchemeContext, PayoutBook> bookFactory) {
            this.bookFactory = bookFactory;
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
                    return bookFactory.apply(context);
                }
            };
        }
    }

    @Test
    void detectsSchemeWithoutRoundsThatChangesStateOnBlock() {
        assertThatThrownBy(new ContractOf(Counting::new)::weighingBlockChangesStateOnlyInRoundBasedScheme)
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
    void detectsSchemeThatAllocatesPerShare() {
        PayoutSchemeContract contract = new ContractOf(Allocating::new);

        assertThatThrownBy(contract::onShareAllocatesNothingInSteadyState)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("onShare");
    }

    /** Pays a fixed price per share, with one of the mistakes that cost a pool its reserve. */
    private static final class PerShare implements PayoutBook {
        private static final long PRICE = 1_000_000;

        private final long[] shares = new long[256];
        private final int feeBasisPoints;
        private final boolean forgetsPaidShares;

        PerShare(int feeBasisPoints, boolean forgetsPaidShares) {
            this.feeBasisPoints = feeBasisPoints;
            this.forgetsPaidShares = forgetsPaidShares;
        }

        @Override
        public boolean bearsRisk() {
            return true;
        }

        @Override
        public void onShare(CreditedShare share) {
            shares[share.account()]++;
        }

        @Override
        public void onTerms(JobTerms terms, ReserveAccount reserve) {
            for (int account = 0; account < shares.length; account++) {
                if (shares[account] > 0) {
                    reserve.credit(account, shares[account] * (PRICE - PayoutTerms.part(PRICE, feeBasisPoints)));
                }
            }
            if (forgetsPaidShares) {
                Arrays.fill(shares, 0);
            }
        }

        @Override
        public BlockWeights weigh(int finder) {
            return BlockWeights.reserve();
        }

        @Override
        public void write(StateWriter out) {
            Arrays.stream(shares).forEach(out::putLong);
        }

        @Override
        public void read(StateReader in) {
            Arrays.setAll(shares, account -> in.getLong());
        }
    }

    @Test
    void detectsSchemeThatCreditsShareTwice() {
        assertThat(failures(new ContractOf(context -> new PerShare(context.feeBasisPoints(), false))))
                .anyMatch(failure -> failure.contains("credited without new shares"));
    }

    @Test
    void detectsSchemeThatDoesNotWithholdFee() {
        assertThat(failures(new ContractOf(context -> new PerShare(0, true))))
                .singleElement()
                .asString()
                .contains("with a fee");
    }

    @Test
    void correctPerShareSchemePassesContract() {
        assertThat(failures(new ContractOf(context -> new PerShare(context.feeBasisPoints(), true))))
                .isEmpty();
    }

    /** Runs the checks on credits from the reserve, and returns their failure messages. */
    private static List<String> failures(PayoutSchemeContract contract) {
        return Stream.<ThrowingCallable>of(
                        contract::aShareIsCreditedFromTheReserveOnlyOnce, contract::theFeeIsWithheldFromCredits)
                .map(Assertions::catchThrowable)
                .filter(Objects::nonNull)
                .map(Throwable::getMessage)
                .toList();
    }
}

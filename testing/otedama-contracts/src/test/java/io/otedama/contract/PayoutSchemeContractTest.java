package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Work;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.ledger.WorkSums;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.DecayingScore;
import io.otedama.payout.JobTerms;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.ReserveAccount;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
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

    private static class ContractOf extends PayoutSchemeContract {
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
                .hasMessageContainingAll("written after weigh()", "afterBlock");
    }

    /** The double geometric method without its reduction at a block, which each subclass adds in its own way. */
    private static class Geometric implements PayoutBook {
        static final BigDecimal HALF = new BigDecimal("0.5");

        final DecayingScore scores = DecayingScore.byWork(HALF);

        @Override
        public BlockWeights weigh(int finder) {
            return scores.weights();
        }

        @Override
        public void read(StateReader in) {
            scores.read(in);
        }

        @Override
        public void write(StateWriter out) {
            scores.write(out);
        }

        @Override
        public void onShare(CreditedShare share) {
            scores.onShare(share);
        }
    }

    @Test
    void detectsDecayThatPosesAsRounds() {
        ContractOf contract = new ContractOf(() -> new Geometric() {
            @Override
            public BlockWeights weigh(int finder) {
                BlockWeights weights = super.weigh(finder);
                scores.multiply(HALF);
                return weights;
            }

            @Override
            public boolean isRoundBased() {
                return true;
            }
        });

        assertThatThrownBy(contract::roundsAddUp).hasMessageContainingAll("do not add up", "afterBlock");
    }

    @Test
    void detectsScoresThatAreHiddenFromTheEngine() {
        assertThatThrownBy(new ContractOf(() -> new Geometric() {})::bookReportsTheDecayingScoresThatItWraps)
                .hasMessageContaining("decayingScores()");
    }

    @Test
    void detectsSchemeThatWouldNeverEndOnceReplaced() {
        ContractOf contract = new ContractOf(() -> new Geometric() {
            @Override
            public long firstShare() {
                return 1;
            }
        });

        assertThatThrownBy(contract::firstShareAdvancesOnceTheOldestShareNoLongerCounts)
                .hasMessageContaining("firstShare()");
    }

    @Test
    void detectsBlockHookWhoseStateIsNotSaved() {
        ContractOf contract = new ContractOf(() -> new Geometric() {
            private int blocks;

            @Override
            public void afterBlock(int finder) {
                scores.multiply(++blocks % 2 == 0 ? HALF : BigDecimal.ONE);
            }
        });

        assertThatThrownBy(contract::restoredStateBehavesLikeOriginal).isInstanceOf(AssertionError.class);
    }

    @Test
    void weightThatIsTooSmallToBePaidMayDependOnTheScale() {
        ContractOf contract = new ContractOf(() -> new Geometric() {
            private BigInteger dust = BigInteger.ZERO;

            @Override
            public void onShare(CreditedShare share) {
                dust = BigInteger.valueOf(share.workLo() / 100);
            }

            @Override
            public BlockWeights weigh(int finder) {
                return BlockWeights.of(Map.of(finder, BigInteger.ONE.shiftLeft(96), finder + 1, dust), BigInteger.ZERO);
            }
        });

        Assertions.assertThatCode(contract::scalingAllWorkDoesNotChangePayouts).doesNotThrowAnyException();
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

    /** Runs the checks on amounts, and returns the names of those that fail. */
    private static List<String> failedChecks(PayoutSchemeContract contract) {
        Map<String, ThrowingCallable> checks = new TreeMap<>(Map.of(
                "mainnet", contract::mainnetNumbersPayLikeSmallNumbers,
                "small shares", contract::smallSharesEarnAsMuchAsOneLargeShare,
                "estimate", contract::estimateAgreesWithCredit,
                "unsettled", contract::unsettledAmountAgreesWithCredit,
                "own fee", contract::accountWithItsOwnFeeEarnsAsInAPoolWithThatFee,
                "change of own fee", contract::shareIsCreditedAtTheOwnFeeOfItsTime));
        checks.values().removeIf(check -> Assertions.catchThrowable(check) == null);
        return List.copyOf(checks.keySet());
    }

    private static List<String> failedChecks(Function<SchemeContext, PayoutBook> books) {
        return failedChecks(new ContractOf(books));
    }

    /** A correct PPS with its own arithmetic. Subclasses add one mistake each. */
    private static class OwnPps implements PayoutBook {
        static final int FRACTION_BITS = 32;

        final int keptBasisPoints;

        /** What each account is owed, in 2^-32 base units. */
        final Map<Integer, BigInteger> owed = new TreeMap<>();

        OwnPps(SchemeContext context) {
            keptBasisPoints = PayoutTerms.ALL_BASIS_POINTS - context.feeBasisPoints();
        }

        long price(CreditedShare share) {
            return PayoutTerms.part(share.subsidy(), keptBasisPoints);
        }

        BigInteger value(CreditedShare share) {
            return new Work(share.workHi(), share.workLo())
                    .toBigInteger()
                    .multiply(BigInteger.valueOf(price(share)))
                    .shiftLeft(FRACTION_BITS)
                    .divide(NetworkBits.workOf(share.bits()));
        }

        @Override
        public void onShare(CreditedShare share) {
            owed.merge(share.account(), value(share), BigInteger::add);
        }

        @Override
        public void onTerms(JobTerms terms, ReserveAccount reserve) {
            end(reserve);
        }

        @Override
        public void end(ReserveAccount reserve) {
            owed.replaceAll((account, value) -> {
                BigInteger whole = value.shiftRight(FRACTION_BITS);
                if (whole.signum() > 0) {
                    reserve.credit(account, whole.longValueExact());
                }
                return value.subtract(whole.shiftLeft(FRACTION_BITS));
            });
        }

        @Override
        public boolean bearsRisk() {
            return true;
        }

        @Override
        public BlockWeights weigh(int finder) {
            return BlockWeights.reserve();
        }

        @Override
        public void write(StateWriter out) {
            out.putAll(owed, (account, value) -> out.putInt(account).putBigInteger(value));
        }

        @Override
        public void read(StateReader in) {
            owed.putAll(in.getMap(in::getInt, in::getBigInteger));
        }
    }

    @Test
    void correctSchemeWithItsOwnArithmeticPassesChecksOnAmounts() {
        assertThat(failedChecks(OwnPps::new)).isEmpty();
    }

    /** Credits nothing while the reserve cannot pay all its debts. */
    private static class Deferring extends OwnPps {
        Deferring(SchemeContext context) {
            super(context);
        }

        @Override
        public void end(ReserveAccount reserve) {
            BigInteger total = owed.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
            if (total.shiftRight(FRACTION_BITS).longValueExact() <= reserve.balance()) {
                super.end(reserve);
            }
        }
    }

    @Test
    void detectsSchemeThatLosesItsDebtsAtAnotherFee() {
        new ContractOf(OwnPps::new).unpaidWorkSurvivesAChangeOfTheFee();
        new ContractOf(Deferring::new).unpaidWorkSurvivesAChangeOfTheFee();
        PayoutSchemeContract forgetful = new ContractOf(context -> new Deferring(context) {
            @Override
            public void write(StateWriter out) {
                super.write(out);
                out.putInt(keptBasisPoints);
            }

            @Override
            public void read(StateReader in) {
                super.read(in);
                if (in.getInt() != keptBasisPoints) {
                    owed.clear();
                }
            }
        });

        assertThatThrownBy(forgetful::unpaidWorkSurvivesAChangeOfTheFee).hasMessageContaining("must save every debt");
    }

    @Test
    void savedFeeIsAMistakeOnlyInASchemeWithDebts() {
        new ContractOf(context -> new SavingItsFee(context, false)).unpaidWorkSurvivesAChangeOfTheFee();

        assertThatThrownBy(
                        new ContractOf(context -> new SavingItsFee(context, true))::unpaidWorkSurvivesAChangeOfTheFee)
                .hasMessageContaining("must not restore the fee");
    }

    private static final class SavingItsFee extends OwnPps {
        private final boolean defers;
        private int kept = keptBasisPoints;

        SavingItsFee(SchemeContext context, boolean defers) {
            super(context);
            this.defers = defers;
        }

        @Override
        long price(CreditedShare share) {
            return PayoutTerms.part(share.subsidy(), kept);
        }

        @Override
        public void end(ReserveAccount reserve) {
            if (!defers || reserve.balance() > 0) {
                super.end(reserve);
            }
        }

        @Override
        public void write(StateWriter out) {
            super.write(out.putInt(kept));
        }

        @Override
        public void read(StateReader in) {
            kept = in.getInt();
            super.read(in);
        }
    }

    @Test
    void detectsProductThatOverflowsAtMainnetNumbers() {
        assertThat(failedChecks(context -> new OwnPps(context) {
                    @Override
                    BigInteger value(CreditedShare share) {
                        return BigInteger.valueOf(share.workLo() * price(share))
                                .shiftLeft(FRACTION_BITS)
                                .divide(NetworkBits.workOf(share.bits()));
                    }
                }))
                .contains("mainnet");
    }

    @Test
    void detectsRoundThatDropsUpperHalfOfWork() {
        assertThat(failedChecks(context -> new PayoutBook() {
                    private final WorkSums round = new WorkSums();

                    @Override
                    public void onShare(CreditedShare share) {
                        round.add(share.account(), 0, share.workLo());
                    }

                    @Override
                    public BlockWeights weigh(int finder) {
                        BlockWeights weights = BlockWeights.of(round);
                        round.clear();
                        return weights;
                    }

                    @Override
                    public boolean isRoundBased() {
                        return true;
                    }

                    @Override
                    public void write(StateWriter out) {
                        round.write(out);
                    }

                    @Override
                    public void read(StateReader in) {
                        round.read(in);
                    }
                }))
                .containsExactly("mainnet");
    }

    @Test
    void detectsSchemeThatRoundsEachShareDown() {
        assertThat(failedChecks(context -> new OwnPps(context) {
                    @Override
                    BigInteger value(CreditedShare share) {
                        return super.value(share).shiftRight(FRACTION_BITS).shiftLeft(FRACTION_BITS);
                    }
                }))
                .containsExactly("small shares");
    }

    @Test
    void detectsSchemeThatPaysTransactionFeesWithoutEstimatingThem() {
        assertThat(failedChecks(context -> new OwnPps(context) {
                    @Override
                    long price(CreditedShare share) {
                        return PayoutTerms.part(share.subsidy() + share.fees(), keptBasisPoints);
                    }
                }))
                .containsExactly("estimate");
    }

    @Test
    void detectsEstimateThatIgnoresLimitOnTransactionFees() {
        assertThat(failedChecks(context -> new OwnPps(context) {
                    @Override
                    long price(CreditedShare share) {
                        return PayoutTerms.part(
                                share.subsidy() + Math.min(share.subsidy(), share.fees()), keptBasisPoints);
                    }

                    @Override
                    public boolean paysFees() {
                        return true;
                    }
                }))
                .containsExactly("estimate");
    }

    @Test
    void detectsWrongUnsettledAmount() {
        assertThat(failedChecks(context -> new OwnPps(context) {
                    @Override
                    public long unsettled() {
                        return owed.values()
                                .iterator()
                                .next()
                                .shiftRight(FRACTION_BITS)
                                .longValue();
                    }
                }))
                .containsExactly("unsettled");
    }

    /** The engine would convert from a fee that the book has not withheld. */
    @Test
    void detectsSchemeWhoseMinimumFeeOverridesOwnFees() {
        assertThat(failedChecks(context -> new OwnPps(context) {
                    @Override
                    long price(CreditedShare share) {
                        return PayoutTerms.part(share.subsidy(), Math.min(keptBasisPoints, 9_500));
                    }
                }))
                .contains("own fee");
    }

    @Test
    void detectsHybridThatWithholdsFeeFromItsWindowToo() {
        assertThat(failedChecks(context -> new OwnPps(context) {
                    private long lastFees;

                    @Override
                    public void onShare(CreditedShare share) {
                        super.onShare(share);
                        lastFees = share.fees();
                    }

                    @Override
                    public boolean isHybrid() {
                        return true;
                    }

                    @Override
                    public boolean paysFees() {
                        return true;
                    }

                    @Override
                    public BlockWeights weigh(int finder) {
                        long net = PayoutTerms.part(lastFees, keptBasisPoints);
                        return BlockWeights.of(
                                Map.of(finder, BigInteger.valueOf(net)),
                                BigInteger.valueOf(312_500_000 + lastFees - net));
                    }
                }))
                .containsExactly("estimate", "own fee");
    }

    /** Credits only when the terms differ, and so ignores the call that precedes a change of an own fee. */
    private static final class Postponing extends OwnPps {
        private int bits;

        Postponing(SchemeContext context) {
            super(context);
        }

        @Override
        public void onTerms(JobTerms terms, ReserveAccount reserve) {
            if (terms.bits() != bits) {
                bits = terms.bits();
                end(reserve);
            }
        }
    }

    @Test
    void detectsSchemeThatIgnoresChangeOfOwnFee() {
        assertThat(failedChecks(Postponing::new)).containsExactly("change of own fee");
    }

    @Test
    void schemeMayDeclareThatItHoldsCreditsBack() {
        assertThat(failedChecks(new ContractOf(Postponing::new) {
                    @Override
                    protected boolean creditsExpectedValueAtOnce() {
                        return false;
                    }
                }))
                .isEmpty();
    }
}

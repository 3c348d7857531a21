package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.otedama.chain.Hash256;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.DecayingScore;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PerShareBook;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.FundsRecord;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what decaying scores pay after a late block or a change of scheme with a history that has neither. */
class DecayingSchemeTest {
    private static final long REWARD = 1_000_000_000;
    private static final int BITS = 0x2000ffff;

    /** A sixteenth of a block. */
    private static final BigInteger WORK = BigInteger.valueOf(16);

    private final PayoutSchemes.Registration registration = PayoutSchemes.register(List.of(new Geometric()));

    /** The double geometric method. With {@code hybrid=yes}, it divides half of each block. */
    private static final class Geometric implements PayoutScheme {
        @Override
        public String name() {
            return "geometric";
        }

        @Override
        public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
            boolean isHybrid = parameters.choice("hybrid", "no", "yes").equals("yes");
            Book book = new Book(DecayingScore.byWork(new BigDecimal("0.5")), parameters.decimal("o", "0.5", "0", "1"));
            parameters.finish();
            return isHybrid
                    ? PerShareBook.bySubsidy(context, 100 * REWARD, subsidy -> subsidy / 2)
                            .withWindow(book)
                    : book;
        }
    }

    private record Book(DecayingScore scores, BigDecimal leakage) implements PayoutBook {
        @Override
        public List<DecayingScore> decayingScores() {
            return List.of(scores);
        }

        @Override
        public long firstShare() {
            return scores.firstShare();
        }

        @Override
        public BlockWeights weigh(int finder) {
            return scores.weights();
        }

        @Override
        public void read(StateReader in) {
            scores.read(in);
        }

        @Override
        public void afterBlock(int finder) {
            scores.multiply(leakage);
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

    private static final class History {
        private final AccountingRig rig = new AccountingRig();
        private final List<byte[]> snapshots = new ArrayList<>();
        private final List<LateWeighing> unrecorded = new ArrayList<>();
        private long blocks;

        History payout(String terms) {
            rig.changeTerms(terms);
            return this;
        }

        History mine(String miner, int shares) {
            for (int share = 0; share < shares; share++) {
                rig.share(miner, WORK);
            }
            return this;
        }

        History block(String finder, boolean isLate) {
            Hash256 hash = AccountingRig.hash(++blocks);
            if (isLate) {
                try (Accounting past = rig.replayed()) {
                    unrecorded.add(past.weighLate(hash, rig.account(finder), 1, 0));
                }
            } else {
                rig.block(Status.FOUND, hash, finder, REWARD);
            }
            snapshots.add(rig.accounting.state());
            return this;
        }

        History recordLateBlocks() {
            for (LateWeighing weighing : unrecorded) {
                weighing.records(1).forEach(rig::append);
                snapshots.add(rig.accounting.state());
            }
            unrecorded.clear();
            return this;
        }
    }

    @AfterEach
    void close() {
        registration.close();
    }

    /** Returns the miners' parts of a block that bob finds after this history, which must also survive every restart. */
    private static Map<String, Long> nextBlock(Consumer<History> steps) {
        History history = new History();
        AccountingRig rig = history.rig;
        try (Accounting accounting = rig.accounting) {
            rig.job(BITS, REWARD);
            steps.accept(history);
            history.block("bob", false);
            rig.block(Status.IN_CHAIN, AccountingRig.hash(history.blocks), "bob", REWARD);
            assertThat(rig.replayed().state()).isEqualTo(accounting.state());
            history.snapshots.forEach(
                    snapshot -> assertThat(rig.restored(snapshot).state()).isEqualTo(accounting.state()));
            Map<String, Long> parts = new TreeMap<>();
            List.of("alice", "bob").forEach(miner -> parts.put(miner, rig.balance(miner, Bucket.IMMATURE)));
            return parts;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "geometric, geometric",
        "geometric:o=0, geometric:o=0",
        "geometric:o=0.9, geometric:o=0.3",
        "geometric, pplns",
        "geometric:hybrid=yes, geometric:hybrid=yes"
    })
    void lateBlocksReduceOnlyTheScoresOfEarlierShares(String terms, String laterTerms) {
        Map<String, Long> onTime = afterFourBlocks(terms, laterTerms, false);

        assertThat(afterFourBlocks(terms, laterTerms, true))
                .allSatisfy((miner, part) -> assertThat(part).as(miner).isCloseTo(onTime.get(miner), within(1L)));
    }

    private static Map<String, Long> afterFourBlocks(String terms, String laterTerms, boolean areThreeLate) {
        return nextBlock(history -> {
            history.payout(terms).mine("alice", 20).block("alice", areThreeLate);
            history.mine("bob", 3).block("bob", false);
            history.mine("alice", 2).block("alice", areThreeLate);
            history.mine("bob", 7).payout(laterTerms).mine("alice", 2).recordLateBlocks();
            history.block("alice", areThreeLate).mine("bob", 4).recordLateBlocks();
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "prop",
                "solo",
                "tides",
                "pplns",
                "pplns:window=0.1",
                "pps",
                "geometric:o=0.1",
                "geometric:hybrid=yes"
            })
    void successorPaysWhatItWouldPayAloneAsFarAsTheOldScoresLeaveIt(String successor) {
        for (int shares : new int[] {1, 8, 40}) {
            Consumer<History> before = history -> history.payout("geometric").mine("alice", 20);
            Consumer<History> change = history -> history.payout(successor);
            Consumer<History> after =
                    history -> history.mine("bob", shares).block("bob", false).mine("bob", 2);
            long unchanged = nextBlock(before.andThen(after)).get("alice");
            long alone = nextBlock(change.andThen(after)).get("bob");

            Map<String, Long> parts = nextBlock(before.andThen(change).andThen(after));

            assertThat(parts.get("alice")).isCloseTo(unchanged, within(1L));
            assertThat(parts.get("bob")).isCloseTo(Math.min(alone, REWARD - unchanged), within(1L));
        }
    }

    /** The shares that would have raised the scores again are lost too, so each reduction would be the miners' loss. */
    @Test
    void recoveredRewardsLeaveTheScoresUnchanged() {
        Consumer<History> mining = history -> history.payout("geometric").mine("alice", 20);
        Map<String, Long> usual = nextBlock(mining);

        assertThat(nextBlock(mining.andThen(history -> {
                    for (Hash256 lost : List.of(AccountingRig.hash(101), AccountingRig.hash(102))) {
                        history.rig.append(FundsRecord.rewardRecovered(1, lost, 7, REWARD));
                        history.rig.append(FundsRecord.sharedByScheme(1, lost, 107, "restore"));
                    }
                    assertThat(history.rig.balance("alice", Bucket.PAYABLE)).isEqualTo(2 * usual.get("alice"));
                })))
                .isEqualTo(usual);
    }

    @Test
    void lateBlocksInReverseOrderTakeNoMoreThanOnTime() {
        Function<Boolean, Map<String, Long>> parts = isLate -> nextBlock(history -> {
            history.payout("geometric").mine("alice", 9).block("alice", isLate);
            history.mine("alice", 9).block("alice", isLate).mine("bob", 3);
            Collections.reverse(history.unrecorded);
            history.recordLateBlocks();
        });

        assertThat(parts.apply(true))
                .allSatisfy((miner, part) -> assertThat(part)
                        .isGreaterThanOrEqualTo(parts.apply(false).get(miner) - 1));
    }

    /** An output is all that its miner gets of a block, so one for the oldest scheme alone would forfeit the rest. */
    @ParameterizedTest
    @ValueSource(strings = {"geometric", "pplns"})
    void coinbasePaysNoPartWhileARoundBetweenTwoSchemesIsUnknown(String oldest) {
        History history = new History();
        try (Accounting accounting = history.rig.accounting) {
            history.rig.job(BITS, REWARD);
            history.payout(oldest).mine("alice", 1);
            history.payout("prop").mine("alice", 9).mine("bob", 1);
            history.payout("tides").mine("alice", 9);

            assertThat(CoinbaseClaims.byWeight(accounting, REWARD, true).claims())
                    .isEmpty();
        }
    }

    @Test
    void lastTracesOfAScoreDoNotMakeLaterMinersRepayTheReserve() {
        Map<String, Long> parts = nextBlock(history -> {
            history.payout("geometric").mine("alice", 20);
            history.payout("pps").mine("carol", 50);
            history.payout("prop").mine("bob", 50);
        });

        assertThat(parts.get("alice")).isPositive().isEqualTo(REWARD - parts.get("bob"));
    }
}

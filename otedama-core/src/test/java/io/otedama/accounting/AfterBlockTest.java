package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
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
import io.otedama.testkit.Tags;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the ledger calls {@link PayoutBook#afterBlock}. */
class AfterBlockTest {
    private static final long REWARD = 1_000_000;
    private static final int BITS = 0x2000ffff;
    private static final BigInteger WORK = BigInteger.valueOf(16);

    private final SeededRandom random = SeededRandom.forTest(getClass());
    private final PayoutSchemes.Registration registration = PayoutSchemes.register(List.of(new Halving()));
    private final AccountingRig rig = new AccountingRig();
    private long blocks;

    /** Halves all scores at each block. With {@code hybrid=yes}, it divides what the reserve does not pay: everything. */
    private static final class Halving implements PayoutScheme {
        @Override
        public String name() {
            return "halving";
        }

        @Override
        public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
            boolean isHybrid = parameters.choice("hybrid", "no", "yes").equals("yes");
            Book book = new Book(
                    DecayingScore.byTime(Duration.ofDays(parameters.whole("days", 3_650, 1, 3_650))),
                    new ArrayList<>());
            parameters.finish();
            return isHybrid ? PerShareBook.bySubsidy(context, 0, subsidy -> 0).withWindow(book) : book;
        }
    }

    private record Book(DecayingScore scores, List<Integer> finders) implements PayoutBook {
        @Override
        public void afterBlock(int finder) {
            finders.add(finder);
            scores.multiply(new BigDecimal("0.5"));
        }

        @Override
        public BlockWeights weigh(int finder) {
            return scores.weigh(finder);
        }

        @Override
        public void onShare(CreditedShare share) {
            scores.onShare(share);
        }

        @Override
        public long firstShare() {
            return scores.firstShare();
        }

        @Override
        public void write(StateWriter out) {
            scores.write(out.putAll(finders, out::putInt));
        }

        @Override
        public void read(StateReader in) {
            finders.addAll(in.getList(in::getInt));
            scores.read(in);
        }
    }

    @BeforeEach
    void start() {
        rig.job(BITS, REWARD);
        rig.changeTerms("halving");
    }

    @AfterEach
    void close() {
        rig.accounting.close();
        registration.close();
    }

    private Hash256 mineBlock(String finder) {
        Hash256 hash = AccountingRig.hash(++blocks);
        rig.blockShare(finder, WORK, hash);
        report(hash, finder);
        return hash;
    }

    private void report(Hash256 hash, String finder) {
        rig.block(Status.FOUND, hash, finder, REWARD);
        rig.block(Status.IN_CHAIN, hash, finder, REWARD);
    }

    /** Finds a block of alice's that the journal misses, and returns the action that records it. */
    private Runnable lateBlock() {
        rig.share("alice", WORK);
        Hash256 hash = AccountingRig.hash(++blocks);
        try (Accounting past = rig.replayed()) {
            LateWeighing weighing = past.weighLate(hash, rig.account("alice"), 1, 0);
            return () -> {
                weighing.records(1).forEach(rig::append);
                report(hash, "alice");
            };
        }
    }

    private List<Integer> finders() {
        return ((Book) rig.accounting.book()).finders();
    }

    private List<Integer> findersOfReplacedScheme() {
        return ((Book) rig.accounting.schemes().replaced().get(0).book()).finders();
    }

    @ParameterizedTest
    @Tag(Tags.SLOW)
    @ValueSource(strings = {"halving", "halving:hybrid=yes"})
    void reorganisationsRestartsAndForecastsChangeNoOtherBlock(String terms) {
        rig.changeTerms(terms);
        double[] scores = new double[2];
        Map<Hash256, Double> partsOfFirstMiner = new HashMap<>();
        Set<Hash256> orphans = new HashSet<>();
        List<byte[]> snapshots = new ArrayList<>();
        for (int step = 0; step < 400; step++) {
            int miner = random.nextInt(2);
            scores[miner]++;
            if (blocks == 0 || random.nextInt(4) == 0) {
                partsOfFirstMiner.put(mineBlock("miner" + miner), REWARD * scores[0] / (scores[0] + scores[1]));
                Arrays.setAll(scores, each -> scores[each] / 2);
            } else {
                rig.share("miner" + miner, WORK);
            }
            Hash256 block = AccountingRig.hash(1 + random.nextLong(blocks));
            switch (random.nextInt(10)) {
                case 0, 1 -> {
                    orphans.add(block);
                    rig.block(Status.ORPHANED, block, "miner0", REWARD);
                }
                case 2, 3 -> {
                    orphans.remove(block);
                    rig.block(Status.IN_CHAIN, block, "miner0", REWARD);
                }
                case 4 -> {
                    snapshots.add(rig.accounting.state());
                    rig.start();
                    rig.changeTerms(terms);
                }
                default ->
                    assertThat(PendingWeights.of(rig.accounting).miners()).containsKey("miner" + miner);
            }
        }

        partsOfFirstMiner.keySet().removeAll(orphans);
        assertThat((double) rig.balance("miner0", Bucket.IMMATURE))
                .isCloseTo(partsOfFirstMiner.values().stream().reduce(0.0, Double::sum), within((double) blocks));
        assertThat(rig.replayed().state()).isEqualTo(rig.accounting.state());
        snapshots.forEach(snapshot -> assertThat(rig.restored(snapshot).state()).isEqualTo(rig.accounting.state()));
    }

    @Test
    void blockWithoutACreditedShareIsReportedOnceInItsWholeLife() {
        for (Status status :
                List.of(Status.FOUND, Status.ORPHANED, Status.IN_CHAIN, Status.MATURE, Status.LOST, Status.MATURE)) {
            rig.block(status, AccountingRig.hash(1), "alice", REWARD);
            assertThat(finders()).containsExactly(rig.account("alice"));
        }
    }

    @Test
    void replacedSchemeSeesLaterBlocksUntilItsScoresHaveExpired() {
        rig.share("alice", WORK);
        rig.changeTerms("prop");
        mineBlock("bob");
        mineBlock("bob");

        assertThat(findersOfReplacedScheme()).hasSize(2).containsOnly(ReplacedScheme.LATER_SHARES_ACCOUNT);
        assertThat(rig.balance("alice", Bucket.IMMATURE)).isEqualTo(REWARD / 2 + REWARD / 4);
        while (blocks < 32) {
            mineBlock("bob");
        }
        assertThat(rig.accounting.schemes().replacedCount()).isZero();
    }

    @Test
    void lateBlockIsReportedOnceAndOnlyToTheSchemeOfItsTime() {
        Runnable late = lateBlock();
        rig.changeTerms("halving:days=100");
        late.run();
        late.run();

        assertThat(findersOfReplacedScheme()).containsExactly(rig.account("alice"));
        assertThat(finders()).isEmpty();
        assertThat(rig.replayed().state()).isEqualTo(rig.accounting.state());
    }

    @Test
    void lateBlockIsNotReportedOnceItsSharesHaveExpired() {
        rig.changeTerms("halving:days=1");
        Runnable late = lateBlock();
        rig.advance(Duration.ofDays(30));
        rig.share("bob", WORK);
        late.run();

        assertThat(finders()).isEmpty();
        assertThat(rig.balance("alice", Bucket.IMMATURE)).isEqualTo(REWARD);
    }

    @Test
    void pausedSchemeSeesOnlyTheBlocksThatItHasWeighed() {
        Runnable beforePause = lateBlock();
        rig.changeTerms("");
        mineBlock("bob");
        Runnable duringPause = lateBlock();
        beforePause.run();
        rig.changeTerms("halving");
        duringPause.run();
        LateWeighing.unassigned(AccountingRig.hash(++blocks), rig.account("bob"))
                .records(1)
                .forEach(rig::append);

        assertThat(finders()).containsExactly(rig.account("alice"));
    }
}

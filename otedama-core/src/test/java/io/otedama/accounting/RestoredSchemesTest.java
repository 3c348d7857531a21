package io.otedama.accounting;

import static io.otedama.accounting.AccountingRig.hash;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.otedama.accounting.RestoreState.Stage;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.coin.PayoutSchemeChange;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.DecayingScore;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.PerShareBook;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import io.otedama.payout.SlidingWindow;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.ReconciliationRecord;
import io.otedama.testkit.SmppsScheme;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How an approved sheet changes each kind of payout scheme. A share is a tenth of a block's work. */
class RestoredSchemesTest {
    private static final long REWARD = 1_200_000;
    private static final int BITS = 0x1c7fffff;
    private static final int HALF_AS_HARD = 0x1d00ffff;
    private static final BigInteger SHARE =
            Work.of(Target.ofCompact(BITS)).toBigInteger().divide(BigInteger.TEN);
    private static final int RELEASED_FORMAT = 12;

    private final PayoutSchemes.Registration plugIns = PayoutSchemes.register(List.of(
            new SmppsScheme(),
            new PlugIn("geometric", context -> DecayingScore.byWork(BigDecimal.valueOf(2))),
            new PlugIn("brief", context -> DecayingScore.byWork(new BigDecimal("0.05"))),
            new PlugIn("halving", context -> new Halving(DecayingScore.byTime(Duration.ofDays(3_650)))),
            new PlugIn(
                    "hybrid",
                    context -> PerShareBook.bySubsidy(context, 0, subsidy -> 0)
                            .withWindow(SlidingWindow.byScore(context, BigDecimal.valueOf(2))))));
    private final List<byte[]> snapshots = new ArrayList<>();
    private AccountingRig rig = new AccountingRig();
    private int lostBlocks;

    private record PlugIn(String name, Function<SchemeContext, PayoutBook> books) implements PayoutScheme {
        @Override
        public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
            return books.apply(context);
        }
    }

    private record Halving(DecayingScore scores) implements PayoutBook {
        @Override
        public void afterBlock(int finder) {
            scores.multiply(new BigDecimal("0.5"));
        }

        @Override
        public List<DecayingScore> decayingScores() {
            return List.of(scores);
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
        public void write(StateWriter out) {
            scores.write(out);
        }

        @Override
        public void read(StateReader in) {
            scores.read(in);
        }
    }

    @AfterEach
    void checkThatEverySnapshotLeadsToTheSameLedger() {
        try (plugIns;
                Accounting live = rig.accounting) {
            for (byte[] snapshot : snapshots) {
                try (Accounting restarted = rig.restored(snapshot)) {
                    assertThat(restarted.state()).isEqualTo(live.state());
                }
            }
        }
    }

    private void start(String scheme) {
        rig.job(BITS, REWARD);
        rig.changeTerms(scheme);
    }

    private void mine(String miner, int shares) {
        for (int i = 0; i < shares; i++) {
            rig.share(miner, SHARE);
            snapshots.add(rig.accounting.state());
        }
    }

    private void restore() {
        rig.append(FundsRecord.restoreOpened(2, 1));
        rig.accounting.reconciliations().schemes().heldCreditRecords(2).forEach(rig::append);
        rig.append(ReconciliationRecord.boundary(2, 100));
        rig.height = 101;
    }

    /** Approves a sheet that gives further lost rewards to one account. It repeats the updates, as an interrupted command does. */
    private void approve(int blocks, String payee) {
        snapshots.add(rig.accounting.state());
        RestoreGap gap = rig.accounting.reconciliations().gap().orElseThrow();
        List<SheetApproval.Reward> rewards = IntStream.range(50 + lostBlocks, 50 + lostBlocks + blocks)
                .mapToObj(height -> new SheetApproval.Reward(hash(height), height, REWARD))
                .toList();
        lostBlocks += blocks;
        SheetApproval approval = new SheetApproval(
                gap.boundaryMillis(),
                gap.revision(),
                1,
                rewards,
                List.of(),
                List.of(new SheetApproval.Line(payee, blocks * REWARD, 0, 0, 0, 0)),
                List.of());
        List<ReconciliationRecord> updates = rig.accounting
                .reconciliations()
                .schemeUpdates(rewards.stream().map(SheetApproval.Reward::height), false, 3);
        updates.forEach(rig::append);
        updates.forEach(rig::append);
        ReconciliationRecord.partsOf(3, approval.toBytes()).forEach(rig::append);
        assertThat(rig.accounting.isRefused(rig.accounting.lastSequence())).isFalse();
        snapshots.add(rig.accounting.state());
    }

    private void approve(int blocks) {
        approve(blocks, "pool:fee");
    }

    private void block(int number, Status status) {
        rig.block(Status.FOUND, hash(number), "finder", REWARD);
        rig.block(status, hash(number), "finder", REWARD);
    }

    private void assertPayable(Map<String, Integer> amounts) {
        amounts.forEach((account, amount) ->
                assertThat(rig.balance(account, Bucket.PAYABLE)).as(account).isCloseTo(amount, within(2L)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pplns", "pplns:underfull=scale", "tides:window=2,direct=no", "hybrid"})
    void aLostBlockPushesOneBlocksWorkOutOfAWindow(String scheme) {
        start(scheme);
        mine("oldest", 14);
        mine("alice", 6);
        restore();
        mine("bob", 2);
        approve(1);
        mine("bob", 3);

        block(1, Status.MATURE);
        assertPayable(Map.of("oldest", 0, "alice", 600_000, "bob", 600_000, "pool:reserve", 0));

        mine("carol", 10);
        block(2, Status.MATURE);
        assertPayable(Map.of("alice", 600_000, "bob", 1_000_000, "carol", 800_000, "pool:reserve", 0));

        mine("dave", 10);
        block(3, Status.MATURE);
        assertPayable(Map.of("bob", 1_000_000, "carol", 1_400_000, "dave", 600_000));
    }

    @Test
    void sharesThatLostWorkHasDisplacedDoNotReturnWhenTheWindowGrows() {
        start("tides:window=2,direct=no");
        mine("alice", 20);
        restore();
        rig.job(HALF_AS_HARD, REWARD);
        approve(3);
        mine("bob", 1);
        rig.job(BITS, REWARD);

        block(1, Status.MATURE);

        assertPayable(Map.of("alice", 0, "bob", 1_200_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"prop", "pplns:window=1"})
    void aSchemeThatWasReplacedSinceTheBackupIsUpdatedToo(String scheme) {
        start(scheme);
        mine("alice", 5);
        restore();
        rig.changeTerms("tides:direct=no");
        mine("bob", 1);
        approve(1);

        block(1, Status.MATURE);

        assertPayable(Map.of("alice", 0, "bob", 1_200_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"FOUND", "IN_CHAIN", "MATURE"})
    void onlyOrphansAfterTheRestorePassTheirRoundsOn(Status atApproval) {
        start("prop");
        mine("oldest", 1);
        block(1, Status.ORPHANED);
        mine("alice", 1);
        restore();
        mine("bob", 1);
        block(2, Status.ORPHANED);
        mine("carol", 2);
        block(3, atApproval);

        approve(1);
        rig.block(Status.MATURE, hash(3), "finder", REWARD);

        assertPayable(Map.of("oldest", 0, "alice", 0, "bob", 400_000, "carol", 800_000));
    }

    @Test
    void aLateBlockOfTheBackupKeepsItsOwnRound() {
        start("prop");
        mine("oldest", 1);
        LateWeighing late = rig.replayed().weighLate(hash(1), rig.account("oldest"), 1, 0);
        mine("alice", 1);
        restore();
        mine("bob", 1);
        approve(1);

        late.records(4).forEach(rig::append);
        block(1, Status.MATURE);
        block(2, Status.MATURE);

        assertPayable(Map.of("oldest", 1_200_000, "alice", 0, "bob", 1_200_000));
    }

    /** The second sheet divides that block's reward by the second backup's round. */
    @Test
    void aSecondRestoreCountsTheLostBlockOfASheetThatWasOpen() {
        start("prop");
        mine("alice", 1);
        restore();
        mine("bob", 1);
        block(1, Status.MATURE);
        mine("carol", 1);
        restore();
        mine("dave", 1);
        approve(1, "carol");
        block(2, Status.MATURE);

        assertPayable(Map.of("alice", 600_000, "bob", 600_000, "carol", 1_200_000, "dave", 1_200_000));
    }

    @Test
    void eachLostBlockChangesOnlyTheBackupsScoresOnce() {
        start("halving");
        mine("alice", 8);
        restore();
        mine("bob", 1);
        approve(2);
        approve(1);

        block(1, Status.MATURE);

        assertPayable(Map.of("alice", 600_000, "bob", 600_000));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHeldCreditThatTheSheetPaysIsNotPaidAgain(boolean isFundedBeforeApproval) {
        start("smpps");
        mine("alice", 15);
        restore();
        mine("bob", 5);
        if (isFundedBeforeApproval) {
            block(1, Status.MATURE);
        }
        approve(1, "alice");

        block(2, Status.MATURE);
        block(3, Status.MATURE);

        assertPayable(Map.of("alice", 1_800_000, "bob", 600_000));
    }

    @Test
    void aHeldCreditThatTheSheetPaysIsNoDebtAfterAChangeOfScheme() {
        start("smpps");
        mine("alice", 15);
        restore();
        mine("bob", 5);
        approve(1, "alice");

        changeToProp();

        assertThat(rig.accounting.schemes().debts().list())
                .noneMatch(SchemeDebts.Debt::mayBePaid)
                .map(debt -> debt.amount() + rig.balance(debt.account(), Bucket.PAYABLE))
                .satisfiesExactly(
                        alice -> assertThat(alice).isBetween(1_799_999L, 1_800_000L),
                        bob -> assertThat(bob).isBetween(599_999L, 600_000L));
    }

    @Test
    void aSheetMayPayTheDebtOfASchemeThatIsReplacedBeforeItsApproval() {
        start("smpps");
        mine("alice", 15);
        restore();
        changeToProp();
        approve(1, "alice");

        assertThat(rig.accounting.schemes().debts().list()).singleElement().matches(SchemeDebts.Debt::mayBePaid);
    }

    private void changeToProp() {
        PayoutSchemeChange.debtRecords(rig.accounting, PayoutTerms.prop(), Network.BITCOIN, 1)
                .forEach(rig::append);
        rig.changeTerms("prop");
    }

    /** Alice's share is one older than Bob's, and the lost work is 1.5 or 60 lifetimes: 1 / (1 + 1.05 e^1.5) is 0.175261. */
    @ParameterizedTest
    @CsvSource({"geometric, 210313", "brief, 0"})
    void onlyTheBackupsScoresDecayByTheLostWork(String scheme, int ofAlice) {
        start(scheme);
        mine("alice", 1);
        restore();
        mine("bob", 1);

        approve(2);
        approve(1);
        block(1, Status.MATURE);

        assertPayable(Map.of("alice", ofAlice, "bob", 1_200_000 - ofAlice));
    }

    @ParameterizedTest
    @CsvSource({"smpps, 06ed912ed33f62d5", "geometric, 70c5fb6eadfb5b96", "prop, 265f713e93cc1f27"})
    void aJournalOfFormat14KeepsItsDigest(String scheme, String digest) {
        rig = AccountingRig.ofFormat(14);
        start(scheme);
        mine("alice", 15);
        restore();
        mine("bob", 5);
        block(1, Status.MATURE);

        approve(1, "alice");

        assertThat(LedgerSnapshot.digest(rig.accounting.state()).toString()).startsWith(digest);
        rig.start(); // Its snapshots must also agree after an upgrade.
    }

    @Test
    void heldCreditsThatExceedOneRecordAreWrittenInParts() {
        Map<Integer, Long> credits =
                IntStream.range(0, 30_000).boxed().collect(Collectors.toMap(account -> account, Integer::longValue));

        List<ReconciliationRecord> parts = ReconciliationRecord.heldCredits(0, 1, credits);

        assertThat(parts).map(ReconciliationRecord::remainingParts).containsExactly(1, 0);
        Map<Integer, Long> read = parts.get(0).credits();
        read.putAll(parts.get(1).credits());
        assertThat(read).isEqualTo(credits);
    }

    @Test
    void aRestoreUnderReleasedRulesKeepsItsDivision() {
        rig = AccountingRig.ofFormat(RELEASED_FORMAT);
        start("prop");
        mine("alice", 1);
        restore();
        mine("bob", 1);
        rig.start();
        assertThat(rig.accounting.reconciliations().stage() == Stage.FIRST_SHEET)
                .isFalse();
        approve(1);

        block(1, Status.MATURE);

        assertPayable(Map.of("alice", 600_000, "bob", 600_000));
    }

    @Test
    void aMergedCoinLearnsOfThePrimaryCoinsLostWorkButNotOfItsBlocks() {
        MergedJournal merged = new MergedJournal(rig.journal, "dogecoin", "DOGE");
        ReconciliationRecord work = ReconciliationRecord.lostWork(0, 1, 1);
        ReconciliationRecord blocks = ReconciliationRecord.lostBlocks(0, 1, 1);

        assertThat(merged.translate(work).type()).isEqualTo(work.type());
        assertThat(merged.translate(blocks).type()).isNotEqualTo(blocks.type());
    }
}

package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.otedama.LedgerAudit.LateBlock;
import io.otedama.LedgerAudit.LateBlock.Fault;
import io.otedama.block.BlockClaim;
import io.otedama.block.BlockClaim.Finding;
import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import io.otedama.ledger.BlockBook;
import io.otedama.spi.BlockRecord.Status;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A block that is reported late is distributed as it would have been when it was found. */
class LateBlockTest extends TwoMachines {
    @ParameterizedTest
    @ValueSource(strings = {"prop", "pplns:fee=1000", "pps:reserve=900000000000", "solo:direct=no"})
    void whoCameLaterGetsNothingOfItWhateverTheTermsAreNow(String now) throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", now);
        shares(CAROL, 4);
        tell(late);
        mature(late.block().hash());
        assertThat(owed(books(), ALICE, BOB, "pool:fee")).containsExactly(BLOCK / 4 * 3, BLOCK / 4, 0L);
    }

    @Test
    void aWindowEndsWhereTheBlockWasFound() throws Exception {
        BlockClaim late = roundOfAliceAndBob("pplns");
        start("b", "pplns");
        shares(CAROL, 4);
        tell(late);
        mature(late.block().hash());
        List<Long> owed = owed(books(), ALICE, BOB, CAROL);
        assertThat(owed.get(2)).isZero();
        assertThat(owed.get(1)).isPositive();
        assertThat(owed.get(0) - 3 * owed.get(1)).isBetween(-3L, 3L);
    }

    @Test
    void aBlockOfPpsFillsTheReserveUnderLaterTermsToo() throws Exception {
        BlockClaim late = roundOfAliceAndBob("pps:reserve=900000000000");
        start("b", "prop");
        shares(CAROL, 4);
        tell(late);
        mature(late.block().hash());
        assertThat(owed(books(), CAROL)).containsExactly(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itsRoundIsNotPaidAgainByTheNextBlock(boolean isNextFoundBefore) throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        shares(CAROL, 2);
        if (!isNextFoundBefore) {
            tell(late);
            start("b", "prop"); // This start restores a snapshot.
        }
        Hash256 next = block(CAROL);
        judge(next, Status.IN_CHAIN);
        start("b", "prop", next);
        shares(BOB, 1);
        tell(late);
        mature(late.block().hash(), next);
        assertThat(owed(books(), ALICE, BOB, CAROL)).containsExactly(BLOCK / 4 * 3, BLOCK / 4, BLOCK);
    }

    @Test
    void norByTheNextBlockOfAnotherScheme() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "solo:direct=no");
        Hash256 next = block(CAROL);
        tell(older(late));
        mature(late.block().hash(), next);
        assertThat(owed(books(), ALICE, BOB, CAROL)).containsExactly(BLOCK / 4 * 3, BLOCK / 4, BLOCK);
    }

    @Test
    void asAnOrphanItLeavesItsRoundToTheBlockThatCameNext() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        shares(CAROL, 3);
        Hash256 next = block(CAROL);
        tell(late);
        judge(late.block().hash(), Status.IN_CHAIN);
        judge(late.block().hash(), Status.ORPHANED);
        mature(next);
        assertThat(owed(books(), ALICE, BOB, CAROL)).containsExactly(BLOCK / 8 * 3, BLOCK / 8, BLOCK / 2);
    }

    @Test
    void whatAMatureBlockHasPaidStays() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        shares(CAROL, 3);
        mature(block(CAROL));
        start("b", "prop");
        shares(ALICE, 1);
        tell(late);
        mature(late.block().hash(), block(CAROL));
        assertThat(owed(books(), ALICE, BOB, CAROL))
                .containsExactly(BLOCK / 8 * 3 + BLOCK / 4 * 3 + BLOCK / 2, BLOCK / 8 + BLOCK / 4, BLOCK);
    }

    @Test
    void ofTwoBlocksInOneMomentTheRoundCountsOnce() throws Exception {
        BlockClaim first = roundOfAliceAndBob("prop");
        nextJob();
        BlockClaim second = lastMoment(BOB);
        start("b", "prop");
        tell(first);
        tell(second);
        mature(first.block().hash(), second.block().hash(), block(CAROL));
        assertThat(owed(books(), ALICE, BOB, CAROL)).containsExactly(BLOCK / 4 * 3, BLOCK / 4 + BLOCK, BLOCK);
    }

    @Test
    void aPoolAloneTakesItUpByTheTermsOfThen() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("a", "prop:fee=5000");
        until(() -> !pool.snapshot().blocks().isEmpty());
        mature(late.block().hash());
        assertThat(owed(books(), ALICE, BOB, "pool:fee")).containsExactly(BLOCK / 4 * 3, BLOCK / 4, 0L);
    }

    @Test
    void booksAndListenersGetTheTimeOfFinding() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        events.clear();
        tell(late);
        long found = late.finding().epochMillis();
        assertThat(pool.snapshot().blocks()).hasSize(1).allMatch(block -> block.foundMillis() == found);
        until(() -> events.stream().anyMatch(PoolEvent.BlockFound.class::isInstance));
        assertThat(events)
                .filteredOn(PoolEvent.BlockFound.class::isInstance)
                .extracting(PoolEvent::epochMillis)
                .containsExactly(found);
        mature(late.block().hash());
        assertThat(books().blocks()).extracting(BlockBook.Entry::foundMillis).containsExactly(found);
        start("b", "prop");
        start("b", "prop"); // This start restores a snapshot.
        assertThat(pool.snapshot().blocks())
                .extracting(BlockBook.Entry::status, BlockBook.Entry::foundMillis)
                .containsExactly(tuple(Status.MATURE, found));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anEndBetweenItsRecordsChangesNothing(int written) throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        shares(CAROL, 2);

        tellUntil(late, written); // The records are WEIGHING and BLOCK.
        start("b", "prop");
        Hash256 next = block(CAROL);
        judge(next, Status.IN_CHAIN);
        start("b", "prop", next);
        tell(late);
        tell(late);
        mature(late.block().hash(), next);

        assertThat(owed(books(), ALICE, BOB, CAROL)).containsExactly(BLOCK / 4 * 3, BLOCK / 4, BLOCK);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void norWhereItsCoinbaseHasPaid(int written) throws Exception {
        BlockClaim late = coinbaseThatPaysAlice();
        start("b", "pplns");
        shares(CAROL, 2);

        tellUntil(late, written); // The records are SPLIT, WEIGHING and BLOCK.
        start("b", "pplns");
        tell(late);
        mature(late.block().hash());

        OfflineLedger books = books();
        assertThat(paid(books, ALICE)).isEqualTo(BLOCK / 100 * 99);
        assertThat(owed(books, ALICE, CAROL, "pool:fee", UNSHARED)).containsExactly(0L, 0L, BLOCK / 100, 0L);
    }

    /**
     * Reports the block while the journal accepts only the given number of records. No caller may see success, because
     * it would then delete the block's claim.
     */
    private void tellUntil(BlockClaim late, int records) {
        assertThat(pool.snapshot().blocks()).as("the ring is empty").isEmpty();
        long last = journal.appends() + records;
        long refused = journal.refused();
        journal.failAppend = n -> n > last;
        PoolCoin coin = pool.coins().get(0);

        CompletableFuture<?> first = coin.recover(late);
        until(() -> journal.refused() > refused);

        assertThat(List.of(first, coin.recover(late)))
                .noneMatch(told -> told.isDone() && !told.isCompletedExceptionally());
    }

    @Test
    void whoTellsItAgainHearsWhenTheJournalHasItAfterAll() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        tellUntil(late, 1);

        journal.failAppend = n -> false;
        nextJob(); // Pending records are written before the job.

        until(() -> pool.coins()
                .get(0)
                .recover(late)
                .handle((kept, lost) -> lost == null)
                .join());
        mature(late.block().hash());
        assertThat(owed(books(), ALICE, BOB)).containsExactly(BLOCK / 4 * 3, BLOCK / 4);
    }

    /** Bob's name never reached the journal, and Carol now has his ID. */
    @Test
    void itsFinderIsKnownByName() throws Exception {
        start("a", "solo:fee=100");
        BlockClaim late = lastMoment(BOB);
        start("b", "solo:fee=3000");
        shares(CAROL, 1);
        tell(late);
        mature(late.block().hash());
        OfflineLedger books = books();
        assertThat(paid(books, BOB)).isEqualTo(BLOCK / 100 * 99);
        assertThat(owed(books, BOB, CAROL, "pool:fee")).containsExactly(0L, 0L, BLOCK / 100);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatItsCoinbaseHasPaidIsNotOwedAgain(boolean isOlder) throws Exception {
        BlockClaim late = coinbaseThatPaysAlice();
        forgetSplits();
        start("b", "tides:fee=100");
        shares(CAROL, 3);
        tell(isOlder ? older(late) : late);
        mature(late.block().hash());
        OfflineLedger books = books();
        assertThat(paid(books, ALICE)).isPositive();
        assertThat(owed(books, ALICE, CAROL, "pool:fee", UNSHARED)).containsExactly(0L, 0L, BLOCK / 100, 0L);
    }

    @Test
    void aDebtThatItsCoinbaseHasPaidIsNotOwedAgain() throws Exception {
        start("a", "solo:direct=no");
        mature(block(ALICE));
        start("a", "solo:fee=5000");
        awaitJobThatPays(ALICE, BOB);
        BlockClaim late = lastMoment(BOB);
        forgetSplits();
        start("b", "solo:direct=no");
        tell(late);
        mature(late.block().hash());
        OfflineLedger books = books();
        assertThat(List.of(paid(books, ALICE), paid(books, BOB))).containsExactly(BLOCK / 2, BLOCK / 2);
        assertThat(owed(books, ALICE, BOB)).containsExactly(BLOCK / 2, 0L);
    }

    @Test
    void withoutTheRecordsOfItsTimeItIsSharedByNobodyAndThePoolSaysSo() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        dropTheBeginning("prop");
        shares(CAROL, 4);
        tell(late);
        assertThat(troubles()).anyMatch(detail -> detail.contains(late.block().hash() + " is not credited to miners"));
        mature(late.block().hash());
        assertThat(owed(books(), ALICE, BOB, CAROL, UNSHARED)).containsExactly(0L, 0L, 0L, BLOCK);
        assertThat(audit().late()).extracting(LateBlock::fault).containsExactly(Fault.NOT_SHARED);
    }

    @Test
    void whereOldRecordsGoTheSnapshotBeforeASuddenEndStays() throws Exception {
        start("a", "prop");
        dropTheBeginning("prop");
        BlockClaim late = roundOfAliceAndBob("prop");
        for (int starts = 0; starts < 4; starts++) {
            start("b", "prop");
            shares(CAROL, 1);
        }
        assertThat(snapshots).hasSize(3);
        tell(late);
        mature(late.block().hash());
        assertThat(owed(books(), ALICE, BOB, CAROL)).containsExactly(BLOCK / 4 * 3, BLOCK / 4, 0L);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4})
    void theAuditNamesABlockThatWasSharedWithThoseWhoCameLater(int laterShares) throws Exception {
        journal.bootFormat = OLDER_RULES;
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        shares(CAROL, laterShares);
        tellBare(late);
        assertThat(owed(audit().ledger(), CAROL)).containsExactly(BLOCK / 8 * laterShares);
        assertThat(audit().late())
                .hasSize(laterShares / 4)
                .allMatch(block -> block.hash().equals(late.block().hash()) && block.fault() == Fault.WRONG_MOMENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"solo:direct=no", "pps:reserve=900000000000"})
    void theAuditNamesNoBlockOfASchemeThatWeighsNoShares(String terms) throws Exception {
        journal.bootFormat = OLDER_RULES;
        BlockClaim late = roundOfAliceAndBob(terms);
        start("b", terms);
        shares(CAROL, 4);
        tellBare(late);
        assertThat(audit().ledger().blocks()).hasSize(1);
        assertThat(audit().late()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {OLDER_RULES, OLDER_RULES + 1})
    void aForgottenSplitIsOwedAgainOnlyWhereAnOlderVersionDidSo(int rules) throws Exception {
        journal.bootFormat = rules;
        BlockClaim late = coinbaseThatPaysAlice();
        forgetSplits();
        tellBare(late);
        assertThat(owed(audit().ledger(), UNSHARED)).containsExactly(rules == OLDER_RULES ? 0 : BLOCK);
        assertThat(audit().late()).extracting(LateBlock::fault).containsExactly(Fault.SPLIT_FORGOTTEN);
    }

    /** Simulates a power loss that destroyed records that were considered durable. */
    @Test
    void aNumberThatWasGivenOutAgainIsNotItsMoment() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        shares(CAROL, 4);
        Finding then = late.finding();
        Finding further = new Finding(then.epochMillis(), then.boot(), journal.durableSequence(), List.of());
        tell(new BlockClaim(late.block(), late.workerName(), late.account(), further));
        mature(late.block().hash());
        assertThat(owed(books(), ALICE, BOB, CAROL)).containsExactly(BLOCK / 4 * 3, BLOCK / 4, 0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withoutThemItsClaimStillSaysWhatTheCoinbasePaid(boolean isOlder) throws Exception {
        BlockClaim late = coinbaseThatPaysAlice();
        forgetSplits();
        dropTheBeginning("tides:fee=100");
        tell(isOlder ? older(late) : late);
        mature(late.block().hash());
        OfflineLedger books = books();
        assertThat(paid(books, ALICE) == 0).isEqualTo(isOlder);
        assertThat(owed(books, ALICE, UNSHARED)).containsExactly(0L, BLOCK - paid(books, ALICE));
    }

    @Test
    void itWaitsWhileAMemberCouldNotReadItsWeights() throws Exception {
        journal.bootFormat = OLDER_RULES;
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        shares(CAROL, 4);
        CompletableFuture<?> told = pool.coins().get(0).recover(late);
        until(() -> told.isDone() || troubles().toString().contains(late.block().hash() + " cannot be recorded yet"));
        assertThat(pool.snapshot().blocks()).isEmpty();

        journal.bootFormat = OLDER_RULES + 1;
        start("b", "prop");
        tell(late);
        mature(late.block().hash());
        assertThat(owed(books(), ALICE, BOB, CAROL)).containsExactly(BLOCK / 4 * 3, BLOCK / 4, 0L);
    }

    @Test
    void aBlockOfAMergedChainIsSharedByItsOwnMoment() throws Exception {
        isMerged = true;
        start("a", "prop");
        shares(ALICE, 3);
        shares(BOB, 1);
        journal.failAppend = n -> true;
        block(ALICE);
        until(() -> !left("merged/1", ".block").isEmpty());
        start("b", "prop");
        shares(CAROL, 4);
        String proof = left("merged/1", ".block").get(0).getFileName().toString();
        mergedChain.add(Hash256.ofDisplay(proof.substring(proof.indexOf('-') + 1, proof.indexOf('.'))));
        start("a", "prop");
        until(() -> pool.merged().get(0).blocks().stream().anyMatch(one -> one.status() == Status.MATURE));
        pool.close();
        OfflineLedger books = OfflineLedger.replay(OfflineCoin.of(NAMECOIN).journal(journal), at -> {});
        assertThat(owed(books, ALICE, BOB, CAROL)).containsExactly(750L, 250L, 0L);
    }
}

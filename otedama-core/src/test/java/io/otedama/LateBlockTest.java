package io.otedama;

import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.otedama.LedgerAudit.LateBlock;
import io.otedama.LedgerAudit.LateBlock.Fault;
import io.otedama.block.BlockClaim;
import io.otedama.block.BlockClaim.Finding;
import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import io.otedama.health.HealthCode;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.BlockBook;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.CorrectionRecord;
import io.otedama.testkit.Tags;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A block that is reported late is distributed as it would have been when it was found. */
class LateBlockTest extends TwoHostFixture {
    @ParameterizedTest
    @ValueSource(strings = {"prop", "pplns:fee=1000", "pps:reserve=900000000000", "solo:direct=no"})
    void laterMinersGetNothingRegardlessOfCurrentScheme(String now) throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", now);
        shares(CAROL, 4);
        reportBlock(late);
        mature(late.block().hash());
        assertThat(owed(auditedLedger(), ALICE, BOB, "pool:fee")).containsExactly(BLOCK / 4 * 3, BLOCK / 4, 0L);
    }

    @Test
    void pplnsWindowEndsWhereBlockWasFound() throws Exception {
        BlockClaim late = roundOfAliceAndBob("pplns");
        start("b", "pplns");
        shares(CAROL, 4);
        reportBlock(late);
        mature(late.block().hash());
        List<Long> owed = owed(auditedLedger(), ALICE, BOB, CAROL);
        assertThat(owed.get(2)).isZero();
        assertThat(owed.get(1)).isPositive();
        assertThat(owed.get(0) - 3 * owed.get(1)).isBetween(-3L, 3L);
    }

    @Test
    void latePpsBlockFundsReserveAfterSchemeChange() throws Exception {
        BlockClaim late = roundOfAliceAndBob("pps:reserve=900000000000");
        start("b", "prop");
        shares(CAROL, 4);
        reportBlock(late);
        mature(late.block().hash());
        assertThat(owed(auditedLedger(), CAROL)).containsExactly(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nextBlockDoesNotPayLateBlocksRoundAgain(boolean isNextFoundBefore) throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        shares(CAROL, 2);
        if (!isNextFoundBefore) {
            reportBlock(late);
            start("b", "prop"); // This start restores a snapshot.
        }
        Hash256 next = block(CAROL);
        recordStatus(next, Status.IN_CHAIN);
        start("b", "prop", next);
        shares(BOB, 1);
        reportBlock(late);
        mature(late.block().hash(), next);
        assertThat(owed(auditedLedger(), ALICE, BOB, CAROL)).containsExactly(BLOCK / 4 * 3, BLOCK / 4, BLOCK);
    }

    @Test
    void nextBlockUnderAnotherSchemeDoesNotPayRoundAgain() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "solo:direct=no");
        Hash256 next = block(CAROL);
        reportBlock(legacyClaim(late));
        mature(late.block().hash(), next);
        assertThat(owed(auditedLedger(), ALICE, BOB, CAROL)).containsExactly(BLOCK / 4 * 3, BLOCK / 4, BLOCK);
    }

    @Test
    void orphanedLateBlockPassesItsRoundToNextBlock() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        shares(CAROL, 3);
        Hash256 next = block(CAROL);
        reportBlock(late);
        recordStatus(late.block().hash(), Status.IN_CHAIN);
        recordStatus(late.block().hash(), Status.ORPHANED);
        mature(next);
        assertThat(owed(auditedLedger(), ALICE, BOB, CAROL)).containsExactly(BLOCK / 8 * 3, BLOCK / 8, BLOCK / 2);
    }

    @Test
    void lateBlockDoesNotUndoMatureBlocksCredits() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        shares(CAROL, 3);
        mature(block(CAROL));
        start("b", "prop");
        shares(ALICE, 1);
        reportBlock(late);
        mature(late.block().hash(), block(CAROL));
        assertThat(owed(auditedLedger(), ALICE, BOB, CAROL))
                .containsExactly(BLOCK / 8 * 3 + BLOCK / 4 * 3 + BLOCK / 2, BLOCK / 8 + BLOCK / 4, BLOCK);
    }

    @Test
    void twoSimultaneousBlocksCountRoundOnce() throws Exception {
        BlockClaim first = roundOfAliceAndBob("prop");
        nextJob();
        BlockClaim second = findUnjournaledBlock(BOB);
        start("b", "prop");
        reportBlock(first);
        reportBlock(second);
        mature(first.block().hash(), second.block().hash(), block(CAROL));
        assertThat(owed(auditedLedger(), ALICE, BOB, CAROL)).containsExactly(BLOCK / 4 * 3, BLOCK / 4 + BLOCK, BLOCK);
    }

    @Test
    void standalonePoolRecoversBlockUnderOriginalScheme() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("a", "prop:fee=5000");
        waitUntil(() -> !pool.snapshot().blocks().isEmpty());
        mature(late.block().hash());
        assertThat(owed(auditedLedger(), ALICE, BOB, "pool:fee")).containsExactly(BLOCK / 4 * 3, BLOCK / 4, 0L);
    }

    @Test
    void ledgerAndListenersGetOriginalFoundTime() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        events.clear();
        reportBlock(late);
        long found = late.finding().epochMillis();
        assertThat(pool.snapshot().blocks()).hasSize(1).allMatch(block -> block.foundMillis() == found);
        waitUntil(() -> events.stream().anyMatch(PoolEvent.BlockFound.class::isInstance));
        assertThat(events)
                .filteredOn(PoolEvent.BlockFound.class::isInstance)
                .extracting(PoolEvent::epochMillis)
                .containsExactly(found);
        mature(late.block().hash());
        assertThat(auditedLedger().blocks())
                .extracting(BlockBook.Entry::foundMillis)
                .containsExactly(found);
        start("b", "prop");
        start("b", "prop"); // This start restores a snapshot.
        assertThat(pool.snapshot().blocks())
                .extracting(BlockBook.Entry::status, BlockBook.Entry::foundMillis)
                .containsExactly(tuple(Status.MATURE, found));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void crashBetweenLateBlockRecordsDoesNotChangeCredits(int written) throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        shares(CAROL, 2);

        reportWithRecordLimit(late, written); // The records are WEIGHING and BLOCK.
        start("b", "prop");
        Hash256 next = block(CAROL);
        recordStatus(next, Status.IN_CHAIN);
        start("b", "prop", next);
        reportBlock(late);
        reportBlock(late);
        mature(late.block().hash(), next);

        assertThat(owed(auditedLedger(), ALICE, BOB, CAROL)).containsExactly(BLOCK / 4 * 3, BLOCK / 4, BLOCK);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void crashBetweenRecordsDoesNotChangeCoinbasePayouts(int written) throws Exception {
        BlockClaim late = coinbaseThatPaysAlice();
        start("b", "pplns");
        shares(CAROL, 2);

        reportWithRecordLimit(late, written); // The records are SPLIT, WEIGHING and BLOCK.
        start("b", "pplns");
        reportBlock(late);
        mature(late.block().hash());

        OfflineLedger ledger = auditedLedger();
        assertThat(paid(ledger, ALICE)).isEqualTo(BLOCK / 100 * 99);
        assertThat(owed(ledger, ALICE, CAROL, "pool:fee", UNDISTRIBUTED)).containsExactly(0L, 0L, BLOCK / 100, 0L);
    }

    /**
     * Reports the block while the journal accepts only the given number of records. No caller may see success, because
     * it would then delete the block's claim.
     */
    private void reportWithRecordLimit(BlockClaim late, int records) {
        assertThat(pool.snapshot().blocks()).as("the ring is empty").isEmpty();
        long last = journal.appends() + records;
        long rejectedBefore = journal.failedAppends();
        journal.failAppend = n -> n > last;
        PoolCoin coin = pool.coins().get(0);

        CompletableFuture<?> first = coin.recover(late);
        waitUntil(() -> journal.failedAppends() > rejectedBefore);

        assertThat(List.of(first, coin.recover(late)))
                .noneMatch(result -> result.isDone() && !result.isCompletedExceptionally());
    }

    @Test
    void repeatedReportSucceedsOnceJournalRecovers() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        reportWithRecordLimit(late, 1);

        journal.failAppend = n -> false;
        nextJob(); // Pending records are written before the job.

        waitUntil(() -> pool.coins()
                .get(0)
                .recover(late)
                .handle((value, failure) -> failure == null)
                .join());
        mature(late.block().hash());
        assertThat(owed(auditedLedger(), ALICE, BOB)).containsExactly(BLOCK / 4 * 3, BLOCK / 4);
    }

    /** Bob's name never reached the journal, and Carol now has his ID. */
    @Test
    void finderIsIdentifiedByNameNotId() throws Exception {
        start("a", "solo:fee=100");
        BlockClaim late = findUnjournaledBlock(BOB);
        start("b", "solo:fee=3000");
        shares(CAROL, 1);
        reportBlock(late);
        mature(late.block().hash());
        OfflineLedger ledger = auditedLedger();
        assertThat(paid(ledger, BOB)).isEqualTo(BLOCK / 100 * 99);
        assertThat(owed(ledger, BOB, CAROL, "pool:fee")).containsExactly(0L, 0L, BLOCK / 100);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void amountPaidByCoinbaseIsNotOwedAgain(boolean isOlder) throws Exception {
        BlockClaim late = coinbaseThatPaysAlice();
        evictSplits();
        start("b", "tides:fee=100");
        shares(CAROL, 3);
        reportBlock(isOlder ? legacyClaim(late) : late);
        mature(late.block().hash());
        OfflineLedger ledger = auditedLedger();
        assertThat(paid(ledger, ALICE)).isPositive();
        assertThat(owed(ledger, ALICE, CAROL, "pool:fee", UNDISTRIBUTED)).containsExactly(0L, 0L, BLOCK / 100, 0L);
    }

    @Test
    void debtPaidByCoinbaseIsNotOwedAgain() throws Exception {
        start("a", "solo:direct=no");
        mature(block(ALICE));
        start("a", "solo:fee=5000");
        awaitJobThatPays(ALICE, BOB);
        BlockClaim late = findUnjournaledBlock(BOB);
        evictSplits();
        start("b", "solo:direct=no");
        reportBlock(late);
        mature(late.block().hash());
        OfflineLedger ledger = auditedLedger();
        assertThat(List.of(paid(ledger, ALICE), paid(ledger, BOB))).containsExactly(BLOCK / 2, BLOCK / 2);
        assertThat(owed(ledger, ALICE, BOB)).containsExactly(BLOCK / 2, 0L);
    }

    @Test
    void blockWithPrunedRecordsIsUndistributedAndReported() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        pruneJournal("prop");
        shares(CAROL, 4);
        reportBlock(late);
        assertThat(healthIssues())
                .anyMatch(detail -> detail.contains(late.block().hash() + " is not credited to miners"));
        mature(late.block().hash());
        assertThat(owed(auditedLedger(), ALICE, BOB, CAROL, UNDISTRIBUTED)).containsExactly(0L, 0L, 0L, BLOCK);
        assertThat(audit().late()).extracting(LateBlock::fault).containsExactly(Fault.NOT_SHARED);
    }

    @Test
    void undistributedBlockIsReportedUntilACorrectionHasItsReference() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        pruneJournal("prop");
        reportBlock(late);
        pool.coins()
                .get(0)
                .accounting()
                .gate()
                .write(new CorrectionRecord()
                        .encode(LittleEndian.bytes(512), 1, BLOCK, "chain", UNDISTRIBUTED, "matured"));
        String reference = "block-" + late.block().hash();
        assertThat(healthIssues()).anyMatch(detail -> detail.contains(reference));

        raised(HealthCode.BLOCK_UNCREDITED, pool::health)
                .endsAfter(() -> pool.corrections()
                        .orElseThrow()
                        .write(new Correction(UNDISTRIBUTED, ALICE, BLOCK, "late block").withReference(reference)));
    }

    @Test
    void undistributedBlockIsReportedAfterARestartUnlessItIsOrphaned() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        pruneJournal("prop");
        reportBlock(late);
        start("b", "prop", late.block().hash());

        raised(HealthCode.BLOCK_UNCREDITED, () -> pool.health()).endsAfter(() -> {
            recordStatus(late.block().hash(), Status.ORPHANED);
            start("b", "prop");
        });
    }

    @Test
    @Tag(Tags.SLOW)
    void pruningKeepsLastSnapshotBeforeCrash() throws Exception {
        start("a", "prop");
        pruneJournal("prop");
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        long lastBeforeCrash = Collections.max(snapshots.keySet());
        start("b", "prop");
        long firstAfterCrash = Collections.max(snapshots.keySet());
        // In a long journal, the early snapshots are too close together to be kept for the ledger feed.
        for (int starts = 0; starts < 20; starts++) {
            start("b", "prop");
            shares(CAROL, 40);
        }
        assertThat(snapshots).containsKey(lastBeforeCrash).doesNotContainKey(firstAfterCrash);
        reportBlock(late);
        mature(late.block().hash());
        assertThat(owed(auditedLedger(), ALICE, BOB, CAROL)).containsExactly(BLOCK / 4 * 3, BLOCK / 4, 0L);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4})
    void auditFlagsBlockDistributedToLaterMiners(int laterShares) throws Exception {
        journal.bootFormat = OLDER_RULES;
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        shares(CAROL, laterShares);
        recordWithoutWeights(late);
        assertThat(owed(audit().ledger(), CAROL)).containsExactly(BLOCK / 8 * laterShares);
        assertThat(audit().late())
                .hasSize(laterShares / 4)
                .allMatch(block -> block.hash().equals(late.block().hash()) && block.fault() == Fault.WRONG_MOMENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"solo:direct=no", "pps:reserve=900000000000"})
    void auditIgnoresBlocksOfSchemesThatDoNotWeightShares(String terms) throws Exception {
        journal.bootFormat = OLDER_RULES;
        BlockClaim late = roundOfAliceAndBob(terms);
        start("b", terms);
        shares(CAROL, 4);
        recordWithoutWeights(late);
        assertThat(audit().ledger().blocks()).hasSize(1);
        assertThat(audit().late()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {OLDER_RULES, OLDER_RULES + 1})
    void lostSplitIsOwedAgainOnlyUnderOlderJournalRules(int rules) throws Exception {
        journal.bootFormat = rules;
        BlockClaim late = coinbaseThatPaysAlice();
        evictSplits();
        recordWithoutWeights(late);
        assertThat(owed(audit().ledger(), UNDISTRIBUTED)).containsExactly(rules == OLDER_RULES ? 0 : BLOCK);
        assertThat(audit().late()).extracting(LateBlock::fault).containsExactly(Fault.SPLIT_FORGOTTEN);
    }

    /** Simulates a power loss that destroyed records that were considered durable. */
    @Test
    void reusedSequenceNumberIsNotTakenAsBlockPosition() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        shares(CAROL, 4);
        Finding original = late.finding();
        Finding further = new Finding(original.epochMillis(), original.boot(), journal.durableSequence(), List.of());
        reportBlock(new BlockClaim(late.block(), late.workerName(), late.account(), further));
        mature(late.block().hash());
        assertThat(owed(auditedLedger(), ALICE, BOB, CAROL)).containsExactly(BLOCK / 4 * 3, BLOCK / 4, 0L);
    }

    @ParameterizedTest
    @Tag(Tags.SLOW)
    @ValueSource(booleans = {false, true})
    void claimPreservesCoinbasePayoutsAfterPruning(boolean isOlder) throws Exception {
        BlockClaim late = coinbaseThatPaysAlice();
        evictSplits();
        pruneJournal("tides:fee=100");
        reportBlock(isOlder ? legacyClaim(late) : late);
        mature(late.block().hash());
        OfflineLedger ledger = auditedLedger();
        assertThat(paid(ledger, ALICE) == 0).isEqualTo(isOlder);
        assertThat(owed(ledger, ALICE, UNDISTRIBUTED)).containsExactly(0L, BLOCK - paid(ledger, ALICE));
    }

    @Test
    void lateBlockWaitsUntilAllClusterNodesCanReadItsWeights() throws Exception {
        journal.bootFormat = OLDER_RULES;
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        shares(CAROL, 4);
        CompletableFuture<?> result = pool.coins().get(0).recover(late);
        waitUntil(() -> result.isDone()
                || healthIssues().toString().contains(late.block().hash() + " cannot be recorded yet"));
        assertThat(pool.snapshot().blocks()).isEmpty();
        var waiting = raised(HealthCode.BLOCK_AWAITS_UPGRADE, () -> pool.health());

        journal.bootFormat = OLDER_RULES + 1;
        start("b", "prop");
        reportBlock(late);
        waiting.assertEnded();
        mature(late.block().hash());
        assertThat(owed(auditedLedger(), ALICE, BOB, CAROL)).containsExactly(BLOCK / 4 * 3, BLOCK / 4, 0L);
    }

    @Test
    @Tag(Tags.SLOW)
    void lateMergedBlockIsDistributedAsOfWhenItWasFound() throws Exception {
        isMerged = true;
        start("a", "prop");
        shares(ALICE, 3);
        shares(BOB, 1);
        journal.failAppend = n -> true;
        block(ALICE);
        waitUntil(() -> !listFiles("merged/1", ".block").isEmpty());
        start("b", "prop");
        shares(CAROL, 4);
        String proof = listFiles("merged/1", ".block").get(0).getFileName().toString();
        mergedChain.add(Hash256.ofDisplay(proof.substring(proof.indexOf('-') + 1, proof.indexOf('.'))));
        start("a", "prop");
        waitUntil(() -> pool.merged().get(0).blocks().stream().anyMatch(one -> one.status() == Status.MATURE));
        pool.close();
        OfflineLedger ledger = OfflineLedger.replay(OfflineCoin.of(NAMECOIN).journal(journal), at -> {});
        assertThat(owed(ledger, ALICE, BOB, CAROL)).containsExactly(750L, 250L, 0L);
    }

    @Test
    @Tag(Tags.SLOW)
    void lateBlockThatTheJournalRejectsIsReportedUntilItIsRecorded() throws Exception {
        BlockClaim late = roundOfAliceAndBob("prop");
        start("b", "prop");
        journal.failAppend = append -> true;
        var unused = pool.coins().get(0).recover(late);

        raised(HealthCode.BLOCK_UNRECORDED, () -> pool.health()).endsAfter(() -> journal.failAppend = append -> false);
    }
}

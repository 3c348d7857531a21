package io.otedama.region;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.BookedServer;
import io.otedama.accounting.RegionBook;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.chain.Sha256d;
import io.otedama.region.RegionRig.Host;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.ClientClass;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tags.SLOW)
class ExactlyOnceTest extends RegionFixture {
    @Test
    void bookingResumesWhereverACrashEndsTheMainJournal() throws Exception {
        start();
        long before = main.journal.durableSequence();
        eu.mine(ALICE, 2);
        Hash256 block = BlockHeader.parse(eu.findBlock(BOB), 0).hash();
        eu.mine(ALICE, 1);
        rig.assertAllBooked();
        rig.awaitStatus(block, BlockRecord.Status.FOUND);

        for (long last = main.journal.durableSequence(); last >= before; last--) {
            main.restore(last);
            rig.assertAllBooked();
            rig.awaitStatus(block, BlockRecord.Status.FOUND);
        }
    }

    @Test
    void aSnapshotAfterAnyRecordGivesTheSameLedger() throws Exception {
        rig.payout = "fpps:reserve=100000000000";
        start();
        eu.mine(ALICE, 5);
        rig.assertAllBooked();
        eu.stop();
        main.stop();

        AtomicReference<byte[]> state = new AtomicReference<>(new Accounting(main.journal).state());
        main.forEachRecord(record -> {
            try (Accounting ledger = new Accounting(main.journal)) {
                ledger.restore(state.get());
                ledger.apply(record);
                state.set(ledger.state());
            }
        });
        assertThat(state.get()).isEqualTo(main.ledger().state());
    }

    @Test
    void failedAppendsAndPartialFlushesLoseNothing() throws Exception {
        start();
        long appends = main.journal.appends();
        long flushes = main.journal.flushes();
        main.journal.keptByFailedFlush = 3;
        main.journal.failAppend = append -> append < appends + 200 && append % 17 == 0;
        main.journal.failFlush = flush -> flush < flushes + 10 && flush % 2 == 0;
        for (int worker = 0; worker < 10; worker++) {
            eu.mine(ALICE + "." + worker, 4);
        }

        rig.assertAllBooked();
        assertThat(main.journal.failedAppends()).isPositive();
        Accounting ledger = main.ledger();
        assertThat(IntStream.of(ledger.credits().workers()).mapToObj(ledger.workers()::name))
                .allMatch(name -> name.startsWith(ALICE));
    }

    @Test
    void aBatchThatWasReceivedDuringAFailedWriteIsBookedOnceWithoutItsServer() throws Exception {
        start();
        rig.us.start().mine(BOB, 1);
        rig.assertAllBooked();
        main.stop();
        for (Host server : List.of(eu, rig.us)) {
            server.mine(ALICE + ".new", 3);
            server.stop();
        }
        rig.broker.setAvailable(false);
        main.start();
        AtomicInteger failuresLeft = new AtomicInteger(3);
        main.journal.keptByFailedFlush = 2;
        main.journal.failFlush = flush -> failuresLeft.getAndDecrement() > 0;

        rig.broker.setAvailable(true);

        rig.assertAllBooked();
        assertThat(failuresLeft).hasValueLessThan(0);
    }

    @Test
    void aRestoredMainPoolCatchesUpOverSeveralRunsWithoutTheTopics() throws Exception {
        start();
        eu.mine(ALICE, 3);
        rig.assertAllBooked();
        long backup = main.journal.durableSequence();
        for (int run = 0; run < 3; run++) {
            eu.mine(BOB, 2);
            eu.kill();
            eu.start();
        }
        rig.assertAllBooked();
        main.kill();
        rig.broker.clear();
        main.restore(backup);

        rig.assertAllBooked();
        main.awaitUp("region eu");
    }

    @Test
    void storedBatchesOfADeadServerAreBooked() throws Exception {
        start();
        main.stop();
        eu.mine(ALICE, 3);
        rig.clock.advance(Duration.ofMinutes(5));
        eu.stop();
        rig.clock.advance(Duration.ofHours(5));
        main.start();

        rig.assertAllBooked();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredOrWipedServerReusesSequencesAndIsReported(boolean isWiped) throws Exception {
        start();
        eu.mine(ALICE, 3);
        long backup = isWiped ? 0 : eu.journal.durableSequence();
        eu.mine(ALICE, 20);
        rig.assertAllBooked();
        eu.restore(backup);
        eu.mine(BOB, 5);

        rig.assertAllBooked();
        main.awaitIssue("region eu", RegionIssue.JOURNAL_REPLACED);
        main.acceptLoss("eu");
        main.awaitUp("region eu");
    }

    @Test
    void twoCopiesOfOneServerAreBothCreditedAndReported() throws Exception {
        start();
        eu.mine(ALICE, 3);
        eu.kill();
        rig.copyOfEu.journal = eu.copyOfJournal(Long.MAX_VALUE);
        eu.start().mine(ALICE, 4);
        rig.copyOfEu.start().mine(BOB, 5);

        rig.assertAllBooked();
        main.awaitIssue("region eu", RegionIssue.DUPLICATE_NAME);
        assertThat(eu.job().variant(ClientClass.STANDARD).coinbasePrefix())
                .isNotEqualTo(rig.copyOfEu.job().variant(ClientClass.STANDARD).coinbasePrefix());
    }

    @Test
    void prunedRecordsBlockAServerUntilTheLossIsAccepted() throws Exception {
        start();
        long backup = main.journal.durableSequence();
        eu.mine(ALICE, 3);
        rig.assertAllBooked();
        main.kill();
        eu.journal.first = eu.journal.durableSequence() + 1;
        rig.acknowledged.clear();
        eu.mine(BOB, 2);
        eu.push(eu.node.template(2, Sha256d.of(new byte[1])));
        rig.broker.clear();
        main.restore(backup);

        main.awaitIssue("region eu", RegionIssue.GAP);
        assertThat(main.health("region eu").detail()).contains("until 2023-11-14T");
        assertThat(main.shares()).isEmpty();
        main.acceptLoss("eu");
        rig.assertAllBooked();
        main.awaitUp("region eu");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWipedMainPoolDoesNotBookWhatItsPredecessorMayHavePaid(boolean isBackupFound) throws Exception {
        start();
        FaultyJournal backup = main.copyOfJournal(Long.MAX_VALUE);
        eu.mine(ALICE, 3);
        rig.assertAllBooked();
        main.restore(0);
        restartWithNewSettings();
        eu.mine(BOB, 2);

        main.awaitIssue("region eu", RegionIssue.GAP);
        assertThat(main.shares()).isEmpty();
        if (isBackupFound) {
            main.stop();
            rig.broker.clear();
            main.journal = backup;
            main.start();
            restartWithNewSettings();
        } else {
            rig.acknowledged.subList(0, 3).clear();
            main.acceptLoss("eu");
        }
        rig.assertAllBooked();
        main.awaitUp("region eu");
    }

    @Test
    void recordsAreKeptForTheRetentionAfterTheyAreBooked() throws Exception {
        rig.keepBooked = Duration.ofDays(2);
        start();
        rig.broker.setAvailable(false);
        eu.mine(ALICE, 1);
        long share = eu.journal.durableSequence();
        rig.clock.advance(Duration.ofDays(3));
        rig.broker.setAvailable(true);
        rig.assertAllBooked();
        for (int day = 0; day < 2; day++) {
            eu.awaitUp(MainPoolLink.NAME);
            assertThat(eu.link.retainFrom()).isLessThanOrEqualTo(share);
            rig.clock.advance(Duration.ofDays(1));
        }

        rig.await("the release of the share", () -> {
            rig.clock.advance(Duration.ofHours(4));
            return eu.link.retainFrom() > share;
        });
    }

    @Test
    void aJournalKeepsItsRoleAndName() throws Exception {
        start();
        rig.us.journal = eu.copyOfJournal(Long.MAX_VALUE);
        assertThatThrownBy(rig.us::start).hasMessageContaining("belongs to regional server eu");
        rig.us.journal = main.copyOfJournal(Long.MAX_VALUE);
        assertThatThrownBy(rig.us::start).hasMessageContaining("holds the ledger of a pool");
    }

    @Test
    void randomFaultsOverAnUnreliableTransportCreditEachShareOnce() throws Exception {
        var random = SeededRandom.forTest(getClass());
        rig.transport = new UnreliableTransport(rig.broker, random.nextLong());
        start();
        rig.us.start();
        for (int step = 0; step < Integer.getInteger("regions.steps", 30); step++) {
            Host server = random.nextBoolean() ? eu : rig.us;
            server.mine(ALICE + "." + random.nextInt(5), 1 + random.nextInt(8));
            rig.clock.advance(Duration.ofSeconds(1));
            switch (random.nextInt(6)) {
                case 0 -> {
                    server.kill();
                    server.start();
                }
                case 1 -> main.restore(random.nextLong(1, main.journal.durableSequence() + 1));
                case 2 -> rig.broker.clear();
                case 3 -> rig.assertAllBooked();
                default -> {}
            }
        }

        rig.assertAllBooked();
        assertThat(Stream.of("eu", "us").map(main.ledger().regions()::server))
                .allMatch(server -> server.replaced().isEmpty() && server.gap().isEmpty());
    }

    @Test
    void theDirectoryThatARestoreReplacedStillDeliversAllItsShares() throws Exception {
        start();
        eu.mine(ALICE, 3);
        rig.assertAllBooked();
        long backup = eu.journal.durableSequence();
        rig.broker.setAvailable(false);
        eu.mine(ALICE, 4);
        FaultyJournal replaced = eu.journal;
        eu.restore(backup);
        rig.broker.setAvailable(true);
        main.awaitIssue("region eu", RegionIssue.JOURNAL_REPLACED);

        eu.kill();
        eu.journal = replaced;
        eu.start();
        rig.assertAllBooked();
    }

    @Test
    void aCrashBeforeTheVeryFirstShareIsNoReplacedJournal() {
        JournalRange range = new JournalRange(new RegionBook.OwnRun(7, 1, false, 0), 0, 1, 9, 1, false, true);
        main.journal.append(RegionBatchRecord.of(0, new RegionBatchRecord.Origin("eu", 7, 0, 0), 0, 0, List.of()));
        main.journal.flush();

        BookedServer booked = main.ledger().regions().server("eu");
        assertThat(range.continues(booked)).isTrue();
        assertThat(range.replacesJournalOf(booked)).isFalse();
    }
}

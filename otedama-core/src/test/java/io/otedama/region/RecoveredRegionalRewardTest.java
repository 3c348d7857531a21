package io.otedama.region;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.RewardSharing;
import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.ledger.Bucket;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A recovered reward may be that of a block which a regional server has yet to deliver. */
@Tag(Tags.SLOW)
class RecoveredRegionalRewardTest extends RegionFixture {
    private static final Hash256 BLOCK = Hash256.ofDisplay("0a".repeat(Hash256.BYTES));
    private static final RewardSharing TO_BOB = RewardSharing.byList(BLOCK, Map.of(BOB, RegionRig.REWARD), "lost");

    private void recoverWhileServersAreDown() throws InterruptedException {
        start();
        rig.us.start();
        eu.mine(ALICE, 1);
        rig.us.mine(ALICE, 1);
        rig.assertAllBooked();
        eu.kill();
        rig.us.kill();
        rig.clock.advance(Duration.ofHours(1));
        main.restartWith(FundsRecord.rewardRecovered(rig.clock.epochMillis(), BLOCK, 5, RegionRig.REWARD));
    }

    private void share(RewardSharing sharing) {
        main.pool.coins().get(0).treasury().share(sharing);
    }

    @Test
    void itIsSharedOnceEachServerHasCaughtUpOrIsGivenUp() throws InterruptedException {
        recoverWhileServersAreDown();
        assertThatThrownBy(() -> share(TO_BOB))
                .hasMessageContainingAll("servers eu, us.", "regions accept-loss eu", "regions accept-loss us");

        main.acceptLoss("us");
        assertThatThrownBy(() -> share(TO_BOB)).hasMessageContaining("server eu.");

        eu.start().mine(ALICE, 1);
        rig.assertAllBooked();
        share(TO_BOB);
        assertThat(rig.balance(BOB, Bucket.PAYABLE)).isEqualTo(RegionRig.REWARD);
    }

    @Test
    void itWaitsForTheEarlierJournalOfAServerThatStartsOnAnEmptyOne() throws InterruptedException {
        recoverWhileServersAreDown();
        main.acceptLoss("us");
        eu.journal = new FaultyJournal();
        eu.start().mine(ALICE, 1);
        rig.assertAllBooked();

        assertThatThrownBy(() -> share(TO_BOB)).hasMessageContaining("server eu.");

        main.acceptLoss("eu");
        share(TO_BOB);
        assertThat(rig.balance(BOB, Bucket.PAYABLE)).isEqualTo(RegionRig.REWARD);
    }

    @Test
    void itWaitsForAConfiguredServerThatWasNeverBooked() throws InterruptedException {
        main.start().restartWith(FundsRecord.rewardRecovered(rig.clock.epochMillis(), BLOCK, 5, RegionRig.REWARD));
        rig.clock.advance(Duration.ofSeconds(1));
        main.restartWith(firstBatchOf("eu"));
        assertThatThrownBy(() -> share(TO_BOB)).hasMessageContainingAll("server us,", "regions.servers");

        main.restartWith(firstBatchOf("us"));
        share(TO_BOB);
        assertThat(rig.balance(BOB, Bucket.PAYABLE)).isEqualTo(RegionRig.REWARD);
    }

    private RegionBatchRecord firstBatchOf(String server) {
        long now = rig.clock.epochMillis();
        return RegionBatchRecord.of(now, new RegionBatchRecord.Origin(server, 1, now, now), 1, 0, List.of());
    }

    @Test
    void itAlsoWaitsIfAnEarlierReleaseRecoveredIt() throws InterruptedException {
        int currentFormat = main.journal.bootFormat;
        main.journal.bootFormat = 16;
        recoverWhileServersAreDown();
        main.stop();
        main.journal.bootFormat = currentFormat;
        main.start();

        assertThatThrownBy(() -> share(TO_BOB)).hasMessageContaining("servers eu, us.");
    }

    @Test
    void aSnapshotKeepsWhichServersItWaitsFor() throws InterruptedException {
        recoverWhileServersAreDown();
        main.acceptLoss("us");

        try (Accounting loaded = Accounting.restored(main.journal, main.ledger().state())) {
            long recoveredMillis = loaded.recoveredRewards().list().get(0).recoveredMillis();
            assertThat(loaded.regions().serversBehind(recoveredMillis)).containsExactly("eu");
        }
    }

    @Test
    void itCanBeWrittenOffMeanwhile() throws InterruptedException {
        recoverWhileServersAreDown();
        share(RewardSharing.writeOff("lost"));

        assertThat(rig.balance("pool:fee", Bucket.PAYABLE)).isEqualTo(RegionRig.REWARD);
    }
}

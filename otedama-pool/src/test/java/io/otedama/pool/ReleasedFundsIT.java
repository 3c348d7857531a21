package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.Deposit;
import io.otedama.RewardSharing;
import io.otedama.Treasury;
import io.otedama.accounting.Accounting;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.snapshot.FileLedgerStore;
import io.otedama.testkit.Tags;
import io.otedama.watch.trial.TrialFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pool continues in the middle of a restore that release e75782bc4 began. */
@SuppressWarnings("deprecation") // The released way to close a restore stays under test.
class ReleasedFundsIT extends ReleasedDirectories {
    /** Health reports a reduction only for a day, so the ledger is asked about the day on which it was written. */
    private static final Instant WRITTEN = Instant.parse("2026-12-30T15:00:00Z");

    @Test
    void snapshotHasTheReductionThatTheReleaseReported() throws IOException {
        Path data = unpack(FUNDS).resolve("pool");
        try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data));
                FileLedgerStore snapshots = FileLedgerStore.open(DataDirectory.SNAPSHOTS.in(data))) {
            LedgerSnapshot newest = snapshots.load(Collections.max(snapshots.sequences()));

            assertThat(newest.format()).isEqualTo(11);
            assertThat(ReleasedTranscript.of(FUNDS).value("reductions")).contains("5.20625000 BTC");
            assertThat(Accounting.restored(journal, newest.state())
                            .restoreOffsets()
                            .recentReductions(WRITTEN.toEpochMilli()))
                    .isEqualTo(Map.of(BOB, 520_625_000L));
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void lastRewardRefundsTheReductionAndTheRestoreCloses() throws IOException {
        try (ReleasedPools pools = new ReleasedPools(FUNDS, directory)) {
            try (Otedama pool = pools.pplnsPool("pool").start()) {
                Treasury treasury = pool.pool().coins().get(0).treasury();

                assertThat(treasury.deposit(new Deposit("pool:fee", 50_000_000, "float", "float-1"))
                                .repeated())
                        .isTrue();
                treasury.share(RewardSharing.byScheme("restore"));
                assertThat(pool.payouts().runNow().join().reason())
                        .as("the operator's hold")
                        .contains("Prüfung");
                assertThat(treasury.closeRestore()).isTrue();
            }

            assertThat(pools.run("ledger verify --data pool").get(0)).startsWith("ledger: equal");
            assertThat(balances(pools.root.resolve("pool")))
                    .isEqualTo(balances(pools.released.value("ledger after sharing the last reward")));
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void activityLogAndPinnedDifficultyAreServedAsBefore() throws Exception {
        try (ReleasedPools pools = new ReleasedPools(FUNDS, directory);
                Otedama pool = pools.pplnsPool("pool").http("127.0.0.1:0").start()) {
            int port = pool.dashboardUrl().orElseThrow().getPort();
            for (String route : List.of("activity", "pins")) {
                String served = adminRequest(port, pools.released.value("admin key"), "GET", route, "")
                        .body();

                assertContains(JSON.readTree(served), JSON.readTree(pools.released.value(route)));
            }
        }
    }

    @Test
    void acceptedTrialBlockStillCounts() throws IOException {
        Path blocks = DataDirectory.BLOCKS.in(unpack(FUNDS).resolve("pool"));
        TrialFiles.Tried settings =
                new TrialFiles.Tried(ReleasedTranscript.of(FUNDS).value("address"), PayoutTerms.parse("pplns:fee=200"));

        assertThat(TrialFiles.hasAcceptedTrial(blocks, settings)).isTrue();
    }
}

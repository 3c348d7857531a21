package io.otedama.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.internal.LittleEndian;
import io.otedama.job.Job;
import io.otedama.payout.HybridScheme;
import io.otedama.payout.PayoutSchemes;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.InMemoryJournal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shares that arrive together get no more from a pay-per-share reserve than shares that arrive one by one. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReserveBurstTest {
    /** One share in 256 is a block, so a share is worth about a fifth of a base unit. */
    private static final int EASY_BITS = 0x2000ffff;

    private static final int SHARES = 200;

    private final PayoutSchemes.Registration plugIn = PayoutSchemes.register(List.of(new HybridScheme()));

    @AfterEach
    void removePlugIn() {
        plugIn.close();
    }

    @ParameterizedTest
    @CsvSource({"pps,1", "pps,3", "fpps,1", "fpps,3", "hybrid,1"})
    void aBurstIsCutOffAtTheSameShareAsATrickle(String scheme, int stageThreads) {
        int affordable = acceptedShares(scheme, stageThreads, false);

        assertThat(affordable).isBetween(10, SHARES / 2);
        assertThat(acceptedShares(scheme, stageThreads, true)).isEqualTo(affordable);
    }

    private static int acceptedShares(String scheme, int stageThreads, boolean isBurst) {
        PipelineConfig config = PipelineRig.config().withRingSize(512).withStageThreads(stageThreads);
        try (PipelineRig rig = new PipelineRig(config, PipelineRig.SHA256D, new InMemoryJournal())) {
            rig.bits = EASY_BITS;
            rig.started();
            rig.pipeline.write(new BootRecord()
                    .encode(LittleEndian.bytes(1_024), 1, 1, Hash256.ZERO, "rig")
                    .withNewestRules());
            rig.pipeline.write(
                    new ConfigRecord().encodeKeeping(LittleEndian.bytes(1_024), 1, scheme, "reserve=10", 0, 0, ""));
            Job job = rig.issue(1);
            PipelineRig.Miner miner = rig.loop().miner("miner");
            miner.session.assign(job);

            // Holds the ledger, so that it prices no share of a burst before all have been submitted.
            CompletableFuture<Boolean> isSubmitted = new CompletableFuture<>();
            assertThat(rig.pipeline.ask(Accounting::isReserveSpent)).isFalse();
            var unused = rig.pipeline.query(accounting -> !isBurst || isSubmitted.join());
            for (int i = 0; i < SHARES; i++) {
                miner.submit(job, i);
                if (!isBurst) {
                    miner.awaitAll();
                }
            }
            isSubmitted.complete(true);
            miner.awaitAll();

            int accepted = miner.count(ShareVerdict.ACCEPTED);
            assertThat(miner.count(ShareVerdict.RESERVE_SPENT)).isEqualTo(SHARES - accepted);
            assertThat(rig.pipeline.ask(Accounting::isReserveSpent))
                    .as("what health reports")
                    .isTrue();
            return accepted;
        }
    }
}

package io.otedama.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.job.Job;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.InMemoryJournal;
import io.otedama.testkit.FakeProofOfWork;
import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ValidateStageTest {
    private static final int BATCH_SIZE = 200;

    @Test
    @Tag(Tags.SLOW)
    @Timeout(300)
    void queuedSharesAreBatchHashedOnceThatIsFaster() {
        FakeProofOfWork algorithm = FakeProofOfWork.fasterInBatches();
        PipelineConfig config = PipelineRig.config().withValidators(2);
        try (PipelineRig rig = new PipelineRig(config, algorithm, new InMemoryJournal()).started()) {
            Job job = rig.issue(1);
            PipelineRig.Miner miner = rig.loop().miner("miner");
            miner.session.assign(job);
            while (algorithm.batchedHeaders() == 0) {
                for (int i = 0; i < BATCH_SIZE; i++) {
                    miner.next.hasVersionBits = isBad(miner.tokens);
                    miner.next.versionBits = 1; // This miner may not roll these version bits.
                    miner.submitAndUnpark(job, miner.tokens);
                }
                miner.awaitAll();
            }
            for (int token = 0; token < miner.tokens; token++) {
                assertThat(miner.verdict(token))
                        .as("share %d", token)
                        .isEqualTo(isBad(token) ? ShareVerdict.BAD_VERSION_BITS : ShareVerdict.ACCEPTED);
            }
            assertThat(rig.fatal).isEmpty();
        }
    }

    private static boolean isBad(int token) {
        return token % 3 == 0;
    }
}

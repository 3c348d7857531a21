package io.otedama.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.job.Job;
import io.otedama.pow.ProofOfWorks;
import io.otedama.spi.ClientClass;
import io.otedama.spi.JobVariant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A share hashes to the same value whether or not its merkle root is cached. */
class FixedRootTest {
    private static final long TIME = 1_700_000_000;

    private final ShareValidator validator = new ShareValidator(ProofOfWorks.byName("sha256d"));
    private final ShareCandidate cached = new ShareCandidate();
    private final ShareCandidate uncached = new ShareCandidate();

    private static Job job(long number) {
        JobVariant variant = new JobVariant(ClientClass.STANDARD, "", 0, new byte[] {(byte) number, 2}, new byte[] {3});
        return Job.builder()
                .number(number)
                .header(0x20000000, Hash256.ZERO, 0x1d00ffff, 1)
                .times(TIME, TIME)
                .variants(List.of(variant))
                .solutions(s -> {})
                .build();
    }

    private void assertAccepted(ShareCandidate c, Job job, int nonce) {
        c.use(job, job.variant(ClientClass.STANDARD), ShareTarget.of(Difficulty.MIN, 1));
        c.extranonce1 = 7;
        c.extranonce1Size = 4;
        c.extranonce2Size = 8;
        c.ntime = (int) TIME;
        c.nonce = nonce;
        assertThat(validator.validate(c, TIME)).isEqualTo(ShareVerdict.ACCEPTED);
    }

    @Test
    void lateSharesAndNewJobsGetTheirOwnMerkleRoot() {
        cached.fixedRoot = new FixedRoot();
        Job first = job(1);
        Job second = job(2);
        int nonce = 0;
        for (Job job : List.of(first, first, second, second, first, second)) {
            nonce++;
            assertAccepted(uncached, job, nonce);
            assertAccepted(cached, job, nonce);
            assertThat(cached.headerHash).isEqualTo(uncached.headerHash);
            assertThat(cached.header).isEqualTo(uncached.header);
        }
    }
}

package io.otedama.stratum.client.sv2;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.internal.Coinbases;
import io.otedama.job.CustomWork;
import io.otedama.stratum.transport.JobParts;
import io.otedama.stratum.v2.message.MiningMessages.NewExtendedMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.NewMiningJob;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A job as the server announced it, without the fields that depend on the previous block. The arrays must not be
 * modified.
 *
 * @param merkleRoot null when it follows from the coinbase
 * @param custom true for work that the miner selected itself
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record JobNotice(
        long jobId,
        int version,
        boolean rollable,
        @Nullable Hash256 merkleRoot,
        List<Hash256> merkleBranch,
        byte[] coinbasePrefix,
        byte[] coinbaseSuffix,
        boolean custom) {
    private static final byte[] EMPTY = {};

    static JobNotice of(NewMiningJob job) {
        return new JobNotice(job.jobId(), (int) job.version(), true, job.merkleRoot(), List.of(), EMPTY, EMPTY, false);
    }

    static JobNotice of(NewExtendedMiningJob job) {
        return new JobNotice(
                job.jobId(),
                (int) job.version(),
                job.versionRollingAllowed(),
                null,
                job.merklePath(),
                job.coinbaseTxPrefix(),
                job.coinbaseTxSuffix(),
                false);
    }

    /**
     * Creates the notice for a custom job, whose extranonce goes at the end of the coinbase input script.
     *
     * @param extranonceBytes the full extranonce size, including the server's prefix
     */
    static JobNotice of(long jobId, CustomWork work, int extranonceBytes) {
        byte[] prefix = Coinbases.prefix(work.coinbaseVersion(), work.scriptPrefix(), extranonceBytes);
        byte[] suffix = Coinbases.suffix(work.sequence(), work.outputs(), work.lockTime());
        return new JobNotice(jobId, work.version(), true, null, work.merkleBranch(), prefix, suffix, true);
    }

    /**
     * Combines this job with a previous block.
     *
     * @param minTime the minimum header time, in epoch seconds
     */
    JobParts toParts(Hash256 previousBlock, long minTime, long bits) {
        BlockHeader header = new BlockHeader(version, previousBlock, Hash256.ZERO, (int) minTime, (int) bits, 0);
        return new JobParts(header, coinbasePrefix, coinbaseSuffix, merkleBranch);
    }
}

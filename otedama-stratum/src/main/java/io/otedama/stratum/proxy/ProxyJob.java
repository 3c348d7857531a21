package io.otedama.stratum.proxy;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.internal.ByteArrays;
import io.otedama.stratum.client.sv2.Sv2Job;
import io.otedama.stratum.transport.JobParts;
import io.otedama.stratum.v1.NotifyEncoder;
import java.util.Set;

/**
 * An upstream Stratum V2 job, translated for a Stratum V1 miner. Confined to the miner's event loop.
 *
 * @param id the job id that is sent to the miner
 * @param connectionId the sequence number of the upstream connection that delivered the job
 * @param minerTarget the target sent to the miner; easier than the pool's if that difficulty is not a power of two
 * @param clean whether the miner must abandon older jobs
 * @param seenHeaders the hashes of the headers already submitted for this job, used to detect duplicate shares
 */
record ProxyJob(
        String id,
        Sv2Job upstream,
        long connectionId,
        ShareTarget minerTarget,
        boolean clean,
        Set<Hash256> seenHeaders) {
    /** The size of the all-zero extranonce1 that every miner receives. */
    static final int EXTRANONCE1_BYTES = 4;

    /** The number of extranonce bytes that the miner chooses. */
    static final int EXTRANONCE2_BYTES = Uplink.EXTRANONCE_BYTES - EXTRANONCE1_BYTES;

    /** The maximum number of shares per job that are checked for duplicates; beyond it, only the pool detects them. */
    private static final int MAX_SEEN = 4_096;

    /** A remembered header hash, or a share in a batch. */
    static final int SHARE_BYTES = 96;

    private static final int JOB_BYTES = 512;
    private static final int HASH_BYTES = 56;

    /** Returns the memory of this job. */
    long heldBytes() {
        return JOB_BYTES
                + upstream.coinbasePrefix().length
                + upstream.coinbaseSuffix().length
                + (long) HASH_BYTES * upstream.merkleBranch().size()
                + (long) SHARE_BYTES * seenHeaders.size();
    }

    /** Returns the extranonce to submit to the pool. */
    byte[] extranonce(byte[] extranonce2) {
        return ByteArrays.concat(new byte[upstream.extranonceSize() - extranonce2.length], extranonce2);
    }

    /** Records a header hash. Returns false if it was submitted before. */
    boolean isNew(Hash256 header) {
        return seenHeaders.size() >= MAX_SEEN || seenHeaders.add(header);
    }

    /**
     * Returns the version with the rollable bits cleared, so that firmware that replaces those bits and firmware that
     * adds to them produce the same header.
     */
    int version() {
        return upstream.version() & ~(upstream.versionMask() & DownstreamShares.WIDEST_MASK);
    }

    /** Encodes this job as {@code mining.notify}. The channel's extranonce prefix is appended to {@code coinb1}. */
    byte[] notification() {
        byte[] channelPrefix = upstream.channel().extranonce().extranonce1Bytes();
        byte[] padding = new byte[upstream.extranonceSize() - Uplink.EXTRANONCE_BYTES];
        byte[] coinb1 = ByteArrays.concat(upstream.coinbasePrefix(), channelPrefix, padding);
        BlockHeader fields =
                new BlockHeader(version(), upstream.previousBlock(), Hash256.ZERO, upstream.time(), upstream.bits(), 0);
        JobParts parts = new JobParts(fields, coinb1, upstream.coinbaseSuffix(), upstream.merkleBranch());
        return NotifyEncoder.job(id, parts, clean);
    }
}

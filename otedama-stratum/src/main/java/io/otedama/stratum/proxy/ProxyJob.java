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
 * @param line the sequence number of the upstream connection that delivered the job
 * @param told the target sent to the miner; easier than the pool's if that difficulty is not a power of two
 * @param clean whether the miner must abandon older jobs
 * @param seen the hashes of the headers already submitted for this job, used to detect duplicate shares
 */
record ProxyJob(String id, Sv2Job upstream, long line, ShareTarget told, boolean clean, Set<Hash256> seen) {
    /** Bytes of the extranonce that every miner is told as its extranonce1, all zero. */
    static final int EXTRANONCE1_BYTES = 4;

    /** Bytes that a miner chooses. */
    static final int EXTRANONCE2_BYTES = Uplink.EXTRANONCE_BYTES - EXTRANONCE1_BYTES;

    /** Shares of one job that are told apart; beyond it the pool alone does so. */
    private static final int MAX_SEEN = 4_096;

    /** The extranonce as the pool knows it. */
    byte[] extranonce(byte[] extranonce2) {
        return ByteArrays.concat(new byte[upstream.extranonceSize() - extranonce2.length], extranonce2);
    }

    /** False when this header was submitted before. */
    boolean isNew(Hash256 header) {
        return seen.size() >= MAX_SEEN || seen.add(header);
    }

    /** With the miners' bits clear: firmware that replaces them and firmware that adds to them then mean the same. */
    int version() {
        return upstream.version() & ~(upstream.versionMask() & DownstreamShares.WIDEST_MASK);
    }

    /** Its {@code mining.notify}: what the pool gave the channel ends {@code coinb1}. */
    byte[] notification() {
        byte[] channel = upstream.channel().extranonce().extranonce1Bytes();
        byte[] padding = new byte[upstream.extranonceSize() - Uplink.EXTRANONCE_BYTES];
        byte[] coinb1 = ByteArrays.concat(upstream.coinbasePrefix(), channel, padding);
        BlockHeader fields =
                new BlockHeader(version(), upstream.previousBlock(), Hash256.ZERO, upstream.time(), upstream.bits(), 0);
        JobParts parts = new JobParts(fields, coinb1, upstream.coinbaseSuffix(), upstream.merkleBranch());
        return NotifyEncoder.job(id, parts, clean);
    }
}

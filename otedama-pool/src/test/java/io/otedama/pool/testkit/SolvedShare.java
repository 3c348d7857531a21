package io.otedama.pool.testkit;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumJob;
import io.otedama.stratum.client.SubmitReply;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A SHA-256d share that a test submits at a time of its choosing.
 *
 * @param extranonce the last byte of its extranonce2, which distinguishes the shares of one job
 */
public record SolvedShare(StratumJob job, int extranonce, int time, int nonce, int versionBits) {

    /** Searches for a share that is a block, or one that is not. */
    public static SolvedShare find(StratumJob job, boolean block, int extranonce, int time, int versionBits) {
        byte[] header = new SolvedShare(job, extranonce, time, 0, versionBits).header();
        ByteBuffer fields = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN);
        for (int nonce = 0; ; nonce++) {
            fields.putInt(BlockHeader.NONCE_OFFSET, nonce);
            Hash256 hash = Sha256d.of(header);
            if (job.target().isMetBy(hash) && job.networkTarget().isMetBy(hash) == block) {
                return new SolvedShare(job, extranonce, time, nonce, versionBits);
            }
        }
    }

    public Hash256 hash() {
        return Sha256d.of(header());
    }

    /** Submits the share and waits for the response. */
    public SubmitReply submit(StratumClient miner) {
        return miner.submit(job, extranonce2(), time, nonce, versionBits).join();
    }

    private byte[] header() {
        return job.header(extranonce2(), time, nonce, versionBits).toBytes();
    }

    private byte[] extranonce2() {
        byte[] bytes = new byte[job.extranonceSize()];
        bytes[bytes.length - 1] = (byte) extranonce;
        return bytes;
    }
}

package io.otedama.stratum.v2.message;

import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameWriter;
import org.jspecify.annotations.Nullable;

/**
 * A mutable SubmitSharesStandard or SubmitSharesExtended message, reused so that shares are read and written without
 * allocating.
 */
public final class SubmittedShare {
    private static final int MAX_EXTRANONCE_BYTES = 32;

    public long channelId;
    public long sequenceNumber;
    public long jobId;
    public int nonce;
    public int ntime;

    /** The whole nVersion of the header. */
    public int version;

    public boolean isExtended;

    /** The first {@link #extranonceSize} bytes are what the miner rolled. */
    public final byte[] extranonce = new byte[MAX_EXTRANONCE_BYTES];

    public int extranonceSize;

    /** @param extranonce null for a standard channel */
    public static void write(
            FrameWriter out,
            long channelId,
            long sequence,
            long jobId,
            int nonce,
            int ntime,
            int version,
            byte @Nullable [] extranonce) {
        MessageType type = extranonce == null ? MessageType.SUBMIT_SHARES_STANDARD : MessageType.SUBMIT_SHARES_EXTENDED;
        type.begin(out).putU32(channelId).putU32(sequence).putU32(jobId);
        out.putU32(nonce).putU32(ntime).putU32(version);
        if (extranonce != null) {
            out.putBytes(extranonce, MAX_EXTRANONCE_BYTES);
        }
        out.end();
    }

    public void read(MessageReader in) throws FrameException {
        channelId = in.u32("channel_id");
        sequenceNumber = in.u32("sequence_number");
        jobId = in.u32("job_id");
        nonce = (int) in.u32("nonce");
        ntime = (int) in.u32("ntime");
        version = (int) in.u32("version");
        isExtended = in.type() == MessageType.SUBMIT_SHARES_EXTENDED;
        extranonceSize = isExtended ? in.copyBytes("extranonce", extranonce) : 0;
    }
}

package io.otedama.stratum.v2.message;

import static io.otedama.stratum.v2.message.FieldType.B0_255;
import static io.otedama.stratum.v2.message.FieldType.B0_32;
import static io.otedama.stratum.v2.message.FieldType.OPTION_U32;
import static io.otedama.stratum.v2.message.FieldType.U64;

import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.stratum.v2.frame.FrameWriter;
import java.util.List;

/**
 * Messages of the mining protocol.
 *
 * <pre>
 *   miner                                       pool
 *     | OpenStandard|ExtendedMiningChannel        |  -&gt; .Success | OpenMiningChannel.Error
 *     |------------------------------------------&gt;|
 *     |   NewMiningJob | NewExtendedMiningJob     |
 *     |   SetNewPrevHash, SetTarget,              |
 *     |   SetExtranoncePrefix, SetGroupChannel    |
 *     |&lt;------------------------------------------|
 *     | SubmitSharesStandard|Extended             |  -&gt; SubmitShares.Success (many) | .Error (one)
 *     | UpdateChannel, SetCustomMiningJob         |  -&gt; their responses
 *     |------------------------------------------&gt;|
 *     |   CloseChannel, both ways                 |
 * </pre>
 *
 * <p>Times are unix seconds, {@code version} is nVersion of the header, {@code nbits} the network's compact target.
 * A response repeats its request's id. A {@code merklePath} lists the right-hand siblings of the coinbase txid, deepest
 * first. Error codes are listed in ErrorCodes; unknown ones are only logged.
 */
@SuppressWarnings("ArrayRecordComponent") // The arrays are written or read once, and never compared.
public final class MiningMessages {
    private MiningMessages() {}

    // ---- channels

    /**
     * Client to server: requests a channel for header-only mining.
     *
     * @param userIdentity the account to be paid, as the client names it
     * @param nominalHashRate the client's expected hashes per second; not validated, so it may be infinite or NaN
     * @param maxTarget easiest target that the client can work with
     */
    public record OpenStandardMiningChannel(
            long requestId, String userIdentity, float nominalHashRate, Target maxTarget) implements Message {}

    /**
     * Server to client: a standard channel is open.
     *
     * @param target first target of the channel
     * @param extranoncePrefix the whole extranonce of the channel
     */
    public record OpenStandardMiningChannelSuccess(
            long requestId,
            long channelId,
            Target target,
            @As(B0_32) byte[] extranoncePrefix,
            long groupChannelId) implements Message {}

    /** Server to client: a standard or extended channel could not be opened. */
    public record OpenMiningChannelError(long requestId, String errorCode) implements Message {}

    /**
     * Client to server: requests a channel with a rollable extranonce.
     *
     * @param minExtranonceSize the minimum extranonce size that the client needs, in bytes
     */
    public record OpenExtendedMiningChannel(
            long requestId, String userIdentity, float nominalHashRate, Target maxTarget, int minExtranonceSize)
            implements Message {}

    /**
     * Server to client: an extended channel is open.
     *
     * @param extranonceSize bytes that the client rolls, after the prefix
     * @param extranoncePrefix first bytes of the extranonce, fixed by the server
     */
    public record OpenExtendedMiningChannelSuccess(
            long requestId,
            long channelId,
            Target target,
            int extranonceSize,
            @As(B0_32) byte[] extranoncePrefix,
            long groupChannelId)
            implements Message {}

    /** Client to server: a channel's hashrate or maximum target has changed. The server responds only on failure. */
    public record UpdateChannel(long channelId, float nominalHashRate, Target maximumTarget) implements Message {}

    /** Server to client: the channel update was rejected. */
    public record UpdateChannelError(long channelId, String errorCode) implements Message {}

    /** Either direction: closes a channel, or all channels of a group. */
    public record CloseChannel(long channelId, String reasonCode) implements Message {}

    /** Server to client: a new extranonce prefix for subsequent jobs. */
    public record SetExtranoncePrefix(
            long channelId, @As(B0_32) byte[] extranoncePrefix) implements Message {}

    /** Server to client: these channels belong to that group now. */
    public record SetGroupChannel(long groupChannelId, long[] channelIds) implements Message {}

    // ---- jobs

    /**
     * Server to client: work for a standard channel.
     *
     * @param minNtime the minimum header time; absent for a future job, which is kept until SetNewPrevHash activates it
     */
    public record NewMiningJob(
            long channelId, long jobId, @As(OPTION_U32) long minNtime, long version, Hash256 merkleRoot)
            implements Message {
        @Override
        public void encode(FrameWriter out) {
            MessageType.NEW_MINING_JOB
                    .begin(out)
                    .putU32(channelId)
                    .putU32(jobId)
                    .putOption(minNtime)
                    .putU32(version)
                    .putU256(merkleRoot)
                    .end();
        }
    }

    /**
     * Server to client: work for an extended channel or for a group.
     *
     * @param minNtime the minimum header time; absent for a future job, which is kept until SetNewPrevHash activates it
     * @param versionRollingAllowed whether the miner may change bits 5 to 28 of the version
     * @param coinbaseTxPrefix coinbase without witness, up to the extranonce
     * @param coinbaseTxSuffix coinbase without witness, after the extranonce
     */
    public record NewExtendedMiningJob(
            long channelId,
            long jobId,
            @As(OPTION_U32) long minNtime,
            long version,
            boolean versionRollingAllowed,
            List<Hash256> merklePath,
            byte[] coinbaseTxPrefix,
            byte[] coinbaseTxSuffix)
            implements Message {
        @Override
        public void encode(FrameWriter out) {
            MessageType.NEW_EXTENDED_MINING_JOB
                    .begin(out)
                    .putU32(channelId)
                    .putU32(jobId)
                    .putOption(minNtime)
                    .putU32(version)
                    .putBool(versionRollingAllowed)
                    .putHashes255(merklePath)
                    .putBytes(coinbaseTxPrefix, 0xffff)
                    .putBytes(coinbaseTxSuffix, 0xffff)
                    .end();
        }
    }

    /** Server to client: a new chain tip. It activates one future job and invalidates all other jobs. */
    public record SetNewPrevHash(long channelId, long jobId, Hash256 prevHash, long minNtime, long nbits)
            implements Message {
        @Override
        public void encode(FrameWriter out) {
            MessageType.SET_NEW_PREV_HASH
                    .begin(out)
                    .putU32(channelId)
                    .putU32(jobId)
                    .putU256(prevHash)
                    .putU32(minNtime)
                    .putU32(nbits)
                    .end();
        }
    }

    /** Server to client: a new share target, for future jobs and those sent from now on. */
    public record SetTarget(long channelId, Target maximumTarget) implements Message {
        @Override
        public void encode(FrameWriter out) {
            MessageType.SET_TARGET
                    .begin(out)
                    .putU32(channelId)
                    .putU256(maximumTarget)
                    .end();
        }
    }

    // ---- shares: SubmittedShare and the static method allocate nothing

    /**
     * Client to server: a share of a standard channel.
     *
     * @param sequenceNumber counts the submissions of the channel
     */
    public record SubmitSharesStandard(
            long channelId, long sequenceNumber, long jobId, long nonce, long ntime, long version) implements Message {}

    /**
     * Client to server: a share of an extended channel.
     *
     * @param extranonce the part of the extranonce that the miner chose, without the prefix; its length is the size
     *     granted for the channel
     */
    public record SubmitSharesExtended(
            long channelId,
            long sequenceNumber,
            long jobId,
            long nonce,
            long ntime,
            long version,
            @As(B0_32) byte[] extranonce)
            implements Message {}

    /**
     * Server to client: a batch of shares was accepted.
     *
     * @param lastSequenceNumber newest submission that is acknowledged
     * @param newSubmitsAcceptedCount the number of shares accepted since the previous acknowledgement
     * @param newSharesSum the sum of their difficulties
     */
    public record SubmitSharesSuccess(
            long channelId,
            long lastSequenceNumber,
            long newSubmitsAcceptedCount,
            @As(U64) long newSharesSum) implements Message {
        public static void encode(
                FrameWriter out,
                long channelId,
                long lastSequenceNumber,
                long newSubmitsAcceptedCount,
                long newSharesSum) {
            MessageType.SUBMIT_SHARES_SUCCESS
                    .begin(out)
                    .putU32(channelId)
                    .putU32(lastSequenceNumber)
                    .putU32(newSubmitsAcceptedCount)
                    .putU64(newSharesSum)
                    .end();
        }
    }

    /** Server to client: one share was rejected. */
    public record SubmitSharesError(long channelId, long sequenceNumber, String errorCode) implements Message {
        @Override
        public void encode(FrameWriter out) {
            MessageType.SUBMIT_SHARES_ERROR
                    .begin(out)
                    .putU32(channelId)
                    .putU32(sequenceNumber)
                    .putString255(errorCode)
                    .end();
        }
    }

    // ---- custom jobs

    /**
     * Client to server: a job that the client has built itself.
     *
     * @param miningJobToken the token issued by the job declaration server
     * @param coinbasePrefix the start of the scriptSig, beginning with the block height; it may exceed the
     *     specification's 8 bytes if the client adds its own tags
     * @param coinbaseTxOutputs CompactSize count and outputs
     */
    public record SetCustomMiningJob(
            long channelId,
            long requestId,
            @As(B0_255) byte[] miningJobToken,
            long version,
            Hash256 prevHash,
            long minNtime,
            long nbits,
            long coinbaseTxVersion,
            @As(B0_255) byte[] coinbasePrefix,
            long coinbaseTxInputNSequence,
            byte[] coinbaseTxOutputs,
            long coinbaseTxLocktime,
            List<Hash256> merklePath)
            implements Message {}

    /**
     * Server to client: the custom job is accepted.
     *
     * @param jobId the ID to use in shares for this job
     */
    public record SetCustomMiningJobSuccess(long channelId, long requestId, long jobId) implements Message {}

    /** Server to client: the custom job is rejected. */
    public record SetCustomMiningJobError(long channelId, long requestId, String errorCode) implements Message {}
}

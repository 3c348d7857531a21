package io.otedama.stratum.client.sv2;

import io.otedama.chain.Hash256;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.stratum.client.ReceivedJob;
import io.otedama.stratum.transport.JobParts;
import org.jspecify.annotations.Nullable;

/**
 * An active job of a Stratum V2 channel, with the previous block, target and extranonce that apply to it. Its {@link
 * #time} is the minimum header time. Immutable.
 *
 * <p>On a standard channel the merkle root is fixed. Either the server sent it, and the job has no coinbase or branch,
 * or the job was sent to a group and the root follows from the extranonce prefix alone.
 */
public final class Sv2Job extends ReceivedJob {
    private final Sv2Channel channel;
    private final JobNotice notice;
    private final @Nullable Hash256 merkleRoot;

    /**
     * @param channel with the extranonce that held when the job arrived
     * @param parts of the notice, on its previous block
     * @param target that holds when it becomes active
     * @param versionMask bits that may be rolled in this job
     * @throws IllegalArgumentException when the bits are no target
     */
    Sv2Job(Sv2Channel channel, JobNotice notice, JobParts parts, Target target, int versionMask) {
        super(channel.connection(), parts, channel.extranonce(), target, versionMask);
        this.channel = channel;
        this.notice = notice;
        boolean fromPrefix = channel.kind() == ChannelKind.STANDARD && notice.merkleRoot() == null;
        this.merkleRoot =
                fromPrefix ? MerkleTree.fold(Sha256d.of(coinbaseFrame()), merkleBranch()) : notice.merkleRoot();
    }

    /** The channel as it was when this job arrived; its target may differ from the job's. */
    public Sv2Channel channel() {
        return channel;
    }

    /** The job id that the server assigned: unsigned 32 bit, unique within its channel. */
    public long id() {
        return notice.jobId();
    }

    /** True for a job that the miner selected itself. */
    public boolean isCustom() {
        return notice.custom();
    }

    /** The fixed merkle root; null on an extended channel. */
    @Override
    public @Nullable Hash256 merkleRoot() {
        return merkleRoot;
    }

    /** Empty when the server sent a root. */
    @Override
    public byte[] coinbase(byte[] extranonce2) {
        byte[] joined = super.coinbase(extranonce2);
        return notice.merkleRoot() == null ? joined : new byte[0];
    }

    /** Coinbase without witness, up to the extranonce; a copy, empty when the server sent a root. */
    public byte[] coinbasePrefix() {
        return notice.coinbasePrefix().clone();
    }

    /** Coinbase without witness, behind the extranonce; a copy, empty when the server sent a root. */
    public byte[] coinbaseSuffix() {
        return notice.coinbaseSuffix().clone();
    }

    @Override
    public String toString() {
        return "job " + id() + " of channel " + channel.id() + " on " + previousBlock();
    }
}

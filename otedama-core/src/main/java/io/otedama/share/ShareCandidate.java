package io.otedama.share;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.internal.ByteArrays;
import io.otedama.job.Job;
import io.otedama.job.MergedCommitment.SolvedBlock;
import io.otedama.job.Solution;
import io.otedama.spi.JobVariant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A share under validation: the fields that the miner submitted, the job and target to check them against, and the
 * results. Mutable and reused, as a lane's scratch object or a ring buffer slot; owned by one thread at a time.
 */
@Internal
public final class ShareCandidate {
    public @Nullable Job job;
    public @Nullable JobVariant variant;

    /**
     * The target that the share must meet, which also sets its credit; null if the job was never sent to the session.
     */
    public @Nullable ShareTarget target;

    public int workerId;
    public long extranonce1;
    public int extranonce1Size;
    /** The last 8 bytes of extranonce2, or all of it if it is shorter. */
    public long extranonce2;

    /** The extranonce2 bytes before the last 8; at most 8 bytes. */
    public long extranonce2High;

    public int extranonce2Size;
    public int ntime;
    public int nonce;
    public int versionBits;
    public int versionMask;
    public boolean hasVersionBits;

    /** Whether the miner sent the header's whole version, as Stratum V2 does. */
    public boolean isWholeVersion;

    /** Whether the miner never changes its extranonce, as on a Stratum V2 standard channel. */
    public boolean hasFixedExtranonce;

    /**
     * The merkle root cache of a miner whose extranonce never changes, otherwise null. Used only by the validating
     * thread.
     */
    public @Nullable FixedRoot fixedRoot;

    /** A rejection known before hashing. The hash is still computed, because the share may be a block. */
    public @Nullable ShareVerdict refusal;

    /** Result: the header's double SHA-256, the key of the duplicate filter. Internal order. */
    public final byte[] headerHash = new byte[Hash256.BYTES];

    /** Result: the upper 64 bits of the proof-of-work hash, unsigned. */
    public long proofHigh = -1;

    /** Result: the next 64 bits of the proof-of-work hash. */
    public long proofLow;

    /** Result: the hash meets the network target. */
    public boolean isBlock;

    /**
     * Result: the share is a block, or may solve a block of a merge-mined chain. Used only by the validating thread.
     */
    public boolean isSolution;

    /** Result: the blocks of merge-mined chains that the hash solves; usually none. */
    public List<SolvedBlock> solvedAlong = List.of();

    /** The validator's scratch buffer for the 80 header bytes. */
    final byte[] header = new byte[BlockHeader.BYTES];

    public ShareCandidate() {}

    /** Sets the job, coinbase variant and target, skipping writes that would change nothing. */
    @SuppressWarnings("ReferenceEquality") // The identity comparison only avoids a redundant write.
    public void use(@Nullable Job newJob, @Nullable JobVariant newVariant, @Nullable ShareTarget newTarget) {
        if (job != newJob) {
            job = newJob;
        }
        if (variant != newVariant) {
            variant = newVariant;
        }
        if (target != newTarget) {
            target = newTarget;
        }
    }

    /** Copies the submitted fields and the results, but not the header scratch buffer. */
    public void copyFrom(ShareCandidate other) {
        copyFrom(other, true);
    }

    /**
     * Copies the submitted fields and the results, but not the header scratch buffer.
     *
     * @param toBeValidated false if the hash is already known; the coinbase variant is then no longer needed and is not
     *     copied
     */
    public void copyFrom(ShareCandidate other, boolean toBeValidated) {
        use(other.job, toBeValidated ? other.variant : null, other.target);
        workerId = other.workerId;
        extranonce1 = other.extranonce1;
        extranonce1Size = other.extranonce1Size;
        extranonce2 = other.extranonce2;
        extranonce2High = other.extranonce2High;
        extranonce2Size = other.extranonce2Size;
        ntime = other.ntime;
        nonce = other.nonce;
        versionBits = other.versionBits;
        versionMask = other.versionMask;
        hasVersionBits = other.hasVersionBits;
        isWholeVersion = other.isWholeVersion;
        hasFixedExtranonce = other.hasFixedExtranonce;
        if (refusal != other.refusal) {
            refusal = other.refusal;
        }
        isBlock = other.isBlock;
        proofHigh = other.proofHigh;
        proofLow = other.proofLow;
        if (!solvedAlong.isEmpty() || !other.solvedAlong.isEmpty()) {
            solvedAlong = other.solvedAlong;
        }
        System.arraycopy(other.headerHash, 0, headerHash, 0, Hash256.BYTES);
    }

    /** Drops the large references, so that a ring buffer slot does not keep an old job alive. */
    public void clear() {
        job = null;
        variant = null;
        refusal = null;
    }

    /**
     * Returns the block solution of this share. Call only after validation, on the validating thread, and if
     * {@link #isSolution} is set. Allocates.
     */
    public Solution toSolution() {
        if (job == null || variant == null || !isSolution) {
            throw new IllegalStateException(
                    "cannot build a block from this share: it is not a solved candidate, meaning one that met the network target");
        }
        return toUnsolvedBlock();
    }

    /** Like {@link #toSolution}, for a share whose hash need not meet any network's target. */
    public Solution toUnsolvedBlock() {
        Job shareJob = Objects.requireNonNull(job);
        JobVariant shareVariant = Objects.requireNonNull(variant);
        byte[] coinbase = ByteArrays.concat(shareVariant.coinbasePrefix(), extranonce(), shareVariant.coinbaseSuffix());
        return new Solution(shareJob, shareVariant, Hash256.ofInternal(headerHash), header.clone(), coinbase, workerId);
    }

    /** Returns extranonce1 followed by extranonce2. Allocates. */
    public byte[] extranonce() {
        byte[] extranonce = new byte[extranonce1Size + extranonce2Size];
        writeExtranonce(extranonce, 0);
        return extranonce;
    }

    /** Returns the header's version. By BIP 310, the rolled bits replace the job's inside the mask, and no others. */
    public int version(Job shareJob) {
        return hasVersionBits ? (shareJob.version() & ~versionMask) | (versionBits & versionMask) : shareJob.version();
    }

    /** Writes extranonce1 and extranonce2, big-endian each. */
    void writeExtranonce(byte[] out, int offset) {
        ByteArrays.putBigEndian(out, offset, extranonce1Size, extranonce1);
        int highBytes = Math.max(0, extranonce2Size - Long.BYTES);
        ByteArrays.putBigEndian(out, offset + extranonce1Size, highBytes, extranonce2High);
        ByteArrays.putBigEndian(out, offset + extranonce1Size + highBytes, extranonce2Size - highBytes, extranonce2);
    }
}
